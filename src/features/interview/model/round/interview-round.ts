import type { Topic } from "../questions/question.ts";
import type { EventOf, InterviewEvent } from "./events.ts";
import type { MainPhase } from "./phases.ts";
import { type PromptState, reducePromptState } from "./prompt-state.ts";
import type { StepState } from "./step-state.ts";

/** The current state of an interview, derived from its events. */
export interface Round extends PromptState, StepState {
  readonly phase: MainPhase;
  /** The phase history. Each entry ends when the next one starts. */
  readonly phaseSpans: readonly { readonly phase: MainPhase; readonly fromMs: number }[];
  readonly isPaused: boolean;
  /** True if an interviewer is leading from the console. */
  readonly isLed: boolean;
  readonly endedAtMs: number | null;
  readonly showsMetrics: boolean;
  readonly topics: ReadonlyMap<Topic, EventOf<"topic">>;
  /** The latest event for each clarifying question, newest first. */
  readonly inquiries: readonly EventOf<"topic" | "assumption">[];
  readonly numbers: ReadonlyMap<string, EventOf<"number">>;
  readonly notes: readonly EventOf<"note">[];
}

const initialRound: Round = {
  questions: new Map(),
  openQuestion: null,
  curveballs: new Map(),
  hints: [],
  paths: new Map(),
  roles: new Map(),
  rates: new Map(),
  phase: "ask",
  phaseSpans: [{ phase: "ask", fromMs: 0 }],
  isPaused: false,
  isLed: false,
  endedAtMs: null,
  showsMetrics: false,
  topics: new Map(),
  inquiries: [],
  numbers: new Map(),
  notes: [],
};

export function roundOf(events: readonly InterviewEvent[]): Round {
  return events.reduce(reduceRound, initialRound);
}

export function reduceRound(round: Round, event: InterviewEvent): Round {
  const changes = changesOf(round, event);
  return changes === null ? round : { ...round, ...changes };
}

function changesOf(round: Round, event: InterviewEvent): Partial<Round> | null {
  switch (event.type) {
    case "design":
    case "message":
    case "checked":
      return null;
    case "lead":
      return { isLed: event.isLed };
    case "phase": {
      const { phase } = event;
      return phase === round.phase ? null : { phase, phaseSpans: [...round.phaseSpans, { phase, fromMs: event.atMs }] };
    }
    case "pause":
    case "resume":
      return { isPaused: event.type === "pause" };
    case "end":
      return { endedAtMs: round.endedAtMs ?? event.atMs };
    case "figures":
      return { showsMetrics: event.shown };
    case "topic":
    case "assumption":
      return {
        topics: event.type === "topic" ? setIfAbsent(round.topics, event.topic, event) : round.topics,
        inquiries: [event, ...round.inquiries.filter(({ text }) => text !== event.text)],
      };
    case "number":
      return { numbers: setIfAbsent(round.numbers, event.number, event) };
    case "hint":
      return { hints: [...round.hints, event] };
    case "path":
      return { paths: new Map(round.paths).set(event.journey, event) };
    case "role":
      return { roles: new Map(round.roles).set(event.role, event) };
    case "rate":
      return { rates: new Map(round.rates).set(event.edge, event) };
    case "note": {
      const others = round.notes.filter(({ id, by }) => id !== event.id || by !== event.by);
      return { notes: event.text === "" ? others : [...others, event] };
    }
    default:
      return reducePromptState(round, event);
  }
}

export const phaseAt = ({ phaseSpans }: Round, atMs: number): MainPhase =>
  phaseSpans.findLast(({ fromMs }) => fromMs <= atMs)?.phase ?? "ask";

/** Returns the phase history with an end time for each entry. */
export function phaseSpansUntil({ phaseSpans }: Round, nowMs: number) {
  return phaseSpans.map((span, index) => ({
    ...span,
    toMs: Math.max(span.fromMs, phaseSpans[index + 1]?.fromMs ?? nowMs),
  }));
}

/**
 * Returns the interview's end time. For an unfinished interview, that's the last event other than notes and
 * ratings, which can be added later.
 */
export function endTimeOf(events: readonly InterviewEvent[]): number {
  const last = events.findLast(({ type }) => type !== "note" && type !== "checked");
  return (events.find(({ type }) => type === "end") ?? last)?.atMs ?? 0;
}

/** Adds an entry only if the key is new, so the first answer wins. */
function setIfAbsent<Key, Value>(known: ReadonlyMap<Key, Value>, key: Key, value: Value): ReadonlyMap<Key, Value> {
  return known.has(key) ? known : new Map(known).set(key, value);
}
