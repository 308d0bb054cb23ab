import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { clusterSize } from "#src/core/engine/sizing/sizing-policy.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { sum, type UnknownRecord } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatRateOf } from "#src/core/util/format.ts";
import { formatUnits } from "../captions.ts";
import { replicationFactsOf } from "../deployment/replication-table.ts";
import { shardsIn } from "../sharding.ts";
import type { Finding } from "./failure-rule.ts";
import type { CallFacts, NodeFacts } from "./rule-facts.ts";
import { actionTitle } from "./rule-helpers.ts";

/** An object to spread into a finding. It's empty if no single change fixes the risk. */
type OptionalFix = Pick<Finding, "fix">;

const noFix: OptionalFix = {};

/** Returns a fix that adds instances to meet the sizing policy, unless the node can't scale out. */
export function addInstancesFix(node: NodeFacts): OptionalFix {
  const unitFix = node.quotaRemedy?.fix;
  if (unitFix !== undefined) return { fix: unitFix };
  const { instancesRecommended } = node.today;
  if (instancesRecommended === undefined) return noFix;
  const { fix } = setInstancesFix(node, instancesRecommended);
  return fix === undefined ? noFix : { fix: withEnoughPartitions(fix, node, instancesRecommended) };
}

/** A partition has one consumer, so instances beyond the partition count would be idle. */
function withEnoughPartitions(fix: Fix, { callers }: NodeFacts, instances: number): Fix {
  const partitions = callers.map(({ from }) => Number(from.settings["partitions"] ?? Number.POSITIVE_INFINITY));
  if (callers.length === 0 || sum(partitions) >= instances) return fix;
  const streams = callers.map(({ from }) => from);
  const nodeSettings = Object.fromEntries(streams.map(({ id }) => [id, { partitions: instances }]));
  return {
    title: `${fix.title} and split ${streams.map(({ name }) => name).join(", ")} into ${formatCount(instances)} partitions`,
    edit: { nodeSettings: { ...nodeSettings, ...fix.edit.nodeSettings } },
  };
}

/** @param instances The total instance count. */
export function setInstancesFix(node: NodeFacts, instances: number): OptionalFix {
  if (!node.isScalable) return noFix;
  const changes = node.settingsForCount(instances);
  return { fix: { title: describeInstances(node, changes), edit: { nodeSettings: { [node.id]: changes } } } };
}

function hasNoInstances(kind: string, billing: unknown): boolean {
  return (
    kind === "cdn" ||
    billing === "requests" ||
    billing === "data" ||
    (kind === "load-balancer" && billing === "managed")
  );
}

/** @param isMetered Whether the instances are only the model's unit of a vendor's capacity. */
export function describeInstances(
  { name, kind, settings }: Pick<NodeFacts, "name" | "kind" | "settings">,
  changes: Settings,
  isMetered = hasNoInstances(kind, settings["billing"]),
  limit: "capacity" | "quota" = "capacity",
): string {
  const instances = Number(changes["minInstances"] ?? changes["instances"]);
  if (kind === "serverless-function")
    return `Raise the concurrency limit of ${name} to ${formatCount(instances * Number(settings["concurrency"]))}`;
  return isMetered
    ? `Raise the ${limit} of ${name} to ${formatRateOf(instances * Number(settings["capacityPerSecond"]))}`
    : `Run ${formatInstanceSettings(changes)} of ${name}`;
}

const redundancyActions = {
  replica: "Replicate",
  majority: "Run 3 members of",
  instance: "Run 2 instances of",
};

export type RedundancyType = "standby" | keyof typeof redundancyActions;

/** Returns the title of a fix that adds redundancy, without the component's name. */
export function redundancyAction(
  type: RedundancyType,
  kind: string,
  settings: Settings = {},
  change: Settings = {},
): string {
  if (type !== "standby") return redundancyActions[type];
  const current = Number(settings["standbys"] ?? 0);
  const added = Number(change["standbys"] ?? 0) - current;
  const amount = added > 1 ? formatUnits(added, "standby") : `${current > 0 ? "another" : "a"} standby`;
  return `Add ${amount} to${shardsIn(kind, settings) > 1 ? " each shard of" : ""}`;
}

/** Returns the standbys that give every key a copy. A standby copies one instance, and the setting counts per shard. */
export function standbysForAllKeys(
  kind: string,
  settings: UnknownRecord,
  { units, partitions = 1 }: { readonly units: number; readonly partitions?: number },
): number {
  return units > 1 ? 1 : Math.max(1, Math.round(partitions / shardsIn(kind, settings)));
}

/** Formats the count that a fix sets: "3 instances", or "at least 3 instances" for a minimum. */
export function formatInstanceSettings({ instances, minInstances }: Settings): string {
  const count = Number(minInstances ?? instances);
  return `${minInstances ? "at least " : ""}${formatUnits(count, "instance")}`;
}

