import type { Design } from "#src/core/design/document.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { lastDesign } from "../recording/replay.ts";
import type { Assessment } from "../round/assessment.ts";
import type { Round } from "../round/interview-round.ts";
import { assessEstimates } from "./assess-estimates.ts";
import { assessTopics } from "./assess-topics.ts";
import { checkEndpoints, checkEntities, checkKeys, checkWrites } from "./data-model.ts";
import { checkFeatures } from "./features.ts";

const featuresTitle = "Your requirements cover at least half of the main features";

/** Checks the requirements, entities, and API. They're optional, so an empty note has no checks. */
export function assessNotes(recording: Recording, design: Design): readonly Assessment[] {
  if (recording.question.kind === "repair") return [];
  const spec = specOf(recording, design);
  const checks = [
    ["features", "requirements", featuresTitle, checkFeatures(recording, design)],
    ["entities listed", "entities", "Your entities cover the journeys", checkEntities(design, recording.question)],
    ["entities keys", "entities", "Every entity has a key", checkKeys(design)],
    ["api journeys", "api", "Every journey has an endpoint", checkEndpoints(design, spec, recording.question)],
    ["api writes", "api", "No write uses GET", checkWrites(design, spec)],
  ] as const;
  return checks.flatMap(([id, phase, title, check]) =>
    check ? { id, phase, title, from: "mid", source: "computed", at: [], ...check } : [],
  );
}

/** `isAttempted` is true if the candidate started a design. */
export function assessScope(recording: Recording, round: Round, isAttempted: boolean): readonly Assessment[] {
  return [
    ...assessTopics(recording, round, isAttempted),
    ...assessEstimates(recording, round, isAttempted),
    ...assessNotes(recording, lastDesign(recording)),
  ];
}
