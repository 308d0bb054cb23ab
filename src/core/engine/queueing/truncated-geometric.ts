/**
 * Distribution of the length N that arrivals see at a bounded queue: P(N = n) ∝ r^n for n = 0 … size − 1 (truncated
 * geometric). The formulas also apply to r ≥ 1, and they interpolate for fractional sizes.
 */

/** Below this |size · logRatio|, the closed forms lose precision, so a series expansion replaces them. */
const SERIES_LIMIT = 0.5;

/** Returns Σ r^n for n < `size`, divided by max(1, r^size) to avoid overflow. `logRatio` is ln r. */
export function scaledGeometricSum(logRatio: number, size: number): number {
  if (logRatio === 0) return size;
  const decay = -Math.expm1(-Math.abs(logRatio) * size);
  return decay / Math.abs(Math.expm1(logRatio));
}

/**
 * Returns the mean queue length. `logRatio` is the log ratio of successive lengths' probabilities (can be −Infinity),
 * and `size` must be above 0.
 */
export function truncatedGeometricMean(logRatio: number, size: number): number {
  const center = (size - 1) / 2;
  const x = logRatio;
  if (Math.abs(x * size) < SERIES_LIMIT && Math.abs(x) < SERIES_LIMIT) {
    const square = x * x;
    return (
      center +
      x *
        (cumulant(2, size) +
          square *
            (cumulant(4, size) / 6 +
              square *
                (cumulant(6, size) / 120 +
                  square * (cumulant(8, size) / 5040 + (square * cumulant(10, size)) / 362880))))
    );
  }
  return center + (size * coth((x * size) / 2) - coth(x / 2)) / 2;
}

/** Returns the queue length's variance. Takes the same arguments as `truncatedGeometricMean`. */
export function truncatedGeometricVariance(logRatio: number, size: number): number {
  const x = logRatio;
  if (Math.abs(x * size) < SERIES_LIMIT && Math.abs(x) < SERIES_LIMIT) {
    const square = x * x;
    return (
      cumulant(2, size) +
      square *
        (cumulant(4, size) / 2 +
          square *
            (cumulant(6, size) / 24 + square * (cumulant(8, size) / 720 + (square * cumulant(10, size)) / 40320)))
    );
  }
  const one = Math.sinh(x / 2);
  const all = Math.sinh((x * size) / 2) / size;
  return (1 / (one * one) - 1 / (all * all)) / 4;
}

/**
 * Series coefficient: the k-th cumulant of a uniform integer below `size`, B_k(size^k − 1)/k for Bernoulli number B_k.
 */
function cumulant(order: 2 | 4 | 6 | 8 | 10, size: number): number {
  const factor = { 2: 1 / 12, 4: -1 / 120, 6: 1 / 252, 8: -1 / 240, 10: 1 / 132 }[order];
  return factor * (size ** order - 1);
}

function coth(x: number): number {
  return 1 / Math.tanh(x);
}
