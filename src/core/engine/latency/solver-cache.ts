import { GenerationalCache } from "#src/core/util/generational-cache.ts";

/**
 * Maximum cache size, in weighted entries, for a solve that the user sees. It fits about 10,000 components, or fewer if
 * the solver needs many iterations.
 */
const MAX_DISPLAYED_WEIGHT = 100_000;

let latestDisplayedSolve = 0;
let inDisplayedSolve = false;

/**
 * Starts a solve whose result the user will see. Cache entries from the previous such solve stay available during it.
 */
export function beginDisplayedSolve(): void {
  latestDisplayedSolve += 1;
}

/**
 * Runs `work` as part of the solve that the user sees. Its cache entries survive until the next such solve, even if
 * other loads are solved in between. An edit then recomputes only the affected stations and distributions.
 */
export function withDisplayedSolve<T>(work: () => T): T {
  const wasInDisplayedSolve = inDisplayedSolve;
  inDisplayedSolve = true;
  try {
    return work();
  } finally {
    inDisplayedSolve = wasInDisplayedSolve;
  }
}

/** Caches solver results by a hash of their inputs. Callers must check for hash collisions. */
export class SolverCache<Value> {
  readonly recent: GenerationalCache<Value, number>;
  private displayed = new Map<number, Value>();
  private previousDisplayed = new Map<number, Value>();
  private displayedWeight = 0;
  private solveId = 0;

  /** @param capacity size limit, in weighted entries, for solves that the user doesn't see */
  constructor(capacity: number) {
    this.recent = new GenerationalCache(capacity);
  }

  get(hash: number): Value | undefined {
    return this.displayed.get(hash) ?? this.previousDisplayed.get(hash) ?? this.recent.peek(hash);
  }

  set(hash: number, value: Value): void {
    if (!this.isCachingDisplayed()) {
      this.recent.set(hash, value, 1);
      return;
    }
    const { size } = this.displayed;
    this.displayedWeight += this.displayed.set(hash, value).size - size;
  }

  /** Counts the extra size of an entry that grew after it was cached. */
  grow(weight: number): void {
    if (this.isCachingDisplayed()) this.displayedWeight += weight;
    else this.recent.addWeight(weight);
  }

  private isCachingDisplayed(): boolean {
    if (!inDisplayedSolve) return false;
    if (this.solveId !== latestDisplayedSolve) {
      this.solveId = latestDisplayedSolve;
      this.previousDisplayed = this.displayed;
      this.displayed = new Map();
      this.displayedWeight = 0;
    }
    return this.displayedWeight < MAX_DISPLAYED_WEIGHT;
  }
}

const floatBuffer = new Float64Array(1);
const halves = new Int32Array(floatBuffer.buffer);

/** Mixes a number into a hash. The result has 30 bits, so JavaScript engines store it without allocating. */
export function hashWith(hash: number, value: number): number {
  floatBuffer[0] = value;
  const low = Math.imul(hash ^ (halves[0] ?? 0), 0x9e3779b1);
  const high = Math.imul(low ^ (low >>> 15) ^ (halves[1] ?? 0), 0x85ebca6b);
  return Math.imul(high ^ (high >>> 16), 0xc2b2ae35) >>> 2;
}
