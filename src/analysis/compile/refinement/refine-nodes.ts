import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { PooledRecords } from "#src/core/engine/simulation/results/pooled-records.ts";
import { countAtTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { EdgeReport, EdgeResourceReport } from "#src/core/results/analysis-report.ts";
import { componentState } from "#src/core/results/component-state.ts";
import type { SimulatedEdge, SimulatedNode } from "#src/core/results/simulation-report.ts";
import type { SolverNode } from "#src/core/results/solver-report.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import {
  chooseValue,
  confirms,
  contradicts,
  isImprovement,
  relativeHalfWidth,
  simulatedAccuracy,
} from "./choose-value.ts";

/** Fewer events than this can't confirm or refute a rate. */
const MIN_EVENTS = 30;
/** A queueing delay below this fraction of the time at a node is too rare for a short simulation to measure. */
const MIN_WAIT_SHARE = 0.01;

export interface NodeSample {
  readonly simulated: SimulatedNode;
  /** True if a call visits several instances. The simulator then times the whole call, and the formulas one visit. */
  readonly fansOut: boolean;
  /** True if the node's servers block on downstream calls. */
  readonly blocks: boolean;
  /** The rate of a fixed number of users is their demand. No other demand depends on what a simulation measures. */
  readonly hasFixedUsers: boolean;
  /** The simulated time of all runs together. */
  readonly seconds: number;
  readonly hasGap: boolean;
  readonly isTailOnly: boolean;
  readonly reason: string;
}

/** Returns the metrics that the simulation improves, or null if it improves none. */
export function refineNode(node: SolverNode, sample: NodeSample): Partial<SolverNode> | null {
  const traffic = refineTraffic(node, sample);
  const delays = refineDelays(node, sample);
  if (traffic === null) return delays;
  const { utilization, intervals } = sample.simulated;
  const halfWidth = ratioOrZero(intervals.utilization ?? 0, utilization);
  return { exactness: simulatedAccuracy(sample.reason, halfWidth), ...traffic, ...delays };
}

function refineTraffic(
  node: SolverNode,
  { simulated, seconds, blocks, hasGap, hasFixedUsers }: NodeSample,
): Partial<SolverNode> | null {
  const choose = (key: "arrivalsPerSecond" | "completedPerSecond" | "rejectedPerSecond" | "utilization"): number => {
    const requests = seconds * maxOf([node, simulated], (of) => of[key === "utilization" ? "arrivalsPerSecond" : key]);
    const measured = { value: simulated[key], halfWidth95: simulated.intervals[key] };
    // A design has dozens of rates that should be exact, so one of them would often be contradicted by chance.
    const isExact =
      (key === "arrivalsPerSecond" || (key === "utilization" && !hasGap)) && confirms(measured, node[key]);
    return requests < MIN_EVENTS || isExact ? node[key] : chooseValue(measured, node[key]);
  };
  const [arrivalsPerSecond, rejectedPerSecond] = [choose("arrivalsPerSecond"), choose("rejectedPerSecond")];
  const utilization = choose("utilization");
  const haveRatesChanged = arrivalsPerSecond !== node.arrivalsPerSecond || rejectedPerSecond !== node.rejectedPerSecond;
  if (!haveRatesChanged && utilization === node.utilization) return null;
  const arrivalFactor = ratio(arrivalsPerSecond, node.arrivalsPerSecond);
  const completedPerSecond = Math.max(
    0,
    node.completedPerSecond +
      (arrivalsPerSecond - node.arrivalsPerSecond) -
      (rejectedPerSecond - node.rejectedPerSecond),
  );
  // If threads block on calls, utilization that the completion rate doesn't explain is a change in capacity.
  const serviceFactor =
    blocks && utilization !== node.utilization
      ? ratio(utilization, node.utilization) / ratio(completedPerSecond, node.completedPerSecond)
      : 1;
  // A stable queue that rejects nothing can exceed its capacity only by sampling error.
  const maxFactor = rejectedPerSecond > 0 ? Number.POSITIVE_INFINITY : Math.max(1, 1 / node.offeredUtilization);
  const loadFactor = Math.min(maxFactor, arrivalFactor * serviceFactor);
  const { rateLimit } = node;
  return {
    arrivalsPerSecond,
    completedPerSecond,
    rejectedPerSecond,
    abandonedPerSecond: Math.min(
      rejectedPerSecond,
      haveRatesChanged ? simulated.abandonedPerSecond : node.abandonedPerSecond,
    ),
    utilization,
    offeredUtilization: node.offeredUtilization * loadFactor,
    unclippedUtilization: node.unclippedUtilization * loadFactor,
    ...(hasFixedUsers && scaleDemand(node, arrivalFactor, loadFactor)),
    ...(rateLimit !== null &&
      simulated.rateLimit !== null &&
      haveRatesChanged && {
        rateLimit: {
          ...rateLimit,
          rejectedPerSecond: simulated.rateLimit.askedPerSecond - simulated.rateLimit.passedPerSecond,
        },
      }),
  };
}

