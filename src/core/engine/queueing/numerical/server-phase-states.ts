import { type Matrix, multiply, zeroMatrix } from "./matrix.ts";
import type { PhaseType } from "./phase-type.ts";

/**
 * All ways to assign a fixed number of busy servers to service phases, with links to the states that have one more or
 * one fewer.
 */
interface PhaseStates {
  readonly count: number;
  /** Number of servers in phase i in state x, at index x·phases + i. */
  readonly inPhase: Int32Array;
  /** Index of the state with one more or one fewer server in service phase i, or −1 if there's none. */
  readonly withOneMore: Int32Array;
  readonly withOneFewer: Int32Array;
}

const cache = new Map<string, readonly PhaseStates[]>();
const MAX_CACHE_SIZE = 64;

function enumerateLevels(servers: number, phases: number): readonly PhaseStates[] {
  const key = `${servers}/${phases}`;
  const cached = cache.get(key);
  if (cached !== undefined) return cached;
  if (cache.size >= MAX_CACHE_SIZE) cache.clear();
  const code = (state: readonly number[]): number => state.reduce((sum, n) => sum * (servers + 2) + n, 0);
  const levels = Array.from({ length: servers + 1 }, (_, busy) => enumerateStates(busy, phases));
  const stateIndexes = levels.map((states) => new Map(states.map((state, x) => [code(state), x])));
  const levelStates = levels.map((states, busy): PhaseStates => {
    const shifted = (by: 1 | -1): Int32Array =>
      Int32Array.from(
        states.flatMap((state) =>
          state.map((_, i) => stateIndexes[busy + by]?.get(code(state.map((n, k) => (k === i ? n + by : n)))) ?? -1),
        ),
      );
    return {
      count: states.length,
      inPhase: Int32Array.from(states.flat()),
      withOneMore: shifted(1),
      withOneFewer: shifted(-1),
    };
  });
  cache.set(key, levelStates);
  return levelStates;
}

function enumerateStates(servers: number, phases: number): number[][] {
  if (phases === 1) return [[servers]];
  const states: number[][] = [];
  for (let first = servers; first >= 0; first -= 1) {
    for (const rest of enumerateStates(servers - first, phases - 1)) states.push([first, ...rest]);
  }
  return states;
}

/** Number of ways to assign busy servers to service phases, which is the solver's matrix size. */
export function phaseStateCount(servers: number, phases: number): number {
  let count = 1;
  for (let k = 1; k < phases; k += 1) count = (count * (servers + k)) / k;
  return Math.round(count);
}

/** Rates of moving between service states, for a given number of busy servers. */
export interface BusyLevel {
  readonly count: number;
  /** Rates at which a request moves between service phases without completing. */
  readonly within: Matrix;
  /** Transition probabilities for an arrival that starts service. Null if all servers are busy. */
  readonly start: Matrix | null;
  /** Completion rates if the queue is empty. */
  readonly end: Matrix;
}

/**
 * Transition matrices for each number of busy servers. `endAndStart` has the rates of completions that start a queued
 * request.
 */
export interface BusyServers {
  readonly levels: readonly BusyLevel[];
  readonly endAndStart: Matrix;
}

export function busyServers(servers: number, { initial, rates, next }: PhaseType): BusyServers {
  const phases = initial.length;
  const levelStates = enumerateLevels(servers, phases);
  const levels = levelStates.map((phaseStates, busy): BusyLevel => {
    const below = levelStates[busy - 1];
    const above = levelStates[busy + 1];
    const within = zeroMatrix(phaseStates.count, phaseStates.count);
    const end = zeroMatrix(phaseStates.count, below?.count ?? 0);
    const start = above === undefined ? null : zeroMatrix(phaseStates.count, above.count);
    for (let x = 0; x < phaseStates.count; x += 1) {
      for (let i = 0; i < phases; i += 1) {
        const index = x * phases + i;
        if (start !== null) add(start, x, phaseStates.withOneMore[index] ?? 0, initial[i] ?? 0);
        const without = phaseStates.withOneFewer[index] ?? -1;
        if (without < 0 || below === undefined) continue;
        const rate = (phaseStates.inPhase[index] ?? 0) * (rates[i] ?? 0);
        const following = next[i] ?? null;
        if (following === null) add(end, x, without, rate);
        else add(within, x, below.withOneMore[without * phases + following] ?? 0, rate);
      }
    }
    return { count: phaseStates.count, within, start, end };
  });
  const start = levels[servers - 1]?.start ?? null;
  const end = levels[servers]?.end;
  if (start === null || end === undefined) throw new Error("busyServers: the queue has no servers");
  return { levels, endAndStart: multiply(end, start) };
}

function add(matrix: Matrix, row: number, column: number, amount: number): void {
  const index = row * matrix.columns + column;
  matrix.cells[index] = (matrix.cells[index] ?? 0) + amount;
}
