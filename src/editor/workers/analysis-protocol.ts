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

/** Returns the page's decoder. It can outlive a worker, whose first stages are whole. */
export function createStageDecoder(): (data: unknown) => SentStage | null {
  const previous = new Map<string, SentStage>();
  return (data) => {
    // The worker is part of this build, so its messages need no validation.
    const message = data as StageMessage;
    const before = previous.get(shapeOf(message));
    // Keep the objects that the session has, so that it can skip unchanged ones by identity.
    const stage =
      "patch" in message ? before && applyJsonPatch(before, message.patch) : shareStructure(before, message);
    if (stage !== undefined) previous.set(shapeOf(message), stage);
    return stage ?? null;
  };
}
