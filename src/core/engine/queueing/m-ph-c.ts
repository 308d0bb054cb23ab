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
import { cloneMatrix, firstPassageDown } from "./quasi-birth-death.ts";
import { type BusyServers, busyServers } from "./server-phase-states.ts";

/** M/PH/c solution, in units of the mean service time. */
export interface QueueMPHc {
  readonly waitProbability: number;
  readonly meanWait: number;
  readonly secondMomentOfWait: number;
  /** Phase probabilities with c − 1 and with c requests in the system. */
  readonly oneFree: Float64Array;
  readonly allBusy: Float64Array;
  readonly servers: BusyServers;
}

/**
 * Solves M/PH/c exactly: Poisson arrivals, phase-type service, and an unbounded queue.
 *
 * With c or more requests, it's a level-independent quasi-birth–death process whose states count the servers in each
 * phase (Neuts 1981). G comes from logarithmic reduction (Latouche and Ramaswami 1993), and the lower levels come from
 * block elimination (Gaver, Jacobs, and Latouche 1984). The distributional Little's law gives the delay moments: E[Q] =
 * λE[W] and E[Q(Q − 1)] = λ²E[W²] (Keilson and Servi 1988).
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

  // With R = λS⁻¹ and K = S − λ: (I − R)⁻¹ = I + λK⁻¹ and R(I − R)⁻¹ = λK⁻¹ =: V.
  const inverse = solveLinear(decay, identity(size));
  const once = timesColumn(inverse, new Float64Array(size).fill(arrivals));
  const twice = timesColumn(inverse, scaled(once, arrivals));
  const thrice = timesColumn(inverse, scaled(twice, arrivals));
  let waiting = 0;
  let queue = 0;
  let pairs = 0;
  for (let x = 0; x < size; x += 1) {
    const probability = allBusy[x] ?? 0;
    // Summing from n = 0: Σ Rⁿ1 = 1 + V1, Σ nRⁿ1 = V1 + V²1, and Σ n(n − 1)Rⁿ1 = 2(V²1 + V³1).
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
 * Returns the factored matrix S of each level, where S⁻¹ gives the expected time in each phase before the process drops
 * a level. Also returns the unfactored K = S − λ for levels c and up.
 */
function passagesOf({ levels, endAndStart }: BusyServers, arrivals: number) {
  const passages: GthFactorization[] = [];
  const top = levels.length - 1;
  let decay = zeroMatrix(0, 0);
  let below: Matrix | null = null;
  for (let n = top; n >= 1; n -= 1) {
    const level = levels[n];
    if (level === undefined) break;
    // `back` gives the phases on return to this level after an arrival. The arrival starts service only if a server is
    // idle.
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
