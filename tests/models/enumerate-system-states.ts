import type { StructureFunction } from "#src/core/engine/model/reliability.ts";
import { structurePostOrder } from "#src/core/engine/reliability/structure-post-order.ts";

/** Exact system metrics from enumerating all states of at most 20 components. */
interface EnumeratedSystem {
  /** Probability that the system's Boolean formula is true. */
  readonly probability: number;
  /** How much `probability` changes per unit change in each component's probability (Birnbaum importance). */
  readonly birnbaum: readonly number[];
  /** Minimal sets of components that make the system's Boolean formula true, as bitmasks in ascending order. */
  readonly minimalSets: readonly number[];
}

/**
 * Sums over all 2ⁿ states of n components, in ascending state order. `trueProbabilities` gives the probability that
 * each component is true.
 */
export function enumerateSystemStates(
  structure: StructureFunction,
  trueProbabilities: readonly number[],
): EnumeratedSystem {
  const count = trueProbabilities.length;
  const states = 2 ** count;
  const isTrue = truthTable(structure, states);
  const stateProbability = new Float64Array(states).fill(1);
  trueProbabilities.forEach((probability, component) => {
    for (let state = 0; state < states; state++)
      stateProbability[state] =
        (stateProbability[state] ?? 1) * ((state >> component) & 1 ? probability : 1 - probability);
  });
  let probability = 0;
  const minimalSets: number[] = [];
  for (let state = 0; state < states; state++) {
    if (isTrue[state] !== 1) continue;
    probability += stateProbability[state] ?? 0;
    let isMinimal = true;
    for (let component = 0; component < count && isMinimal; component++) {
      const bit = 1 << component;
      if ((state & bit) !== 0 && isTrue[state & ~bit] === 1) isMinimal = false;
    }
    if (isMinimal) minimalSets.push(state);
  }
  const birnbaum = trueProbabilities.map((ownProbability, component) => {
    const bit = 1 << component;
    let decisive = 0;
    for (let state = 0; state < states; state++) {
      if ((state & bit) !== 0 || isTrue[state | bit] === isTrue[state]) continue;
      // This component decides the outcome here, so add the probability that the others are in this state.
      decisive +=
        ownProbability < 1
          ? (stateProbability[state] ?? 0) / (1 - ownProbability)
          : (stateProbability[state | bit] ?? 0) / ownProbability;
    }
    return decisive;
  });
  return { probability, birnbaum, minimalSets };
}

function truthTable(structure: StructureFunction, states: number): Uint8Array {
  const tables = new Map<StructureFunction, Uint8Array>();
  for (const gate of structurePostOrder(structure)) {
    const table = new Uint8Array(states);
    tables.set(gate, table);
    if (gate.op === "component") {
      for (let state = 0; state < states; state++) table[state] = (state >> gate.component) & 1;
      continue;
    }
    const needed = gate.op === "all" ? gate.of.length : gate.op === "any" ? 1 : gate.needed;
    for (const inner of gate.of) {
      const of = tables.get(inner);
      for (let state = 0; state < states; state++) table[state] = (table[state] ?? 0) + (of?.[state] ?? 0);
    }
    for (let state = 0; state < states; state++) table[state] = (table[state] ?? 0) >= needed ? 1 : 0;
  }
  return tables.get(structure) ?? new Uint8Array(states);
}
