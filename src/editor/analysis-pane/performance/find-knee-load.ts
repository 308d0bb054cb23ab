import type { LoadCurvePoint } from "#src/core/results/analysis-report.ts";

/**
 * Returns the load beyond which a journey's latency grows faster than its throughput (the knee). That's where
 * throughput / p99 latency, called power, peaks. Returns null if it's still rising at the end of the curve. Source: L.
 * Kleinrock, "Power and deterministic rules of thumb for probabilistic problems in computer communications", 1979.
 */
export function findKneeLoad(curve: readonly LoadCurvePoint[], journeyId: string): number | null {
  let best: { load: number; power: number; isLast: boolean } | null = null;
  for (const point of curve) {
    const journey = point.journeys.find(({ id }) => id === journeyId);
    if (journey === undefined || journey.p99 === null || journey.p99 <= 0) continue;
    const power = journey.completedPerSecond / journey.p99;
    if (best === null || power > best.power) best = { load: point.load, power, isLast: true };
    else best.isLast = false;
  }
  return best === null || best.isLast ? null : best.load;
}
