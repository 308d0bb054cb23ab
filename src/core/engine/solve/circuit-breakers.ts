import type { AnalysisModel, CircuitBreaker } from "../model/analysis-model.ts";
import { type BreakerCycle, type BreakerLoad, circuitBreakerCycle } from "../rate-limiting/circuit-breaker.ts";
import { callOutcome } from "./call-outcome.ts";
import {
  type FractionEquations,
  JUMP_WIDTH,
  MIN_JUMP_RESIDUAL,
  searchFractionsBySteps,
  TOLERANCE,
} from "./convergence/breaker-step-search.ts";
import { BroydenSearch } from "./convergence/broyden.ts";
import { instantSuccess } from "./outcome.ts";
import type { SolvedFlows } from "./solve-flows.ts";

/** Steady state of the circuit breakers on one edge. */
export interface SolvedBreaker {
  readonly edge: number;
  readonly calls: readonly number[];
  /** Fraction of calls that the breaker lets through. */
  readonly fraction: number;
  readonly load: BreakerLoad;
  readonly cycle: BreakerCycle;
  /**
   * How the search for `fraction` ended: at a solution, at an abrupt jump between two states, or without converging.
   */
  readonly termination: "steady" | "jump" | "unsettled";
}

interface EdgeBreaker {
  readonly edge: number;
  readonly breaker: CircuitBreaker;
  readonly calls: readonly number[];
}

const MAX_TRIALS = 25;
/** Limit on traffic solver iterations, summed over all trials. */
const MAX_ITERATIONS = 600;
/** Maximum restarts of one breaker's search after other breakers shift its solution. */
const MAX_RESTARTS = 3;

/**
 * Finds the fraction of calls that each circuit breaker admits in steady state. Admitting more raises the callee's
 * error rate, which makes the breaker admit less. The search methods, in order:
 * 1. Broyden's method on a log scale, if there are several breakers.
 * 2. False position with bisection on a log scale, for one breaker or if the behavior jumps.
 * 3. `searchFractionsBySteps`, if that doesn't converge.
 *
 * Each trial starts with no delays or failures, so it finds the steady state without a retry storm if one exists. At a
 * jump, the result is the fraction just below it. A breaker that never opens adds no solver work.
 */
export function solveBreakers(
  model: AnalysisModel,
  initialFlows: SolvedFlows,
  solveAt: (admitted: Float64Array) => SolvedFlows,
): SolvedFlows {
  const breakers = breakersOf(model);
  const admittedBy = (flows: SolvedFlows): readonly number[] =>
    breakers.map((breaker) => circuitBreakerCycle(breaker.breaker, loadOf(model, breaker, flows)).admittedFraction);
  const flowsAt = (fractions: readonly number[]): SolvedFlows => {
    const admitted = new Float64Array(model.calls.length).fill(1);
    breakers.forEach(({ calls }, index) => {
      for (const call of calls) admitted[call] = fractions[index] ?? 1;
    });
    return solveAt(admitted);
  };
  const problem = { initialFlows, admittedBy, flowsAt };
  const { flows, fractions, terminations } = searchFractions(problem, breakers.length);
  return {
    ...flows,
    breakers: breakers.map((breaker, index) => {
      const load = loadOf(model, breaker, flows);
      const cycle = circuitBreakerCycle(breaker.breaker, load);
      return {
        edge: breaker.edge,
        calls: breaker.calls,
        fraction: fractions[index] ?? 1,
        load,
        cycle,
        termination: terminations[index] ?? "unsettled",
      };
    }),
  };
}

interface FractionProblem extends FractionEquations<SolvedFlows> {
  readonly initialFlows: SolvedFlows;
}

interface FractionSolution {
  readonly flows: SolvedFlows;
  readonly fractions: readonly number[];
  readonly terminations: readonly SolvedBreaker["termination"][];
}

function searchFractions(problem: FractionProblem, breakers: number): FractionSolution {
  if (breakers <= 1) return searchIndependently(problem);
  const joint = searchJointly(problem);
  if (joint !== null) return joint;
  const independent = searchIndependently(problem);
  return independent.terminations.includes("unsettled")
    ? (searchFractionsBySteps(problem, independent.fractions) ?? independent)
    : independent;
}

/** Solves all breakers together. Returns null if the equations aren't smooth enough or the traffic doesn't converge. */
function searchJointly({ initialFlows, admittedBy, flowsAt }: FractionProblem): FractionSolution | null {
  const search = new BroydenSearch();
  let flows = initialFlows;
  let fractions: readonly number[] = admittedBy(flows).map(() => 1);
  for (let trial = 0; trial < MAX_TRIALS; trial++) {
    const residuals = admittedBy(flows).map((admitted, index) => Math.log(admitted / (fractions[index] ?? 1)));
    if (residuals.every((residual) => Math.abs(residual) <= TOLERANCE))
      return { flows, fractions, terminations: fractions.map(() => "steady") };
    const next = search.next(fractions.map(Math.log), residuals);
    if (next === null) return null;
    fractions = next.map((logarithm) => (logarithm > -TOLERANCE ? 1 : Math.exp(logarithm)));
    flows = flowsAt(fractions);
    if (!flows.converged) return null;
  }
  return null;
}

