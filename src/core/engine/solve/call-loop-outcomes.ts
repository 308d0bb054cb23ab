import { callsOf, isFork, someStep } from "../flow/program-walk.ts";
import { constantDistribution } from "../latency/basic-distributions.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { momentPlaceholder } from "./loop-distribution.ts";
import type { Outcome } from "./outcome.ts";
import type { PreparedModel, SolveStep } from "./prepared-model.ts";
import type { StationState } from "./station-types.ts";

/**
 * Simplifies a call's result for callers in the same loop: success latency becomes `placeholder`, and failure latency
 * becomes its mean.
 */
export function withPlaceholder(target: Outcome, placeholder: LatencyDistribution): Outcome {
  const { failureDistribution } = target;
  return {
    ...target,
    distribution: target.distribution === null ? null : placeholder,
    failureDistribution: failureDistribution === null ? null : constantDistribution(failureDistribution.meanMs),
  };
}

/** A variance below this multiple of the squared mean is rounding error. */
const MIN_SCV = 1e-9;

/** Reduces an outcome to its probabilities, means, and variances. */
export function reduceToMoments(outcome: Outcome): Outcome {
  const simplify = ({ meanMs, varianceMs2 }: LatencyDistribution): LatencyDistribution =>
    momentPlaceholder(meanMs, varianceMs2 < MIN_SCV * meanMs ** 2 ? 0 : varianceMs2);
  const { distribution, failureDistribution } = outcome;
  return {
    ...outcome,
    distribution: distribution && simplify(distribution),
    failureDistribution: failureDistribution && simplify(failureDistribution),
  };
}

/**
 * Returns true if a request handler's latency comes only from sequential steps and random choices, so the fast loop
 * solver (`LoopEquations`) applies.
 */
export function hasPointwiseTransform(prepared: PreparedModel, routine: number): boolean {
  const { model, loopOf } = prepared;
  const program = model.routines[routine]?.program;
  const isTimedLoopCall = (call: number): boolean => {
    const site = model.calls[call];
    return (
      site !== undefined && loopOf[site.routine] === loopOf[routine] && (site.timeoutMs ?? site.hedgeAfterMs) !== null
    );
  };
  return (
    program !== undefined &&
    !someStep(
      program,
      (step) =>
        isFork(step) || step.op === "hold" || callsOf(step).some(({ call, isSync }) => isSync && isTimedLoopCall(call)),
    )
  );
}

/** Returns the values to compare between iterations to detect convergence. */
export function convergenceValues(
  step: SolveStep,
  stations: readonly StationState[],
  routines: readonly (Outcome | undefined)[],
  withFailureTimes: boolean,
): readonly number[] {
  const values: number[] = [];
  for (const station of step.blockingStations) {
    const state = stations[station];
    const isUnbounded = state === undefined || state.solution === null;
    values.push(isUnbounded ? -1 : state.meanServiceMs, isUnbounded ? -1 : (state.solution?.meanWaitMs ?? -1));
  }
  for (const routine of step.routines) {
    const outcome = routines[routine];
    values.push(outcome?.succeeded ?? 0, outcome?.failed ?? 0, outcome?.succeededLate ?? 0);
    values.push(outcome?.distribution?.meanMs ?? 0, outcome?.distribution?.varianceMs2 ?? 0);
    values.push(withFailureTimes ? (outcome?.failureDistribution?.meanMs ?? 0) : 0);
  }
  return values;
}

/** A dependency cycle has converged when the relative change between iterations is at most this value. */
const TOLERANCE = 1e-11;

/** A looser tolerance for loops that converge very slowly. Rounding errors keep extrapolation from doing better. */
const EXTRAPOLATED_TOLERANCE = 1e-9;
const EXTRAPOLATION_SWEEPS = 24;

/**
 * Returns true if the values have stopped changing.
 * @param extrapolatedSweeps number of iterations with extrapolation so far
 */
export function hasConverged(
  values: readonly number[],
  before: readonly number[],
  extrapolatedSweeps: number,
): boolean {
  const tolerance = extrapolatedSweeps > EXTRAPOLATION_SWEEPS ? EXTRAPOLATED_TOLERANCE : TOLERANCE;
  const isClose = (value: number, index: number): boolean =>
    Math.abs(value - (before[index] ?? 0)) <= tolerance * Math.max(Math.abs(value), 1e-9);
  return before.length > 0 && values.every(isClose);
}
