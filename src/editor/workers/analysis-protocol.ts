import * as v from "valibot";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { applyJsonPatch, diffJson, type JsonPatch } from "#src/core/util/json-patch.ts";
import { shareStructure } from "#src/core/util/structural-sharing.ts";
import type { AnalysisRequest, AnalysisStage, LoadRequest } from "#src/editor/session/ports.ts";

/** A message to the analysis worker. `serial` counts the designs sent, because a what-if keeps the revision. */
export type AnalysisMessage = { readonly serial: number } & (
  | ({ readonly type: "analyse" } & AnalysisRequest)
  | ({ readonly type: "change-load" } & LoadRequest)
);

type SentStage = AnalysisStage & { readonly serial: number; readonly load: number };

/** A message from the worker: a stage, or its changes since the same design's last stage of that shape. */
export type StageMessage = SentStage | { readonly type: AnalysisStage["type"]; readonly patch: JsonPatch };

const integer = v.pipe(v.number(), v.integer());
const load = v.pipe(v.number(), v.finite(), v.gtValue(0));

/** Checks only that `nodes`, `edges`, and `journeys` are maps. The main thread validated their contents on load. */
const shallowDesignSchema = v.custom<Design>(
  (value) =>
    typeof value === "object" &&
    value !== null &&
    "nodes" in value &&
    value.nodes instanceof Map &&
    "edges" in value &&
    value.edges instanceof Map &&
    "journeys" in value &&
    value.journeys instanceof Map,
);

/** A shallow check. What-if effects are fully validated when they're applied to the design. */
const whatIfEffectsSchema = v.custom<readonly ScenarioEffect[]>(
  (value) => Array.isArray(value) && value.every((effect) => typeof effect === "object" && "type" in effect),
);

const loadRequest = {
  serial: integer,
  load,
  withCurve: v.boolean(),
  pathsOf: v.exactOptional(v.pipe(v.array(v.string()), v.readonly())),
  showsDetails: v.exactOptional(v.boolean()),
};

const messageSchema = v.variant("type", [
  v.object({
    type: v.literal("analyse"),
    ...loadRequest,
    revision: integer,
    design: shallowDesignSchema,
    whatIfEffects: v.exactOptional(whatIfEffectsSchema),
    refinesFirst: v.exactOptional(v.boolean()),
  }),
  v.object({ type: v.literal("change-load"), ...loadRequest }),
]);

/** Returns null if the data isn't a valid analysis message. */
export function parseAnalysisMessage(data: unknown): AnalysisMessage | null {
  const parsed = v.safeParse(messageSchema, data);
  return parsed.success ? parsed.output : null;
}

const shapeOf = ({ type }: StageMessage): string => (type === "risks" || type === "refinement" ? "details" : type);

/** Returns the worker's encoder. Every result must reach one decoder, in order. */
export function createStageEncoder(): (stage: SentStage) => StageMessage {
  const previous = new Map<string, SentStage>();
  return (stage) => {
    const before = previous.get(shapeOf(stage));
    previous.set(shapeOf(stage), stage);
    return before?.serial === stage.serial ? { type: stage.type, patch: diffJson(before, stage) ?? {} } : stage;
  };
}

/** The worker is trusted, so its stages aren't validated field by field. */
const stageSchema = v.object({ type: v.string() });

/** Returns the page's decoder, which gives null for other data. It can outlive a worker, whose first stages are whole. */
export function createStageDecoder(): (data: unknown) => SentStage | null {
  const previous = new Map<string, SentStage>();
  return (data) => {
    if (!v.is(stageSchema, data)) return null;
    const message = data as StageMessage;
    const before = previous.get(shapeOf(message));
    // Keep the objects that the session has, so that it can skip unchanged ones by identity.
    const stage =
      "patch" in message ? before && applyJsonPatch(before, message.patch) : shareStructure(before, message);
    if (stage !== undefined) previous.set(shapeOf(message), stage);
    return stage ?? null;
  };
}
