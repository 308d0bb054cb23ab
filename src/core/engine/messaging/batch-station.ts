import { sumBy } from "#src/core/util/collections.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import { constantDistribution } from "../latency/basic-distributions.ts";
import { mixture } from "../latency/mixture.ts";
import { sequence } from "../latency/sequence.ts";
import { serviceTimeDistribution } from "../latency/service-time-distribution.ts";
import { uniformDistribution } from "../latency/uniform-distribution.ts";
import { approximation, exact, poisson } from "../model/accuracy.ts";
import type { Batching } from "../model/analysis-model.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { serverCountOf } from "../model/model-queries.ts";
import { groupQueuesByLoad } from "../queueing/balancing/group-queues-by-load.ts";
import { conditionalWaitScv } from "../queueing/mg1.ts";
import type { StationLoad, StationSolution } from "../queueing/solve-station.ts";
import { fitWaitDistribution } from "../queueing/wait-distribution.ts";
import { type BatchFill, batchFill } from "./batch-fill.ts";
import { type BulkService, solveBulkServiceChain } from "./bulk-service-chain.ts";
import { type BulkServiceWait, solveBulkServiceQueue } from "./bulk-service-queue.ts";

interface BatchQueueGroup {
  /** Fraction of all arrivals. */
  readonly fraction: number;
  readonly ratePerSecond: number;
  readonly servers: number;
  readonly solved: SolvedBatches | null;
}

interface SolvedBatches {
  readonly fill: BatchFill;
  readonly waitProbability: number;
  readonly fullBatchWaits: number;
  readonly meanWaitMs: number;
  /** Mean queueing delay of items that find all servers busy. */
  readonly busyWaitMs: number;
  /** Mean service time of the batch that contains a given item. */
  readonly itemBatchMs: number;
  readonly busyServers: number;
}

/**
 * Solves a resource that processes items in batches and can wait (linger) to fill one (M/G^[1,B]/c). `serviceTimeMs` is
 * the per-item time in a full batch. A batch of k items takes `fixedMs` plus k times the marginal cost, with the
 * resource's service variability.
 *
 * One server is solved by `solveBulkServiceChain`. For c servers, the delay of one server that's c times as fast is
 * scaled by the ratio of the two delays under exponential batch times. An item that finds an idle server waits for its
 * batch to fill. Otherwise, it waits for the longer of the fill time and the queue. Distributions are fitted to the
 * means, and each queue's arrivals are treated as Poisson for any dispatch policy.
 *
 * Error against simulation (messaging accuracy tests):
 * - Mean delay, one server: exact without a linger, and within 12% with one.
 * - Mean delay, four servers: within 14% on average, and up to 54% too high with constant batch times and a linger.
 * - p99, one server: within 15%, but up to 55% too low if batches have no fixed cost.
 *
 * The load split and dispatch policy work as in `solveStation`. The queue is unbounded.
 */
