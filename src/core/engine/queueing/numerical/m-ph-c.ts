import {
  factorGth,
  type GthFactorization,
  type Matrix,
  multiply,
  rowSums,
  rowTimes,
  solveGth,
  solveGthFromLeft,
  solveLinear,
  vectorSum,
  zeroMatrix,
} from "./matrix.ts";
import type { PhaseType } from "./phase-type.ts";
import { type BusyServers, busyServers } from "./server-phase-states.ts";

/** Delay metrics for multi-phase service (M/PH/c), in mean service times. */
export interface QueueMPHc {
  readonly waitProbability: number;
  readonly meanWait: number;
  readonly secondMomentOfWait: number;
  /** Probability of each assignment of servers to service phases, with an empty queue and one or no server free. */
  readonly oneFree: Float64Array;
  readonly allBusy: Float64Array;
  readonly servers: BusyServers;
}

/**
 * Exactly solves a server pool with Poisson arrivals, multi-phase service times, and an unbounded queue (M/PH/c).
 *
 * With c or more requests, it's a level-independent quasi-birth–death process whose states count the servers in each
 * phase (Neuts 1981). Its first-passage matrix comes from logarithmic reduction (Latouche and Ramaswami 1993), and the
 * lower levels come from block elimination (Gaver, Jacobs, and Latouche 1984). The distributional Little's law gives
 * the delay moments: E[Q] = λE[W] and E[Q(Q − 1)] = λ²E[W²] (Keilson and Servi 1988).
 *
 * Time is cubic in the states per level (c + 1 for two phases). The relative error is about 1e-15/(1 − ρ).
 * @param servers c, an integer of 1 or more
 * @param utilization ρ, above 0 and below 1
 */
export function solveMPHc(servers: number, utilization: number, service: PhaseType): QueueMPHc {
  const arrivals = servers * utilization;
  const busy = busyServers(servers, service);
  const { passages, decay } = passagesOf(busy, arrivals);
  let row: Float64Array = new Float64Array([1]);
  const rows = [row];
  for (let n = 1; n <= servers; n += 1) {
    const start = busy.levels[n - 1]?.start ?? null;
    const passage = passages[n];
    if (start === null || passage === undefined) throw new Error("solveMPHc: a level is missing");
    const entered = rowTimes(row, start);
    for (let x = 0; x < entered.length; x += 1) entered[x] = (entered[x] ?? 0) * arrivals;
    row = solveGthFromLeft(passage, entered);
    rows.push(row);
  }
  const allBusy = row;
  const size = allBusy.length;

  // Sum over all queue lengths in closed form. Each extra request multiplies the probabilities by matrix R = λS⁻¹, so
  // with K = S − λ and V = λK⁻¹, Σ Rⁿ = I + V.
  const inverse = solveLinear(decay, identity(size));
  const once = timesColumn(inverse, new Float64Array(size).fill(arrivals));
  const twice = timesColumn(inverse, scaled(once, arrivals));
  const thrice = timesColumn(inverse, scaled(twice, arrivals));
  let waiting = 0;
  let queue = 0;
  let pairs = 0;
  for (let x = 0; x < size; x += 1) {
    const probability = allBusy[x] ?? 0;
    // Accumulate P(wait), E[Q], and E[Q(Q − 1)] for queue length Q, using Σ Rⁿ = I + V, Σ nRⁿ = V + V², and Σ n(n −
    // 1)Rⁿ = 2(V² + V³).
    waiting += probability * (1 + (once[x] ?? 0));
    queue += probability * ((once[x] ?? 0) + (twice[x] ?? 0));
    pairs += 2 * probability * ((twice[x] ?? 0) + (thrice[x] ?? 0));
  }
  let total = waiting;
  for (let n = 0; n < servers; n += 1) total += vectorSum(rows[n] ?? row);
  return {
    waitProbability: waiting / total,
    meanWait: queue / total / arrivals,
    secondMomentOfWait: pairs / total / (arrivals * arrivals),
    oneFree: scaled(rows[servers - 1] ?? row, 1 / total),
    allBusy: scaled(allBusy, 1 / total),
    servers: busy,
  };
}

/**
 * For each request count (level), returns a factored matrix S. S⁻¹ gives the expected time in each service phase before
 * the count drops. Also returns the unfactored K = S − λ for levels c and up.
 */
function passagesOf({ levels, endAndStart }: BusyServers, arrivals: number) {
  const passages: GthFactorization[] = [];
  const top = levels.length - 1;
  let decay = zeroMatrix(0, 0);
  let below: Matrix | null = null;
  for (let n = top; n >= 1; n -= 1) {
    const level = levels[n];
    if (level === undefined) break;
    // `back` gives the service phases when the request count returns to n after an arrival, which starts service only
    // if a server is idle.
    const back: Matrix =
      below === null || level.start === null
        ? firstPassageDown(arrivals, level.within, endAndStart)
        : multiply(level.start, below);
    const rates = cloneMatrix(level.within);
    for (let k = 0; k < rates.cells.length; k += 1) {
      rates.cells[k] = (rates.cells[k] ?? 0) + arrivals * (back.cells[k] ?? 0);
    }
    const exits = rowSums(level.end);
    if (n === top) decay = decayOf(rates, exits, arrivals);
    const passage = factorGth(rates, exits);
    passages[n] = passage;
    below = solveGth(passage, cloneMatrix(level.end));
  }
  return { passages, decay };
}

function decayOf(rates: Matrix, exits: Float64Array, arrivals: number): Matrix {
  const { rows: size } = rates;
  const decay = zeroMatrix(size, size);
  for (let x = 0; x < size; x += 1) {
    let exitRate = exits[x] ?? 0;
    for (let y = 0; y < size; y += 1) {
      if (y === x) continue;
      const rate = rates.cells[x * size + y] ?? 0;
      exitRate += rate;
      decay.cells[x * size + y] = -rate;
    }
    decay.cells[x * size + x] = exitRate - arrivals;
  }
  return decay;
}

function identity(size: number): Matrix {
  const matrix = zeroMatrix(size, size);
  for (let x = 0; x < size; x += 1) matrix.cells[x * size + x] = 1;
  return matrix;
}

function timesColumn(a: Matrix, x: Float64Array): Float64Array {
  return multiply(a, { rows: x.length, columns: 1, cells: x }).cells;
}

function scaled(x: Float64Array, factor: number): Float64Array {
  return x.map((value) => value * factor);
}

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
function firstPassageDown(up: number, within: Matrix, down: Matrix): Matrix {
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
    const lowerSums = rowSums(lower);
    const exitRates = rowSums(higher).map((sum, i) => sum + (lowerSums[i] ?? 0));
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

function cloneMatrix({ rows, columns, cells }: Matrix): Matrix {
  return { rows, columns, cells: cells.slice() };
}
