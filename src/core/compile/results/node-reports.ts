import { instancesOf } from "#src/core/compile/resolve/resolved-design.ts";
import { exceedsModelMemory } from "#src/core/component-api/models/model-server.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import { sequence } from "#src/core/engine/latency/sequence.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import { exact } from "#src/core/engine/model/accuracy.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import type { StationResult } from "#src/core/engine/model/solution.ts";
import {
  countAtTarget,
  recommendSkewedInstances,
  saturates,
  utilizationTarget,
} from "#src/core/engine/sizing/sizing-policy.ts";
import type { RetryStability } from "#src/core/engine/solve/limits/retry-stability.ts";
import type { NodeDemand } from "#src/core/results/loads-report.ts";
import type { SolverNode } from "#src/core/results/solver-report.ts";
import type { PeakBacklogReport } from "#src/core/results/traffic-control-reports.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { finiteOrNull } from "#src/core/util/numbers.ts";
import { once } from "#src/core/util/once.ts";
import { isAutoSized } from "../auto-size.ts";
import { type Fleet, fleetsOf } from "../fleet.ts";
import { upstreamRouters } from "../link/node-station.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";
import { markAsIncomplete } from "../unmodeled-settings.ts";
import type { NodeOutages } from "./availability/outage-reports.ts";
import { backlogReportAt } from "./backlog-report.ts";
import { cacheReport } from "./cache-report.ts";
import type { Costs } from "./cost/monthly-costs.ts";
import { saturatedEdgeResourceOf } from "./edge-reports.ts";
import { imbalanceOf } from "./instance-imbalance.ts";
import { lateRejectionsByNode } from "./late-rejections.ts";
import { trafficOfNodes } from "./load-reports.ts";
import { pausesByNode, variableWorkByNode } from "./node-delays.ts";
import { nodeDemands } from "./node-demands.ts";
import { operationRates } from "./operation-rates.ts";
import { priorityReports } from "./priority-quota-reports.ts";
import { type InstanceNeeds, replicasNeeded } from "./replicas-needed.ts";
import type { ReportBudget } from "./report-budget.ts";
import { residenceDistribution } from "./residence-distribution.ts";
import { assumedMachineId, resourceReporter } from "./resource-reports.ts";
import { retryZone } from "./retry-collapse.ts";
import { type LoadIndependent, type SolvedDesign, stationResultOf } from "./solved-design.ts";

const doesNotFail: NodeOutages = {
  units: 1,
  unitsNeeded: 1,
  partitions: 1,
  failsOver: false,
  availabilityFrom: "definition",
  importance: null,
};

const passThrough: Accuracy = exact("Pass-through (no queue)", "Definition");

export function nodeReporter(
  solved: SolvedDesign,
  stability: RetryStability | null,
  costs: Costs,
  outages: readonly NodeOutages[],
  /** Null skips the latency distributions. */
  budget: ReportBudget | null,
): (node: ResolvedNode) => SolverNode {
  const { compiled, solution, loadIndependent, unmodeled } = solved;
  const metricsOf = metricsOfNodes(solved, budget);
  const operations = operationRates(compiled, solution);
  const resourcesOf = resourceReporter(compiled, solution);
  const peakBacklogOf = loadIndependent.peakBacklogsAt(solution);
  const exactnessOf = (index: number, station: StationResult | undefined): Accuracy => {
    const exactness = station?.accuracy ?? passThrough;
    return unmodeled.nodes.has(index) ? markAsIncomplete(exactness) : exactness;
  };
  return (node) => {
    const { index } = node;
    const station = stationResultOf(compiled, solution, index);
    const saturatedResource = saturatedEdgeResourceOf(compiled, solution, index);
    const saturatedBy =
      station?.saturated === true ? ({ resource: "servers", edge: null } as const) : saturatedResource;
    const exactness = exactnessOf(index, station);
    const cache = cacheReport(compiled, solution, operations, node);
    const peakBacklog = peakBacklogOf(index);
    const metrics = metricsOf(node, station, peakBacklog);
    return {
      id: node.node.id,
      ...metrics,
      ...(station !== undefined && resourcesOf(node, station, metrics)),
      ...(peakBacklog !== null && { peakBacklog }),
      ...(saturatedResource !== null && withoutSteadyState),
      availability: loadIndependent.outages.nodeAvailability[index] ?? 1,
      ...(outages[index] ?? doesNotFail),
      monthlyCost: costs.ofNode(index),
      saturated: saturatedBy !== null,
      saturatedBy,
      ...retryZone(solved, stability, index, saturatedBy),
      ...(cache !== null && { cache }),
      ...(station?.ranks !== undefined &&
        solution.isConverged && { priorities: priorityReports(compiled, station.ranks) }),
      exactness,
    };
  };
}

