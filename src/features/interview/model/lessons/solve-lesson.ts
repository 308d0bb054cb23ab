import { catalog } from "#library/catalog.ts";
import { answerQuestion } from "#src/analysis/advice/what-if/answer-question.ts";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import { simulationReport } from "#src/analysis/compile/simulation/simulation-report.ts";
import { type LiveState, liveStateAt } from "#src/analysis/metrics/simulation/live-state.ts";
import { schedulePlayback } from "#src/analysis/metrics/simulation/playback-schedule.ts";
import { planDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { totalArrivalRate } from "#src/analysis/metrics/simulation/total-arrival-rate.ts";
import { refineMetrics } from "#src/analysis/report/refined-report.ts";
import { questionOf } from "#src/analysis/what-if/saved-questions.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { variantOrProblems } from "#src/analysis/what-if/variant.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { InteractiveRun } from "#src/core/engine/simulation/results/interactive-run.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { SeriesPoint, SimulationReport } from "#src/core/results/simulation-report.ts";
import type { WhatIfAnswer } from "#src/core/results/what-if-answer.ts";
import { descending, maxOf, runToEnd, sumBy } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import type { Result } from "#src/core/util/result.ts";
import type { LessonEvent } from "./lesson.ts";

/** The results that the editor shows for a design: its report, and the answer or simulation of the event. */
export interface LessonSolution {
  readonly report: AnalysisReport;
  readonly answer?: WhatIfAnswer;
  readonly worstMoment?: SimulatedMoment;
}

export interface SimulatedMoment {
  /** The playhead position that shows it. */
  readonly atMs: number;
  readonly point: SeriesPoint;
  readonly live: LiveState;
}

export function solveLesson(design: Design, event: LessonEvent | undefined, seed: number): LessonSolution {
  const { analysis } = valueOrThrow(variantOrProblems({ design, catalog }, {}, 1));
  const state = { design, catalog, whatIfEffects: [], analysis, report: reportAt(analysis, 1, { pathsOf: [] }) };
  if (event === undefined) return { report: refineMetrics(state).metrics() };
  if (event.type === "simulation") return { report: state.report, worstMoment: findWorstMoment(simulate(state, seed)) };
  const answer = runToEnd(answerQuestion(state, questionOf(event), false));
  if (!answer.ok) throw new Error(answer.problem.message);
  return { report: state.report, answer: answer.value };
}

/** Runs what **Simulate** plays. */
function simulate({ design, report }: SolvedState, seed: number): SimulationReport {
  const { seconds, intervalMs } = schedulePlayback([], totalArrivalRate(design, report, 1));
  const options = { load: 1, seed, seconds, intervalMs, warmUpSeconds: 0, scenario: null, mayEmptyCaches: true };
  const planned = valueOrThrow(planDesignRun(design, catalog, options));
  const run = new InteractiveRun(planned.plan);
  while (!run.isAtEnd) run.advance(seconds * 1000, 1_000_000);
  return simulationReport(planned, run.result);
}

/** Returns the interval with the most failed requests, or the slowest one if none fail. */
function findWorstMoment({ series, happenings, secondsPerPoint }: SimulationReport): SimulatedMoment {
  const byFailures = descending(({ journeys }: SeriesPoint) => sumBy(journeys, (each) => each.failedPerSecond));
  const byLatency = descending(({ journeys }: SeriesPoint) => maxOf(journeys, (each) => each.latencyMs.p99 ?? 0, 0));
  const [worst] = series.toSorted((first, second) => byFailures(first, second) || byLatency(first, second));
  const point = required(worst, "simulated interval");
  const atMs = 1000 * (point.second + secondsPerPoint);
  return { atMs, point, live: liveStateAt(series, happenings, atMs) };
}

function valueOrThrow<Value>(result: Result<Value, readonly Problem[]>): Value {
  if (!result.ok) throw new Error(result.problem[0]?.message);
  return result.value;
}
