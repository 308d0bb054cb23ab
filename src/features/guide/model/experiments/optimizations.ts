import { meanCalls } from "#src/core/compile/call-plan.ts";
import type { ResolvedEdge } from "#src/core/compile/resolved-design.ts";
import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { utilizationTarget } from "#src/core/results/analysis-report.ts";
import { formatPercent } from "#src/core/util/format.ts";
import type { OptimizationId } from "#src/core/what-if/optimization-experiment.ts";
import {
  createEdges,
  createNode,
  type ExperimentTarget,
  type GraphChanges,
  insertUpstream,
  updateTargetSettings,
  withSettings,
} from "./experiment-target.ts";

/** A design change that can reduce the load on a node. */
interface Optimization {
  /** A phrase that precedes the node's name, such as "adding a cache in front of". */
  readonly title: string;
  /** The text that tells the user what a design needs for this experiment, as a noun phrase. */
  readonly prerequisite: string;
  readonly appliesTo: (target: ExperimentTarget) => boolean;
  /** The values to test, such as replica counts, in ascending order. The first is the current design's value. */
  readonly amounts: (target: ExperimentTarget) => readonly [number, ...number[]];
  /**
   * The value to assume for something that users can't choose, such as a hit ratio. If omitted, the smallest value that
   * meets the utilization target is proposed.
   */
  readonly assumedAmount?: number;
  readonly formatAmount: (amount: number) => string;
  readonly mayBeStale?: true;
  /** Set if the optimization is worth recommending for lower latency alone, even on a node with spare capacity. */
  readonly reducesLatency?: true;
  readonly buildChanges: (target: ExperimentTarget, amount: number) => GraphChanges;
}

const formatHitRatio = (hitRatio: number) =>
  hitRatio === 0 ? "no cache hits" : `${formatPercent(hitRatio)} cache hits`;
const countFormatter = (noun: string) => (count: number) => `${count || "no"} ${noun}${count === 1 ? "" : "s"}`;
const numericSetting = ({ resolvedNode }: ExperimentTarget, key: string) => Number(resolvedNode.settings[key] ?? 0);

const isCalledBy = ({ incomingCalls }: ExperimentTarget, role: string) =>
  incomingCalls.length > 0 && incomingCalls.every(({ source }) => source.kind.role === role);
const isApplicationServer = ({ resolvedNode }: ExperimentTarget) =>
  ["service", "web-server", "worker", "undecided"].includes(resolvedNode.kind.id);
const isRelational = ({ resolvedNode }: ExperimentTarget) => resolvedNode.kind.id === "relational-database";
const isSinglePrimary = (target: ExperimentTarget) =>
  isRelational(target) &&
  target.instances === 1 &&
  isCalledBy(target, "server") &&
  !target.edges.some(({ source }) => source === target.resolvedNode);

/** Returns the node's machine settings scaled by `factor`. */
function scaleMachine(target: ExperimentTarget, factor: number): Settings {
  const keys = ["concurrency", "capacityPerSecond", "cpusPerInstance"];
  if (numericSetting(target, "cpuLimit") > 0) keys.push("cpuLimit");
  return Object.fromEntries(keys.map((key) => [key, numericSetting(target, key) * factor]));
}

function callsOf(call: ResolvedEdge, journeys: readonly string[]): Settings {
  return { calls: Object.fromEntries(journeys.map((id) => [id, meanCalls(call, id)])) };
}

/**
 * Adds a cache in front of the node, using cache-aside. Uses read-through instead if a caller has custom call settings,
 * or also calls another store or cache, which the analysis would wrongly treat as cached too.
 */
function addCache(target: ExperimentTarget, hitRatio: number): GraphChanges {
  const allowsCacheAside = (call: ResolvedEdge) =>
    call.edge.settings?.["condition"] === undefined &&
    call.edge.settings?.["order"] === undefined &&
    call.calls === 1 &&
    target.edges.every(
      (other) =>
        other === call ||
        other.source !== call.source ||
        ["server", "broker", "external"].includes(other.target.kind.role),
    );
  const cache = createNode(target, "cache", "Cache", { hitRatio });
  if (!target.incomingCalls.every(allowsCacheAside))
    return insertUpstream(target, withSettings(cache, { strategy: "read-through" }));
  return {
    nodes: [cache],
    edges: createEdges(
      target,
      target.incomingCalls.map(({ edge }) => ({ source: edge.source, target: cache.id })),
    ),
  };
}

/**
 * Routes reads to replicas with the primary's machine size and call settings. Each replica is a separate node, so it
 * applies every write.
 */
