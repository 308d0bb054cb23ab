import {
  addWaiting,
  buildDelayServer,
  buildFlowEquivalent,
  buildQueueServer,
  convolve,
  convolvePower,
  type FlowEquivalentServer,
  findPopulation,
  interpolateMetrics,
  MAX_POPULATION,
  type PopulationMetrics,
  queueLengthAt,
  queueMetricsAt,
  reindexPopulation,
  throughputOf,
} from "./flow-equivalent-server.ts";
import { demandMsOf, type LayeredStation, type Pool, totalServers } from "./layered-station.ts";
import { computeDispersion, type PoolDispersion } from "./pool-dispersion.ts";
import { correctForSaturation } from "./saturated-pool.ts";
import { buildSharedServer } from "./shared-flow-equivalent.ts";
import { sharedVariabilityFactor, variabilityFactor } from "./variability-factors.ts";

/** Results for the resources that a pool calls, by number of concurrent requests. Assumes exponential service. */
export interface SolvedPool extends PoolDispersion {
  readonly server: FlowEquivalentServer;
  /** Busy pool servers at each number of concurrent requests, corrected for service time variability. */
  readonly busyServers: readonly number[];
  /** Request count at which all pool servers are busy. Infinite if it exceeds the computed range. */
  readonly saturationPopulation: number;
  readonly saturatedMetrics: PopulationMetrics;
}

/**
 * Returns how much longer a pool with parallel calls blocks a server, given each resource's queueing delay. Returns
 * null if its calls are sequential.
 */
export type ParallelWaitFn = (pool: number, waitMs: (stationIndex: number) => number) => number | null;

/** Minimum fraction of a pool's service time that is spent outside the resources that it calls. */
const MIN_DELAY_FRACTION = 1e-9;

/**
 * Solves a pool of blocking servers and the pools that it calls, from the innermost outward. Its caller sees each pool
 * as one server whose speed depends on the request count (Avi-Itzhak and Heyman 1973). The model assumes exponential
 * service. Other distributions change queue lengths, so the modeled request count at saturation can differ from the
 * pool's server count.
 */
export class PoolNetwork {
  /** Per resource: its queue length relative to that with exponentially distributed times. */
  readonly variabilityFactors: number[] = [];
  /** Per saturated nested pool: the mean time that a request occupies a server. */
  readonly saturatedHoldMs: number[] = [];
  readonly stations: LayeredStation[] = [];
  /** The values of `variabilityFactors` before nested pools are solved. */
  private readonly baseFactors: readonly number[];
  private readonly parallelWait: ParallelWaitFn;

  constructor(root: Pool, parallelWait: ParallelWaitFn) {
    this.parallelWait = parallelWait;
    const collect = (station: LayeredStation, parent: Pool | null): void => {
      const { stationIndex, children } = station;
      this.stations[stationIndex] = station;
      this.variabilityFactors[stationIndex] =
        parent === null ? 1 : variabilityFactor(station, parent, this.isParallel(parent));
      if (children !== null) for (const inner of children) collect(inner, { ...station, children });
    };
    collect(root, null);
    this.baseFactors = [...this.variabilityFactors];
  }

  /** Solves the pool for each request count until it saturates or reaches `maxPopulation`. */
  solve(pool: Pool, maxPopulation = MAX_POPULATION): SolvedPool {
    const size = totalServers(pool);
    const mayNeedLargerPopulation = this.stations.some(
      ({ children, stationIndex }) => stationIndex > 0 && ((this.baseFactors[stationIndex] ?? 1) < 1 || children),
    );
    for (let length = Math.ceil(size * (mayNeedLargerPopulation ? 1.5 : 1)) + 1; ; length *= 2) {
      const { server, inner } = this.aggregateChildren(pool, Math.min(length, maxPopulation));
      const busyServers = server.map((metrics, population) =>
        this.busyServersAt(demandMsOf(pool), metrics, population),
      );
      const saturationPopulation = findPopulation(busyServers, size);
      if (saturationPopulation === null && length < maxPopulation) continue;
      const population = Math.max(1, saturationPopulation ?? server.length - 1);
      const dispersion = computeDispersion(
        pool,
        [interpolateMetrics(server, population - 1), interpolateMetrics(server, population)],
        inner,
        this,
      );
      const metrics = interpolateMetrics(server, saturationPopulation ?? population);
      const corrected =
        saturationPopulation === null ? metrics : correctForSaturation(pool, metrics, { ...this, inner });
      // With parallel calls, the slowest branch determines the variability, so ignore a correction that lowers
      // throughput.
      const saturatedMetrics =
        this.isParallel(pool) && throughputOf(corrected) < throughputOf(metrics) ? metrics : corrected;
      return {
        server,
        busyServers,
        saturationPopulation: saturationPopulation ?? Number.POSITIVE_INFINITY,
        saturatedMetrics,
        ...dispersion,
      };
    }
  }

