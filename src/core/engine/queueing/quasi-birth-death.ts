import { factorGth, type Matrix, multiply, rowSums, solveGth, vectorSum, zeroMatrix } from "./matrix.ts";

/** Each step doubles the queue length covered, and 2^60 is always enough. */
const MAX_STEPS = 60;
const TOLERANCE = 1e-16;

/**
 * Computes the probability of each service phase when the request count (level) first drops by one (matrix G of a
 * level-independent quasi-birth–death process). Uses subtraction-free logarithmic reduction (Latouche and Ramaswami
 * 1993).
 * @param up rate of moving up a level without changing phase, above 0 and equal for all phases
 * @param within phase transition rates within a level. The diagonal is ignored.
 * @param down transition rates to the phases of the next lower level
 */
export function firstPassageDown(up: number, within: Matrix, down: Matrix): Matrix {
  const size = within.rows;
  const exits = rowSums(down);
  for (let i = 0; i < size; i += 1) exits[i] = (exits[i] ?? 0) + up;
  const first = factorGth(cloneMatrix(within), exits);
  let higher = zeroMatrix(size, size);
  for (let i = 0; i < size; i += 1) higher.cells[i * size + i] = up;
  higher = solveGth(first, higher);
  let lower = solveGth(first, cloneMatrix(down));
  const passage = cloneMatrix(lower);
  let reach = cloneMatrix(higher);
  for (let step = 0; step < MAX_STEPS; step += 1) {
    const back = multiply(lower, higher, multiply(higher, lower));
    higher = multiply(higher, higher);
    lower = multiply(lower, lower);
    const exitRates = rowSums(higher);
    for (const [i, sum] of rowSums(lower).entries()) exitRates[i] = (exitRates[i] ?? 0) + sum;
    const factored = factorGth(back, exitRates);
    solveGth(factored, higher);
    solveGth(factored, lower);
    const increment = multiply(reach, lower);
    for (let k = 0; k < increment.cells.length; k += 1)
      passage.cells[k] = (passage.cells[k] ?? 0) + (increment.cells[k] ?? 0);
    if (vectorSum(increment.cells) <= TOLERANCE * size) break;
    reach = multiply(reach, higher);
  }
  return passage;
}

export function cloneMatrix({ rows, columns, cells }: Matrix): Matrix {
  return { rows, columns, cells: Float64Array.from(cells) };
}
