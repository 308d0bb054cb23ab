import type {
  AnalysisModel,
  CallSite,
  Limiter,
  Program,
  Routine,
  Station,
} from "#src/core/engine/model/analysis-model.ts";
import { laneOf } from "#src/core/engine/model/priority-lanes.ts";
import type { CompiledDesign, Solver } from "../compiled-design.ts";
import { closedPopulationOf } from "../journey-rates.ts";
import { journeyPeakRate, shortBurstsOf } from "../peak-rates.ts";
import { payloadSizeOf, payloadsOf } from "../resolve/batches.ts";
import { edgesForJourney } from "../resolve/call-conditions.ts";
import { callsOnPath } from "../resolve/call-paths.ts";
import type { CallLinker, PlanContext } from "../resolve/call-plan.ts";
import { describeEdgeCalls, nameOf } from "../resolve/display-names.ts";
import type { Loops } from "../resolve/loops.ts";
import { competesForSessions, withPoolLimits } from "../resolve/pooler-stations.ts";
import { noResponse, sequenceOf } from "../resolve/program-steps.ts";
import { cacheShares } from "../resolve/proxied-caches.ts";
import { readReplicasOver, routeReads } from "../resolve/replica-reads.ts";
import {
  outgoingEdges,
  type ResolvedDesign,
  type ResolvedEdge,
  type ResolvedNode,
} from "../resolve/resolved-design.ts";
import { shardsBehind } from "../resolve/shard-routes.ts";
import { standbyWaitMs, withInferredNetwork } from "../resolve/zone-placement.ts";
import type { ScenarioState } from "../scenario.ts";
import { applyQueueBounds } from "./bounded-queues.ts";
import { newConnectionFraction, withConnectionSetup } from "./connection-setup.ts";
import { quotaSpeedup, withSupportedQuotas } from "./cpu-quotas.ts";
import { deliveryPolicyOf } from "./delivery-policy.ts";
import {
  dispatchSteps,
  type EdgeStations,
  edgeTransitProgram,
  stationsOfEdge,
  unprotectedCall,
} from "./edge-stations.ts";
import { isBypassable } from "./failed-targets.ts";
import { missingFileFraction } from "./missing-file-fraction.ts";
import { buildNodeStations } from "./node-stations.ts";
import { PartitionLayout } from "./partition-layout.ts";
import { withPriorities } from "./priorities.ts";
import { enforcedQuotas } from "./quotas.ts";
import { addRateLimit, limitProgram, type RateLimitRef } from "./rate-limits.ts";
import { type Visit, withShardLoads } from "./shard-loads.ts";
import { findSharedCoreUsage, type SharedCoreUsage } from "./shared-cores.ts";
import { pinEdges, planTransactions, routeToServer, withConnections } from "./transactions.ts";
import { visitContext } from "./visit-context.ts";
import { requestOverEdge, requestVariantKey, type VisitRequest } from "./visit-request.ts";

/**
 * Builds the queueing model. Creates one routine (a compiled request handler) for each combination of node, request,
 * and cache outcome that occurs.
 */
export class Linker {
  private readonly routines: Routine[] = [];
  private readonly pendingRoutines: {
    readonly index: number;
    readonly node: ResolvedNode;
    readonly request: VisitRequest;
  }[] = [];
  private readonly unreachableRoutines = new Set<number>();
  private readonly routineIndex = new Map<string, number>();
  private readonly calls: CallSite[] = [];
  private readonly callIndex = new Map<string, number>();
  private readonly stations: readonly Station[];
  private readonly quotas: CompiledDesign["quotas"];
  private readonly limiters: Limiter[] = [];
  private readonly stationOfNode: (number | null)[];
  private readonly callsOfEdge: number[][];
  private readonly rateLimits = new Map<number, RateLimitRef>();
  private readonly stationsOfEdge = new Map<number, EdgeStations>();
  private readonly sharedCoresByNode: ReadonlyMap<number, SharedCoreUsage>;
  private readonly fullQueueSenders: ReturnType<typeof applyQueueBounds> | null;
  private readonly journeyIds: readonly string[];
  private readonly resolved: ResolvedDesign;
  private readonly state: ScenarioState;
  private readonly solver: Solver;
  /** Outgoing edges by source index, including edges that a router avoids in this scenario. */
  private readonly allOutgoing: readonly ResolvedEdge[][];
  private readonly layout: PartitionLayout;
  private readonly loops: Loops;
  private readonly partitionVisits: Visit[] = [];

