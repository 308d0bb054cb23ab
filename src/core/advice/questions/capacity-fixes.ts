import { type Fleet, fleetsOf } from "#src/core/compile/fleet.ts";
import { instanceCountSettings } from "#src/core/compile/instance-count-settings.ts";
import type { ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { maxShards } from "#src/core/component-api/sharding.ts";
import type { Settings } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { countAtTarget, saturates, utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { isVendorLimit } from "#src/core/planning/scaling/moves/explain-limit.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { Fix } from "#src/core/results/finding.ts";
import type { NodeLoad } from "#src/core/results/loads-report.ts";
import { createDesignFacts } from "#src/core/risks/evaluation/design-facts.ts";
import { capacityRemedy } from "#src/core/risks/rules/capacity-remedy.ts";
import { isDatabase, isUsageBilled } from "#src/core/sizing/data-access.ts";
import {
  currentMachineSize,
  formatMachineSize,
  machineSettingsFor,
  machineSizes,
} from "#src/core/sizing/machine-size.ts";
import { maxPlannedInstances } from "#src/core/sizing/scalable-nodes.ts";
import type { TimedResult } from "#src/core/transient/timed-impact.ts";
import { formatCount, formatRateOf } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { edgeName } from "#src/core/what-if/format-effect.ts";
import type { Variant } from "#src/core/what-if/variant.ts";

/** A fix that isn't verified yet. */
export interface CandidateFix extends Fix {
  readonly node: string | null;
  /** A sentence to show after the cost. */
  readonly caveat?: string;
  /** True if a team wouldn't undo it after a spike. */
  readonly isPermanent?: boolean;
  /** True if it only starts instances earlier, so it replaces no other fix. */
  readonly isAhead?: boolean;
}

/** Queues grow long before saturation, so a component above this utilization has no usable headroom. */
const maxUsableUtilization = 0.9;
const count = (amount: number | undefined): string => formatCount(amount, { digits: 6 });
const approval = "Needs the vendor's approval.";

/**
 * Sizes each overloaded component for its demand.
 * @param original the design before any fix, whose sizes the titles start from
 */
export function capacityFixes(original: Variant, result: TimedResult, overloads: readonly NodeLoad[]): CandidateFix[] {
  if (overloads.length === 0) return [];
  const { normal, settled } = result;
  const report = settled.report();
  // An effect changes settings, so the remedies get the normal settings with the demand during the effect.
  const nodes = report.nodes.map((row) => (itemById(overloads, row.id) ? withDemand(result, row) : row));
  const context = { analysis: normal.analysis, design: createDesignFacts(normal.analysis, { ...report, nodes }) };
  return overloads.flatMap(({ id }): CandidateFix | [] => {
    const [row, node] = [itemById(nodes, id), normal.compiled.resolved.nodeById.get(id)];
    if (row === undefined || node === undefined) return [];
    const before = original.compiled.resolved.nodeById.get(id) ?? node;
    const overload = { row, node, before, name: nodeName(normal.design, id) };
    const component = itemById(context.design.nodes, id);
    const { quotaRemedy = null } = component ?? {};
    const needsApproval = row.resources?.some(
      ({ quotaType, utilization }) => quotaType === "adjustable" && saturates(utilization),
    );
    if (quotaRemedy !== null)
      return quotaRemedy.fix ? { node: id, ...quotaRemedy.fix, ...(needsApproval && { caveat: approval }) } : [];
    const limitFix = raiseRateLimit(overload) ?? enlargePool(result, row);
    if (limitFix !== null || isVendorLimit(node)) return limitFix ?? [];
    const fix = raiseMaxInstances(overload) ?? resize(overload) ?? capacityRemedy(context, row).fix;
    return fix === undefined ? [] : describeScaling(overload, fix, fleetsOf(normal.compiled.resolved)(node));
  });
}

/** Replaces a component's arrivals with its demand, which excludes retries and includes what its callers hold back. */
function withDemand({ normal, settled }: TimedResult, row: NodeReport): NodeReport {
  const { resolved } = normal.compiled;
  const node = resolved.nodeById.get(row.id);
  const utilization =
    saturates(row.unclippedUtilization) && Number.isFinite(row.unclippedUtilization)
      ? row.unclippedUtilization
      : row.demandUtilization;
  // The resources already include the traffic that an upstream overload holds back.
  const factor = utilization / (row.demandUtilization || 1);
  const sized = {
    ...row,
    offeredUtilization: utilization,
    unclippedUtilization: utilization,
    ...(row.resources && {
      resources: row.resources.map((each) => ({ ...each, utilization: each.utilization * factor })),
    }),
  };
  if (node?.serving == null || node.kind.role === "replica") return sized;
  const fleet = fleetsOf(resolved)(node);
  const { instances } = node.serving;
  const { instancesLeft, zoneLosses } = settled.compiled.state;
  const survivors = instancesLeft.has(row.id)
    ? instances * (instancesLeft.get(row.id) ?? 1)
    : (row.instances ?? instances);
  const lost = instancesLeft.has(row.id) ? Math.round(instances - survivors) : 0;
  const count = fleet.recommend(utilization, Math.max(1, Math.round(survivors)));
  const isZoneOutage = zoneLosses?.has(row.id) === true;
  // The sizing policy already has spares for one instance or zone.
  const uncovered = Math.max(0, lost - (isZoneOutage ? Math.ceil(instances / fleet.zones) : 1));
  // An uneven count would put more of the traffic in another zone, and so make that zone's outage worse.
  const unit = isZoneOutage ? fleet.zones : 1;
  const needed = unit * Math.ceil(Math.max(instances + 1, count + uncovered) / unit);
  return { ...sized, instancesRecommended: Math.min(maxPlannedInstances, needed) };
}

interface Overload {
  readonly row: NodeReport;
  readonly node: ResolvedNode;
  /** The node before any fix. */
  readonly before: ResolvedNode;
  readonly name: string;
}

export function settingsFix(node: string, title: string, settings: Settings): CandidateFix {
  return { node, title, edit: { nodeSettings: { [node]: settings } } };
}

/** Returns a limit with two significant digits that keeps the demand within the utilization target. */
function limitFor(demand: number): number {
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(demand / utilizationTarget)) - 1);
  return countAtTarget(demand / unit) * unit;
}

