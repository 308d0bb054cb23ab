import { minuteMs } from "#src/core/util/time-units.ts";
import { type Phase, phases, type Question } from "../questions/question.ts";

export const interviewLengths = [30, 45, 60] as const;
/** The total duration of an interview, in minutes. */
export type InterviewLength = (typeof interviewLengths)[number];

interface PhasePlan {
  /** Short enough for the step bar. */
  readonly title: string;
  readonly heading: string;
  /** The phase's activity, as a noun phrase that completes the message "Time is up for …". */
  readonly activity: string;
}

export const phasePlans: Readonly<Record<Phase, PhasePlan>> = {
  requirements: { title: "Features", heading: "Functional requirements", activity: "the functional requirements" },
  ask: { title: "Clarify", heading: "Non-functional requirements", activity: "clarifying questions" },
  numbers: { title: "Estimate", heading: "Estimation", activity: "estimates" },
  entities: { title: "Entities", heading: "Core entities", activity: "the core entities" },
  api: { title: "API", heading: "API", activity: "the API" },
  draw: { title: "Design", heading: "High-level design", activity: "the high-level design" },
  deepen: { title: "Deep dive", heading: "Deep dives", activity: "the deep dives" },
  break: { title: "Stress test", heading: "Stress test", activity: "the stress test" },
  close: { title: "Wrap up", heading: "Wrap-up", activity: "the wrap-up" },
};

export interface Step {
  readonly phase: Phase;
  readonly minutes: number;
}

type Schedule = Readonly<Partial<Record<Phase, number>>>;

/**
 * Minutes per step. A repair question starts from a design, so it has no features, entities, or API to define, and has
 * time for a separate stress test.
 */
const schedules: Readonly<Record<Question["kind"], Readonly<Record<InterviewLength, Schedule>>>> = {
  design: {
    30: { requirements: 2, ask: 2, numbers: 2, entities: 2, api: 3, draw: 9, deepen: 8, close: 2 },
    45: { requirements: 3, ask: 3, numbers: 3, entities: 2, api: 5, draw: 12, deepen: 14, close: 3 },
    60: { requirements: 4, ask: 4, numbers: 4, entities: 3, api: 6, draw: 16, deepen: 19, close: 4 },
  },
  repair: {
    30: { ask: 3, numbers: 3, draw: 9, deepen: 7, break: 5, close: 3 },
    45: { ask: 5, numbers: 4, draw: 13, deepen: 11, break: 8, close: 4 },
    60: { ask: 6, numbers: 6, draw: 17, deepen: 15, break: 11, close: 5 },
  },
};

export function planSteps(kind: Question["kind"], length: InterviewLength): readonly Step[] {
  return phases.flatMap((phase) => {
    const minutes = schedules[kind][length][phase];
    return minutes === undefined ? [] : [{ phase, minutes }];
  });
}

interface Planned {
  readonly minutes: InterviewLength;
  readonly steps?: readonly Step[];
}

/** Returns a recording's steps. Version 1 doesn't store them: every interview had the steps of a repair question. */
export const stepsOf = ({ steps, minutes }: Planned): readonly Step[] => steps ?? planSteps("repair", minutes);

export const hasStep = (recording: Planned, phase: Phase): boolean =>
  stepsOf(recording).some((step) => step.phase === phase);

/** An interview without a features step has no targets to set, so its first step has only the questions. */
export const stepHeading = (recording: Planned, phase: Phase): string =>
  phase === "ask" && !hasStep(recording, "requirements") ? "Clarifying questions" : phasePlans[phase].heading;

export const phaseAfter = (recording: Planned, phase: Phase): Phase | null =>
  stepsOf(recording).find((step) => phases.indexOf(step.phase) > phases.indexOf(phase))?.phase ?? null;

export const isBeforeDesignPhase = (phase: Phase): boolean => phases.indexOf(phase) < phases.indexOf("draw");

/** Returns the number of whole minutes elapsed. */
export const minuteOf = (atMs: number): number => Math.floor(atMs / minuteMs);

/** The wrap-up questions of version 1 recordings, whose answers are notes with these IDs. */
export const closingQuestions: ReadonlyMap<string, string> = new Map([
  ["closing-decisions", "Which decisions matter most, and why?"],
  ["closing-weak", "What are the design's remaining weaknesses?"],
  ["closing-next", "What would you do next?"],
]);