  constructor(resolved: ResolvedDesign, state: ScenarioState, solver: Solver, loops: Loops) {
    this.resolved = resolved;
    this.state = state;
    this.solver = solver;
    this.allOutgoing = resolved.nodes.map(() => []);
    for (const edge of resolved.edges) this.allOutgoing[edge.source.index]?.push(edge);
    this.layout = new PartitionLayout(resolved, state);
    this.loops = loops;
    this.journeyIds = [...resolved.design.journeys.keys()];
    this.callsOfEdge = resolved.edges.map(() => []);
    this.sharedCoresByNode = findSharedCoreUsage(resolved);
    const stations: Station[] = [];
    const add = (station: Station | null): number | null => (station === null ? null : stations.push(station) - 1);
    const nodeStations = buildNodeStations(resolved, state, this.layout, this.sharedCoresByNode);
    this.stationOfNode = withSupportedQuotas(nodeStations, resolved, solver).map(add);
    for (const node of resolved.nodes) {
      const limit = addRateLimit(node, stations, this.limiters);
      if (limit !== null) this.rateLimits.set(node.index, limit);
    }
    for (const edge of resolved.edges) {
      const { pool, link } = stationsOfEdge(edge, stations, this.stationOfNode[edge.source.index] ?? -1);
      if (pool === null && link === null) continue;
      const limited = pool === null ? null : withPoolLimits(pool, edge, resolved, solver);
      this.stationsOfEdge.set(edge.index, { pool: add(limited), link: add(link) });
    }
    this.fullQueueSenders =
      solver === "analysis" ? applyQueueBounds(resolved, this.stationOfNode, stations, this.limiters) : null;
    this.stations = withPriorities(stations, resolved, this.stationOfNode);
    this.quotas = enforcedQuotas(resolved, state.trafficFactors);
  }

  link(): CompiledDesign {
    const { resolved } = this;
    const journeys = [...resolved.design.journeys.values()].map((journey, index) => {
      const source = resolved.nodeById.get(journey.source);
      if (source === undefined) throw new Error(`Journey ${journey.id} has no source node`);
      return {
        ratePerSecond: journeyPeakRate(resolved.design, journey),
        closed: closedPopulationOf(journey),
        ...shortBurstsOf(journey),
        routine: this.routineOf(source, { journey: index, operation: journey.operation ?? "read" }, null),
        latencyTargets: journey.latencyTargets ?? [],
      };
    });
    for (let next = this.pendingRoutines.pop(); next !== undefined; next = this.pendingRoutines.pop())
      this.write(next.index, next.node, next.request);
    const model: AnalysisModel = {
      nodeIds: resolved.nodes.map(({ node }) => node.id),
      edgeIds: resolved.edges.map(({ edge }) => edge.id),
      nodeNames: resolved.nodes.map(nameOf),
      edgeNames: resolved.edges.map(describeEdgeCalls),
      journeyIds: this.journeyIds,
      stations: this.stations,
      limiters: this.limiters,
      routines: this.routines,
      calls: this.calls,
      journeys,
    };
    return {
      resolved,
      model:
        this.solver === "analysis"
          ? withShardLoads(model, this.layout, this.stationOfNode, this.partitionVisits)
          : model,
      partitions: this.layout.states,
      stationOfNode: this.stationOfNode,
      callsOfEdge: this.callsOfEdge,
      stationsOfEdge: this.stationsOfEdge,
      rateLimits: this.rateLimits,
      quotas: this.quotas,
      unreachable: this.unreachableRoutines,
      unboundedLoops: [],
      state: this.state,
    };
  }

