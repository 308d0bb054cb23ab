import { addTo } from "#src/core/util/collections.ts";
import { spend } from "#src/core/util/work-budget.ts";
import type { AnalysisModel } from "../model/analysis-model.ts";
import type { OutcomeProbabilities } from "./outcome-probabilities.ts";
import { ProgramFlow } from "./program-flow.ts";

/** Mean number of direct calls to the handler `to` for each request that the handler `from` serves. */
export interface Multiplicity {
  readonly from: number;
  readonly to: number;
  readonly mean: number;
}

/** Returns the mean call counts between the request handlers of one call cycle. */
export function callMultiplicities(
  model: AnalysisModel,
  members: readonly number[],
  outcomes: OutcomeProbabilities,
): readonly Multiplicity[] {
  const inside = new Set(members);
  const found: Multiplicity[] = [];
  for (const from of members) {
    const means = new Map<number, number>();
    const flow = new ProgramFlow(outcomes, {
      call: (call, attempts) => {
        const to = model.calls[call]?.routine ?? -1;
        if (inside.has(to)) addTo(means, to, attempts);
      },
      arrive: () => undefined,
    });
    const routine = model.routines[from];
    if (routine !== undefined) flow.run(routine.program, 1);
    for (const [to, mean] of means) found.push({ from, to, mean });
  }
  return found;
}

/** In Gaussian elimination, a pivot this small means that the call cycle's load is effectively infinite. */
const MIN_PIVOT = 1e-10;

/**
 * Computes the request rates v in a call cycle by solving v = e + vM, where e is the inflow and M contains the mean
 * call counts. Uses Gaussian elimination without pivoting.
 *
 * All pivots of I − M are positive if and only if the load is finite, that is, the non-negative matrix M has a spectral
 * radius below 1 (Berman and Plemmons 1979, ch. 6, on M-matrices). Non-positive pivots are clamped, so check
 * `isLoopGainBelowOne` first.
 */
export function solveLoop(
  members: readonly number[],
  multiplicities: readonly Multiplicity[],
  inflow: readonly number[],
): readonly number[] {
  const { rows, right } = eliminate(members, multiplicities, inflow);
  const size = members.length;
  const visits = new Array<number>(size).fill(0);
  for (let row = size - 1; row >= 0; row--) {
    let sum = right[row] ?? 0;
    for (let column = row + 1; column < size; column++) sum -= (rows[row]?.[column] ?? 0) * (visits[column] ?? 0);
    visits[row] = sum / Math.max(rows[row]?.[row] ?? 0, MIN_PIVOT);
  }
  return visits;
}

/**
 * Whether a call cycle generates finite load, that is, its matrix of mean call counts has a spectral radius below 1.
 */
export function isLoopGainBelowOne(members: readonly number[], multiplicities: readonly Multiplicity[]): boolean {
  return eliminate(members, multiplicities, []).smallestPivot > MIN_PIVOT;
}

function eliminate(members: readonly number[], multiplicities: readonly Multiplicity[], inflow: readonly number[]) {
  const size = members.length;
  spend(size * size);
  const position = new Map(members.map((routine, index) => [routine, index]));
  const rows = members.map((_, index) => {
    const row = new Float64Array(size);
    row[index] = 1;
    return row;
  });
  const right = Float64Array.from(members, (_, index) => inflow[index] ?? 0);
  // The matrix is transposed: each row sums the calls into one request handler.
  for (const { from, to, mean } of multiplicities) {
    const row = rows[position.get(to) ?? -1];
    const column = position.get(from);
    if (row !== undefined && column !== undefined) row[column] = (row[column] ?? 0) - mean;
  }
  let smallestPivot = 1;
  for (let pivotRow = 0; pivotRow < size; pivotRow++) {
    const pivots = rows[pivotRow];
    if (pivots === undefined) continue;
    const pivot = pivots[pivotRow] ?? 0;
    smallestPivot = Math.min(smallestPivot, pivot);
    const divisor = Math.max(pivot, MIN_PIVOT);
    for (let row = pivotRow + 1; row < size; row++) {
      const target = rows[row];
      const head = target?.[pivotRow] ?? 0;
      if (target === undefined || head === 0) continue;
      const factor = head / divisor;
      for (let column = pivotRow; column < size; column++) {
        target[column] = (target[column] ?? 0) - factor * (pivots[column] ?? 0);
      }
      right[row] = (right[row] ?? 0) - factor * (right[pivotRow] ?? 0);
    }
  }
  return { rows, right, smallestPivot };
}
