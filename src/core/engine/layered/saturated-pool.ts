import { type PopulationMetrics, queueLengthAt, throughputOf } from "./flow-equivalent-server.ts";
import { demandMsOf, type LayeredStation, type Pool, totalServers } from "./layered-station.ts";

/** Results for each resource that a pool calls. */
interface StationSolutions {
  readonly variabilityFactors: readonly number[];
  /** For each saturated nested pool: how bursty its completions are (variance / mean), and its mean service time. */
  readonly inner: ReadonlyMap<number, { readonly dispersionIndex: number }>;
  readonly saturatedHoldMs: readonly number[];
}

/**
 * The burstiness (peakedness) formula in `correctForSaturation` assumes many concurrent requests. This empirical
 * exponent adapts it to a small pool.
 */
const PEAKEDNESS_EXPONENT = 0.7;

/**
 * Corrects the metrics of a pool whose servers are always busy. Each request that leaves a resource returns one cycle
 * later, so that resource's queue depends on the variability of the rest of the cycle. If all times are constant, no
 * request queues while a server is idle.
 *
 * The number of requests in transit has burstiness (peakedness, variance / mean) 1 + (SCV − 1) · E[min of two cycles] /
 * E[cycle] (Eckberg 1983), where SCV is the squared coefficient of variation. That equals the open-traffic factor (1 +
 * SCV) / 2 only for an exponential cycle. The time between departures exceeds its two highest lower bounds by a
 * queueing time and an idle time. Their product is proportional to that variance.
 * @param metrics metrics of the saturated pool, with queue lengths as for open traffic
 */
export function correctForSaturation(
  pool: Pool,
  metrics: PopulationMetrics,
  { variabilityFactors, inner, saturatedHoldMs }: StationSolutions,
): PopulationMetrics {
  // Skip the correction if other callers share a resource, because their arrivals don't follow this pool's completions.
  if (pool.children.some(({ inelasticLoadRatio }) => inelasticLoadRatio !== undefined)) return metrics;
  const shared = new Set(pool.children.map(({ viaPool }) => viaPool?.pool));
  let [before, after] = [0, 0];
  for (const station of pool.children.filter(({ stationIndex }) => !shared.has(stationIndex))) {
    const factor = variabilityFactors[station.stationIndex] ?? 1;
    const waiting = queueLengthAt(metrics, station.stationIndex);
    before += waiting * factor;
    after +=
      waiting *
      cyclicVariabilityFactor(
        { ...station, scv: inner.get(station.stationIndex)?.dispersionIndex ?? station.scv },
        pool,
        factor,
        metrics,
      );
  }
  const [first = 0, second = 0] = [pool, ...pool.children]
    .map((station) =>
      station === pool
        ? minInterdepartureMs(station)
        : minInterdepartureMs(station, saturatedHoldMs[station.stationIndex]),
    )
    .sort((one, other) => other - one);
  const interdepartureMs = 1 / throughputOf(metrics);
  if (!(before > 0 && Math.abs(after / before - 1) > 1e-9 && interdepartureMs > first)) return metrics;
  const product = (interdepartureMs - first) * (interdepartureMs - second) * (after / before) ** PEAKEDNESS_EXPONENT;
  const correctedMs = (first + second) / 2 + Math.sqrt((first - second) ** 2 / 4 + product);
  // Rescale queue lengths: pool requests that aren't being served are queued downstream (Little's law).
  const waiting = (1 - minInterdepartureMs(pool) / correctedMs) / (1 - minInterdepartureMs(pool) / interdepartureMs);
  const speedup = interdepartureMs / correctedMs;
  // Split the change in mean delay evenly between the probability of waiting and the length of a wait.
  const delayFactor = Math.sqrt(waiting / speedup);
  const factors = [speedup * delayFactor, waiting, waiting * delayFactor];
  return metrics.map((value, index) => value * (index === 0 ? speedup : (factors[(index - 1) % 3] ?? 1)));
}

/**
 * Returns how much variability scales a resource's queue length if its calling pool is saturated. `factor` is the value
 * for independent arrivals.
 */
function cyclicVariabilityFactor(
  station: LayeredStation,
  pool: Pool,
  factor: number,
  metrics: PopulationMetrics,
): number {
  const { scv, viaPool } = station;
  const ownOverlap = cycleOverlap(station, pool);
  const sharingPool = pool.children.find(({ stationIndex }) => stationIndex === viaPool?.pool);
  if (viaPool === null || sharingPool === undefined) {
    // Back-to-back calls by one request don't count as separate requests to the pool.
    const overlap = 0.5 + (ownOverlap - 0.5) / Math.max(1, station.visits / pool.visits);
    return scv * overlap + Math.max(0, 2 * factor - scv) * (1 - overlap);
  }
  // A nested pool also calls this resource. While that pool has a queue, its cycle time determines the arrival pattern,
  // and its calls find a single-server resource busy.
  const saturation = Math.min(1, queueLengthAt(metrics, sharingPool.stationIndex)) ** 2;
  const overlap =
    ownOverlap +
    saturation * (cycleOverlap({ ...station, visits: station.visits * viaPool.fraction }, sharingPool) - ownOverlap);
  const regular = Math.min(factor, 1 + (scv - 1) * overlap);
  return regular + ((factor - regular) * saturation) / totalServers(station) ** 2;
}

/** Returns the minimum time between departures from the outermost pool that this resource's capacity allows. */
function minInterdepartureMs(station: LayeredStation, holdMs = station.serviceMs): number {
  return (station.visits * holdMs) / totalServers(station);
}

/**
 * Measures how regular the time X between calls to a resource is: 1 if constant, 1/2 if exponential. Computes E[min(X₁,
 * X₂)] / E[X] for a gamma fit.
 */
function cycleOverlap(station: LayeredStation, pool: LayeredStation): number {
  const visitsPerCycle = station.visits / pool.visits;
  const restMs = pool.serviceMs - demandMsOf(station) / pool.visits;
  if (!(restMs > 1e-6 * pool.serviceMs)) return 0.5;
  const ownMs2 =
    station.serviceMs ** 2 * (visitsPerCycle * station.scv + (visitsPerCycle % 1) * (1 - (visitsPerCycle % 1)));
  const restScv = Math.max(0, pool.serviceMs ** 2 * pool.scv - ownMs2) / restMs ** 2;
  const scv = visitsPerCycle < 1 ? visitsPerCycle * restScv + 1 - visitsPerCycle : restScv;
  return Math.max(0, 1 - Math.sqrt(scv / (Math.PI + (4 - Math.PI) * scv)));
}
