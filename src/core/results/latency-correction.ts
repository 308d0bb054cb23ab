/** One latency percentile of a journey: without load, and at the refined load by both methods. */
interface LatencyCorrection {
  readonly unloadedMs: number;
  readonly analyticMs: number;
  readonly refinedMs: number;
}

/** If the simulation changes the queueing delay by more than this factor, queueing isn't the cause of the difference. */
const MAX_FACTOR = 5;

/**
 * Extends a correction at one load to the others, as `offsetMs` + `factor` × analytic latency. It scales the latency
 * that load adds, because the formulas are right without load.
 */
export function correctionLine({ unloadedMs, analyticMs, refinedMs }: LatencyCorrection): {
  readonly offsetMs: number;
  readonly factor: number;
} {
  const factor = (refinedMs - unloadedMs) / (analyticMs - unloadedMs);
  if (factor >= 1 / MAX_FACTOR && factor <= MAX_FACTOR) return { offsetMs: unloadedMs * (1 - factor), factor };
  return { offsetMs: 0, factor: analyticMs > 0 ? refinedMs / analyticMs : 1 };
}
