import type { Change } from "#src/core/design/change.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import { ascending, findById } from "#src/core/util/collections.ts";
import { type Phase, phases } from "../questions/question.ts";
import { type Recording, specOf } from "../recording/recording.ts";
import { estimateUnitFormats } from "../round/estimates.ts";
import type { InterviewEvent } from "../round/events.ts";
import { formatCandidateAnswer } from "../round/follow-up-question.ts";
import { endTimeOf, type Round, roundOf } from "../round/interview-round.ts";
import { closingQuestions, phasePlans, stepHeading } from "../round/phases.ts";
import { deepDiveStep } from "../round/step-state.ts";
import { stepAnswers } from "../steps/step-answers.ts";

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
  const eventEntries = recording.events.flatMap((event) => {
    const description = event.atMs <= endMs ? describeEvent(event, recording, round) : null;
    return description === null ? [] : [{ atMs: event.atMs, kind: "said" as const, relatedIds: [], ...description }];
  });
  const notes = round.notes.map(({ id, text, at, atMs, of = atMs }): TimelineEntry => {
    const asks = closingQuestions.get(id);
    return {
      atMs: Math.min(of, endMs),
      kind: "note",
      text: asks === undefined ? text : `${asks} ${text}`,
      relatedIds: at,
    };
  });
  const start: TimelineEntry = { atMs: 0, kind: "phase", text: "Interview started", relatedIds: [] };
  const end: TimelineEntry = { atMs: endMs, kind: "phase", text: "Interview ended", relatedIds: [] };
  return [start, ...eventEntries, ...notes, end].sort(ascending(({ atMs }) => atMs));
}

type EventDescription = Pick<TimelineEntry, "text"> & Partial<TimelineEntry>;

function describeEvent(event: InterviewEvent, recording: Recording, round: Round): EventDescription | null {
  const { question } = recording;
  switch (event.type) {
    case "design":
      if (event.cause?.startsWith("route:")) return null;
      return {
        kind: event.cause === undefined ? "step" : "said",
        text: event.label,
        relatedIds: touchedBy(event.change),
      };
    case "phase":
      return event.atMs === 0 ? null : { kind: "phase", text: `${phasePlans[event.phase].title} phase started` };
    case "topic":
    case "assumption":
      if (event.type === "assumption" && event.taken) return { text: `Assumed: ${event.taken}` };
      return event.text === undefined ? null : { text: `Asked: ${event.text}` };
    case "entry": {
      // A step's fields are recorded many times while typing, so the timeline stops only at the last edit.
      const last = recording.events.findLast((other) => other.type === "entry" && other.step === event.step);
      const phase = phases.find((id) => id === event.step);
      const answers = event !== last || phase === undefined ? [] : stepAnswers(recording, round, phase);
      return answers.length === 0 ? null : { text: answers.map(({ label, text }) => `${label}: ${text}`).join(" · ") };
    }
    case "locked": {
      const phase = phases.find((id) => id === event.step);
      const dive = round.startedDeepDives.find(({ id }) => deepDiveStep(id) === event.step);
      return {
        text: `Answer locked: ${phase === undefined ? (dive?.title ?? "deep dive") : stepHeading(recording, phase)}`,
      };
    }
    case "hint":
      return { kind: "reveal", text: `Hint: ${event.text}`, relatedIds: event.at ?? [] };
    case "path":
      return {
        text: `Route ${event.isCorrection ? "corrected" : "confirmed"}: ${journeyName(specOf(recording), event.journey)}`,
        relatedIds: [...event.nodes, ...event.edges],
      };
    case "role": {
      const name = question.roles?.find(({ id }) => id === event.role)?.name ?? event.role;
      return {
        text:
          event.nodes.length === 0
            ? `The design has no ${name}`
            : `Role ${event.isCorrection ? "corrected" : "confirmed"}: ${name}`,
        relatedIds: event.nodes,
      };
    }
    case "deep-dive-started":
      return { kind: "question", text: `Deep dive: ${event.title}. ${event.prompt}` };
    case "bottleneck":
      return { text: event.text, relatedIds: event.nodes };
    case "number": {
      const { asks, unit } = findById(question.numbers, event.number) ?? {};
      if (unit === undefined || event.value === null) return null;
      return { text: `${asks}: estimated ${estimateUnitFormats[unit].format(event.value)}` };
    }
    case "figures":
      return { kind: "reveal", text: event.shown ? "Metrics revealed" : "Metrics hidden" };
    case "asked":
      return { kind: "question", text: event.asked.text, relatedIds: event.asked.about };
    case "answered":
    case "revealed": {
      const { asked } = round.questions.get(event.asked) ?? {};
      if (asked === undefined) return null;
      return event.type === "revealed"
        ? { text: asked.worked, relatedIds: asked.shows }
        : { text: `Answered: ${formatCandidateAnswer(asked, event.value)}`, relatedIds: asked.about };
    }
    case "curve-ball":
      return {
        kind: "curve ball",
        text: event.ball.says,
        relatedIds: event.effects.flatMap(({ target }) => target ?? []),
      };
    case "over":
      return { text: "Curveball ended" };
    default:
      return null;
  }
}

function touchedBy({ nodes, edges }: Change): readonly string[] {
  return (nodes ?? edges)?.records.map(({ id }) => id) ?? [];
}

export const phaseAt = ({ phaseSpans }: Round, atMs: number): Phase =>
  phaseSpans.findLast(({ fromMs }) => fromMs <= atMs)?.phase ?? "ask";

const noEffects: readonly ScenarioEffect[] = [];

/** Returns the effects of the curveball that was active at the given time. All curveballs end with the interview. */
export function effectsAt({ curveballs, endedAtMs }: Round, atMs: number): readonly ScenarioEffect[] {
  const active = [...curveballs.values()].find(
    (thrown) => thrown.atMs <= atMs && atMs < (thrown.endedAtMs ?? endedAtMs ?? Number.POSITIVE_INFINITY),
  );
  return active?.effects ?? noEffects;
}