  /**
   * Returns the number of busy pool servers with `population` requests in the network. `cycleMs` is the time per
   * request without queueing.
   */
  busyServersAt(cycleMs: number, metrics: PopulationMetrics, population: number): number {
    let [waiting, weightedWaiting] = [0, 0];
    this.variabilityFactors.forEach((factor, stationIndex) => {
      waiting += queueLengthAt(metrics, stationIndex);
      weightedWaiting += factor * queueLengthAt(metrics, stationIndex);
    });
    return waiting > 0
      ? population + (weightedWaiting / waiting - 1) * Math.max(0, population - throughputOf(metrics) * cycleMs)
      : population;
  }

  /**
   * Reduces the resources that a pool calls to one table of metrics by request count. It covers up to `maxPopulation`
   * busy pool servers, or fewer if they make too many parallel calls.
   */
  aggregateChildren(
    pool: Pool,
    maxPopulation: number,
    length = this.isParallel(pool) ? Math.min(MAX_POPULATION, 2 * maxPopulation) : maxPopulation,
  ): { readonly server: FlowEquivalentServer; readonly inner: ReadonlyMap<number, SolvedPool> } {
    const inner = new Map<number, SolvedPool>();
    const cycleMs = demandMsOf(pool);
    const delayMs = pool.children.reduce(
      (remainingMs, station) => remainingMs - demandMsOf(station) * (1 - (station.viaPool?.fraction ?? 0)),
      cycleMs,
    );
    const childServers = pool.children.flatMap((station) => {
      if (station.children === null) return station.viaPool === null ? [this.aggregateQueues(station, length)] : [];
      const shared = pool.children.filter(({ viaPool }) => viaPool?.pool === station.stationIndex);
      return [this.aggregateNestedPool({ ...station, children: station.children }, shared, length, inner)];
    });
    const server = childServers.reduce(
      (combined, next) => convolve(combined, next),
      buildDelayServer(this.stations.length, length, Math.max(delayMs, MIN_DELAY_FRACTION * cycleMs)),
    );
    if (!this.isParallel(pool)) return { server, inner };
    // With parallel calls, one busy pool server has several requests in the network.
    const servers = server.map((metrics) => {
      const waitMs = (stationIndex: number): number =>
        queueLengthAt(metrics, stationIndex) / (throughputOf(metrics) * (this.stations[stationIndex]?.visits ?? 0)) ||
        0;
      return throughputOf(metrics) * (cycleMs + pool.visits * (this.parallelWait(pool.stationIndex, waitMs) ?? 0));
    });
    if (Math.max(...servers) < maxPopulation && length < MAX_POPULATION)
      return this.aggregateChildren(pool, maxPopulation, Math.min(MAX_POPULATION, 2 * length));
    return { server: reindexPopulation(server, servers).slice(0, maxPopulation + 1), inner };
  }

  private isParallel({ stationIndex }: Pool): boolean {
    return this.parallelWait(stationIndex, () => 0) !== null;
  }

  private aggregateQueues(
    { stationIndex, visits, serviceMs, queueGroups }: LayeredStation,
    maxPopulation: number,
  ): FlowEquivalentServer {
    return queueGroups
      .map((group) =>
        convolvePower(
          buildQueueServer(this.stations.length, maxPopulation, {
            ...group,
            stationIndex,
            serviceMs,
            visits: visits * group.fraction,
          }),
          group.count,
        ),
      )
      .reduce((combined, next) => convolve(combined, next));
  }