  private routineOf(node: ResolvedNode, request: VisitRequest, outcome: "hit" | "miss" | null): number {
    const { journey, operation } = request;
    const cacheOutcome = node.kind.role === "cache" && operation === "read" ? outcome : null;
    const key = `${node.index}|${journey}|${cacheOutcome ?? operation}${requestVariantKey(request)}`;
    const existing = this.routineIndex.get(key);
    if (existing !== undefined) return existing;
    const index = this.routines.length;
    this.routineIndex.set(key, index);
    // Fill in the handler's steps later. Recursion could overflow the stack on a long call chain, and a call loop
    // refers back to its own handler.
    this.routines.push({ node: node.index, edge: null, ...request, outcome: cacheOutcome, program: sequenceOf([]) });
    this.pendingRoutines.push({ index, node, request });
    if (this.layout.states.has(node.index)) this.partitionVisits.push({ routine: index, node, request });
    return index;
  }

  private write(index: number, node: ResolvedNode, request: VisitRequest): void {
    const routine = this.routines[index];
    if (routine === undefined) throw new Error(`No routine ${index}`);
    const journeyId = this.journeyIds[request.journey] ?? "";
    const edges = callsOnPath(edgesForJourney(outgoingEdges(this.resolved, node), journeyId), request.path);
    const program = planTransactions(this.resolved, pinEdges(edges, request.pinnedEdge), {
      journeyId,
      operation: request.operation,
      station: this.stationOfNode[node.index] ?? null,
      poolOf: (edge) => this.poolOf(edge),
      edgeOf: (call) => this.calls[call]?.edge,
      build: (planned) => this.programOf(node, request, routine.outcome, planned),
    });
    this.routines[index] = { ...routine, program };
  }

  private poolOf(edge = -1): number | null {
    return this.stationsOfEdge.get(edge)?.pool ?? null;
  }

  /** Returns the request handler for a call that a network partition drops. It never responds and adds no load. */
  private unreachable(node: ResolvedNode, { journey, operation }: VisitRequest): number {
    const key = `${node.index}|${journey}|unreachable ${operation}`;
    const existing = this.routineIndex.get(key);
    if (existing !== undefined) return existing;
    this.routines.push({ node: node.index, edge: null, journey, operation, outcome: null, program: noResponse });
    this.routineIndex.set(key, this.routines.length - 1);
    this.unreachableRoutines.add(this.routines.length - 1);
    return this.routines.length - 1;
  }