/** Returns a fix that adds a second instance, a replica, a standby, or a majority to a node without redundancy. */
export function redundancyFix(node: NodeFacts): OptionalFix {
  const { id, name, role, settings, definition, replicationMode, metrics } = node;
  if (metrics.availabilityFrom !== "failures-and-repairs") return noFix;
  const { instances, partitions, units } = metrics;
  const change = redundantSettings({
    role,
    settings,
    definition,
    replicationMode,
    instances: instances ?? 1,
    partitions,
    units,
    unitsNeeded: metrics.unitsNeeded,
  });
  if (change === null) return noFix;
  if (change.type === "instance")
    return node.needsEveryInstance ? noFix : setInstancesFix(node, node.today.instancesRecommended ?? 2);
  const edit = { nodeSettings: { [id]: change.settings } };
  return {
    fix: { ...actionTitle(redundancyAction(change.type, node.kind, definition.settings, change.settings), name), edit },
  };
}

function needsThreeMembers({ settings, replicationMode }: Pick<NodeFacts, "settings" | "replicationMode">): boolean {
  return replicationMode === "majority" || replicationFactsOf(settings)?.electsMaster === true;
}

/** Returns `advice`, which adds one spare, unless the node's replication mode makes that impossible or useless. */
export function redundancyAdvice(
  node: Pick<NodeFacts, "name" | "settings" | "replicationMode">,
  advice: string,
): string {
  if (node.replicationMode === "none") return `${node.name} has no replication, so give its callers a fallback.`;
  return needsThreeMembers(node) ? "Run three members in three zones, so that a majority survives." : advice;
}

interface UnprotectedNode extends Pick<NodeFacts, "role" | "settings" | "definition" | "replicationMode"> {
  readonly instances: number;
  readonly partitions: number;
  readonly units: number;
  readonly unitsNeeded: number;
}

/** Returns the settings of the smallest group that keeps a majority if one member fails. */
function threeMemberSettings(settings: NodeFacts["settings"]): Settings {
  if ("members" in settings) return { members: 3 };
  if ("messageCopies" in settings) return { instances: clusterSize(Number(settings["instances"])), messageCopies: 3 };
  if (typeof settings["replicas"] === "number") return { instances: 3 };
  const { mode, electsMaster } = replicationFactsOf(settings) ?? {};
  const formsCluster = (mode === "majority" || electsMaster) && !("replicasPerShard" in settings);
  // In any other database, more instances would divide the keys.
  const instancesAreMembers = settings["multiPrimary"] === true || formsCluster;
  return instancesAreMembers && !settings["standbys"] ? { instances: 3 } : { standbys: 2 };
}

/** Returns the settings that give a node a spare. Null if it has one, can't replicate, or would only split its keys. */
export function redundantSettings(node: UnprotectedNode): {
  readonly type: RedundancyType;
  readonly settings: Settings;
} | null {
  const { role, settings, definition, replicationMode, instances, partitions, units, unitsNeeded } = node;
  if (replicationMode === "none") return null;
  if (needsThreeMembers(node) && units === unitsNeeded && units < 3)
    return { type: "majority", settings: threeMemberSettings(settings) };
  if (units > 1) return null;
  // Also replicate the cache, or the new instances would take over some of the keys instead of acting as spares.
  if (role === "cache" && settings["copies"] === 1 && settings["strategy"] === "cache-aside")
    return { type: "replica", settings: replicatedCacheSettings(instances, definition) };
  if (settings["standbys"] === 0)
    return { type: "standby", settings: { standbys: standbysForAllKeys(definition.kind, settings, node) } };
  return partitions > 1 ? null : { type: "instance", settings: { instances: 2 } };
}

/** The memory setting is a total, so it must double for the cache to keep its capacity. */
export function replicatedCacheSettings(instances: number, { settings }: DesignNode): Settings {
  const memoryBytes = settings?.["memoryBytes"];
  return {
    instances: 2 * instances,
    copies: 2,
    ...(typeof memoryBytes === "number" && { memoryBytes: 2 * memoryBytes }),
  };
}

/** Returns a fix that adds circuit breakers to incoming calls with retries. An open breaker ends a retry storm. */
export function circuitBreakerFix({ name, callers }: NodeFacts): OptionalFix {
  const retriedCalls = callers.filter(({ retries, hasCircuitBreaker }) => retries > 0 && !hasCircuitBreaker);
  if (retriedCalls.length === 0) return noFix;
  const edgeSettings = Object.fromEntries(retriedCalls.map(({ id }) => [id, { circuitBreaker: true }]));
  return { fix: { ...actionTitle("Add a circuit breaker for", name), edit: { edgeSettings } } };
}

