import { TailSampler } from "#src/core/engine/latency/tail-sampler.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { solveJourneys } from "../solve-model.ts";
import { restrictToJourneys } from "./restrict-to-journeys.ts";
import { findMaxLoad } from "./saturation-loads.ts";

const TOLERANCE = 1e-4;
/** Loads below and above this range count as zero and unlimited. */
const MIN_LOAD = 1e-6;
const MAX_LOAD = 1e6;
/** Allows for rounding error in a tail probability. */
const SLACK = 1e-9;
/** The search narrows its load interval to this fraction of the tolerance before the final bisection. */
const BRACKET_TOLERANCE_FRACTION = 0.25;
const MAX_ITERATIONS = 60;
/** The highest fraction of the saturation load that the search evaluates. */
export const BELOW_SATURATION = 1 - TOLERANCE / 2;

export interface LatencyLimit {
  readonly load: number;
  /** Index of a journey that misses its latency SLO just above `load`. Null if the SLOs are met up to saturation. */
  readonly journey: number | null;
}

/**
 * Returns the largest multiple of peak load, up to saturation, at which all journeys meet their latency SLOs (relative
 * tolerance 1e-4). Returns 0 if an SLO is missed at every load, and null if there are no SLOs or the load is unlimited.
 */
export function findMaxLoadWithinSlos(prepared: PreparedModel): number | null {
  const search = searchMaxLoadWithinSlos(prepared);
  for (;;) {
    const { done, value } = search.next();
    if (done === true) return value?.load ?? null;
  }
}

/** Generator version of `findMaxLoadWithinSlos` that yields between model solutions. */
export function* searchMaxLoadWithinSlos(
  prepared: PreparedModel,
): Generator<undefined, LatencyLimit | null, undefined> {
  if (!prepared.model.journeys.some(({ latencyTargets }) => latencyTargets.length > 0)) return null;
  const limit = findMaxLoad(prepared);
  const upperLimit = limit ?? MAX_LOAD;
  const top = upperLimit * BELOW_SATURATION;
  const bracket = new Bracket(prepared, MIN_LOAD * upperLimit, upperLimit);
  if (bracket.isMet(top)) return limit === null ? null : { load: limit, journey: null };
  for (let step = 0; step < MAX_ITERATIONS && !bracket.isNarrow(); step++) {
    yield;
    bracket.isMet(bracket.propose());
  }
  yield;
  if (!bracket.isAnyMet && !bracket.isMet(MIN_LOAD * upperLimit))
    return { load: 0, journey: bracket.violating[0] ?? null };
  // Finish with plain bisection so that the result doesn't depend on earlier guesses. Most steps need no new solution.
  let met = MIN_LOAD * upperLimit;
  let missed = upperLimit;
  while (missed - met > TOLERANCE * missed) {
    const middle = met < missed / 8 ? Math.sqrt(met * missed) : (met + missed) / 2;
    if (bracket.isMet(middle)) met = middle;
    else missed = middle;
  }
  return { load: met, journey: bracket.violating[0] ?? null };
}

/** An interval of loads: all SLOs are met at its lower end, and one is missed at its upper end. */
class Bracket {
  isAnyMet = false;
  /** The model, restricted to the nodes that can affect the violating journeys. */
  private prepared: PreparedModel;
  /**
   * Journeys that violate an SLO at load `missed`. The others also meet theirs at lower loads and aren't evaluated
   * again.
   */
  violating: readonly number[];
  private met: number;
  private missed: number;
  private metExcess: number | null = null;
  private missedExcess: number | null = null;
  private previousWidth = Number.POSITIVE_INFINITY;

  constructor(prepared: PreparedModel, met: number, missed: number) {
    this.prepared = prepared;
    this.violating = prepared.model.journeys.map((_, journey) => journey);
    this.met = met;
    this.missed = missed;
  }

  isNarrow(): boolean {
    return this.missed - this.met <= BRACKET_TOLERANCE_FRACTION * TOLERANCE * this.missed;
  }

  /** Returns true if all SLOs are met at `load`. Solves the model only if `load` is inside the interval. */
  isMet(load: number): boolean {
    if (this.isAnyMet && load <= this.met) return true;
    if (this.missedExcess !== null && load >= this.missed) return false;
    const excesses = excessesAt(this.prepared, load, this.violating, this.missedExcess === null);
    const excess = Math.max(...excesses.values());
    if (excess <= 0) {
      this.isAnyMet = true;
      this.met = load;
      this.metExcess = excess;
    } else {
      const violating = this.violating.filter((journey) => (excesses.get(journey) ?? 0) > 0);
      if (violating.length < this.violating.length) this.prepared = restrictToJourneys(this.prepared, violating);
      this.violating = violating;
      this.missed = load;
      this.missedExcess = excess;
    }
    return excess <= 0;
  }

  /**
   * Picks the next load by interpolating the log fraction of slow requests (false position), avoiding the interval's
   * ends. Bisects if progress is slow.
   */
  propose(): number {
    const { met, missed, metExcess, missedExcess } = this;
    const width = missed - met;
    const isSlow = width > 0.5 * this.previousWidth;
    this.previousWidth = width;
    const middle = met < missed / 8 ? Math.sqrt(met * missed) : (met + missed) / 2;
    if (isSlow || metExcess === null || missedExcess === null) return middle;
    if (!Number.isFinite(metExcess) || !Number.isFinite(missedExcess)) return middle;
    const secantGuess = met + (width * metExcess) / (metExcess - missedExcess);
    const margin = 0.4 * BRACKET_TOLERANCE_FRACTION * TOLERANCE * missed;
    return Math.min(missed - margin, Math.max(met + margin, secantGuess));
  }
}

/**
 * Returns each journey's worst log(actual / allowed fraction of slow requests). Failed requests count as slow. With
 * `allowBound`, the exact computation is skipped if a cheap upper bound already meets the SLO.
 */
function excessesAt(
  prepared: PreparedModel,
  load: number,
  journeys: readonly number[],
  allowBound: boolean,
): ReadonlyMap<number, number> {
  const totalsOf = solveJourneys(prepared, load);
  return new Map(
    journeys.map((journey) => {
      const { latencyTargets = [] } = prepared.model.journeys[journey] ?? {};
      const { distribution, successFraction, offeredPerSecond } = totalsOf(journey);
      let worst = Number.NEGATIVE_INFINITY;
      for (const { percentile, ms } of offeredPerSecond === 0 ? [] : latencyTargets) {
        const excessOf = (tail: number): number =>
          Math.log((1 - successFraction + successFraction * tail) / (1 - percentile / 100 + SLACK));
        if (distribution === null) return [journey, Number.POSITIVE_INFINITY];
        const excessBound = excessOf(cantelliBound(distribution, ms));
        worst = Math.max(
          worst,
          allowBound && excessBound < 0 ? excessBound : excessOf(new TailSampler(distribution).at(ms, "after")),
        );
      }
      return [journey, worst];
    }),
  );
}

/** Upper bound on P(T > ms) from the mean and variance (Cantelli's inequality). */
function cantelliBound({ meanMs, varianceMs2 }: LatencyDistribution, ms: number): number {
  return ms > meanMs ? varianceMs2 / (varianceMs2 + (ms - meanMs) ** 2) : 1;
}