function addReplicas(target: ExperimentTarget, count: number): GraphChanges {
  const machine = { ...scaleMachine(target, 1), latencyMs: numericSetting(target, "latencyMs") };
  const balancer = createNode(target, "load-balancer", "Read balancer", {});
  const replicas: DesignNode[] = [];
  while (replicas.length < count) replicas.push(createNode(target, "read-replica", "Read replica", machine, replicas));
  const readers = target.readJourneys.map(({ id }) => id);
  const otherJourneyIds = [...target.design.journeys.keys()].filter((id) => !readers.includes(id));
  const readCalls = target.incomingCalls.filter(({ condition }) => condition !== "write");
  const restrictCall = (call: ResolvedEdge, condition: string, journeys: readonly string[]) =>
    call.condition === "always" && call.exceptions.size === 0 ? { condition } : callsOf(call, journeys);
  const added = createEdges(target, [
    ...readCalls.map((call) => ({
      source: call.edge.source,
      target: balancer.id,
      settings: { ...call.edge.settings, ...restrictCall(call, "read", readers) },
    })),
    ...replicas.flatMap(({ id }) => [
      { source: balancer.id, target: id },
      { source: target.resolvedNode.node.id, target: id, settings: { mode: "replication" } },
    ]),
  ]);
  return {
    nodes: [balancer, ...replicas],
    edges: [
      ...readCalls.map((call) => withSettings(call.edge, restrictCall(call, "write", otherJourneyIds))),
      ...added,
    ],
  };
}

function addShards(target: ExperimentTarget, instances: number): GraphChanges {
  const { nodes, edges } = insertUpstream(target, createNode(target, "shard-router", "Shard router", { instances: 2 }));
  return { nodes: [...nodes, withSettings(target.resolvedNode.node, { instances, dispatch: "hash" })], edges };
}

export const optimizations: Readonly<Record<OptimizationId, Optimization>> = {
  index: {
    title: "adding an index to",
    prerequisite: "a relational database with “Full table scans” above 0",
    appliesTo: (target) => numericSetting(target, "scanRatio") > 0,
    amounts: () => [0, 1],
    formatAmount: (count) => (count === 0 ? "table scans" : "one index for all scans"),
    reducesLatency: true,
    buildChanges: (target, count) =>
      updateTargetSettings(target, { scanRatio: 0, indexes: numericSetting(target, "indexes") + count }),
  },
  instances: {
    title: "scaling out",
    prerequisite: "a service with a fixed number of instances",
    appliesTo: (target) => isApplicationServer(target) && target.resolvedNode.serving?.autoscaling === undefined,
    amounts: ({ instances, metrics }) => {
      const needed = Math.max(instances + 1, Math.ceil((instances * metrics.utilization) / utilizationTarget));
      return [instances, ...new Set([Math.ceil(Math.sqrt(instances * needed)), needed, 2 * needed])];
    },
    formatAmount: countFormatter("instance"),
    buildChanges: (target, instances) => updateTargetSettings(target, { instances }),
  },
  larger: {
    title: "scaling up",
    prerequisite: "a service or a relational database",
    appliesTo: (target) =>
      (isApplicationServer(target) || isRelational(target)) && numericSetting(target, "cpusPerInstance") > 0,
    amounts: (target) => {
      const cpus = numericSetting(target, "cpusPerInstance");
      return [cpus, 2 * cpus, 4 * cpus];
    },
    formatAmount: countFormatter("CPU"),
    buildChanges: (target, cpus) =>
      updateTargetSettings(target, scaleMachine(target, cpus / numericSetting(target, "cpusPerInstance"))),
  },
  cache: {
    title: "adding a cache in front of",
    prerequisite: "a data store that a service calls without a cache",
    appliesTo: (target) =>
      ["store", "replica"].includes(target.resolvedNode.kind.role) &&
      !target.resolvedNode.kind.id.endsWith("-storage") &&
      isCalledBy(target, "server") &&
      target.incomingCalls.every(({ of }) => of === null),
    amounts: () => [0, 0.4, 0.8, 0.99],
    assumedAmount: 0.8,
    formatAmount: formatHitRatio,
    mayBeStale: true,
    reducesLatency: true,
    buildChanges: addCache,
  },
  cdn: {
    title: "adding a CDN in front of",
    prerequisite: "a web server or object storage that clients call directly",
    appliesTo: (target) =>
      ["web-server", "object-storage"].includes(target.resolvedNode.kind.id) && isCalledBy(target, "source"),
    amounts: () => [0, 0.5, 0.9, 0.99],
    assumedAmount: 0.9,
    formatAmount: formatHitRatio,
    mayBeStale: true,
    reducesLatency: true,
    buildChanges: (target, hitRatio) => insertUpstream(target, createNode(target, "cdn", "CDN", { hitRatio })),
  },
  replicas: {
    title: "replicating",
    // Exclude databases with table scans. Replicas have no setting for scans, so adding replicas would falsely appear
    // to eliminate them.
    prerequisite: "a single relational database without full table scans, and journeys that either read or write",
    appliesTo: (target) =>
      isSinglePrimary(target) &&
      numericSetting(target, "scanRatio") === 0 &&
      target.edges.every(({ edge }) => edge.settings?.["operation"] === undefined),
    amounts: () => [0, 2, 3, 5],
    formatAmount: countFormatter("replica"),
    mayBeStale: true,
    buildChanges: addReplicas,
  },
  shards: {
    title: "sharding",
    prerequisite: "a single relational database that services call",
    appliesTo: isSinglePrimary,
    amounts: () => [1, 2, 4, 8, 16],
    formatAmount: countFormatter("shard"),
    buildChanges: addShards,
  },
};