  private programOf(
    node: ResolvedNode,
    request: VisitRequest,
    outcome: "hit" | "miss" | null,
    edges: readonly ResolvedEdge[],
  ): Program {
    const { journey, operation } = request;
    const journeyId = this.journeyIds[journey] ?? "";
    const linker: CallLinker = {
      link: (edge, cacheOutcome, calls = 1, keys) => {
        const next = requestOverEdge(edge, request, journeyId, calls, this.loops);
        return this.callOver(edge, keys === undefined ? next : { ...next, keys }, cacheOutcome);
      },
      forEachKeyRange: (edge, step) => {
        const ranges = this.layout.split(edge.target, requestOverEdge(edge, request, journeyId, 1, this.loops));
        if (ranges.length < 2) return step(ranges[0]?.keys);
        return { op: "choice", options: ranges.map(({ probability, keys }) => ({ probability, step: step(keys) })) };
      },
      send: (edge, call) => this.fullQueueSenders?.get(edge.index)?.(call) ?? { op: "send", call },
    };
    const plan: PlanContext = {
      journeyId,
      operation,
      linker,
      hasOutgoingCalls: (other) => outgoingEdges(this.resolved, other).length > 0,
      isBypassable: (edge) => isBypassable(edge, this.allOutgoing[node.index] ?? []),
      cacheShares: (edge) => cacheShares(this.resolved, edge),
      declaredEdges: this.allOutgoing[node.index] ?? [],
      shards: node.kind.role === "router" ? shardsBehind(this.allOutgoing[node.index] ?? []) : null,
    };
    const station = this.stationOfNode[node.index] ?? null;
    const lane = laneOf(this.stations[station ?? -1], journey);
    const failureFraction = operation === "read" ? missingFileFraction(this.resolved, node) : 0;
    const sharedHost = this.sharedCoresByNode.get(node.index);
    const cores =
      sharedHost === undefined
        ? null
        : { station: this.stationOfNode[sharedHost.machine.index] ?? -1, share: sharedHost.fraction };
    const context = visitContext(
      node,
      this.loops.restrict(edges, request),
      station === null
        ? null
        : {
            station,
            lane,
            failureFraction,
            cores,
            standbyWaitMs: standbyWaitMs(this.resolved, node),
            speedup: quotaSpeedup(node, this.stations[station], this.solver),
            branches: (requested) => this.layout.branches(node, request, requested),
          },
      { outcome, request },
      plan,
    );
    const visit = node.kind.visit(node.rawSettings, context) ?? sequenceOf([]);
    const isDown = this.state.down.has(node.node.id) || request.keys?.unavailableAt === node.index;
    const errorRate = isDown ? 1 : (this.state.errorRatio.get(node.node.id) ?? 0);
    if (errorRate === 1) return { op: "reject", probability: 1 };
    const limit = this.rateLimits.get(node.index);
    const overQuota = this.quotas.get(node.index)?.find((quota) => quota.journey === journey)?.rejectedFraction ?? 0;
    if (errorRate === 0 && limit === undefined && overQuota === 0) return visit;
    return sequenceOf([
      ...(errorRate > 0 ? [{ op: "reject", probability: errorRate } as const] : []),
      context.rejectIntentionally(overQuota),
      ...(limit === undefined ? [] : [limitProgram(limit, operation)]),
      visit,
    ]);
  }

  private callOver(edge: ResolvedEdge, request: VisitRequest, outcome: "hit" | "miss" | null): number {
    if (this.state.cutEdges.has(edge.edge.id)) return this.callTo(edge, this.unreachable(edge.target, request));
    if (this.solver === "simulator" && edge.isHeld !== true && competesForSessions(this.resolved, edge))
      return this.callTo(edge, this.sessionCall(edge, request), 0);
    const replicas = request.operation === "read" ? readReplicasOver(this.resolved, edge) : [];
    if (replicas.length > 0) return this.callTo(edge, this.replicaReads(edge, replicas, request), 0);
    const [routine, networkMs] = this.reach(edge, this.routineOf(edge.target, request, outcome), request);
    return this.callTo(edge, routine, networkMs);
  }

  /**
   * Returns the request handler that a call over this edge runs, and the network time to add. The time is 0 if the
   * handler already includes it.
   */
  private reach(
    edge: ResolvedEdge,
    visit: number,
    request: VisitRequest,
  ): readonly [routine: number, networkMs: number] {
    const pool = edge.isHeld ? null : this.poolOf(edge.index);
    const link = this.stationsOfEdge.get(edge.index)?.link ?? null;
    const dispatch = dispatchSteps(edge, this.stationOfNode[edge.source.index] ?? null, request);
    if (pool === null && link === null && dispatch.length === 0 && newConnectionFraction(edge) === 0)
      return [visit, edge.networkMs];
    const write = () => sequenceOf([...dispatch, this.transitProgram(edge, { pool, link }, visit, request)]);
    return [this.edgeRoutine(`edge ${edge.index}|${pool}|${visit}`, edge, request, write), 0];
  }

