import type { CompiledDesign } from "#src/analysis/compile/compile-design.ts";
import { isBypassable } from "#src/analysis/compile/link/failed-targets.ts";
import { edgesForJourney } from "#src/analysis/compile/resolve/call-conditions.ts";
import { meanCalls } from "#src/analysis/compile/resolve/call-plan.ts";
import { fanOutOf } from "#src/analysis/compile/resolve/partitions.ts";
import type { Operation } from "#src/analysis/compile/resolve/read-write-operations.ts";
import { replicasOf } from "#src/analysis/compile/resolve/replica-reads.ts";
import { containersOf, type ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { zoneOfUnit } from "#src/analysis/compile/resolve/zone-placement.ts";
import { partitionCount } from "#src/core/component-api/partitioning.ts";
import { calleesFirst } from "#src/core/engine/flow/callees-first.ts";
import { callsOf, firstSyncCallOf, forEachStep } from "#src/core/engine/flow/program-walk.ts";
import type { CallSite, Program, RouteOption, Routine } from "#src/core/engine/model/analysis-model.ts";
import { calledRoutine } from "#src/core/engine/model/model-queries.ts";
import { type Dependency, DependencyGraph } from "#src/core/engine/reliability/dependency.ts";
import { RequestFailures } from "#src/core/engine/reliability/request-failures.ts";
import type { OutageSources } from "./outage-sources.ts";
import type { OutageComponent } from "./replica-failovers.ts";

export interface JourneyDependency {
  readonly id: string;
  readonly needs: Dependency;
  readonly failures: RequestFailures;
  /** The sources of outages. If a request reaches only one shard of a node, the node's entries cover only that shard. */
  readonly components: readonly OutageComponent[];
  /** The entries that cover all shards, because a request can reach several. `needs` weights their outages. */
  readonly multiKeyComponents: ReadonlySet<number>;
}

/**
 * Returns the needs of each journey's requests:
 * - A request needs the sync calls on the path that it takes, and the shards that store its keys.
 * - A router avoids the copies that fail its health check.
 * - A fallback can replace its call, and a replica can replace a node after failover.
 * - A cache-aside cache can fail if its origin is up. A cache that serves stale data can replace its origin.
 * - Retries and later rounds of a call loop change nothing.
 */
export function journeyDependencies(compiled: CompiledDesign, sources: OutageSources): readonly JourneyDependency[] {
  const graph = new DependencyGraph();
  const byNode = new Map<string, Dependency>();
  const byRoutine = new Map<number, Dependency>();
  let multiKeyCalls: ReadonlyMap<number, MultiKeyCall> = new Map();

  function ofJourney(id: string, start: number): JourneyDependency {
    const routines = calleesFirst(compiled.model, start);
    multiKeyCalls = findMultiKeyCalls(compiled, sources, routines);
    const multiKeyNodes = new Set([...multiKeyCalls.values()].map(({ node }) => node));
    for (const index of routines) {
      const routine = compiled.model.routines[index];
      if (routine === undefined) throw new Error(`No routine ${index}`);
      // A sync write to a replica requires all of its instances.
      const everyInstance = routine.operation === "write" ? sources.anyKey[routine.node]?.everyInstance : undefined;
      const needs = graph.all([
        routine.edge === null ? ofNode(routine.node, multiKeyNodes.has(routine.node), routine.operation) : graph.always,
        everyInstance === undefined
          ? graph.always
          : graph.all([graph.component(everyInstance), ofZones(routine.node, 0, "all")]),
        canServeStale(routine) ? graph.always : ofProgram(routine.program),
      ]);
      byRoutine.set(index, needs);
    }
    const multiKey = new Set([...multiKeyCalls.values()].flatMap(({ components }) => components));
    const needs = byRoutine.get(start) ?? graph.always;
    return {
      id,
      needs,
      failures: new RequestFailures(needs),
      multiKeyComponents: multiKey,
      components:
        multiKey.size === 0
          ? sources.oneKey
          : sources.oneKey.map((oneKey, index) => (multiKey.has(index) ? (sources.anyKey[index] ?? oneKey) : oneKey)),
    };
  }

  /** A node needs its instances, its containers (such as its zone), and no failure that it shares with its copies. */
  function ofInstances(index: number, shift: number, operation?: Operation): Dependency {
    const { nodes, design, nodeById } = compiled.resolved;
    const node = nodes[index]?.node;
    if (node === undefined) throw new Error(`No node ${index}`);
    const containers = containersOf(design.nodes, node).map(({ id }) => nodeById.get(id)?.index);
    const { commonCauseIndex, largerQuorum } = sources.anyKey[index] ?? {};
    const isSmaller = operation !== largerQuorum?.operation;
    const components = [index, commonCauseIndex, isSmaller ? undefined : largerQuorum?.index, ...containers];
    const own = components.filter((each) => each !== undefined).map((each) => graph.component(each));
    return graph.all([...own, ofZones(index, shift, isSmaller ? largerQuorum?.otherQuorum : undefined)]);
  }

  /** A replica group needs the zones of enough of its machines. */
  function ofZones(index: number, shift: number, quorum?: number | "all"): Dependency {
    const placement = compiled.resolved.placements?.get(index);
    if (placement === undefined) return graph.always;
    const { units, needed, zones } = placement;
    // More than `needed` machines in one zone change nothing.
    const machines = Array.from({ length: Math.min(units, needed * zones.length) }, (_, unit) =>
      graph.component(sources.zones.get(zoneOfUnit(placement, shift + unit)) ?? index),
    );
    return quorum === "all" ? graph.all(machines) : graph.atLeast(quorum ?? needed, machines);
  }

  function ofNode(index: number, needsAllShards = false, operation?: Operation): Dependency {
    return byNode.getOrInsertComputed(`${index} ${needsAllShards} ${operation}`, () => {
      const offset = sources.failovers.findIndex(({ node }) => node.index === index);
      const candidates = [index, ...(sources.failovers[offset]?.replicas ?? []).map((replica) => replica.index)];
      const groups = (compiled.resolved.placements?.get(index)?.shifts ?? [1]).flatMap((weight, shift) =>
        weight === 0 ? [] : { weight, needs: graph.any(candidates.map((each) => ofInstances(each, shift, operation))) },
      );
      return graph.all([
        offset < 0 ? graph.always : graph.component(compiled.resolved.nodes.length + offset),
        needsAllShards || groups.length === 1 ? graph.all(groups.map(({ needs }) => needs)) : graph.mix(groups),
      ]);
    });
  }

  function ofCall(call: number): Dependency {
    const site = compiled.model.calls[call];
    if (site === undefined) throw new Error(`No call site ${call}`);
    // A callee that hasn't been processed yet is part of a call loop.
    let needs = byRoutine.get(site.routine) ?? graph.always;
    const multiKey = multiKeyCalls.get(call);
    if (multiKey !== undefined) {
      const shards = multiKey.components.map((component) => graph.component(component));
      needs = graph.sometimes(multiKey.shardFraction, needs, graph.assumingUp(needs, shards));
    }
    // Unless the proxy fails open, every request needs what the health check needs.
    return site.proxy?.upstream.failOpenThreshold === null ? graph.all([needs, ofDeepCheck(site)]) : needs;
  }

  /** A caller bypasses a failed cache-aside cache, also in a journey that calls it without a lookup. */
  function isSkippedIfDown(call: number): boolean {
    const { edges, outgoing } = compiled.resolved;
    const edge = edges[compiled.model.calls[call]?.edge ?? -1];
    if (edge === undefined || edge.isInLine === true || edge.source.kind.role === "router") return false;
    return isBypassable(edge, outgoing[edge.source.index] ?? []);
  }

  function ofDeepCheck({ proxy, edge }: CallSite): Dependency {
    const checked = proxy?.upstream.targets.find((target) => target.edge === edge)?.dependencies ?? [];
    return graph.all(checked.map(({ node }) => ofNode(node, true)));
  }

  function ofProgram(program: Program): Dependency {
    const ofEach = (steps: readonly Program[]): Dependency[] => steps.map((step) => ofProgram(step));
    switch (program.op) {
      case "work":
      case "delay":
      case "send":
      case "limit":
        return graph.always;
      case "reject":
        return program.probability < 1 ? graph.always : graph.never;
      case "call":
        return isSkippedIfDown(program.call) ? graph.always : ofCall(program.call);
      case "hold":
        return ofProgram(program.body);
      case "repeat":
        return graph.repeat(program.meanCalls, ofProgram(program.step));
      case "sequence":
        return graph.all(ofEach(program.steps));
      case "parallel":
        return graph.atLeast(program.needed ?? program.branches.length, ofEach(program.branches));
      case "choice":
        return graph.mix(
          program.options.map(({ probability, step }) => ({ weight: probability, needs: ofProgram(step) })),
        );
      case "route":
        return ofRoute(program);
      case "fallback":
        return graph.any(ofEach([program.attempt, program.otherwise]));
      case "lookup":
        return ofLookup(program);
    }
  }

  function ofRoute({ options, isByKey }: Pick<Program & { op: "route" }, "options" | "isByKey">): Dependency {
    const targets = options
      .filter(({ fraction }) => fraction > 0)
      .map((option) => ({ option, weight: option.fraction, needs: ofProgram(option.step) }));
    if (isByKey === true || options.length === 1 || targets.every(({ needs }) => needs === graph.always))
      return graph.mix(targets);
    const copies = targets.map((target) => ({ ...target, ...healthCheckOf(target.option) }));
    const spares = options.flatMap(({ isSpare, ...option }) => (isSpare === true ? [{ ...option, fraction: 1 }] : []));
    if (spares.length > 0) return graph.balance(copies, ofRoute({ options: spares }));
    return graph.balance(
      copies,
      copies.some(({ canSucceedUnhealthy }) => canSucceedUnhealthy) ? graph.mix(targets) : graph.never,
    );
  }

  /** A router can tell that a copy is down. It notices the copy's dependencies only if its health check calls them. */
  function healthCheckOf({ step, target }: RouteOption): { check: Dependency; canSucceedUnhealthy: boolean } {
    const site = compiled.model.calls[firstSyncCallOf(step) ?? -1];
    const node = target ?? compiled.resolved.edges[site?.edge ?? -1]?.target.index;
    if (site === undefined || node === undefined) return { check: graph.always, canSucceedUnhealthy: false };
    const deepCheck = ofDeepCheck(site);
    return {
      check: graph.all([ofNode(node, true), deepCheck]),
      canSucceedUnhealthy: deepCheck !== graph.always || step.op !== "call",
    };
  }

  function ofLookup(lookup: Extract<Program, { op: "lookup" }>): Dependency {
    const [cacheOnHit, cacheOnMiss] = [ofCall(lookup.callOnHit), ofCall(lookup.callOnMiss)];
    const [hit, miss] = [ofProgram(lookup.hit), ofProgram(lookup.miss)];
    if (firstSyncCallOf(lookup.miss) === undefined)
      return graph.sometimes(lookup.hitRatio, graph.all([cacheOnHit, hit]), graph.all([cacheOnMiss, miss]));
    const cache = calledRoutine(compiled.model, lookup.callOnMiss);
    const cached = graph.all([hit, graph.any([cacheOnHit, miss])]);
    return cache !== undefined && canServeStale(cache) ? cached : graph.sometimes(lookup.hitRatio, cached, miss);
  }

  /** Whether the request is a read at a cache that can serve stale data while its origin is down. */
  function canServeStale({ edge, node, operation }: Routine): boolean {
    return edge === null && operation !== "write" && compiled.resolved.nodes[node]?.expectations.servesStale === true;
  }

  return compiled.model.journeys.map(({ routine }, index) =>
    ofJourney(compiled.model.journeyIds[index] ?? "", routine),
  );
}

/** A call to a partitioned node at which one request can need several shards. */
interface MultiKeyCall {
  readonly node: number;
  /** The probability that the call needs a given shard. */
  readonly shardFraction: number;
  /** The sources of outages that take down one of the node's shards. */
  readonly components: readonly number[];
}

/**
 * Finds a journey's calls, by index, to the partitioned nodes that it reaches with a scatter-gather read or a repeated
 * call. As in the simulator, all other calls of a request use the same key.
 * @param routines The journey's request handlers, callees first.
 */
function findMultiKeyCalls(
  { model, resolved, partitions }: CompiledDesign,
  { anyKey, oneKey }: OutageSources,
  routines: readonly number[],
): ReadonlyMap<number, MultiKeyCall> {
  if (anyKey === oneKey) return new Map();
  const repeated = new Set<number>();
  const multiKeyNodes = new Set<ResolvedNode>();
  const calls: { call: number; target: ResolvedNode; shardFraction: number }[] = [];
  for (const index of routines.toReversed()) {
    const caller = model.routines[index];
    if (caller === undefined) continue;
    const inLoops = new Set<Program>();
    forEachStep(caller.program, (step) => {
      if (step.op === "repeat" && step.meanCalls > 1) forEachStep(step.step, (inner) => void inLoops.add(inner));
      const isInLoop = repeated.has(index) || inLoops.has(step);
      for (const { call, isSync } of callsOf(step)) {
        const { edge: edgeIndex = -1, routine = -1, callIndex } = model.calls[call] ?? {};
        const [edge, callee] = [resolved.edges[edgeIndex], model.routines[routine]];
        if (!isSync || edge === undefined || callee === undefined) continue;
        const journeyId = model.journeyIds[caller.journey] ?? "";
        const made = edgesForJourney([edge], journeyId).find((each) => each.callIndex === callIndex);
        if (isInLoop || (made !== undefined && meanCalls(made, journeyId) > 1)) repeated.add(routine);
        const { target } = edge;
        const partitioning = partitions.get(target.index)?.partitioning;
        if (partitioning === undefined || caller.edge !== null || target.kind.role === "replica") continue;
        const fanOut = fanOutOf(target, partitioning, callee);
        if (fanOut > 1 || repeated.has(routine)) multiKeyNodes.add(target);
        calls.push({ call, target, shardFraction: Math.min(1, fanOut / partitionCount(partitioning)) });
      }
    });
  }
  const found = new Map<number, MultiKeyCall>();
  for (const node of multiKeyNodes) {
    const ids = new Set([node, ...replicasOf(resolved, node)].map((each) => each.node.id));
    const components = anyKey.flatMap(({ id, affectedNodeIds = [id] }, index) =>
      affectedNodeIds.every((each) => ids.has(each)) ? [index] : [],
    );
    for (const { call, target, shardFraction } of calls)
      if (target === node) found.set(call, { node: node.index, shardFraction, components });
  }
  return found;
}
