import type { Change } from "#src/core/design/change.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { ascending, findById } from "#src/core/util/collections.ts";
import { transcriptOf } from "../conversation/transcript.ts";
import { roleName } from "../questions/question-entities.ts";
import { listNotes } from "../recording/list-notes.ts";
import { eventKey, type Recording, specOf } from "../recording/recording.ts";
import { isAnswerKey } from "../room/answer-key.ts";
import { estimateUnitFormats } from "../round/estimates.ts";
import type { InterviewEvent } from "../round/events.ts";
import { endTimeOf, type Round, roundOf } from "../round/interview-round.ts";
import { phaseTitles } from "../round/phases.ts";

/** An entry on the review timeline, where playback can stop. */
export interface TimelineEntry {
  readonly atMs: number;
  readonly kind: "phase" | "step" | "question" | "reveal" | "curve ball" | "note" | "said";
  readonly text: string;
  /** IDs of the nodes and edges that the entry refers to. */
  readonly relatedIds: readonly string[];
}

/** Returns the timeline entries in chronological order. A note appears at the time that it refers to. */
export function buildTimelineEntries(recording: Recording): readonly TimelineEntry[] {
  const round = roundOf(recording.events);
  const endMs = endTimeOf(recording.events);
  const turns = Map.groupBy(transcriptOf(recording), ({ key }) => key.replace(/ \d+$/, ""));
  const eventEntries = recording.events.flatMap((event): readonly TimelineEntry[] => {
    if (isAnswerKey(event)) return [];
    const lines = turns.get(eventKey(event))?.map(({ text }) => text) ?? [];
    const { text = lines.join(" · "), kind = "said", relatedIds = [] } = describeEvent(event, recording);
    return text === "" || event.atMs > endMs ? [] : [{ atMs: event.atMs, kind, text, relatedIds }];
  });
  const notes = listNotes(recording).map(
    ({ text, at, atMs }): TimelineEntry => ({ atMs: Math.min(atMs, endMs), kind: "note", text, relatedIds: at }),
  );
  const phaseStarts = round.phaseSpans.map(({ phase, fromMs }) =>
    phaseEntry(fromMs, `${phaseTitles[phase]} phase started`),
  );
  const end = phaseEntry(endMs, "Interview ended");
  return [...phaseStarts, ...eventEntries, ...notes, end].sort(ascending(({ atMs }) => atMs));
}

const phaseEntry = (atMs: number, text: string): TimelineEntry => ({ atMs, kind: "phase", text, relatedIds: [] });

/** The text defaults to the event's lines in the conversation. */
function describeEvent(event: InterviewEvent, recording: Recording): Partial<TimelineEntry> {
  const { question } = recording;
  switch (event.type) {
    case "design":
      if (event.cause?.startsWith("route:")) return {};
      return {
        kind: event.cause === undefined ? "step" : "said",
        text: event.label,
        relatedIds: touchedBy(event.change),
      };
    case "hint":
      return { kind: "reveal", relatedIds: event.at ?? [] };
    case "path":
      return {
        text: `Route ${event.isCorrection ? "corrected" : "confirmed"}: ${journeyLabel(specOf(recording), event.journey)}`,
        relatedIds: [...event.nodes, ...event.edges],
      };
    case "role": {
      const name = roleName(question, event.role);
      return {
        text:
          event.nodes.length === 0
            ? `The design has no ${name}`
            : `Role ${event.isCorrection ? "corrected" : "confirmed"}: ${name}`,
        relatedIds: event.nodes,
      };
    }
    case "number": {
      const { asks, unit } = findById(question.numbers, event.number) ?? {};
      if (unit === undefined || event.value === null) return {};
      return { text: `${asks}: estimated ${estimateUnitFormats[unit].format(event.value)}` };
    }
    case "figures":
      return { kind: "reveal", text: event.shown ? "Metrics revealed" : "Metrics hidden" };
    case "asked":
      return { kind: "question", relatedIds: event.asked.about };
    case "curve-ball":
      return {
        kind: "curve ball",
        text: event.ball.says,
        relatedIds: event.effects.flatMap(({ target }) => target ?? []),
      };
    default:
      return {};
  }
}

function touchedBy({ nodes, edges }: Change): readonly string[] {
  return (nodes ?? edges)?.records.map(({ id }) => id) ?? [];
}

const noEffects: readonly ScenarioEffect[] = [];

/** Returns the effects of the curveball that was active at the given time. All curveballs end with the interview. */
export function effectsAt({ curveballs, endedAtMs }: Round, atMs: number): readonly ScenarioEffect[] {
  const active = [...curveballs.values()].find(
    (thrown) => thrown.atMs <= atMs && atMs < (thrown.endedAtMs ?? endedAtMs ?? Number.POSITIVE_INFINITY),
  );
  return active?.effects ?? noEffects;
}
