import { type FiniteQueue, solveMMcK } from "./mmck.ts";

/**
 * Lower bound on the delay relative to exponential timing. At this ratio, the queue is effectively always empty below
 * saturation and always full in overload.
 */
const MIN_RATIO = 1e-9;
/**
 * If the utilization is this close to 1, the ratio of `logDecay` to its logarithm loses precision, because both
 * approach 0.
 */
const SATURATION = 1e-6;

/** Properties of the same queue without a length limit. */
interface UnboundedQueueStats {
  /** g, the factor by which timing variability scales the mean delay (0 or more). */
  readonly waitRatio: number;
  /**
   * ln τ, where τ is the factor by which each extra request scales a long queue's probability. τ > 1 in overload. Null
   * if unknown.
   */
  readonly logDecay: number | null;
  /** Variance / mean² of the delay of requests that wait. */
  readonly conditionalScv: number;
}

/**
 * Approximates a bounded queue with any timing variability (GI/G/c) by an exponential one (M/M/c) with an adjusted
 * limit (two-moment buffer transformation; Kimura 1996 and MacGregor Smith 2003). `UnboundedQueueStats` defines g and
 * τ.
 *
 * A slot deep in the queue is worth w = ln τ/ln ρ M/M/c slots, or 1/g if τ is unknown or the queue is at saturation.
 * The first slot is worth 1, because blocking with no queue is insensitive to the service distribution. The effective
 * limit is L' = wL + (1 − w)δ(1 − e^(−L/δ)), with δ = (0.73√c − 0.3)/w fitted to exact chains. The delay uses w = 1/g
 * and is scaled by L/L', tending to g as the limit becomes irrelevant.
 *
 * Against exact chains (c = 2, 4, 8; c² = 0.5 and 4; ρ = 0.5–2; L = 1–16), the average error is 2% for the rejection
 * rate and 4% for the mean delay, with a maximum of 11%. The result matches the unbounded delay for large L and Erlang
 * B for L = 0. In overload, the rejection rate tends to 1 − 1/ρ.
 * @param servers c, an integer of 1 or more
 * @param offeredLoad in erlangs, above 0
 * @param queueLimit L, an integer of 0 or more
 */
export function solveWithEffectiveQueueLimit(
  servers: number,
  offeredLoad: number,
  queueLimit: number,
  { waitRatio, logDecay, conditionalScv }: UnboundedQueueStats,
): FiniteQueue {
  if (queueLimit === 0) return solveMMcK(servers, offeredLoad, 0);
  const logLoad = Math.log1p((offeredLoad - servers) / servers);
  const ratio = Math.max(MIN_RATIO, waitRatio);
  const hasDecay = logDecay !== null && Math.abs(logLoad) > SATURATION && logDecay / logLoad > MIN_RATIO;
  const limitForRejections = effectiveQueueLimit(servers, queueLimit, hasDecay ? logDecay / logLoad : 1 / ratio);
  const limitForWait = effectiveQueueLimit(servers, queueLimit, 1 / ratio);
  const rejections = solveMMcK(servers, offeredLoad, limitForRejections);
  const wait = solveMMcK(servers, offeredLoad, limitForWait);
  // Blend in the unbounded queue's delay, with a weight that falls to 0 at saturation. The exponent 1.5 keeps the mean
  // delay increasing with load.
  const unboundedWeight = logLoad < 0 ? (-Math.expm1((logLoad * queueLimit) / ratio)) ** 1.5 : 0;
  const stretch = (queueLimit / limitForWait) * ((ratio * limitForWait) / queueLimit) ** unboundedWeight;
  return {
    rejectedFraction: rejections.rejectedFraction,
    waitProbability: wait.waitProbability,
    conditionalMeanWait: wait.conditionalMeanWait * stretch,
    conditionalScv: wait.conditionalScv * conditionalScv,
  };
}

/**
 * Returns the equivalent queue limit under exponential timing (M/M/c). See `solveWithEffectiveQueueLimit`.
 * @param slotWeight the number of M/M/c slots that a slot deep in the queue is worth, above 0
 */
export function effectiveQueueLimit(servers: number, queueLimit: number, slotWeight: number): number {
  const delta = (0.73 * Math.sqrt(servers) - 0.3) / slotWeight;
  return queueLimit * slotWeight - (1 - slotWeight) * delta * Math.expm1(-queueLimit / delta);
}
