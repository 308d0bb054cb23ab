import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { successQuantileLevel } from "#src/core/engine/latency/success-quantile-level.ts";
import type { JourneyEntry } from "#src/core/engine/model/analysis-model.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import type { JourneyResult } from "#src/core/engine/model/solution.ts";
import type { JourneyReport, Percentiles } from "#src/core/results/analysis-report.ts";

const highestLevel = 0.999;
const levels = [0.5, 0.9, 0.95, 0.99, highestLevel];
const unknown: Percentiles = { mean: null, p50: null, p90: null, p95: null, p99: null, p999: null };

/** Returns a latency distribution's percentiles. All are null if latency is unbounded. */
export function percentilesOf(distribution: LatencyDistribution | null): Percentiles {
  return distribution === null ? unknown : namedPercentiles(distribution.meanMs, quantiles(distribution, levels));
}

function namedPercentiles(mean: number, values: readonly number[]): Percentiles {
  const [p50 = null, p90 = null, p95 = null, p99 = null, p999 = null] = values;
  return { mean, p50, p90, p95, p99, p999 };
}

interface JourneyLatencies {
  readonly latencyMs: Percentiles;
  readonly targets: JourneyReport["targets"];
}

export function journeyLatencies(
  { latencyTargets }: JourneyEntry,
  journey: JourneyResult,
  isBrief = false,
  isOnlyP99 = false,
): JourneyLatencies {
  const distribution = hasRequests(journey) ? journey.distribution : null;
  const wantedLevels = latencyTargets.map(({ percentile }) =>
    successQuantileLevel(percentile, journey.successFraction),
  );
  // Omitting p99.9 from a brief report doesn't change the other percentiles, because they're computed first, in
  // ascending order.
  const skipsHighest = isBrief && wantedLevels.every((level) => (level ?? 0) < highestLevel);
  const reportedLevels = isOnlyP99 ? [0.99] : skipsHighest ? levels.slice(0, -1) : levels;
  const found =
    distribution === null
      ? null
      : quantiles(distribution, [...reportedLevels, ...wantedLevels.map((level) => level ?? 0)]);
  return {
    latencyMs:
      found === null || distribution === null
        ? unknown
        : isOnlyP99
          ? { ...unknown, mean: distribution.meanMs, p99: found[0] ?? null }
          : namedPercentiles(distribution.meanMs, found.slice(0, reportedLevels.length)),
    targets: latencyTargets.map(({ percentile, ms }, index) => {
      const actualMs = wantedLevels[index] === null ? null : (found?.[reportedLevels.length + index] ?? null);
      // A journey with no requests meets its SLOs.
      return { percentile, ms, actualMs, met: !hasRequests(journey) || (actualMs !== null && actualMs <= ms) };
    }),
  };
}

/** Returns only the mean, for a journey whose percentiles are too expensive to compute. */
export function meanLatencyOnly(entry: JourneyEntry, journey: JourneyResult): JourneyLatencies {
  return {
    latencyMs: { ...unknown, mean: journey.distribution?.meanMs ?? null },
    targets: entry.latencyTargets.map(({ percentile, ms }) => ({
      percentile,
      ms,
      actualMs: null,
      met: false,
      isNotEvaluated: true,
    })),
  };
}

/** Whether the journey has requests that aren't all rejected on purpose. */
export function hasRequests({ offeredPerSecond, distribution, successFraction }: JourneyResult): boolean {
  return offeredPerSecond > 0 && (distribution !== null || successFraction < 1);
}

/** Returns the success rate including outages, which is the value compared with the availability SLO. */
export function successRatioOf(journey: JourneyResult, availability: number): number {
  if (!hasRequests(journey)) return availability;
  return journey.distribution === null && !isSaturated(journey) ? 0 : availability * journey.successFraction;
}

/** Whether some requests queue without bound. The latency distribution is also missing if all requests fail. */
export function isSaturated({ distribution, errorRate }: JourneyResult): boolean {
  return distribution === null && errorRate < 1 - 1e-9;
}
