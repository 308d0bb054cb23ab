import {
  type JourneyCompletion,
  recentCompletion,
  reportCompletion,
} from "#src/core/metrics/simulation/completion-rate.ts";
import { formatDurationMs } from "#src/core/util/format.ts";
import type { SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { formatMeasurement } from "./format-measurement.ts";
import { findTailLatency } from "./run-headline-text.ts";

export interface JourneyRow extends JourneyCompletion {
  /** The p99 latency as labeled text, or else the highest known percentile. Null if none is known. */
  readonly latency: string | null;
}

/** Builds the rows from the run's final report or, until that's ready, from the last few seconds of data. */
export function journeyRows({ report, points }: SimulationRun): readonly JourneyRow[] {
  const { journeys } = report === null ? recentCompletion(points) : reportCompletion(report);
  return journeys.map((completion, index) => {
    const journey = report?.journeys[index];
    const tail = journey === undefined ? null : findTailLatency(journey);
    const p99 = report === null ? (points.at(-1)?.journeys[index]?.latencyMs.p99 ?? null) : null;
    const recent = p99 === null ? null : `p99 ${formatDurationMs(p99)}`;
    return {
      ...completion,
      latency: tail === null ? recent : `${tail.name} ${formatMeasurement(tail.measured, "ms")}`,
    };
  });
}
