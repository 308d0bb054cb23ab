import { sumBy } from "#src/core/util/collections.ts";
import type { StructureFunction } from "../model/reliability.ts";
import { structurePostOrder } from "./structure-post-order.ts";

export interface ProbabilityRange {
  readonly low: number;
  readonly high: number;
}

/**
 * Bounds the probability that a monotone function of independent components is true, in linear time, even if its terms
 * have components in common. Such terms are associated (Esary, Proschan, and Walkup 1967), which gives:
 *
 * - All: Π low ≤ P ≤ min high.
 * - Any: max low ≤ P ≤ 1 − Π (1 − high).
 * - k of n: at least the product of any k, and at most the union of any n − k + 1.
 */
export function probabilityBounds(
  structure: StructureFunction,
  componentProbabilities: readonly number[],
): ProbabilityRange {
  const bounds = new Map<StructureFunction, ProbabilityRange>();
  for (const term of structurePostOrder(structure)) {
    if (term.op === "component") {
      const probability = componentProbabilities[term.component];
      if (probability === undefined) throw new Error(`No probability for component ${term.component}`);
      bounds.set(term, { low: probability, high: probability });
      continue;
    }
    const inner = term.of.map((each) => bounds.get(each) ?? { low: 0, high: 1 });
    const needed = term.op === "all" ? inner.length : term.op === "any" ? 1 : term.needed;
    bounds.set(term, atLeastOf(needed, inner));
  }
  return bounds.get(structure) ?? { low: 0, high: 1 };
}

function atLeastOf(needed: number, terms: readonly ProbabilityRange[]): ProbabilityRange {
  if (needed <= 0) return { low: 1, high: 1 };
  if (needed > terms.length) return { low: 0, high: 0 };
  const lows = terms.map(({ low }) => low).sort((first, second) => second - first);
  const highs = terms.map(({ high }) => high).sort((first, second) => first - second);
  const oneOf = highs.slice(0, terms.length - needed + 1);
  return {
    low: lows.slice(0, needed).reduce((product, low) => product * low, 1),
    // For a single term, skip the rounding error of 1 − (1 − p).
    high: Math.min(1, ...(oneOf.length === 1 ? oneOf : [-Math.expm1(sumBy(oneOf, (high) => Math.log1p(-high)))])),
  };
}
