import type { CompiledDesign } from "#src/analysis/compile/compile-design.ts";
import { isShardReplica } from "#src/analysis/compile/resolve/replica-sets.ts";
import type { ResolvedDesign, ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { callsOf, forEachStep } from "#src/core/engine/flow/program-walk.ts";
import type { AnalysisModel } from "#src/core/engine/model/analysis-model.ts";
import { commonFailures, withoutCommon } from "#src/core/engine/reliability/common-cause-failures.ts";
import { type FailureMetrics, inSeries } from "#src/core/engine/reliability/repairable-units.ts";
import { appendTo, ascending, lookUpAll, unique } from "#src/core/util/collections.ts";
import {
  failureComponentOf,
  fullRepairMinutesOf,
  type KeyScope,
  nodeFailures,
  unitReliabilityOf,
} from "./failure-components.ts";
import { type OutageComponent, type ReplicaFailover, replicasUnderSla } from "./replica-failovers.ts";

/** Nodes that can replace each other, and the failures that take all of them down at once (common-cause failures). */
interface RedundancyGroup {
  readonly nodes: readonly ResolvedNode[];
  readonly commonCause: FailureMetrics;
}

/**
 * Groups a router's interchangeable targets of the same type, and each data store with its failover replicas. A group
 * takes its common-cause failure rate from its most reliable member, so that grouping never increases a node's
 * downtime. An SLA covers a whole cluster, so all of its downtime is common to the primary and its replicas.
 */
export function findRedundancyGroups(
  { model, resolved, state }: CompiledDesign,
  failovers: readonly ReplicaFailover[],
): readonly RedundancyGroup[] {
  const shared = new Map<ResolvedNode, FailureMetrics>();
  for (const node of resolved.nodes) {
    const metrics = state.down.has(node.node.id) ? null : commonCauseFailuresOf(node);
    if (metrics !== null) shared.set(node, metrics);
  }
  const clusters = failovers.flatMap((failover): RedundancyGroup[] => {
    const [{ node }, replicas] = [failover, replicasUnderSla(resolved, failover)];
    if (replicas.length === 0) return [];
    for (const replica of replicas) shared.delete(replica);
    return [{ nodes: [node, ...replicas], commonCause: nodeFailures(node.kind, node.rawSettings, "one-key").units }];
  });
  if (shared.size < 2) return clusters;
  const groupOf = new Map<ResolvedNode, ReadonlySet<ResolvedNode>>();
  for (const members of [
    ...interchangeableTargets(model, resolved),
    ...failovers.map(({ node, replicas }) => [node, ...replicas]),
  ]) {
    const existingGroups = new Set(
      members.filter((node) => shared.has(node)).map((node) => groupOf.get(node) ?? new Set([node])),
    );
    if (existingGroups.size < 2) continue;
    const group = new Set([...existingGroups].flatMap((nodes) => [...nodes]));
    for (const node of group) groupOf.set(node, group);
  }
  const groups = unique(groupOf.values()).map((group) => {
    const nodes = [...group].sort(ascending(({ index }) => index));
    const commonCause = lookUpAll(shared, nodes).reduce((best, metrics) =>
      metrics.unavailability < best.unavailability ? metrics : best,
    );
    return { nodes, commonCause };
  });
  return [...clusters, ...groups];
}

/** Returns a node's common-cause failure metrics. Null if it has none, or if its availability comes from an SLA. */
export function commonCauseFailuresOf({ kind, rawSettings }: ResolvedNode): FailureMetrics | null {
  const reliability = { ...kind.reliability(rawSettings), mttrMinutes: fullRepairMinutesOf(kind, rawSettings) };
  const { commonCauseShare = 0, basis, mttrMinutes } = reliability;
  if (commonCauseShare === 0 || basis === "service-level" || mttrMinutes === 0) return null;
  return commonFailures(unitReliabilityOf(reliability), commonCauseShare);
}

function interchangeableTargets(model: AnalysisModel, resolved: ResolvedDesign): readonly (readonly ResolvedNode[])[] {
  const found: ResolvedNode[][] = [];
  for (const { program } of model.routines)
    forEachStep(program, (route) => {
      if (route.op !== "route" || route.isByKey === true) return;
      const byKind = new Map<string, ResolvedNode[]>();
      for (const { fraction, step } of route.options) {
        const site = fraction > 0 ? model.calls[callsOf(step).find(({ isSync }) => isSync)?.call ?? -1] : undefined;
        const target = resolved.edges[site?.edge ?? -1]?.target;
        if (target !== undefined) appendTo(byKind, target.kind.id, target);
      }
      found.push(...byKind.values());
    });
  return found;
}

/**
 * Moves each group's common-cause failures into one shared failure source. Members retain only their independent
 * failures.
 */
export function withRedundancyGroups(
  components: readonly OutageComponent[],
  groups: readonly RedundancyGroup[],
  scope: KeyScope,
): readonly OutageComponent[] {
  const all = [...components];
  for (const { nodes, commonCause } of groups) {
    // Failures that take down all replicas together occur per shard. A replica node's metrics cover one
    // shard, but its primary's cover all shards.
    const shards = Number(nodes.find(isShardReplica)?.settings["shards"] ?? 1);
    const inAnyShard = inSeries(commonCause, scope === "any-key" ? shards : 1);
    for (const member of nodes) {
      const { index, node } = member;
      const counted = isShardReplica(member) ? commonCause : inAnyShard;
      const original = components[index];
      if (original !== undefined)
        all[index] = {
          ...original,
          ...failureComponentOf(node.id, withoutCommon(original, counted)),
          commonCauseIndex: all.length,
        };
    }
    all.push({
      ...failureComponentOf("", inAnyShard),
      failover: null,
      affectedNodeIds: nodes.map(({ node }) => node.id),
    });
  }
  return all;
}