export function solveBatchStation(load: StationLoad, batch: Batching): StationSolution {
  const { arrivalRatePerSecond, serviceTimeMs } = load;
  const shared = load.dispatch === "shared-queue" || load.queues === 1;
  const split = load.dispatch === "random" || load.dispatch === "hash" ? (load.shares ?? []) : [];
  const groups = shared ? [{ fraction: 1, count: 1 }] : groupQueuesByLoad(split, load.queues);
  const servers = shared ? serverCountOf(load) : load.servers;
  const queueGroups: readonly BatchQueueGroup[] = groups.map(({ fraction, count }) => ({
    fraction: fraction * count,
    ratePerSecond: arrivalRatePerSecond * fraction * count,
    servers: servers * count,
    solved: solveBatchQueue(load, batch, servers, (arrivalRatePerSecond * fraction) / 1000, count),
  }));
  const capacityOf = (group: BatchQueueGroup): number => (group.servers * 1000) / serviceTimeMs;
  const completed = queueGroups.reduce((sum, group) => {
    return sum + (group.solved === null ? Math.min(group.ratePerSecond, capacityOf(group)) : group.ratePerSecond);
  }, 0);
  const saturated = queueGroups.some((group) => group.solved === null);
  const weighted = (metric: (solved: SolvedBatches) => number): number =>
    sumBy(queueGroups, (group) => group.fraction * (group.solved === null ? 1 : metric(group.solved)));
  const meanWaitMs = saturated ? null : weighted((solved) => solved.meanWaitMs);
  const distributions = saturated ? null : buildDistributions(queueGroups, load.serviceVariability);
  const totalServers = serverCountOf(load);
  const busy = sumBy(queueGroups, (group) => group.solved?.busyServers ?? group.servers);
  return {
    offeredUtilization: (arrivalRatePerSecond * serviceTimeMs) / (1000 * totalServers),
    utilization: Math.min(1, busy / totalServers),
    saturated,
    waitProbability: batch.lingerMs > 0 ? 1 : weighted(({ waitProbability }) => waitProbability),
    rejectedFraction: 0,
    abandonedFraction: 0,
    acceptedPerSecond: arrivalRatePerSecond,
    completedPerSecond: completed,
    backlogGrowthPerSecond: arrivalRatePerSecond - completed,
    meanWaitMs,
    meanQueueLength: meanWaitMs === null ? null : (arrivalRatePerSecond * meanWaitMs) / 1000,
    waitDistribution: distributions?.waiting ?? null,
    servedWaitDistribution: distributions?.waiting ?? null,
    abandonedWaitDistribution: null,
    // An item's service time is that of its whole batch.
    serviceStretch: saturated || serviceTimeMs === 0 ? 1 : weighted(({ itemBatchMs }) => itemBatchMs) / serviceTimeMs,
    isProcessorSharing: false,
    sojournDistribution: distributions?.sojourn ?? null,
    exactness:
      load.serviceVariability === 1 && batch.lingerMs === 0 && isSizeIndependent(load, batch)
        ? exactAccuracy
        : approximateAccuracy,
  };
}

function isSizeIndependent({ serviceTimeMs }: StationLoad, { fixedMs, size }: Batching): boolean {
  return size === 1 || serviceTimeMs - fixedMs / size <= 1e-12 * serviceTimeMs;
}

const approximateAccuracy = poisson(
  approximation("M/G^[1,B]/c", "Neuts 1967 (bulk service) at the mean batch size, scaled to two moments", 14),
);
const exactAccuracy = poisson(exact("M/M^[1,B]/c", "Bailey 1954; Chaudhry and Templeton 1983, section 4.2"));

/** Below this load, every batch has one item and finds an idle server. */
const NO_LOAD = 1e-9;

function solveIdleQueue(waitMs: number, itemBatchMs: number): SolvedBatches {
  return {
    fill: { meanItems: 1, meanMs: waitMs, meanItemWaitMs: waitMs },
    waitProbability: 0,
    fullBatchWaits: 0,
    meanWaitMs: waitMs,
    busyWaitMs: waitMs,
    itemBatchMs,
    busyServers: 0,
  };
}

function solveBatchQueue(
  { serviceTimeMs, serviceVariability }: StationLoad,
  { size, lingerMs, fixedMs }: Batching,
  servers: number,
  arrivalsPerMs: number,
  count: number,
): SolvedBatches | null {
  if (arrivalsPerMs * serviceTimeMs >= servers) return null;
  const itemMs = Math.max(0, serviceTimeMs - fixedMs / size);
  if (arrivalsPerMs * (fixedMs + itemMs) < NO_LOAD) return solveIdleQueue(size === 1 ? 0 : lingerMs, fixedMs + itemMs);
  // Model all servers as one proportionally faster server, which is accurate while all are busy.
  const fast = { size, fixedMs: fixedMs / servers, itemMs: itemMs / servers, arrivalsPerMs };
  const lingered = servers === 1 ? lingerMs : 0;
  const chain = solveBulkServiceChain({ ...fast, variability: serviceVariability, lingerMs: lingered });
  if (chain === null) return null;
  const fill = batchFill(size, lingerMs, arrivalsPerMs);
  const batchMs = fixedMs + chain.meanBatchSize * itemMs;
  const bulk = (count: number, startsPerArrival: number): BulkServiceWait | null =>
    solveBulkServiceQueue({
      servers: count,
      batchSize: size,
      arrivalsPerMs,
      startsPerArrival,
      batchMs: (batchMs * count) / servers,
    });
  const actualWait = bulk(servers, 1 / fill.meanItems);
  if (actualWait === null) return null;
  const utilization = (arrivalsPerMs * batchMs) / (chain.meanBatchSize * servers);
  const busyServers = Math.min(servers, utilization * servers) * count;
  if (servers === 1) {
    const idleWaitMs = fill.meanItemWaitMs;
    const waitProbability = Math.min(1, utilization);
    const busyWaitMs = Math.max(0, chain.meanWaitMs - (1 - waitProbability) * idleWaitMs) / waitProbability;
    return { ...chain, fill, waitProbability, busyWaitMs, busyServers };
  }
  // Convert the single-fast-server delay to several servers, using their delay ratio under exponential batch times.
  const single = bulk(1, 1);
  const multiServer = bulk(servers, 1);
  if (single === null || multiServer === null) return null;
  const ratio =
    (multiServer.waitProbability * multiServer.conditionalMeanMs) / (single.waitProbability * single.conditionalMeanMs);
  const queueMs =
    (multiServerWait(fast, serviceVariability, chain.meanWaitMs, servers, (arrivalsPerMs * serviceTimeMs) / servers) *
      ratio) /
    multiServer.waitProbability;
  const idleWaitMs = fill.meanItemWaitMs;
  const busyWaitMs = idleWaitMs + queueMs * Math.exp(-idleWaitMs / queueMs);
  const { waitProbability } = actualWait;
  const larger = Math.min(size, Math.max(chain.meanBatchSize, fill.meanItems) / chain.meanBatchSize);
  return {
    fill,
    waitProbability,
    busyWaitMs,
    meanWaitMs: (1 - waitProbability) * idleWaitMs + waitProbability * busyWaitMs,
    itemBatchMs: Math.min(fixedMs + size * itemMs, chain.itemBatchMs * servers * larger ** (itemMs > 0 ? 0.5 : 0)),
    fullBatchWaits: chain.fullBatchWaits,
    busyServers,
  };
}

