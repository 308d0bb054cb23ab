import { minuteMs } from "#src/core/util/time-units.ts";

export const interviewLengths = [30, 45, 60] as const;
/** The total duration of an interview, in minutes. */
export type InterviewLength = (typeof interviewLengths)[number];

export const mainPhases = ["ask", "draw", "deepen"] as const;
export type MainPhase = (typeof mainPhases)[number];

export const phaseTitles: Readonly<Record<MainPhase, string>> = { ask: "Scope", draw: "Design", deepen: "Deep dives" };

const timeFractions: Readonly<Record<MainPhase, number>> = { ask: 3 / 15, draw: 5 / 15, deepen: 7 / 15 };

export const plannedMinutes = (phase: MainPhase, length: InterviewLength): number =>
  Math.round(timeFractions[phase] * length);

export const phaseAfter = (phase: MainPhase): MainPhase | undefined => mainPhases[mainPhases.indexOf(phase) + 1];

/** Returns the number of whole minutes elapsed. */
export const minuteOf = (atMs: number): number => Math.floor(atMs / minuteMs);
