/**
 * Second and third moments of a service time with mean 1. The distribution is constant at variability 0, gamma below 1,
 * exponential at 1, and two-phase hyperexponential with balanced means above 1.
 * @param variability coefficient of variation, 0 or more
 */
export function serviceMoments(variability: number): { readonly second: number; readonly third: number } {
  const scv = variability * variability;
  const third = scv <= 1 ? (1 + scv) * (1 + 2 * scv) : 3 * scv * (1 + scv);
  return { second: 1 + scv, third };
}

/**
 * A random choice between two exponential times (hyperexponential). Choice i has probability `probabilities[i]` and
 * mean `means[i]`.
 */
interface BalancedHyperexponential {
  readonly probabilities: readonly [number, number];
  readonly means: readonly [number, number];
}

/**
 * Returns the hyperexponential with mean 1 in which each phase contributes half the mean (Tijms 2003, appendix B).
 * @param scv squared coefficient of variation, 1 or more
 */
export function balancedHyperexponential(scv: number): BalancedHyperexponential {
  const shortProbability = (1 + Math.sqrt((scv - 1) / (scv + 1))) / 2;
  // Computing 1 − p for p = `shortProbability` loses all precision at a large `scv`, so use p(1 − p) = 1/(2(scv + 1)).
  const longProbability = 1 / (2 * (scv + 1) * shortProbability);
  return { probabilities: [shortProbability, longProbability], means: [0.5 / shortProbability, 0.5 / longProbability] };
}