/** Metrics for a node with no queue or servers, which passes requests through instantly. */
const passThroughMetrics = {
  utilization: 0,
  offeredUtilization: 0,
  unclippedUtilization: 0,
  capacityPerSecond: null,
  headroom: null,
  queueLength: 0,
  waitMs: { mean: 0, p99: 0 },
  residenceMs: { mean: 0, p99: 0 },
  abandonedPerSecond: 0,
  imbalance: null,
  backlogGrowthPerSecond: 0,
  instances: null,
  instancesNeeded: null,
  waitsFor: null,
  backlog: null,
  rateLimit: null,
} as const;

/** Metrics for a node whose requests queue without bound at a connection pool, link, or rate limit. */
const withoutSteadyState = {
  queueLength: null,
  waitMs: { mean: null, p99: null },
  residenceMs: { mean: null, p99: null },
} as const;

type TrafficMetrics = Pick<
  SolverNode,
  | keyof typeof passThroughMetrics
  | keyof NodeDemand
  | "arrivalsPerSecond"
  | "completedPerSecond"
  | "rejectedPerSecond"
  | "autoSized"
  | "assumedMachine"
  | "instancesRecommended"
  | "quotas"
  | "limitBasis"
  | "readsPerSecond"
>;

type NodeLatencies = Pick<SolverNode, "residenceMs"> & { readonly waitMs: Pick<SolverNode["waitMs"], "p99"> };

function metricsOfNodes({ compiled, solution, loadIndependent }: SolvedDesign, budget: ReportBudget | null) {
  const trafficOf = trafficOfNodes(compiled, solution);
  const demandOf = nodeDemands(compiled, solution, () => loadIndependent.waitsFor);
  const routers = upstreamRouters(compiled.resolved);
  const pauses = once(() => pausesByNode(compiled, solution));
  const work = once(() => variableWorkByNode(compiled, solution));
  const operations = once(() => operationRates(compiled, solution));
  const lateRejections = lateRejectionsByNode(compiled, solution);
  const fleets = once(() => fleetsOf(compiled.resolved));
  const latenciesOf = (node: ResolvedNode, station: StationResult, shaper: StationResult | null): NodeLatencies => {
    if (budget === null) return withoutSteadyState;
    const { index } = node;
    const waiting = addLatencies(shaper?.waitDistribution, station.waitDistribution);
    const residence = addLatencies(
      shaper?.sojournDistribution,
      residenceDistribution(node, station, pauses().get(index), work().get(index)),
    );
    const p99Of = (distribution: LatencyDistribution | null): number | null =>
      distribution === null || station.arrivalsPerSecond === 0
        ? null
        : (budget.forNode(index, () => quantile(distribution, 0.99)) ?? null);
    return {
      waitMs: { p99: p99Of(waiting) },
      residenceMs: { mean: residence?.meanMs ?? null, p99: p99Of(residence) },
    };
  };
  return (
    node: ResolvedNode,
    station: StationResult | undefined,
    peakBacklog: PeakBacklogReport | null,
  ): TrafficMetrics => {
    const { index } = node;
    const {
      passed,
      refused,
      limit,
      limitBasis,
      quotas,
      readsPerSecond,
      arrivalsPerSecond: allPerSecond,
      capacityPerSecond,
      offeredUtilization,
    } = trafficOf(node, station);
    const demand = demandOf(index, {
      arrivalsPerSecond: allPerSecond,
      capacityPerSecond,
      offeredUtilization,
      readsPerSecond,
      limitBasis,
    });
    if (station === undefined)
      return {
        ...passThroughMetrics,
        ...demand,
        arrivalsPerSecond: allPerSecond,
        completedPerSecond: passed - refused,
        rejectedPerSecond: refused,
      };
    const modelStation = compiled.model.stations[compiled.stationOfNode[index] ?? -1];
    const waitsFor = blockingCauseAt(loadIndependent, solution.load, index);
    const limited = limit?.report.rejectedPerSecond ?? 0;
    const { waitMs, residenceMs } = latenciesOf(node, station, limit?.shaper ?? null);
    const { arrivalsPerSecond } = station;
    const headroom = Math.min(
      arrivalsPerSecond > 0 ? station.capacityPerSecond / arrivalsPerSecond : Number.POSITIVE_INFINITY,
      limit === null ? Number.POSITIVE_INFINITY : 1 / limit.report.utilization,
      node.expectations.pooling === undefined && demand.demandUtilization === offeredUtilization
        ? Number.POSITIVE_INFINITY
        : 1 / demand.demandUtilization,
    );
    const blocker = station.saturated ? demand.blockedBy : undefined;
    return {
      arrivalsPerSecond: allPerSecond,
      capacityPerSecond,
      offeredUtilization,
      ...demand,
      utilization: station.utilization,
      unclippedUtilization: station.offeredUtilization,
      headroom: finiteOrNull(headroom),
      queueLength: addMeans(station.meanQueueLength, limit?.shaper?.meanQueueLength),
      waitMs: { mean: addMeans(station.meanWaitMs, limit?.shaper?.meanWaitMs), p99: waitMs.p99 },
      residenceMs,
      completedPerSecond: station.completedPerSecond,
      rejectedPerSecond:
        station.rejectedPerSecond + limited + refused + station.completedPerSecond * (lateRejections.get(index) ?? 0),
      abandonedPerSecond: station.abandonedPerSecond,
      imbalance: modelStation === undefined ? null : imbalanceOf(modelStation, routers.get(index)),
      backlogGrowthPerSecond: station.backlogGrowthPerSecond,
      instances: instancesInUse(node, station),
      ...definedFields({ assumedMachine: assumedMachineId(node) }),
      ...(isAutoSized(node.node, node.kind) && { autoSized: true as const }),
      ...(node.kind.role === "replica"
        ? replicasNeeded(fleets()(node), compiled, node, station, operations().writes[index] ?? 0)
        : Number(node.settings["shards"]) > 1 ||
            node.quotas?.some(({ control }) => control.setting !== "instances") ||
            exceedsModelMemory(node.settings) ||
            loadIndependent.hotShards.has(index) ||
            (blocker !== undefined && waitsFor === null)
          ? { instancesNeeded: null }
          : computeInstancesNeeded(
              fleets()(node),
              node,
              station,
              waitsFor === null ? null : waitsFor.busyServers * solution.load,
              limit?.report.utilization ?? 0,
            )),
      waitsFor: blocker ?? compiled.model.nodeIds[waitsFor?.node ?? -1] ?? null,
      backlog: backlogReportAt({ compiled, loadIndependent }, solution, node, peakBacklog),
      rateLimit: limit?.report ?? null,
      ...(limitBasis !== undefined && { limitBasis }),
      ...(quotas !== undefined && { quotas }),
      ...(readsPerSecond !== undefined && { readsPerSecond }),
    };
  };
}

