import { demandMsOf, type LayeredStation, type Pool, totalServers } from "./layered-station.ts";

/**
 * Lower bound on the queue length relative to exponential times. With blocking callers, departures trigger arrivals, so
 * requests queue even with round robin and constant service.
 */
export const MIN_VARIABILITY_FACTOR = 0.25;
/**
 * Evenly spaced departures from one resource make arrivals at the next more even. This fraction of the effect survives
 * the delay between them.
 */
const REGULARITY_CARRYOVER = 0.5;

/**
 * Returns the highest throughput per ms of the outermost pool that this resource allows, ignoring downstream queueing.
 */
function maxThroughputOf(station: LayeredStation): number {
  return totalServers(station) / demandMsOf(station);
}

/**
 * Returns how much timing variability scales a resource's queue length (1 for exponential times). It's the mean of the
 * squared coefficients of variation of the interarrival and service times, as in heavy traffic (Kingman 1961). Arrivals
 * are the departures of the pool's other busy resources (Whitt 1983). Resources called in parallel get the same
 * arrivals, so arrival variability shifts no requests between their queues.
 */
export function variabilityFactor(station: LayeredStation, pool: Pool, isParallel: boolean): number {
  const maxThroughput = Math.min(maxThroughputOf(pool), ...pool.children.map(maxThroughputOf));
  let [change, weights] = [0, 0];
  for (const other of pool.children) {
    if (other === station || other.children !== null) continue;
    const weight = (maxThroughput / maxThroughputOf(other)) ** 2;
    change += weight * (isParallel ? -1 : (other.scv - 1) / Math.sqrt(totalServers(other)));
    weights += weight;
  }
  const arrivalScv = station.arrivalScv * (1 + (REGULARITY_CARRYOVER * change) / Math.max(1, weights));
  return Math.max(MIN_VARIABILITY_FACTOR, (arrivalScv + station.scv) / 2);
}

/**
 * Adjusts the queue length multiplier (`variabilityFactor`) of a resource that both a nested pool and its parent call.
 * A saturated nested pool bounds that queue for any service distribution. The parent's calls also become as evenly
 * spaced as the nested pool's departures.
 */
export function sharedVariabilityFactor(
  station: LayeredStation,
  nestedPool: Pool,
  factor: number,
  dispersion: number,
): number {
  const busy = Math.min(1, maxThroughputOf(station) / maxThroughputOf(nestedPool));
  const directFraction = 1 - (station.viaPool?.fraction ?? 0);
  return Math.max(
    MIN_VARIABILITY_FACTOR,
    factor + busy * (1 - factor) - (REGULARITY_CARRYOVER * directFraction * busy * busy * (1 - dispersion)) / 2,
  );
}