/**
 * Corrects the delay of one server that stands in for c servers by running c times as fast. The real servers' batch
 * completions are closer to Poisson. At low load, the squared coefficient of variation's distance from 1 is therefore
 * divided by √c. At saturation, it's unchanged. Interpolating with weight utilization³ fits simulations from 30% to 90%
 * utilization.
 */
function multiServerWait(
  fast: Omit<BulkService, "variability" | "lingerMs">,
  variability: number,
  plainWaitMs: number,
  servers: number,
  utilization: number,
): number {
  const regular = 1 - variability * variability;
  if (regular === 0) return plainWaitMs;
  const mixed = solveBulkServiceChain({
    ...fast,
    variability: Math.sqrt(1 - regular / Math.sqrt(servers)),
    lingerMs: 0,
  });
  const weight = utilization ** 3;
  return mixed === null ? plainWaitMs : (1 - weight) * mixed.meanWaitMs + weight * plainWaitMs;
}

function buildDistributions(
  queueGroups: readonly BatchQueueGroup[],
  variability: number,
): { readonly waiting: LatencyDistribution; readonly sojourn: LatencyDistribution } {
  const members = queueGroups.flatMap(({ fraction, solved }) => {
    if (solved === null || fraction === 0) return [];
    const waiting = queueDelayDistribution(solved, variability);
    const service = serviceTimeDistribution(solved.itemBatchMs, variability);
    return [{ probability: fraction, waiting, sojourn: sequence([waiting, service]) }];
  });
  return {
    waiting: mixture(members.map(({ probability, waiting }) => ({ probability, distribution: waiting }))),
    sojourn: mixture(members.map(({ probability, sojourn }) => ({ probability, distribution: sojourn }))),
  };
}

/** The first item in a filling batch waits for the whole fill time. The others wait for a uniform fraction of it. */
function queueDelayDistribution(
  { fill, waitProbability, fullBatchWaits, busyWaitMs }: SolvedBatches,
  variability: number,
): LatencyDistribution {
  const busy = fitWaitDistribution({
    waitProbability: 1,
    conditionalMeanMs: busyWaitMs,
    conditionalScv: conditionalWaitScv(fullBatchWaits, variability),
  });
  const first = 1 / fill.meanItems;
  const others = 1 - first;
  const othersMs = ratioOrZero(Math.max(0, fill.meanItemWaitMs - first * fill.meanMs), others);
  const idle =
    fill.meanItemWaitMs === 0
      ? constantDistribution(0)
      : mixture([
          { probability: first, distribution: constantDistribution(fill.meanMs) },
          {
            probability: others,
            distribution: othersMs > 0 ? uniformDistribution(2 * othersMs) : constantDistribution(0),
          },
        ]);
  return mixture([
    { probability: 1 - waitProbability, distribution: idle },
    { probability: waitProbability, distribution: busy },
  ]);
}
