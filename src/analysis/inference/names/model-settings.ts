import { findHostedModels, namesModelFamily } from "#src/core/component-api/models/find-hosted-model.ts";
import { servedModelOf } from "#src/core/component-api/models/model-server.ts";
import { modelSizeOf } from "#src/core/component-api/models/model-size.ts";
import type { Settings } from "#src/core/design/document.ts";
import { maxTextLength } from "#src/core/design/setting-builders.ts";

const openModel =
  /\b(?:(?:code|tiny)?llama(?!.?cpp)|mi[sx]tral|qwen|gemma|phi|falcon|vicuna|deepseek|gpt.oss|bert|bge)(?![a-z])[^,()]{0,60}/i;
const bareSize = /\b(?:\d+x)?\d+(?:\.\d+)?b\b|\b\d+m(?= (?:param|model))/i;
const precisionPatterns = Object.entries({
  "4-bit": /\b(4.?bit|(int|fp|nf|mxfp|nvfp)4|q4\w*|awq|gptq|w4a16)\b/i,
  "8-bit": /\b(8.?bit|(int|fp)8|q8\w*|w8a8)\b/i,
  "16-bit": /\b(16.?bit|(fp|bf|b?float|f)16)\b/i,
});

/** Returns the model and precision that a name or qualifier gives, or null if it has neither. */
export function modelSettingsIn(text: string, kindId: string): Settings | null {
  if (kindId === "external-api") {
    const [known, other] = findHostedModels(text);
    // A family keeps its name, so that the version remains an assumption.
    if (other && text.length <= maxTextLength) return { model: text };
    const model = known?.title ?? (namesModelFamily(text) ? text : openModel.exec(text)?.[0]);
    return model === undefined ? null : { model };
  }
  if (kindId !== "service") return null;
  const family =
    openModel
      .exec(text)?.[0]
      .replace(/ on .*/i, "")
      .trim() ?? "";
  const size = modelSizeOf(family) === null ? bareSize.exec(text)?.[0].toUpperCase() : undefined;
  const model = size === undefined ? family : family === "" ? `${size} model` : `${family} ${size}`;
  const precision = precisionPatterns.find(([, pattern]) => pattern.test(text))?.[0];
  return model === "" && precision === undefined
    ? null
    : { ...(model !== "" && { model }), ...(precision && { precision }) };
}

/** Returns true if a name such as "Llama 8B on vLLM" says that an open model runs on the user's own machines. */
export function isSelfHostedModel(name: string): boolean {
  return openModel.test(name) && /\b(vllm|tgi|ollama|sglang|triton|tensorrt|self.?hosted|local|on.prem)\b/i.test(name);
}

/** Adds the model in a name to the settings of its product. Other names, such as "Falcon API", stay ordinary services. */
export function withNamedModel(preset: Settings | null, name: string, kindId: string): Settings | null {
  const isModel =
    (preset !== null && servedModelOf(preset) !== null) ||
    (kindId === "service" && openModel.test(name) && (bareSize.test(name) || isSelfHostedModel(name)));
  return isModel ? { variability: 0.5, ...preset, ...modelSettingsIn(name, kindId) } : preset;
}