function raiseRateLimit({ row, node, before, name }: Overload): CandidateFix | null {
  const { rateLimitPerSecond: limit, burst } = node.settings;
  if (
    typeof limit !== "number" ||
    row.rateLimit === null ||
    row.demandPerSecond < utilizationTarget * row.rateLimit.ratePerSecond
  )
    return null;
  const rate = limitFor((limit * row.demandPerSecond) / row.rateLimit.ratePerSecond);
  const noun = isVendorLimit(node) ? "quota" : "rate limit";
  const [demand, current] = [
    formatRateOf(row.demandPerSecond, "req", { digits: 2 }),
    formatRateOf(Number(before.settings["rateLimitPerSecond"])),
  ];
  return {
    ...settingsFix(row.id, `Raise the ${name} ${noun} to ${formatRateOf(rate)}`, {
      rateLimitPerSecond: rate,
      ...(typeof burst === "number" && { burst: Math.ceil((burst * rate) / limit) }),
    }),
    caveat: `Gets ${demand}; the ${noun} is ${row.limitBasis === "estimate" ? "assumed to be " : ""}${current}.${isVendorLimit(node) ? ` ${approval}` : ""}`,
  };
}

function enlargePool({ normal, settled }: TimedResult, { id, saturatedBy }: NodeReport): CandidateFix | null {
  const edge =
    saturatedBy?.resource === "connections" ? itemById(settled.report().edges, saturatedBy.edge ?? "") : undefined;
  const size = normal.design.edges.get(edge?.id ?? "")?.settings?.["connectionPool"];
  if (!edge?.connections?.capacityPerSecond || typeof size !== "number") return null;
  const { capacityPerSecond, backlogGrowthPerSecond } = edge.connections;
  const connectionPool = limitFor(size * (1 + backlogGrowthPerSecond / capacityPerSecond));
  return {
    node: id,
    title: `Raise the pool from ${edgeName(normal.design, edge.id)} to ${count(connectionPool)} connections`,
    edit: { edgeSettings: { [edge.id]: { connectionPool } } },
    caveat: "Check that the target accepts that many from each instance.",
  };
}

function raiseMaxInstances({ row, node, before, name }: Overload): CandidateFix | null {
  const policy = node.serving?.autoscaling;
  if (policy === undefined) return null;
  const maxInstances = countAtTarget(row.offeredUtilization * (row.instances ?? 1), policy.targetUtilization);
  if (maxInstances <= policy.maxInstances) return null;
  const range = `from ${count(before.serving?.autoscaling?.maxInstances)} to ${count(maxInstances)}`;
  return {
    ...settingsFix(row.id, `Raise the autoscaling maximum of ${name} ${range}`, { maxInstances }),
    caveat: "You pay for the added instances only while they run.",
  };
}

/** Moves a database or a shared machine to a larger size. Adds shards only if the largest size isn't enough. */
function resize({ row, node, before, name }: Overload): (CandidateFix & { readonly machine?: string }) | null {
  const { kind, settings } = node;
  const shards = Number(settings["shards"] ?? 0);
  const hasPrimary = isDatabase(node) && kind.role !== "replica" && (kind.fixedInstances !== undefined || shards > 1);
  const limit = row.resources?.find(({ title }) => title === row.limitingResource);
  if (!(hasPrimary || kind.isContainer) || limit?.resource === "disk-iops") return null;
  const sizes = machineSizes(node);
  const [current = 0] = sizes;
  const utilizationAt = (size: number): number => row.offeredUtilization * (current / size || 1);
  const size = sizes.find((each) => utilizationAt(each) <= utilizationTarget) ?? sizes.at(-1) ?? current;
  const needed = countAtTarget(shards * utilizationAt(size));
  const reshards = utilizationAt(size) > maxUsableUtilization && shards > 0 && needed <= maxShards;
  if (size === current && !reshards) return null;
  return {
    ...settingsFix(row.id, `Move ${name} from ${formatMachineSize(before)} to ${formatMachineSize(node, size)}`, {
      ...machineSettingsFor(node, size),
      ...(reshards && { shards: needed }),
    }),
    caveat: "Resizing needs a restart or a failover.",
    ...(reshards && size > current && { machine: formatMachineSize(node, size) }),
  };
}

