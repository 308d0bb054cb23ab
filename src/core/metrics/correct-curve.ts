import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { correctionLine } from "#src/core/results/latency-correction.ts";

/**
 * Makes an analytic latency curve pass through the journey's refined latency, with the correction that max throughput
 * uses. The first value must be at almost no load.
 */
export function correctCurve(
  values: readonly (number | null)[],
  { latencyMs, analyticLatencyMs }: JourneyReport,
  percentile: "p50" | "p99",
): readonly (number | null)[] {
  const [unloadedMs, analyticMs, refinedMs] = [values[0], analyticLatencyMs?.[percentile], latencyMs[percentile]];
  if (unloadedMs == null || analyticMs == null || refinedMs === null) return values;
  const { offsetMs, factor } = correctionLine({ unloadedMs, analyticMs, refinedMs });
  return values.map((ms) => (ms === null ? null : offsetMs + factor * ms));
}
