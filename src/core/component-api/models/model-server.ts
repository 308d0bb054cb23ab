import * as v from "valibot";
import type { Settings } from "#src/core/design/document.ts";
import { hasServicePercentiles } from "#src/core/design/service-percentiles.ts";
import { choice, estimate, optionalQuantity } from "#src/core/design/setting-builders.ts";
import { findById, maxBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { findHosting, machinesFor } from "../deployment/hostings.ts";
import { findMachine, type Machine } from "../deployment/machines.ts";
import type { Product, SettingValues } from "../deployment/product.ts";
import { positiveSetting } from "../managed-service.ts";
import { isEmbeddingModel } from "./find-hosted-model.ts";
import { modelSizeOf } from "./model-size.ts";
import {
  cacheBytes,
  type InferenceJob,
  precisions,
  requestSeconds,
  requiredBytes,
  usableBytes,
  weightBytes,
} from "./roofline.ts";
import { modelField, textSetting, tokenSettings, tokensOf } from "./token-settings.ts";

export const modelServerSettings = v.object({
  ...tokenSettings,
  modelParameters: optionalQuantity({
    ...modelField,
    title: "Model parameters",
    unit: "count",
    minimum: 1e3,
    maximum: 1e14,
    help: "Defaults to the size in the model's name, such as 70 billion for Llama 70B, or else to the product's default model.",
  }),
  precision: choice({
    ...modelField,
    title: "Model precision",
    default: "16-bit",
    choices: precisions.map((value) => ({ value, title: value })),
    help: "Bits per weight. 8-bit (FP8 or INT8) also halves the KV cache and the compute time. 4-bit (AWQ, GPTQ, or Q4) shrinks only the weights.",
  }),
});

interface Engine extends Pick<InferenceJob, "precision"> {
  readonly model: string;
  readonly maxBatch: number;
}

const vllm: Engine = { model: "8B model", precision: "16-bit", maxBatch: 256 };
const engines: readonly (Engine & Pick<Product, "id" | "title">)[] = [
  { ...vllm, id: "vllm", title: "vLLM" },
  { ...vllm, id: "text-generation-inference", title: "Text Generation Inference (TGI)", maxBatch: 128 },
  { ...vllm, id: "ollama", title: "Ollama", precision: "4-bit", maxBatch: 1 },
  { ...vllm, id: "triton", title: "Triton", model: "110M model" },
];

export const modelServerProducts: readonly Product[] = engines.map(({ id, title }) => ({
  id,
  title,
  settings: {},
  source: estimate("A roofline estimate at 50% of the GPU's FLOPS and 80% of its memory bandwidth."),
}));

const encoderBatch = 16;
/** A smaller model is assumed to embed or rank text instead of generating it. */
const minGeneratorParameters = 5e8;

export type ServedModel = InferenceJob & Engine;

/** Returns null if the service doesn't run a model. */
export function servedModelOf(settings: SettingValues): ServedModel | null {
  const [named, count] = [textSetting(settings, "model"), positiveSetting(settings, "modelParameters")];
  const engine = findById(engines, settings["productId"]) ?? (named !== "" || count !== undefined ? vllm : null);
  const size = engine && (modelSizeOf(named, count) ?? modelSizeOf(engine.model));
  if (engine === null || size === null) return null;
  const tokens = tokensOf(settings, size.parameters >= minGeneratorParameters && !isEmbeddingModel(named));
  return {
    ...size,
    ...tokens,
    model: named || (count === undefined ? engine.model : `${count / 1e9}B model`),
    precision: precisions.find((value) => value === settings["precision"]) ?? engine.precision,
    maxBatch: tokens.outputTokens > 0 ? engine.maxBatch : Math.min(engine.maxBatch, encoderBatch),
  };
}

/**
 * Returns the cheapest GPU machine with memory for the weights and a batch of 512-token requests, or else the largest.
 * Generation skips the T4 and V100, which lack the bfloat16 format of current models.
 */
export function smallestGpuMachine(
  job: ServedModel,
  hostingId: string,
  vendor: Machine["vendor"] = "aws",
): Machine | null {
  const needed = Math.max(
    requiredBytes(job),
    weightBytes(job) + Math.min(weightBytes(job), cacheBytes(job, 512 * job.maxBatch)),
  );
  const machines = machinesFor(findHosting(hostingId)).filter(
    (machine) =>
      machine.vendor === vendor &&
      machine.gpu !== null &&
      (job.outputTokens === 0 || !["T4", "V100"].includes(machine.gpu.name)),
  );
  const fitting = machines.filter((machine) => usableBytes(machine) >= needed);
  return maxBy(fitting, ({ hourlyPrice }) => -hourlyPrice) ?? maxBy(machines, usableBytes) ?? null;
}

export function exceedsModelMemory(resolved: SettingValues): boolean {
  const job = resolved["model"] ? servedModelOf(resolved) : null;
  const machine = job && findMachine(textSetting(resolved, "machine"));
  return job !== null && machine !== null && requiredBytes(job) > usableBytes(machine);
}

/** Derives a model server's machine and speed. */
export function deriveModelServer(settings: SettingValues): SettingValues {
  const job = servedModelOf(settings);
  if (job === null) return {};
  const machine =
    findMachine(textSetting(settings, "machine")) ??
    smallestGpuMachine(job, textSetting(settings, "hosting")) ??
    smallestGpuMachine(job, "");
  const { model, parameters: modelParameters, precision, inputTokens, outputTokens } = job;
  return {
    ...{ model, modelParameters, precision, inputTokens, outputTokens },
    ...(machine !== null && { machine: machine.id, ...batchedSpeed(job, machine, settings) }),
  };
}

/**
 * A request's duration grows linearly with the batch, which is the universal scalability law without coherency. So
 * `contention` gives both solvers the latency of a single request when idle, and that of a full batch at capacity.
 */
function batchedSpeed(job: ServedModel, machine: Machine, settings: SettingValues): SettingValues {
  const [workers, capacity, latencyMs] = ["concurrency", "capacityPerSecond", "latencyMs"].map((key) =>
    positiveSetting(settings, key),
  );
  const batch = clamp(
    Math.floor((usableBytes(machine) - weightBytes(job)) / cacheBytes(job)),
    1,
    workers || job.maxBatch,
  );
  const maxPerSecond = batch / requestSeconds(job, machine, batch);
  const seconds = latencyMs === undefined ? requestSeconds(job, machine, 1) : latencyMs / 1000;
  const speedOf = (concurrency: number, perSecond: number): SettingValues => {
    const capacityPerSecond = clamp(perSecond, 1e-6, 1e12);
    return { concurrency, capacityPerSecond, latencyMs: 1000 * Math.max(seconds, concurrency / capacityPerSecond) };
  };
  const concurrency = workers ?? batch;
  if (hasServicePercentiles(settings as Settings)) return { concurrency };
  if (capacity !== undefined) return speedOf(workers ?? clamp(Math.floor(capacity * seconds), 1, 1e6), capacity);
  if (latencyMs !== undefined) {
    const slots = workers ?? clamp(Math.round(maxPerSecond * seconds), 1, batch);
    return speedOf(slots, slots / seconds);
  }
  // The solvers ignore contention with blocking I/O.
  if (concurrency === 1 || settings["holdsWorkerWhileWaiting"] === true) return speedOf(concurrency, maxPerSecond);
  const slowdown = concurrency / maxPerSecond / seconds;
  return {
    ...speedOf(concurrency, concurrency / seconds),
    contention: clamp((slowdown - 1) / (concurrency - 1), 0, 1),
  };
}
