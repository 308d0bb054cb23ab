import type { CallBytes } from "#src/core/design/call-bytes.ts";
import { quantile } from "#src/core/engine/latency/quantile.ts";
import { exact } from "#src/core/engine/model/accuracy.ts";
import type { Routine } from "#src/core/engine/model/analysis-model.ts";
import { calledRoutine } from "#src/core/engine/model/model-queries.ts";
import type { Solution, StationResult } from "#src/core/engine/model/solution.ts";
import type {
  EdgeReport,
  EdgeResourceReport,
  LimitingResource,
  NodeReport,
} from "#src/core/results/analysis-report.ts";
import { maxBy, sumBy, unique } from "#src/core/util/collections.ts";
import { finiteOrNull } from "#src/core/util/numbers.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { poolNeverQueues, transmissionMs } from "../link/edge-stations.ts";
import { effectiveMode, payloadSizeOf, payloadsOf } from "../resolve/batches.ts";
import { conditionFor, followsRoutes } from "../resolve/call-conditions.ts";
import type { CallCondition, ResolvedDesign, ResolvedEdge, ResolvedNode } from "../resolve/resolved-design.ts";
import type { Costs } from "./cost/monthly-costs.ts";
import { type SolvedDesign, stationResultOf } from "./solved-design.ts";

function isShaper({ rateLimits }: CompiledDesign, station: number): boolean {
  return [...rateLimits.values()].some((ref) => ref.type === "shaper" && ref.station === station);
}

/**
 * Returns the type of a resource: servers, a rate limit, a connection pool, or a link. A null index means a rate limit.
 */
export function resourceOf(compiled: CompiledDesign, station: number | null): LimitingResource {
  if (station === null) return "rate-limit";
  const edge = compiled.model.stations[station]?.edge ?? null;
  if (edge === null) return isShaper(compiled, station) ? "rate-limit" : "servers";
  return compiled.stationsOfEdge.get(edge)?.link === station ? "link" : "connections";
}

/** Returns the first saturated link or connection pool on a node's outgoing edges, or null. */
export function saturatedEdgeResourceOf(
  compiled: CompiledDesign,
  solution: Solution,
  node: number,
): NodeReport["saturatedBy"] {
  for (const edge of compiled.resolved.outgoing[node] ?? []) {
    const { pool = null, link = null } = compiled.stationsOfEdge.get(edge.index) ?? {};
    for (const station of [link, pool]) {
      if (station === null || solution.stations[station]?.saturated !== true) continue;
      return { resource: resourceOf(compiled, station), edge: edge.edge.id };
    }
  }
  return null;
}

/** Reports when reads use an edge, such as "miss of cache", and that cache's effective hit ratio. */
export function conditionReport(
  { resolved, model, callsOfEdge }: CompiledDesign,
  edge: ResolvedEdge,
): Pick<EdgeReport, "condition" | "conditionByJourney" | "hitRatio" | "followsRoutes"> {
  const { exceptions } = edge;
  const routed = followsRoutes(edge) && { followsRoutes: true as const };
  if (edge.condition === "miss" && edge.conditionInferred) {
    const isWrite = (call: number) => calledRoutine(model, call)?.operation === "write";
    const lookups = resolved.outgoing[edge.source.index]?.filter(({ cache }) => cache?.node.id === edge.of) ?? [];
    // Only a read that follows a cache read can depend on a miss.
    const [writesTarget, writesCache] = [[edge], lookups]
      .map((edges) => edges.flatMap(({ index }) => callsOfEdge[index] ?? []))
      .map((calls) => calls.length > 0 && calls.every(isWrite));
    const isFiltered = writesTarget && edge.edge.settings?.["condition"] === "write";
    if (writesTarget || writesCache) return { condition: isFiltered ? "write" : "always", ...routed };
  }
  const readerIds =
    exceptions.size === 0
      ? []
      : (callsOfEdge[edge.index] ?? [])
          .flatMap((call) => calledRoutine(model, call) ?? [])
          .flatMap(({ journey, operation }) => (operation === "write" ? [] : [model.journeyIds[journey] ?? ""]));
  const [first] = readerIds;
  const defaultCondition =
    first === undefined || readerIds.some((id) => !exceptions.has(id)) ? edge : conditionFor(edge, first);
  const others = unique(readerIds)
    .map((id) => [id, formatCondition(conditionFor(edge, id))] as const)
    .filter(([, condition]) => condition !== formatCondition(defaultCondition));
  const cache = defaultCondition.of === null ? undefined : resolved.nodeById.get(defaultCondition.of);
  const hitRatio = cache === undefined ? null : isBypassed(resolved, edge.source, cache) ? 0 : cache.hitRatio;
  return {
    condition: formatCondition(defaultCondition),
    ...(others.length > 0 && { conditionByJourney: Object.fromEntries(others) }),
    ...(hitRatio !== null && { hitRatio }),
    ...routed,
  };
}

