import { clamp } from "#src/core/util/numbers.ts";

/**
 * One unknown of a fixed-point iteration. It jumps to its target until it overshoots, and then bisects on a log scale.
 * A fixed damping factor can't serve both a plain queue and one whose callers block, which is far more sensitive.
 */
export class Damped {
  value: number;
  #maxMove = Number.POSITIVE_INFINITY;
  #lastMove = 0;
  #lastGap = 0;
  readonly #floor: number;

  /** @param floor keeps the logarithm finite at 0 */
  constructor(value = 0, floor = 0.01) {
    this.value = value;
    this.#floor = floor;
  }

  /** Starts the iteration for another time step. */
  restart(): void {
    this.#maxMove = Math.max(4 * this.#maxMove, 0.02);
    this.#lastMove = 0;
  }

  /** Returns the relative distance before the move. */
  moveTo(target: number): number {
    if (target === this.value) return 0;
    const floor = this.#floor;
    const gap = Math.log((target + floor) / (this.value + floor));
    if (!Number.isFinite(gap)) return 0;
    const hasOvershot = gap * this.#lastMove < 0;
    this.#maxMove = hasOvershot ? Math.max(Math.abs(this.#lastMove) / 2, minMove) : 1.4 * this.#maxMove;
    // A sudden large gap means that another unknown moved, so the bisection starts over.
    if (Math.abs(gap) > 20 * this.#lastGap) this.#maxMove = Math.max(this.#maxMove, Math.min(0.05, Math.abs(gap) / 4));
    this.#lastGap = Math.abs(gap);
    this.#lastMove = clamp(gap, -this.#maxMove, this.#maxMove);
    this.value = this.#lastMove === gap ? target : Math.max(0, (this.value + floor) * Math.exp(this.#lastMove) - floor);
    return Math.abs(gap);
  }
}

const minMove = 1e-6;
