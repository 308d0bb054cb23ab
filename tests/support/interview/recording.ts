import { diffDesigns } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { minuteMs } from "#src/core/util/time-units.ts";
import type { Level } from "#src/features/interview/model/questions/question.ts";
import { loadInitialDesign } from "#src/features/interview/model/questions/question-designs.ts";
import { candidate, type Recording } from "#src/features/interview/model/recording/recording.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import type { InterviewEventData } from "#src/features/interview/model/round/events.ts";
import { questionOf } from "./questions.ts";

/** Needs no confirmed routes, and scores every estimate. */
export async function startRecording(id = "url-shortener", level: Level = "senior"): Promise<Recording> {
  const question = await questionOf(id);
  const people = [{ id: candidate, name: "", role: "candidate" }] as const;
  return {
    id: "first",
    question,
    level,
    minutes: 45,
    plan: { topics: 3, failures: 3, missedTopics: [] },
    assumesRoutes: true,
    scoresVisibleEstimates: true,
    requiresEstimates: true,
    startedAt: "2026-12-25T10:00:00.000Z",
    people,
    start: await loadInitialDesign(question),
    events: [],
  };
}

/** Appends one event per minute. A step that is a design becomes a design change event. */
export function appendSteps(recording: Recording, ...steps: readonly (InterviewEventData | Design)[]): Recording {
  const events = [...recording.events];
  for (const step of steps) {
    const seq = events.length + 1;
    const eventData: InterviewEventData =
      "type" in step
        ? step
        : { type: "design", label: "Drew", change: diffDesigns(lastDesign({ ...recording, events }), step) };
    events.push({ atMs: seq * minuteMs, by: candidate, seq, ...eventData });
  }
  return { ...recording, events };
}