/** Whether the caller skips this cache because of an outage, so that every read is a miss. */
function isBypassed({ edges, outgoing }: ResolvedDesign, caller: ResolvedNode, cache: ResolvedNode): boolean {
  const isLookup = (edge: ResolvedEdge): boolean => edge.source === caller && edge.cache === cache;
  return caller !== cache && outgoing[caller.index]?.some(isLookup) === false && edges.some(isLookup);
}

/** Attempts per second on an edge, across all journeys. `weightOf` gives an amount per attempt instead of 1. */
export function edgeCallRate(
  { callsOfEdge, model }: CompiledDesign,
  solution: Solution,
  edge: number,
  weightOf: (routine: Routine | undefined) => number = () => 1,
): number {
  return sumBy(callsOfEdge[edge] ?? [], (call) => {
    const weight = weightOf(calledRoutine(model, call));
    return weight && weight * (solution.calls[call]?.attemptsPerSecond ?? 0);
  });
}

/** Payloads per second on an edge. Counts each call in a round trip and each record in a batch. */
export function edgePayloadRate(
  compiled: CompiledDesign,
  solution: Solution,
  edge: number,
  operation?: "read" | "write",
): number {
  return edgeCallRate(compiled, solution, edge, (routine) =>
    operation === undefined || operation === routine?.operation ? payloadsOf(routine) : 0,
  );
}

export function edgeByteRate(
  compiled: CompiledDesign,
  solution: Solution,
  edge: ResolvedEdge,
  direction: keyof CallBytes = "total",
): number {
  return edgeCallRate(
    compiled,
    solution,
    edge.index,
    (routine) => payloadSizeOf(edge, routine)[direction] * payloadsOf(routine),
  );
}

/** Calls per second on an edge that fail after all retries. */
export function edgeFailureRate({ callsOfEdge }: CompiledDesign, solution: Solution, edge: number): number {
  return sumBy(callsOfEdge[edge] ?? [], (call) => solution.calls[call]?.failedPerSecond ?? 0);
}

export function edgeReports(
  { compiled, solution }: SolvedDesign,
  costs: Costs,
  withExactness: boolean,
): readonly EdgeReport[] {
  return compiled.resolved.edges.map((edge) => {
    const callsPerSecond = edgeCallRate(compiled, solution, edge.index);
    const exactness = withExactness ? lowestAccuracy(compiled, solution, edge.index) : undefined;
    const { pool = null, link = null } = compiled.stationsOfEdge.get(edge.index) ?? {};
    const bytesPerSecond = edgeByteRate(compiled, solution, edge);
    const meanBytes =
      link === null || bytesPerSecond === 0
        ? undefined
        : bytesPerSecond / edgePayloadRate(compiled, solution, edge.index);
    const onLink = link === null ? undefined : solution.stations[link];
    return {
      id: edge.edge.id,
      demandPerSecond: callsPerSecond,
      callsPerSecond,
      ...(exactness !== undefined && { exactness }),
      bytesPerSecond,
      ...(edge.optional && { unansweredPerSecond: edgeFailureRate(compiled, solution, edge.index) }),
      monthlyCost: costs.ofEdge(edge.index),
      mode: effectiveMode(compiled, edge),
      ...conditionReport(compiled, edge),
      networkMs: edge.networkMs,
      circuitBreaker: breakerReport(solution, edge.index),
      connections: connectionsOf(compiled, solution, edge, pool),
      link:
        onLink === undefined
          ? null
          : { ...edgeResourceReport(onLink), transmissionMs: transmissionMs(edge, meanBytes) },
    };
  });
}