/**
 * Returns a timeout that aborts only hung calls: twice the sum of the network latency and `slowResponseMs`. Returns
 * Infinity if that latency is unbounded.
 */
export function suggestedTimeoutMs(call: CallFacts): number {
  const timeoutMs = roundUpToNice(2 * (call.networkMs + slowResponseMs(call.to)));
  return waitsForWrites.has(call.to) && mayWrite(call) ? Math.max(minWriteTimeoutMs, timeoutMs) : timeoutMs;
}

/** A route can leave a connection out of the journeys that write, just as a condition can. */
function mayWrite({ id, from, to }: CallFacts): boolean {
  const isMadeIn = (journey: string): boolean =>
    from
      .calleesFor(journey)
      .some(
        (call) =>
          call.id === id &&
          call.condition !== "read" &&
          (typeof call.calls === "number" ? call.calls : (call.calls[journey] ?? 0)) > 0,
      );
  return to.visits.some(
    ({ journey, writesPerSecond }) =>
      writesPerSecond > 0 &&
      (journey.definition.source === from.id || from.visits.some((visit) => visit.journey.id === journey.id)) &&
      isMadeIn(journey.id),
  );
}

/** A healthy database write can wait for a lock or a checkpoint far longer than its modeled p99 (an estimate). */
const minWriteTimeoutMs = 1000;

export function timeoutFix(calls: readonly CallFacts[]): OptionalFix {
  const limits = calls.map((call) => [call.id, suggestedTimeoutMs(call)] as const);
  const [first] = limits;
  if (first === undefined || limits.some(([, timeoutMs]) => !Number.isFinite(timeoutMs))) return noFix;
  const title =
    limits.length === 1 ? `Set a timeout of ${formatDurationMs(first[1])}` : `Add timeouts to ${limits.length} calls`;
  const edgeSettings = Object.fromEntries(limits.map(([id, timeoutMs]) => [id, { timeoutMs }]));
  return { fix: { title, edit: { edgeSettings } } satisfies Fix };
}

/** Returns the maximum total time of a call's attempts and backoffs, or 0 if it's async or has no timeout. */
export function maxCallDurationMs({ timeoutMs, retries, backoffMs, mode }: CallFacts): number {
  if (timeoutMs === null || mode !== "synchronous") return 0;
  return timeoutMs * (retries + 1) + backoffMs * (2 ** retries - 1);
}

const slowResponseCache = new WeakMap<NodeFacts, number>();
/** The data stores that get writes, and their sync callers. `slowResponseMs` fills it. */
const waitsForWrites = new WeakSet<NodeFacts>();

/**
 * Sums the p99 latencies of a node and its sync dependencies, which overestimates the end-to-end p99. A call with a
 * timeout counts as its maximum duration. Computes each node once, without recursion.
 */
function slowResponseMs(start: NodeFacts): number {
  const stack = [{ part: start, isExpanded: false }];
  for (let top = stack.pop(); top !== undefined; top = stack.pop()) {
    const { part: node, isExpanded } = top;
    if (!isExpanded && slowResponseCache.has(node)) continue;
    const calls = node.callees.filter(({ mode, callsPerSecond }) => mode === "synchronous" && callsPerSecond > 0);
    if (!isExpanded) {
      // Store Infinity until the callees are done. Only a call cycle reads this value, and its latency is unbounded.
      slowResponseCache.set(node, Number.POSITIVE_INFINITY);
      stack.push({ part: node, isExpanded: true });
      for (const { to, timeoutMs } of calls) if (timeoutMs === null) stack.push({ part: to, isExpanded: false });
      continue;
    }
    let totalMs = node.metrics.residenceMs.p99 ?? Number.POSITIVE_INFINITY;
    for (const call of calls) {
      const callMs =
        call.timeoutMs === null ? call.networkMs + (slowResponseCache.get(call.to) ?? 0) : maxCallDurationMs(call);
      totalMs += callMs * Math.max(1, call.callsPerSecond / node.metrics.demandPerSecond);
    }
    slowResponseCache.set(node, totalMs);
    const isWriter = calls.some(({ to, timeoutMs }) => timeoutMs === null && waitsForWrites.has(to));
    if (node.writesPerSecond > 0 && (node.role === "store" || isWriter)) waitsForWrites.add(node);
  }
  return slowResponseCache.get(start) ?? 0;
}

/** Rounds up to 1, 2, or 5 times a power of ten, with a minimum of 10. */
export function roundUpToNice(value: number): number {
  if (!Number.isFinite(value)) return value;
  const power = 10 ** Math.floor(Math.log10(Math.max(10, value)));
  return [1, 2, 5].map((digit) => digit * power).find((nice) => nice >= value) ?? 10 * power;
}