  /**
   * Reduces a nested pool, and the resources that it shares with its caller, to one table of metrics by request count.
   */
  private aggregateNestedPool(
    pool: Pool,
    shared: readonly LayeredStation[],
    maxPopulation: number,
    inner: Map<number, SolvedPool>,
  ): FlowEquivalentServer {
    const { stationIndex, visits } = pool;
    const sharedMs = shared.reduce((sum, station) => sum + demandMsOf(station) * (station.viaPool?.fraction ?? 0), 0);
    const updateSharedFactors = (dispersion: number): void => {
      for (const station of shared)
        this.variabilityFactors[station.stationIndex] = sharedVariabilityFactor(
          station,
          pool,
          this.baseFactors[station.stationIndex] ?? 1,
          dispersion,
        );
    };
    updateSharedFactors(1);
    // First solve the nested pool as if it were the only caller of the shared resources.
    const asPrivate = shared.map((station) => ({
      ...station,
      visits: station.visits * (station.viaPool?.fraction ?? 0),
      viaPool: null,
    }));
    const solved = this.solve({ ...pool, children: [...pool.children, ...asPrivate] }, maxPopulation);
    inner.set(stationIndex, solved);
    updateSharedFactors(solved.dispersionIndex);
    this.variabilityFactors[stationIndex] = (1 + solved.dispersionIndex) / 2;
    if (shared.length > 0) {
      const ownMs = Math.max(pool.serviceMs - sharedMs / visits, MIN_DELAY_FRACTION * pool.serviceMs);
      const saturationPopulation = Math.max(1, Math.min(maxPopulation, solved.saturationPopulation));
      const [lowerSize, upperSize] = [Math.floor(saturationPopulation), Math.ceil(saturationPopulation)];
      const privateServer = this.aggregateChildren({ ...pool, serviceMs: ownMs }, upperSize).server;
      const sharedServer = shared
        .map((station) => this.aggregateQueues(station, maxPopulation))
        .reduce((combined, next) => convolve(combined, next));
      const fraction = sharedMs / shared.reduce((sum, station) => sum + demandMsOf(station), 0);
      const withSize = (size: number): FlowEquivalentServer =>
        buildSharedServer(
          buildFlowEquivalent(size, (population) => interpolateMetrics(privateServer, population)),
          sharedServer,
          { stationIndex, visits, size, fraction },
        );
      const small = withSize(lowerSize);
      return upperSize === lowerSize
        ? small
        : withSize(upperSize).map((metrics, inside) =>
            interpolateMetrics([small[inside] ?? metrics, metrics], saturationPopulation - lowerSize),
          );
    }
    const { server, saturationPopulation, saturatedMetrics } = solved;
    if (Number.isFinite(saturationPopulation))
      this.saturatedHoldMs[stationIndex] = totalServers(pool) / (visits * throughputOf(saturatedMetrics));
    if (pool.queueGroups.length === 1 && pool.queueGroups[0]?.count === 1) {
      return buildFlowEquivalent(maxPopulation, (count) => {
        const metrics = count < saturationPopulation ? interpolateMetrics(server, count) : saturatedMetrics.slice();
        addWaiting(metrics, stationIndex, count - saturationPopulation, visits * throughputOf(metrics));
        return metrics;
      });
    }
    // Requests are split randomly across several queues. Count the busy servers as if the mean service time were fixed,
    // and then look up the pool's metrics for that count.
    return this.aggregateQueues({ ...pool, serviceMs: 1, visits: 1 }, maxPopulation).map((uniformMetrics) => {
      const busy = throughputOf(uniformMetrics);
      const metrics = interpolateMetrics(server, findPopulation(solved.busyServers, busy) ?? busy);
      const [flow = 0, waiting = 0, second = 0] = queueMetricsAt(uniformMetrics, stationIndex);
      const holdMs = busy / (visits * throughputOf(metrics));
      if (waiting > 0) metrics.splice(1 + 3 * stationIndex, 3, flow / holdMs, waiting, second * holdMs);
      return metrics;
    });
  }
}
