import { type Phase, phases } from "../questions/question.ts";

export const interviewLengths = [30, 45, 60] as const;
/** The total duration of an interview, in minutes. */
export type InterviewLength = (typeof interviewLengths)[number];

export const minuteMs = 60_000;

interface PhasePlan {
  readonly title: string;
  /** The phase's activity, as a noun phrase that completes the message "The time for …". */
  readonly activity: string;
  readonly minutes: Readonly<Record<InterviewLength, number>>;
}

export const phasePlans: Readonly<Record<Phase, PhasePlan>> = {
  ask: { title: "Clarify", activity: "clarifying questions", minutes: { 30: 3, 45: 5, 60: 6 } },
  numbers: { title: "Estimate", activity: "estimates", minutes: { 30: 3, 45: 4, 60: 6 } },
  draw: { title: "Design", activity: "the high-level design", minutes: { 30: 9, 45: 13, 60: 17 } },
  deepen: { title: "Deep dive", activity: "the deep dive", minutes: { 30: 7, 45: 11, 60: 15 } },
  break: { title: "Stress test", activity: "the stress test", minutes: { 30: 5, 45: 8, 60: 11 } },
  close: { title: "Wrap up", activity: "the wrap-up", minutes: { 30: 3, 45: 4, 60: 5 } },
};

export const phaseAfter = (phase: Phase): Phase | null => phases[phases.indexOf(phase) + 1] ?? null;

export const isBeforeDesignPhase = (phase: Phase): boolean => phase === "ask" || phase === "numbers";

/** Returns the number of whole minutes elapsed. */
export const minuteOf = (atMs: number): number => Math.floor(atMs / minuteMs);

/** Free-text wrap-up questions, keyed by note ID. */
export const closingQuestions: ReadonlyMap<string, string> = new Map([
  ["closing-decisions", "Which decisions matter most, and why?"],
  ["closing-weak", "What are the design's remaining weaknesses?"],
  ["closing-next", "What would you do next?"],
]);
