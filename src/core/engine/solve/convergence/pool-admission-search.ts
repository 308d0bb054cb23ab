/** Initial and maximum step, in the logarithm of the admitted fraction. */
const MAX_STEP = 1;
const MIN_STEP = 1e-12;
/** An admitted fraction below this value counts as 0. */
const MIN_FRACTION = 1e-9;
/** The search ends when the fractions of requests admitted and completed differ by at most this value. */
const TOLERANCE = 1e-8;
/** How far below a jump the search stops, so that the solver's last rounds can't move the jump past it. */
const JUMP_MARGIN = 1e-7;

/**
 * Finds the fraction of requests that a pool that blocks on calls can admit. Admitting more slows its callees, so each
 * request blocks a server longer and a smaller fraction completes. The step halves when the direction reverses and
 * grows otherwise, which tolerates simultaneous changes at other resources.
 *
 * If pools block on each other in a cycle, there may be no solution: the pool completes everything just below some
 * fraction and nothing just above it. The search then stops just above that fraction.
 *
 * A pool outside a cycle has such a jump where its calls use up a dependency's capacity. The search stops just below
 * it, because the pool's size limits the dependency's queue, so other callers still complete.
 */
export class PoolAdmissionSearch {
  fraction = 1;
  private step = MAX_STEP;
  private direction = 0;
  /** Difference between the fractions of requests admitted and completed. 1 while servers block forever. */
  residual = 0;
  /** True if no fraction is a solution. */
  isDeadlocked = false;
  private readonly isInCycle: boolean;

  constructor(isInCycle: boolean) {
    this.isInCycle = isInCycle;
  }

  /** Returns the next fraction to try, given the fraction that completed in this trial (0 if servers block forever). */
  improve(completed: number): number {
    if (this.isDeadlocked) return this.fraction;
    this.residual = completed > 0 ? Math.abs(completed - this.fraction) : 1;
    if (this.residual <= TOLERANCE) this.residual = 0;
    const logRatio = completed > 0 ? Math.log(completed / this.fraction) : -MAX_STEP;
    const direction = Math.sign(logRatio);
    if (this.direction !== 0 && direction !== 0 && direction !== this.direction) this.step /= 2;
    else if (Math.abs(logRatio) > this.step) this.step = Math.min(MAX_STEP, this.step * 1.3);
    if (completed === 0 && (this.step < MIN_STEP || this.fraction < MIN_FRACTION)) {
      this.isDeadlocked = true;
      this.residual = 0;
      if (!this.isInCycle && this.fraction >= MIN_FRACTION) this.fraction *= 1 - JUMP_MARGIN;
      return this.fraction;
    }
    if (direction !== 0) this.direction = direction;
    this.fraction = Math.min(1, this.fraction * Math.exp(Math.max(-this.step, Math.min(this.step, logRatio))));
    return this.fraction;
  }
}
