import { ratioOrZero } from "#src/core/util/numbers.ts";
import { type PopulationMetrics, queueLengthAt, throughputOf } from "./flow-equivalent-server.ts";
import { demandMsOf, type LayeredStation, type Pool } from "./layered-station.ts";

export interface PoolDispersion {
  /**
   * Burstiness of a saturated pool's completions: variance / mean of their count over a long interval. 1 for Poisson.
   */
  readonly dispersionIndex: number;
  /**
   * Per resource: the relative drop in throughput if each request spends 1 ms longer there. A pool's entry covers the
   * time outside the resources that it calls.
   */
  readonly sensitivities: ReadonlyMap<number, number>;
}

/**
 * Computes how bursty a saturated pool's completions are (variance / mean). It's the sum over resources of elasticity²
 * times the squared coefficient of variation of the service time.
 *
 * Elasticity is the relative change in throughput per relative change in service time. In a closed network, it equals
 * the fraction of one extra request that joins that resource (Kobayashi and Gerla 1983). The index is exact for one
 * server, for a pool without internal queueing, and for a single bottleneck. Alternating bottlenecks increase it: two
 * equal ones give 2/3, not 1/2 (Nazarathy and Weiss 2008).
 * @param metrics metrics at one request below saturation and at saturation
 * @param inner directly nested pools, by station index
 */
export function computeDispersion(
  pool: Pool,
  [belowSaturation, saturated]: readonly [PopulationMetrics, PopulationMetrics],
  inner: ReadonlyMap<number, PoolDispersion>,
  {
    stations,
    variabilityFactors,
  }: { readonly stations: readonly LayeredStation[]; readonly variabilityFactors: readonly number[] },
): PoolDispersion {
  const cycleMs = demandMsOf(pool);
  const throughputGain = Math.max(0, Math.min(1 / cycleMs, throughputOf(saturated) - throughputOf(belowSaturation)));
  const queueGrowth = stations.map(
    ({ stationIndex }) =>
      Math.max(0, queueLengthAt(saturated, stationIndex) - queueLengthAt(belowSaturation, stationIndex)) *
      (variabilityFactors[stationIndex] ?? 1),
  );
  const totalQueueGrowth = queueGrowth.reduce((sum, growth) => sum + growth, 0);
  const queuedFraction = totalQueueGrowth > 0 ? 1 - throughputGain * cycleMs : 0;
  const fractionAt = (stationIndex: number): number =>
    ratioOrZero(queuedFraction * (queueGrowth[stationIndex] ?? 0), totalQueueGrowth);
  const base = (1 - queuedFraction) / cycleMs;
  const sensitivities = new Map([[pool.stationIndex, base]]);
  let variance = base * base * varianceOf(pool);
  let [weightedScv, squares] = [0, 0];
  const add = (station: LayeredStation, viaPools: readonly (readonly [number, PoolDispersion])[]): void => {
    const { stationIndex, visits, serviceMs, children } = station;
    const fraction = fractionAt(stationIndex);
    const nested = inner.get(stationIndex);
    const via = nested === undefined ? viaPools : [...viaPools, [fraction, nested] as const];
    const direct = children === null ? fraction / (visits * serviceMs) : 0;
    const sensitivity = via.reduce(
      (sum, [poolFraction, { sensitivities: poolSensitivities }]) =>
        sum + poolFraction * (poolSensitivities.get(stationIndex) ?? 0),
      base + direct,
    );
    sensitivities.set(stationIndex, sensitivity);
    const ownVariance = (children ?? []).reduce((sum, child) => sum - varianceOf(child), varianceOf(station));
    variance += (sensitivity * sensitivity - base * base) * Math.max(0, ownVariance);
    // Add the variance from requests making different numbers of calls.
    const visitsPerCycle = visits / pool.visits;
    const visitVariance = (visitsPerCycle % 1) * (1 - (visitsPerCycle % 1));
    variance +=
      (fraction * (fraction + 2 * base * visits * serviceMs) * visitVariance) /
      (visitsPerCycle * visitsPerCycle * pool.visits);
    // Add the variance from other callers' load on this resource.
    variance +=
      (sensitivity * serviceMs) ** 2 * visits * (station.inelasticLoadRatio ?? 0) * (1 + station.scv) * fraction;
    weightedScv += fraction * (children === null ? station.scv : 1);
    squares += fraction * fraction * (children === null ? station.scv : 1);
    for (const child of children ?? []) add(child, via);
  };
  for (const station of pool.children) add(station, []);
  return { dispersionIndex: pool.visits * variance + (weightedScv * queuedFraction - squares) / 3, sensitivities };
}

/** Returns the variance of the resource's total service time per request to the outermost pool. */
function varianceOf({ visits, serviceMs, scv }: LayeredStation): number {
  return visits * serviceMs * serviceMs * scv;
}
