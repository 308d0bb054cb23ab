import type { Design } from "#src/core/design/document.ts";
import type { AnswerMark, TimedImpact } from "#src/core/results/what-if-answer.ts";
import { buildLessonDesign } from "./build-lesson-design.ts";
import type { Lesson, LessonFix } from "./lesson.ts";
import { listMarks } from "./list-marks.ts";
import { formatMetric, measureMetric } from "./measure-metric.ts";
import { type SimulatedMoment, solveLesson } from "./solve-lesson.ts";

export interface LessonRequest {
  readonly lesson: Lesson;
  /** Null runs the design as it is. */
  readonly fix: LessonFix | null;
  /** The default is the seed of the editor's simulations. */
  readonly seed?: number;
}

export interface MetricResult {
  readonly label: string;
  readonly value: number;
  readonly text: string;
  /** Null if the metric isn't part of the goal. */
  readonly goal: { readonly text: string; readonly isMet: boolean } | null;
}

export interface LessonRun {
  readonly design: Design;
  readonly metrics: readonly MetricResult[];
  readonly meetsGoal: boolean;
  /** The totals and the timeline of a scenario. */
  readonly impact: TimedImpact | null;
  readonly marks: readonly AnswerMark[];
  /** The moment of a simulation that the metrics describe. */
  readonly worstMoment: SimulatedMoment | null;
}

/** Solves the lesson's design with a fix, and decides whether it meets the goal. */
export function runLesson({ lesson, fix, seed = 1 }: LessonRequest): LessonRun {
  const design = buildLessonDesign(lesson, fix);
  const solution = solveLesson(design, lesson.event, seed);
  const marks = listMarks(design, solution);
  const metrics = lesson.metrics.map((metric): MetricResult => {
    const { label, atMost } = metric;
    const value = measureMetric(solution, marks, metric);
    const text = formatMetric(metric, value);
    if (atMost === undefined) return { label, value, text, goal: null };
    const limit = formatMetric(metric, atMost);
    const goal = { text: atMost === 0 ? limit : `≤ ${limit}`, isMet: value <= atMost };
    return { label, value, text, goal };
  });
  const meetsGoal = metrics.every(({ goal }) => goal === null || goal.isMet);
  const { answer, worstMoment = null } = solution;
  return { design, metrics, meetsGoal, impact: answer?.impact ?? null, marks, worstMoment };
}