/**
 * Adds two latency distributions. If `first` is undefined, returns `second` unchanged, so that its percentiles can
 * still use a direct formula.
 */
function addLatencies(
  first: LatencyDistribution | null | undefined,
  second: LatencyDistribution | null,
): LatencyDistribution | null {
  if (first === undefined || second === null) return second;
  return first === null ? null : sequence([first, second]);
}

/** Adds the mean of a rate limiter's queue to a station's. Null means unbounded. */
function addMeans(mean: number | null, shaperMean: number | null = 0): number | null {
  return mean === null || shaperMean === null ? null : shaperMean + mean;
}

/**
 * Returns the instances that serve requests. An autoscaled node uses as many as its load requires, and a stream
 * consumer at most one per partition.
 */
export function instancesInUse(node: ResolvedNode, station: StationResult): number | null {
  return node.serving === null ? null : station.servers / node.serving.concurrency;
}

/** Returns the downstream bottleneck that pushes a node above the utilization target, or null if there is none. */
function blockingCauseAt(loadIndependent: LoadIndependent, load: number, node: number) {
  const cause = loadIndependent.waitsFor.get(node);
  const isAboveTarget = load >= utilizationTarget * (loadIndependent.saturationLoad[node] ?? Number.POSITIVE_INFINITY);
  return cause === undefined || cause.edge !== null || !isAboveTarget ? null : cause;
}

/**
 * Returns the instances needed to stay within the utilization target at the current arrival rate and service time. If
 * threads block on a saturated dependency, uses the service time without that queueing.
 */
function computeInstancesNeeded(
  fleet: Fleet,
  node: ResolvedNode,
  station: StationResult,
  busyServers: number | null,
  limitUtilization: number,
): InstanceNeeds {
  const instances = instancesInUse(node, station) ?? 0;
  const busy = busyServers === null ? null : busyServers / (node.serving?.concurrency ?? 1);
  const limited = node.kind.rateLimit(node.rawSettings)?.growsWithInstances === true ? limitUtilization * instances : 0;
  const utilization = Math.max(busy ?? station.offeredUtilization * instances, limited) / instances;
  if (!Number.isFinite(utilization)) return { instancesNeeded: null };
  const { isBuffered, skewAt } = fleet;
  // Consumers get whole partitions, so one more instance may not relieve the busiest.
  const forPartitions = isBuffered
    ? recommendSkewedInstances((utilization * instances) / skewAt(instances), skewAt, { needsSpare: false })
    : null;
  const instancesNeeded = forPartitions ?? countAtTarget(utilization * instances);
  const withOneDown = fleet.utilizationWithOneDown(utilization, instancesOf(node));
  return instancesNeeded > instances || saturates(withOneDown)
    ? { instancesNeeded, instancesRecommended: fleet.recommend(utilization, instances) }
    : { instancesNeeded };
}
