import type { JourneyReport, LoadCurvePoint } from "#src/core/results/analysis-report.ts";
import { correctionLine } from "#src/core/results/latency-correction.ts";
import type { LikelyRanges } from "#src/core/results/likely-ranges.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { itemById } from "#src/core/util/item-by-id.ts";

type Series = readonly (number | null)[];

/** Each series has one latency in milliseconds for each point of the load curve. */
interface LatencyCurves {
  readonly p50: Series;
  readonly p99: Series;
  /** The low and high ends of the likely p99, which an overload makes infinite. Empty if it's exact or has no range. */
  readonly band: readonly Series[];
}

export const bandLabel = "Likely p99 range, because some inputs are guesses";

/** Returns the points that were computed for a journey. */
export function curveOf(curve: readonly LoadCurvePoint[], journeyId: string): readonly LoadCurvePoint[] {
  return curve.filter(({ journeys }) => itemById(journeys, journeyId) !== undefined);
}

/** `curve` is the result of `curveOf`. */
export function latencyCurves(
  curve: readonly LoadCurvePoint[],
  journey: JourneyReport,
  likely: LikelyRanges | null,
): LatencyCurves {
  const solved = curve.map(({ load, journeys }) => {
    const point = itemById(journeys, journey.id);
    return point && { ...point, goodput: point.completedPerSecond / load };
  });
  // Latency covers only successes, so it drops once an overloaded path times out. Such a point would look healthy.
  const points = solved.map((point, index) =>
    solved
      .slice(0, index)
      .some(
        (earlier) =>
          point?.p99 && earlier?.p99 && point.p99 < earlier.p99 / 2 && point.goodput < 0.99 * earlier.goodput,
      )
      ? undefined
      : point,
  );
  const series = (percentile: "p50" | "p99"): Series =>
    correctCurve(
      points.map((point) => point?.[percentile] ?? null),
      journey,
      percentile,
    );
  const p99 = series("p99");
  const band = new Map(itemById(likely?.journeys ?? [], journey.id)?.band?.map(({ load, p99Ms }) => [load, p99Ms]));
  // The band is analytic, so it takes the same correction as the curve, which it must contain.
  const [lows = [], highs = []] = [Math.min, Math.max].map((widen, end) =>
    curve.map(({ load }, index) => {
      const [ms, analyticMs, endMs] = [p99[index], points[index]?.p99, band.get(load)?.[end]];
      return ms == null || !analyticMs || endMs === undefined ? null : ms * widen(1, endMs / analyticMs);
    }),
  );
  // Only the fastest samples survive a high load, which must not make the low end fall.
  const risingLows = lows.map((low, index) => {
    const highest = maxOf(lows.slice(0, index + 1), (ms) => ms ?? 0, 0);
    return low === null ? null : Math.min(highest, p99[index] ?? low);
  });
  const hasWidth = [...band.values()].some(([low, high]) => high > 1.01 * low);
  return {
    p50: series("p50"),
    p99,
    band: hasWidth ? [risingLows, highs] : [],
  };
}

/**
 * Makes an analytic latency curve pass through the journey's refined latency, with the correction that max throughput
 * uses. The first value must be at almost no load.
 */
function correctCurve(
  values: Series,
  { latencyMs, analyticLatencyMs }: JourneyReport,
  percentile: "p50" | "p99",
): Series {
  const [unloadedMs, analyticMs, refinedMs] = [values[0], analyticLatencyMs?.[percentile], latencyMs[percentile]];
  if (unloadedMs == null || analyticMs == null || refinedMs === null) return values;
  const { offsetMs, factor } = correctionLine({ unloadedMs, analyticMs, refinedMs });
  return values.map((ms) => (ms === null ? null : offsetMs + factor * ms));
}