/** Runs an independent search per breaker, in lockstep. */
function searchIndependently({ initialFlows, admittedBy, flowsAt }: FractionProblem): FractionSolution {
  let flows = initialFlows;
  let rounds = 0;
  const first = admittedBy(flows);
  const searches = first.map(() => new FractionSearch(first.length === 1));
  for (let trial = 0; ; trial++) {
    let moved = false;
    // If the traffic didn't converge, the guess admits too many calls, so treat it as too high.
    const hasDiverged = !flows.converged && trial > 0;
    for (const [index, fraction] of (trial === 0 ? first : admittedBy(flows)).entries()) {
      moved = searches[index]?.update(fraction, hasDiverged) === true || moved;
    }
    if (!moved || trial === MAX_TRIALS || rounds > MAX_ITERATIONS) break;
    flows = flowsAt(searches.map(({ fraction }) => fraction));
    rounds += flows.rounds;
  }
  return {
    flows,
    fractions: searches.map(({ fraction }) => fraction),
    terminations: searches.map(({ termination }) => termination),
  };
}

/**
 * Finds the fraction of calls that one breaker admits. Searches for other breakers can shift the solution meanwhile.
 */
class FractionSearch {
  fraction = 1;
  termination: SolvedBreaker["termination"] = "unsettled";
  private low = 0;
  private high = 1;
  private lowResidual = 0;
  private highResidual = 0;
  /** The end of the search interval that moved last: 1 for lower and −1 for upper. */
  private lastSide = 0;
  /**
   * Scales the error at the end of the search interval that didn't move, to speed up convergence (Illinois method,
   * Dowell and Jarratt 1971). Always 1 if there are several breakers.
   */
  private retainedWeight = 1;
  private restarts: number;
  private readonly isOnlySearch: boolean;

  constructor(isOnlySearch: boolean) {
    this.isOnlySearch = isOnlySearch;
    this.restarts = isOnlySearch ? 0 : MAX_RESTARTS;
  }

  /**
   * Narrows the search interval, given the fraction of calls admitted in this trial. Returns true if another trial is
   * needed.
   */
  update(admitted: number, hasDiverged: boolean): boolean {
    const { fraction } = this;
    const residual = hasDiverged ? Math.min(-1, Math.log(admitted / fraction)) : Math.log(admitted / fraction);
    if (Math.abs(residual) <= TOLERANCE || (residual > 0 && fraction === 1)) {
      this.termination = "steady";
      return false;
    }
    if (this.termination === "jump" && residual > 0) return false;
    this.termination = "unsettled";
    this.retainedWeight = this.isOnlySearch && Math.sign(residual) === this.lastSide ? this.retainedWeight / 2 : 1;
    this.lastSide = Math.sign(residual);
    if (residual > 0) [this.low, this.lowResidual] = [fraction, residual];
    else [this.high, this.highResidual] = [fraction, residual];
    const width = this.high / this.low - 1;
    if (
      width < TOLERANCE ||
      (width < JUMP_WIDTH && Math.min(this.lowResidual, -this.highResidual) > MIN_JUMP_RESIDUAL)
    ) {
      if (this.restarts > 0) {
        this.restarts--;
        [this.low, this.high] = [this.low / (1 + 8 * JUMP_WIDTH), Math.min(1, this.high * (1 + 8 * JUMP_WIDTH))];
        this.fraction = residual > 0 ? this.high : this.low;
        return true;
      }
      // The result must be just below the point where the breaker's behavior jumps, so run one more trial there if
      // needed.
      this.termination = "jump";
      this.fraction = this.low;
      return fraction !== this.low;
    }
    this.fraction = this.guess(admitted);
    return true;
  }

  private guess(admitted: number): number {
    const { low, high, lowResidual, highResidual } = this;
    // Try the worst-case fraction of admitted calls first. It's the solution if the failure rate doesn't depend on that
    // fraction.
    if (low === 0) return admitted < high ? admitted : high / 2;
    if (highResidual === 0) return high;
    const width = Math.log(high / low);
    const [fromLow, fromHigh] =
      this.lastSide > 0
        ? [lowResidual, this.retainedWeight * highResidual]
        : [this.retainedWeight * lowResidual, highResidual];
    const secantStep = (width * fromLow) / (fromLow - fromHigh);
    // Bisect if the interpolated guess is near an end, where it would barely narrow the search interval.
    const isInside = secantStep > 0.02 * width && secantStep < 0.98 * width;
    return low * Math.exp(isInside ? secantStep : width / 2);
  }
}

function breakersOf(model: AnalysisModel): readonly EdgeBreaker[] {
  const byEdge = new Map<number, { breaker: CircuitBreaker; calls: number[] }>();
  model.calls.forEach(({ edge, circuitBreaker }, call) => {
    if (circuitBreaker === null) return;
    byEdge.getOrInsertComputed(edge, () => ({ breaker: circuitBreaker, calls: [] })).calls.push(call);
  });
  return [...byEdge].map(([edge, { breaker, calls }]) => ({ edge, breaker, calls }));
}

/** Returns the attempt rate, error rate, and latency that one breaker on the edge would record if it stayed closed. */
function loadOf(model: AnalysisModel, { breaker, calls }: EdgeBreaker, flows: SolvedFlows): BreakerLoad {
  const { conditions, traffic, evaluation } = flows;
  let [attempts, failures, resultMs] = [0, 0, 0];
  for (const call of calls) {
    const site = model.calls[call];
    const attemptsPerCall = conditions.attempts[call] ?? 1;
    if (site === undefined || attemptsPerCall === 0) continue;
    const { breakerStats } =
      evaluation.calls[call] ?? callOutcome(site, evaluation.routines[site.routine] ?? instantSuccess);
    const rate = ((traffic.attempts[call] ?? 0) / attemptsPerCall) * breakerStats.attemptsPerCall;
    attempts += rate;
    failures += rate * breakerStats.failureRatio;
    resultMs += rate * breakerStats.meanResultMs();
  }
  if (attempts === 0) return { ratePerSecond: 0, failureRatio: 0, meanResultMs: 0 };
  return {
    ratePerSecond: attempts / breaker.instances,
    failureRatio: Math.min(1, failures / attempts),
    meanResultMs: resultMs / attempts,
  };
}
