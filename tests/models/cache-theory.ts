import { characteristicTimeGuess } from "./cache-simulation.ts";

/**
 * Computes the exact LRU hit ratio for independent requests (W. F. King, IFIP 1971; R. Fagin, 1977). A request for key
 * i, with popularity pᵢ, hits if fewer than C = `capacity` other keys were requested since its last request: hᵢ = ∫ pᵢ
 * e^(−pᵢt) P(Σ_{j≠i} Bernoulli(1 − e^(−pⱼt)) < C) dt. Integrates numerically with a recursion over keys, so it's
 * practical for hundreds of keys.
 */
export function exactLruHitRatio(popularity: readonly number[], capacity: number): number {
  const scale = characteristicTimeGuess(popularity, capacity);
  let ratio = 0;
  let from = 0;
  for (let to = scale / 64; from < 512 * scale; to *= 1.5) {
    for (const { node, weight } of gauss) {
      const t = from + (to - from) * node;
      ratio += weight * (to - from) * integrand(popularity, capacity, t);
    }
    from = to;
  }
  return ratio;
}

function integrand(popularity: readonly number[], capacity: number, t: number): number {
  const present = popularity.map((p) => -Math.expm1(-p * t));
  let sum = 0;
  popularity.forEach((p, targetKey) => {
    const density = p * p * Math.exp(-p * t);
    if (density > 1e-18) sum += density * fewerThan(present, targetKey, capacity);
  });
  return sum;
}

/** Returns the probability that fewer than `capacity` other keys are cached. */
function fewerThan(present: readonly number[], targetKey: number, capacity: number): number {
  const counts = new Float64Array(capacity);
  counts[0] = 1;
  let seen = 0;
  present.forEach((probability, key) => {
    if (key === targetKey) return;
    seen += 1;
    for (let count = Math.min(seen, capacity - 1); count > 0; count--)
      counts[count] = (counts[count] ?? 0) * (1 - probability) + (counts[count - 1] ?? 0) * probability;
    counts[0] = (counts[0] ?? 0) * (1 - probability);
  });
  return counts.reduce((sum, count) => sum + count, 0);
}

/** Sample points and weights for numerical integration on [0, 1] (eight-point Gauss–Legendre). */
const gauss = [
  [0.1834346424956498, 0.362683783378362],
  [0.525532409916329, 0.3137066458778873],
  [0.7966664774136267, 0.2223810344533745],
  [0.9602898564975363, 0.1012285362903763],
].flatMap(([x = 0, weight = 0]) => [
  { node: (1 - x) / 2, weight: weight / 2 },
  { node: (1 + x) / 2, weight: weight / 2 },
]);
