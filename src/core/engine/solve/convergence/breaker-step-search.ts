/**
 * The feedback loop of circuit breakers: the fraction of calls that each admits determines the traffic, and vice versa.
 */
export interface FractionEquations<Flows> {
  readonly admittedBy: (flows: Flows) => readonly number[];
  readonly flowsAt: (fractions: readonly number[]) => Flows;
}

interface Convergence {
  readonly converged: boolean;
  readonly rounds: number;
}

/**
 * The search ends when the guessed and resulting fractions of admitted calls differ by at most this relative amount.
 */
export const TOLERANCE = 1e-7;
/** If the search interval shrinks to this relative width without a solution, the breaker's behavior jumps inside it. */
export const JUMP_WIDTH = 1e-3;
/** A breaker's behavior counts as jumping only if guesses on both sides have at least this relative error. */
export const MIN_JUMP_RESIDUAL = 0.05;
const MAX_TRIALS = 40;
const MAX_ROUNDS = 600;
/**
 * Initial step, as a fraction of the current guess's error. It halves after an overshoot and otherwise grows by 20%.
 */
const FIRST_STEP = 0.5;
const STEP_SHRINK = 0.5;
const STEP_GROWTH = 1.2;
/** Maximum change per trial in the logarithm of the fraction of calls that a breaker admits. */
const MAX_STEP = 1;

/**
 * Finds the fraction of calls that each of several interacting circuit breakers admits. Each has its own step size,
 * which shrinks after an overshoot (Rprop: Riedmiller and Braun 1993, IEEE ICNN). If the error changes sign but stays
 * large, the fraction stops just below that jump. Returns null if the traffic doesn't converge or the work limit is
 * reached.
 */
export function searchFractionsBySteps<Flows extends Convergence>(
  equations: FractionEquations<Flows>,
  initial: readonly number[],
): {
  readonly flows: Flows;
  readonly fractions: readonly number[];
  readonly terminations: readonly ("steady" | "jump")[];
} | null {
  const steppers = initial.map((fraction) => new FractionStepper(fraction));
  let rounds = 0;
  for (let trial = 0; trial < MAX_TRIALS && rounds < MAX_ROUNDS; trial++) {
    const fractions = steppers.map(({ fraction }) => fraction);
    const flows = equations.flowsAt(fractions);
    if (!flows.converged) return null;
    rounds += flows.rounds;
    const admitted = equations.admittedBy(flows);
    const moved = steppers.map((stepper, index) => stepper.update(Math.log((admitted[index] ?? 1) / stepper.fraction)));
    if (moved.includes(true)) continue;
    const falseJumps = steppers.filter(
      (stepper, index) => stepper.isAtJump && !isJumpAbove(equations, fractions, index),
    );
    for (const stepper of falseJumps) stepper.resume();
    if (falseJumps.length > 0) continue;
    return { flows, fractions, terminations: steppers.map(({ isAtJump }) => (isAtJump ? "jump" : "steady")) };
  }
  return null;
}

/**
 * Confirms that the breaker's behavior jumps here: returns true if a slightly higher guess exceeds the fraction that it
 * then admits.
 */
function isJumpAbove<Flows extends Convergence>(
  equations: FractionEquations<Flows>,
  fractions: readonly number[],
  breakerIndex: number,
): boolean {
  const above = fractions.map((fraction, index) =>
    index === breakerIndex ? Math.min(1, fraction * (1 + 4 * JUMP_WIDTH)) : fraction,
  );
  const flows = equations.flowsAt(above);
  return !flows.converged || (equations.admittedBy(flows)[breakerIndex] ?? 1) < (above[breakerIndex] ?? 1);
}

class FractionStepper {
  fraction: number;
  isAtJump = false;
  private step = FIRST_STEP;
  private lastResidual = 0;
  /** The latest guesses that were too low and too high. They're discarded if other breakers shift the solution. */
  private low: Bound | null = null;
  private high: Bound | null = null;

  constructor(fraction: number) {
    this.fraction = fraction;
  }

  /** Resumes the search if an apparent jump in the breaker's behavior was only other breakers shifting the solution. */
  resume(): void {
    this.isAtJump = false;
    this.low = null;
    this.high = null;
    this.lastResidual = 0;
  }

  /**
   * Picks the next fraction of calls to admit, given ln(resulting fraction / guessed fraction). Returns true if another
   * trial is needed.
   */
  update(residual: number): boolean {
    const { fraction } = this;
    if (this.isAtJump) {
      if (residual > 0) return false;
      // Other breakers have shifted the point where this breaker's behavior jumps, so admit fewer calls to stay below
      // it.
      this.fraction *= 1 - 2 * JUMP_WIDTH;
      return true;
    }
    if (Math.abs(residual) <= TOLERANCE || (residual > 0 && fraction === 1)) return false;
    const signChanged = this.lastResidual !== 0 && Math.sign(this.lastResidual) !== Math.sign(residual);
    if (this.lastResidual !== 0)
      this.step = signChanged ? this.step * STEP_SHRINK : Math.min(1, this.step * STEP_GROWTH);
    this.lastResidual = residual;
    if (residual > 0) this.low = { fraction, residual };
    else this.high = { fraction, residual };
    const { low, high } = this;
    const proposed = fraction * Math.exp(Math.max(-MAX_STEP, Math.min(MAX_STEP, this.step * residual)));
    this.fraction = Math.min(1, proposed);
    if (low === null || high === null) return true;
    if (high.fraction <= low.fraction * (1 + JUMP_WIDTH)) {
      if (Math.min(low.residual, -high.residual) > MIN_JUMP_RESIDUAL) {
        this.isAtJump = true;
        this.fraction = low.fraction;
        return true;
      }
      if (residual > 0) this.high = null;
      else this.low = null;
      return true;
    }
    const middle = Math.sqrt(low.fraction * high.fraction);
    this.fraction = residual > 0 ? Math.min(this.fraction, middle) : Math.max(this.fraction, middle);
    return true;
  }
}

interface Bound {
  readonly fraction: number;
  readonly residual: number;
}