function lowestAccuracy({ callsOfEdge }: CompiledDesign, solution: Solution, edge: number): EdgeReport["exactness"] {
  return maxBy(
    (callsOfEdge[edge] ?? []).flatMap((call) => solution.calls[call]?.accuracy ?? []),
    (item) => item.typicalErrorPercent ?? 0,
  );
}

function breakerReport(solution: Solution, edge: number): EdgeReport["circuitBreaker"] {
  const breaker = solution.breakers.find((candidate) => candidate.edge === edge);
  if (breaker === undefined) return null;
  const { admittedFraction, rejectedPerSecond, failureRatio, meanClosedMs, accuracy } = breaker;
  return {
    refusedShare: 1 - admittedFraction,
    rejectedPerSecond,
    failureRatio,
    meanClosedMs: finiteOrNull(meanClosedMs),
    exactness: accuracy,
  };
}

function connectionsOf(
  compiled: CompiledDesign,
  solution: Solution,
  edge: ResolvedEdge,
  pool: number | null,
): EdgeReport["connections"] {
  if (edge.connectionPool === null) return null;
  const size = edge.connectionPool * callerInstancesOf(compiled, solution, edge);
  const station = pool === null ? undefined : solution.stations[pool];
  if (station !== undefined) return { size, ...edgeResourceReport(station) };
  return poolNeverQueues(edge) ? { size, ...nonQueueingPoolReport(compiled, solution, edge, size) } : null;
}

/** Returns the source's instance count, or the instances in use if it autoscales. */
function callerInstancesOf(
  compiled: CompiledDesign,
  solution: Solution,
  { source: { serving, index } }: ResolvedEdge,
): number {
  const station = stationResultOf(compiled, solution, index);
  if (serving?.autoscaling === undefined || station === undefined) return serving?.instances ?? 1;
  return station.servers / serving.concurrency;
}

function edgeResourceReport(station: StationResult): EdgeResourceReport {
  const p99 = station.waitDistribution === null ? null : quantile(station.waitDistribution, 0.99);
  return {
    utilization: station.utilization,
    capacityPerSecond: finiteOrNull(station.capacityPerSecond),
    waitMs: { mean: station.meanWaitMs, p99 },
    queueLength: station.meanQueueLength,
    backlogGrowthPerSecond: station.backlogGrowthPerSecond,
    saturated: station.saturated,
    exactness: station.accuracy,
  };
}

/** Reports a connection pool that never queues. Busy connections = call rate × mean latency (Little's law). */
function nonQueueingPoolReport(
  compiled: CompiledDesign,
  solution: Solution,
  edge: ResolvedEdge,
  size: number,
): EdgeResourceReport {
  let calls = 0;
  let busy = 0;
  for (const call of compiled.callsOfEdge[edge.index] ?? []) {
    const { routine = -1, networkMs = 0 } = compiled.model.calls[call] ?? {};
    const visit = solution.routines[routine];
    const rate = solution.calls[call]?.attemptsPerSecond ?? 0;
    // If the target is overloaded, all of the caller's threads block, each with a connection.
    const heldMs =
      visit === undefined || visit.distribution === null
        ? Number.POSITIVE_INFINITY
        : networkMs + visit.distribution.meanMs;
    calls += rate;
    if (rate > 0) busy += (rate * heldMs) / 1000;
  }
  const maxBusy = (edge.source.serving?.concurrency ?? 0) * callerInstancesOf(compiled, solution, edge);
  return {
    utilization: Math.min(busy, maxBusy) / size,
    capacityPerSecond: busy > 0 && Number.isFinite(busy) ? (size * calls) / busy : null,
    waitMs: { mean: 0, p99: 0 },
    queueLength: 0,
    backlogGrowthPerSecond: 0,
    saturated: false,
    exactness: exact("Little's law", "Little 1961"),
  };
}

function formatCondition({ condition, of }: CallCondition): string {
  return of === null ? condition : `${condition} of ${of}`;
}
