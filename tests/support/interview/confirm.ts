import { kindDirectory } from "#library/catalog.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { diffDesigns } from "#src/core/design/change.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import {
  confirmPathEvent,
  confirmPlacementEvents,
  listPaths,
} from "#src/features/interview/model/evaluation/confirmations.ts";
import type { Recording } from "#src/features/interview/model/recording/recording.ts";
import {
  designAfter,
  lastDesign,
  pendingRoutes,
  routeCause,
  withRoute,
} from "#src/features/interview/model/recording/replay.ts";
import { roundOf } from "#src/features/interview/model/round/interview-round.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import { planText } from "#src/io/text-syntax/plan-text.ts";
import { appendSteps, startRecording } from "./recording.ts";

/** Starts an interview in which paths must be confirmed. */
export async function startCurrentRecording(id?: string): Promise<Recording> {
  const {
    assumesRoutes: _,
    scoresVisibleEstimates: __,
    requiresEstimates: ___,
    ...recording
  } = await startRecording(id);
  return recording;
}

/** Adds text syntax to a design, as quick add does. */
export const drawOn = (design: Design, text: string): Design => inferTraffic(drawOnly(design, text));

/** Adds text syntax to a design, and leaves the guesses to the editor. */
export function drawOnly(design: Design, text: string): Design {
  const { drawn } = planText(parseTextSyntax(text), { design, maxNodes: limits.nodes });
  const outcome = upsertRecords(design, { records: drawn, kinds: kindDirectory });
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

export const appendDrawing = (recording: Recording, text: string): Recording =>
  appendSteps(recording, drawOn(lastDesign(recording), text));

export function confirmAllPaths(recording: Recording): Recording {
  const design = lastDesign(recording);
  const round = roundOf(recording.events);
  const paths = listPaths(recording, design, round);
  const routes = paths.flatMap(({ journey, path }) => (path ? confirmPathEvent(design, journey) : []));
  return storeRoutes(appendSteps(recording, ...routes, ...confirmPlacementEvents(recording, design, round)));
}

/** Stores confirmed routes in the design, as the candidate's editor does. */
function storeRoutes(recording: Recording): Recording {
  const events = [...recording.events];
  for (const event of pendingRoutes(events)) {
    const before = designAfter(recording.start, events);
    const change = diffDesigns(before, inferTraffic(withRoute(before, event)));
    const { atMs, seq } = events.at(-1) ?? event;
    events.push({
      atMs,
      by: "candidate",
      seq: seq + 1,
      type: "design",
      label: "Saved",
      change,
      cause: routeCause(event),
    });
  }
  return { ...recording, events };
}