  /** The caller acquires the pooler's server connection, so that its own connection can keep it after the call. */
  private sessionCall(edge: ResolvedEdge, request: VisitRequest): number {
    const key = `session ${edge.index}|${request.journey}|${request.operation}${requestVariantKey(request)}`;
    return this.edgeRoutine(key, edge, request, () => {
      const link = this.stationsOfEdge.get(edge.index)?.link ?? null;
      const journeyId = this.journeyIds[request.journey] ?? "";
      const call = routeToServer(this.resolved, edge, { ...request, journeyId }, (pinnedEdge) => {
        const visit = this.routineOf(
          edge.target,
          pinnedEdge === undefined ? request : { ...request, pinnedEdge },
          null,
        );
        const transit = this.transitProgram(edge, { pool: null, link }, visit, request);
        return withConnections([this.poolOf(pinnedEdge)], transit);
      });
      return withConnections([this.poolOf(edge.index)], call);
    });
  }

  /** The caller picks the replica, so a replica read never passes through the primary or its replication edge. */
  private replicaReads(edge: ResolvedEdge, replicas: readonly ResolvedNode[], request: VisitRequest): number {
    return this.edgeRoutine(
      `reads ${edge.index}|${edge.isHeld}|${request.journey}${requestVariantKey(request)}`,
      edge,
      request,
      () => {
        const destinations = [edge.target, ...replicas].map((node) => {
          const direct = withInferredNetwork(this.resolved, edge, node);
          const [routine, networkMs] = this.reach(direct, this.routineOf(node, request, null), request);
          return {
            node,
            weight: this.layout.countAvailableInstances(node, request),
            step: this.innerCall(edge, routine, networkMs),
          };
        });
        return routeReads(edge.target, destinations);
      },
    );
  }

  /** Calls the target's request handler through the edge's connection pool and link. */
  private transitProgram(edge: ResolvedEdge, stations: EdgeStations, visit: number, request: VisitRequest): Program {
    const call = withConnectionSetup(edge, (networkMs) => this.innerCall(edge, visit, networkMs));
    return edgeTransitProgram(edge, stations, call, request);
  }

  /**
   * Creates a request handler for the caller's side of an edge, such as waiting for a connection. It adds no requests
   * to any node.
   */
  private edgeRoutine(key: string, edge: ResolvedEdge, request: VisitRequest, write: () => Program): number {
    const existing = this.routineIndex.get(key);
    if (existing !== undefined) return existing;
    const program = write();
    const index =
      this.routines.push({ node: edge.source.index, edge: edge.index, ...request, outcome: null, program }) - 1;
    this.routineIndex.set(key, index);
    return index;
  }

  private innerCall(edge: ResolvedEdge, routine: number, networkMs: number): Program {
    return { op: "call", call: this.calls.push({ ...unprotectedCall, edge: edge.index, routine, networkMs }) - 1 };
  }

  private callTo(edge: ResolvedEdge, routine: number, networkMs = edge.networkMs): number {
    const key = `${edge.index}|${routine}|${edge.callIndex ?? ""}`;
    const existing = this.callIndex.get(key);
    if (existing !== undefined) return existing;
    const index = this.calls.length;
    this.callIndex.set(key, index);
    const delivery = deliveryPolicyOf(this.resolved, edge, this.state);
    this.calls.push({
      edge: edge.index,
      callIndex: edge.callIndex,
      routine,
      networkMs,
      payloadBytes: payloadSizeOf(edge, this.routines[routine]).total * payloadsOf(this.routines[routine]),
      timeoutMs: delivery ? null : edge.timeoutMs,
      retries: delivery ? 0 : edge.retries,
      backoffMs: edge.backoffMs,
      jitter: edge.jitter,
      hedgeAfterMs: edge.hedgeAfterMs,
      circuitBreaker: edge.circuitBreaker,
      delivery,
    });
    this.callsOfEdge[edge.index]?.push(index);
    return index;
  }
}
