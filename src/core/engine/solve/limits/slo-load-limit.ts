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
/** The highest fraction of the saturation load that the search evaluates. */
export const BELOW_SATURATION = 1 - TOLERANCE / 2;

export interface LatencyLimit {
  readonly load: number;
  /** Index of a journey that misses its latency SLO just above `load`. Null if the SLOs are met up to saturation. */
  readonly journey: number | null;
}

/** Generator version of `findMaxLoadWithinSlos` that yields between model solutions. */
export function* searchMaxLoadWithinSlos(
  prepared: PreparedModel,
  limit = findMaxLoad(prepared),
): Generator<undefined, LatencyLimit | null, undefined> {
  if (!prepared.model.journeys.some(({ latencyTargets }) => latencyTargets.length > 0)) return null;
  const upperLimit = limit ?? MAX_LOAD;
  const minLoad = MIN_LOAD * upperLimit;
  const bracket = new Bracket(prepared, upperLimit);
  if (bracket.isMet(upperLimit * BELOW_SATURATION)) return limit === null ? null : { load: limit, journey: null };
  yield;
  if (!bracket.isMet(middleOf(minLoad, upperLimit)) && !bracket.isMet(minLoad))
    return { load: 0, journey: bracket.violating[0] ?? null };
  for (;;) {
    yield;
    const estimate = bracket.estimate();
    const [below, above] = gridPointsAround(estimate, minLoad, upperLimit);
    const nearestFirst = estimate - below < above - estimate ? [below, above] : [above, below];
    const next = nearestFirst.find((load) => bracket.contains(load));
    if (next === undefined) return { load: below, journey: bracket.violating[0] ?? null };
    bracket.isMet(next);
  }
}

function middleOf(low: number, high: number): number {
  return low < high / 8 ? Math.sqrt(low * high) : (low + high) / 2;
}

/**
 * Returns the interval around `load` that bisection would end with. The search evaluates only the ends of such
 * intervals, so its result doesn't depend on its estimates.
 */
function gridPointsAround(load: number, low: number, high: number): readonly [below: number, above: number] {
  while (high - low > TOLERANCE * high) {
    const middle = middleOf(low, high);
    if (middle <= load) low = middle;
    else high = middle;
  }
  return [low, high];
}

/** An interval of loads: all SLOs are met at its lower end, and one is missed at its upper end. */
class Bracket {
  /** The model, restricted to the nodes that can affect the violating journeys. */
  private prepared: PreparedModel;
  /**
   * Journeys that violate an SLO at load `missed`. The others also meet theirs at lower loads and aren't evaluated
   * again.
   */
  violating: readonly number[];
  private readonly limit: number;
  private met = 0;
  private missed: number;
  private readonly samples: { readonly load: number; readonly excess: number }[] = [];

  constructor(prepared: PreparedModel, limit: number) {
    this.prepared = prepared;
    this.violating = prepared.model.journeys.map((_, journey) => journey);
    this.limit = limit;
    this.missed = limit;
  }

  contains(load: number): boolean {
    return load > this.met && load < this.missed;
  }

  /** Solves the model at a load inside the interval, which becomes one of its ends. */
  isMet(load: number): boolean {
    const excesses = excessesAt(this.prepared, load, this.violating, this.samples.length === 0);
    const excess = Math.max(...excesses.values());
    this.samples.push({ load, excess });
    if (excess <= 0) {
      this.met = load;
      return true;
    }
    const violating = this.violating.filter((journey) => (excesses.get(journey) ?? 0) > 0);
    if (violating.length < this.violating.length) this.prepared = restrictToJourneys(this.prepared, violating);
    this.violating = violating;
    this.missed = load;
    return false;
  }

  /**
   * Estimates where an SLO is first missed, by the secant method on the log fraction of slow requests. If that makes
   * slow progress, it bisects the headroom instead, because latency changes fastest near saturation.
   */
  estimate(): number {
    const { met, missed, limit, samples } = this;
    const [best, second] = samples.toSorted((a, b) => Math.abs(a.excess) - Math.abs(b.excess));
    if (best !== undefined && second !== undefined && samples.length > 2) {
      const secant = best.load - (best.excess * (best.load - second.load)) / (best.excess - second.excess);
      const isImproving = samples.slice(0, -2).every(({ excess }) => Math.abs(best.excess) < Math.abs(excess) / 2);
      if ((isImproving || samples.length === 3) && this.contains(secant)) return secant;
    }
    if (missed < limit / 2) return middleOf(met, missed);
    return limit - Math.max((limit - met) / 16, middleOf(limit - missed, limit - met));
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
        const isBoundEnough = ms === Number.POSITIVE_INFINITY || (allowBound && excessBound < 0);
        worst = Math.max(worst, isBoundEnough ? excessBound : excessOf(new TailSampler(distribution).at(ms, "after")));
      }
      return [journey, worst];
    }),
  );
}

/** Upper bound on P(T > ms) from the mean and variance (Cantelli's inequality). */
function cantelliBound({ meanMs, varianceMs2 }: LatencyDistribution, ms: number): number {
  return ms > meanMs ? varianceMs2 / (varianceMs2 + (ms - meanMs) ** 2) : 1;
}