/** Names the component and its current size in a fix's title, and discloses any move of its data. */
function describeScaling(
  { row, node, before, name }: Overload,
  fix: Fix & { readonly machine?: string },
  { needsSpare, zones }: Fleet,
): CandidateFix {
  const changes = fix.edit.nodeSettings ?? {};
  const shards = Object.values(changes)[0]?.["shards"];
  const { minInstances, instances = minInstances } = changes[row.id] ?? {};
  const { kind, rawSettings, serving } = node;
  const candidate = { ...fix, node: ownerId(row.id) };
  if (typeof shards === "number")
    return {
      ...candidate,
      title: `Reshard ${name} from ${count(Number(before.settings["shards"] ?? 1))} to ${count(shards)} shards${fix.machine ? ` of ${fix.machine}` : ""}`,
      caveat: "Resharding is a data migration, so plan it well ahead.",
      isPermanent: true,
    };
  if (typeof instances !== "number" || kind.id === "serverless-function")
    return {
      ...candidate,
      title: changes[candidate.node]?.["replicasPerShard"] ? `${fix.title} for ${name}` : fix.title,
    };
  // The instances of a vendor's service are only the model's unit of capacity.
  if (
    isUsageBilled(node) ||
    (currentMachineSize(node) === 0 && kind.reliability(rawSettings).basis === "service-level")
  )
    return {
      ...candidate,
      title: `Raise the capacity of ${name} to ${formatRateOf(instances * (serving?.capacityPerSecond ?? 0))}`,
      caveat: "Confirm its real limit with the vendor.",
    };
  const perShard = node.kind.role === "replica" && Number(node.settings["shards"]) > 1 ? " per shard" : "";
  const hasSpares = needsSpare && instances > countAtTarget(row.offeredUtilization * (row.instances ?? instances));
  const caveat = [
    hasSpares && `Includes spare capacity for ${zones > 1 ? "a zone" : "an instance"} failure.`,
    ["store", "broker", "cache"].includes(kind.role) && "Allow time to rebalance its data.",
  ].filter(Boolean);
  return {
    ...candidate,
    title: `Scale ${name} from ${count(Number(before.settings["instances"]))} to ${minInstances ? "at least " : ""}${count(instances)} instances${perShard}`,
    // These instances are shards.
    isPermanent: kind.role === "store" && kind.partitioning(rawSettings) !== null,
    ...(caveat.length > 0 && { caveat: caveat.join(" ") }),
  };
}

/** Starts the instances that would otherwise arrive too late. Null if every component can wait for its own. */
export function scaleAheadFix({ impact, normal, settled, fleets }: TimedResult): CandidateFix | null {
  // A consumer can catch up later, unless its broker drops messages.
  const canWait = (id: string): boolean =>
    impact.lostMessages + impact.deadLetters === 0 &&
    normal.compiled.resolved.edges.every(
      ({ source, target }) => target.node.id !== id || source.kind.role === "broker",
    );
  const late = fleets
    .filter(({ node, from, lost, demand }) => !canWait(node) && demand > maxUsableUtilization * (from - lost))
    .map(({ node, from, lost, steady }) => {
      const resolved = settled.compiled.state.zoneLosses?.has(node) && normal.compiled.resolved.nodeById.get(node);
      const zones = resolved ? fleetsOf(normal.compiled.resolved)(resolved).zones : 1;
      return { node, from, lost, to: zones * Math.ceil((steady + lost) / zones) };
    })
    .filter(({ from, to }) => to > from);
  const [first] = late;
  if (first === undefined) return null;
  const settings = normal.compiled.resolved.nodes.flatMap(({ node, kind }) =>
    late.filter((each) => each.node === node.id).map(({ to }) => [node.id, instanceCountSettings(node, kind, to)]),
  );
  const counts = late
    .toSorted((a, b) => b.to - b.from - (a.to - a.from))
    .map(({ node, from, to }) => `${nodeName(normal.design, node)} from ${count(from)} to at least ${count(to)}`);
  const edit = { nodeSettings: Object.fromEntries(settings) };
  const purpose = late.some(({ lost }) => lost > 0) ? "for spare capacity" : "ahead of time";
  return late.length === 1
    ? { node: first.node, title: `Scale ${counts[0]} instances ${purpose}`, edit, isAhead: true }
    : {
        node: null,
        title: `Scale ${late.length} components ${purpose}`,
        edit,
        isAhead: true,
        caveat: `Scales ${formatNameList(counts)}.`,
      };
}