function scaleDemand(node: SolverNode, rateFactor: number, loadFactor: number): Partial<SolverNode> {
  const { state, instances, instancesNeeded } = node;
  const utilization = node.demandUtilization * loadFactor;
  const isSizedByLoad = instances !== null && instancesNeeded === countAtTarget(node.demandUtilization * instances);
  return {
    state: state === "ok" || state === "busy" ? componentState({ utilization, isSelfLimiting: true }) : state,
    demandPerSecond: node.demandPerSecond * rateFactor,
    demandUtilization: utilization,
    capacityPerSecond: node.capacityPerSecond && (node.capacityPerSecond * rateFactor) / loadFactor,
    headroom: node.headroom && node.headroom / loadFactor,
    ...(isSizedByLoad && { instancesNeeded: countAtTarget(utilization * instances) }),
  };
}

function refineDelays(
  node: SolverNode,
  { simulated, fansOut, hasGap, isTailOnly, reason }: NodeSample,
): Partial<SolverNode> | null {
  const { waitMs, residenceMs } = simulated;
  const [mean, analyticMean, analyticResidence] = [waitMs.mean.value, node.waitMs.mean, node.residenceMs.mean];
  if (mean === null || analyticMean === null || analyticResidence === null) return null;
  if (Math.max(mean, analyticMean) < MIN_WAIT_SHARE * analyticResidence) return null;
  const halfWidth = relativeHalfWidth(waitMs.mean);
  const isContradicted = contradicts(waitMs.mean, analyticMean);
  if (!isImprovement(halfWidth, hasGap, isContradicted)) return null;
  const p99 = waitMs.p99.value ?? node.waitMs.p99;
  const shiftedP99 = node.residenceMs.p99 && node.residenceMs.p99 + (p99 ?? 0) - (node.waitMs.p99 ?? 0);
  const isExact = isTailOnly && confirms(waitMs.mean, analyticMean);
  const residence = (fansOut ? null : residenceMs.mean.value) ?? analyticResidence + mean - analyticMean;
  return {
    waitMs: { mean: isExact ? analyticMean : mean, p99 },
    queueLength: (isExact ? node : simulated).queueLength,
    residenceMs: {
      mean: isExact ? analyticResidence : residence,
      p99: (fansOut ? null : residenceMs.p99.value) ?? shiftedP99,
    },
    exactness: simulatedAccuracy(reason, halfWidth),
  };
}

export interface EdgeSample extends Pick<NodeSample, "hasFixedUsers"> {
  readonly simulated: SimulatedEdge;
  readonly pooled: PooledRecords;
  /** Station indices of the edge's connection pool and link. */
  readonly pool: number | null;
  readonly link: number | null;
  readonly reason: string;
}

/** Returns the metrics that the simulation improves, or null if it improves none. */
export function refineEdge(edge: EdgeReport, sample: EdgeSample): Partial<EdgeReport> | null {
  const { simulated, reason } = sample;
  const calls = { value: simulated.callsPerSecond, halfWidth95: simulated.intervals.callsPerSecond };
  const hasNewRate =
    simulated.callsPerSecond > 0 && contradicts(calls, edge.callsPerSecond) && !confirms(calls, edge.callsPerSecond);
  const exactness: Accuracy = simulatedAccuracy(reason, hasNewRate ? relativeHalfWidth(calls) : 0);
  const connections = edge.connections && refineResource(edge.connections, sample.pool, sample);
  const link = edge.link && refineResource(edge.link, sample.link, sample);
  if (!hasNewRate && connections === edge.connections && link === edge.link) return null;
  const rateFactor = ratio(simulated.callsPerSecond, edge.callsPerSecond);
  return {
    connections,
    link,
    ...(hasNewRate && {
      callsPerSecond: simulated.callsPerSecond,
      ...(sample.hasFixedUsers && {
        demandPerSecond: edge.demandPerSecond * rateFactor,
        bytesPerSecond: edge.bytesPerSecond * rateFactor,
      }),
      exactness,
    }),
  };
}

function refineResource<Resource extends EdgeResourceReport>(
  resource: Resource,
  station: number | null,
  { pooled, reason }: EdgeSample,
): Resource {
  if (station === null || resource.waitMs.mean === null) return resource;
  const of = pooled.station(station);
  const wait = pooled.ratio(
    (record) => of(record).waitedMs,
    (record) => of(record).started,
  );
  const busy = pooled.ratio(
    (record) => of(record).busyIntegralMs,
    (record) => of(record).serversIntegralMs,
  );
  if (wait === null || busy === null || wait.value === 0) return resource;
  const halfWidth = relativeHalfWidth(wait);
  if (!isImprovement(halfWidth, false, contradicts(wait, resource.waitMs.mean))) return resource;
  const { mean, p99 } = resource.waitMs;
  return {
    ...resource,
    utilization: chooseValue(busy, resource.utilization),
    queueLength: pooled.timeAverage((record) => of(record).waitingIntegralMs).value,
    // The simulator has no histogram for these queues, so the p99 keeps its ratio to the mean.
    waitMs: { mean: wait.value, p99: p99 && p99 * ratio(wait.value, mean) },
    exactness: simulatedAccuracy(reason, halfWidth),
  };
}

function ratio(refined: number, analytic: number): number {
  return analytic > 0 && refined > 0 ? refined / analytic : 1;
}
