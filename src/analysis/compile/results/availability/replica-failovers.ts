import { distanceOf } from "#src/analysis/compile/resolve/network-distance.ts";
import type { Operation } from "#src/analysis/compile/resolve/read-write-operations.ts";
import {
  containersOf,
  nodeIndexOf,
  outgoingEdges,
  type ResolvedDesign,
  type ResolvedNode,
} from "#src/analysis/compile/resolve/resolved-design.ts";
import { toReplica } from "#src/core/component-api/replication.ts";
import type { FailureComponent } from "#src/core/engine/model/reliability.ts";
import { eitherDown, type FailureMetrics, failoverMetrics } from "#src/core/engine/reliability/repairable-units.ts";
import { onlyItem } from "#src/core/util/collections.ts";
import { hourMs } from "#src/core/util/time-units.ts";
import { failureComponentOf, type KeyScope, nodeFailures } from "./failure-components.ts";
import { zoneSharesOf } from "./zone-failures.ts";

/** A node and the separate replica nodes that it can fail over to. */
export interface ReplicaFailover {
  readonly node: ResolvedNode;
  readonly replicas: readonly ResolvedNode[];
  /** Time from the failure until a replica serves requests. */
  readonly afterMs: number;
}

/** Returns null if the node has no healthy replica, or if its component type doesn't support failover. */
export function findReplicaFailover(
  resolved: ResolvedDesign,
  node: ResolvedNode,
  down: ReadonlySet<string>,
): ReplicaFailover | null {
  const replicas = outgoingEdges(resolved, node)
    .filter((edge) => edge.mode === "replication" && !down.has(edge.target.node.id))
    .map(({ target }) => target);
  const times = replicas.length === 0 ? null : toReplica(node.kind.failover(node.rawSettings, replicas.length));
  return times === null ? null : { node, replicas, afterMs: times.detectionMs + times.promotionMs };
}

/**
 * Returns all possible failovers. Excludes nodes that a scenario takes down, because a scenario shows the time before
 * failover completes.
 */
export function replicaFailoversOf(resolved: ResolvedDesign, down: ReadonlySet<string>): readonly ReplicaFailover[] {
  return resolved.nodes.flatMap((node) => {
    const failover = down.has(node.node.id) ? null : findReplicaFailover(resolved, node, down);
    return failover === null ? [] : [failover];
  });
}

/** Returns the replicas that the node's SLA covers. A replica in another region is a separate cluster. */
export function replicasUnderSla(
  { design }: ResolvedDesign,
  { node, replicas }: ReplicaFailover,
): readonly ResolvedNode[] {
  if (node.kind.reliability(node.rawSettings).basis !== "service-level") return [];
  return replicas.filter(
    (replica) => replica.kind.role === "replica" && distanceOf(design, node.node, replica.node) !== "betweenRegions",
  );
}

/**
 * A source of outages: a node's instances, a failover in progress, or a failure that takes down redundant nodes
 * together.
 */
export interface OutageComponent extends FailureComponent {
  readonly failover: { readonly node: number } | null;
  /** For a redundant node: the index of the failure that takes it and its peers down together. */
  readonly commonCauseIndex?: number;
  /**
   * For a synchronous replica with several instances: the index of the entry that represents "at least one instance is
   * down".
   */
  readonly everyInstance?: number;
  /**
   * Set if reads and writes need different quorums. The node's own entry then has the failures that stop both, and the
   * entry at `index` has those that stop only `operation`.
   */
  readonly largerQuorum?: { readonly index: number; readonly operation: Operation; readonly otherQuorum: number };
  /** For a common-cause failure: the IDs of the affected nodes. */
  readonly affectedNodeIds?: readonly string[];
}

/**
 * Adds each failover to a replica as a separate source of downtime. It covers the switch after the node or one of its
 * containers fails, and failovers to the node's standby, during which replicas don't serve. The node's own entry keeps
 * only instance failures, which are treated as independent of the failover.
 *
 * @param nodes Each node's failure metrics, by node index.
 */
export function withReplicaFailovers(
  nodes: readonly FailureComponent[],
  failovers: readonly ReplicaFailover[],
  resolved: ResolvedDesign,
  scope: KeyScope,
): readonly OutageComponent[] {
  const components: OutageComponent[] = nodes.map((node) => ({ ...node, failover: null }));
  for (const each of failovers) {
    const { node, afterMs } = each;
    const zones = zoneSharesOf(resolved, node);
    const { units, failover } = nodeFailures(node.kind, node.rawSettings, scope, zones);
    const containerFailures = containersOf(resolved.design.nodes, node.node)
      .flatMap(({ id }) => nodes[nodeIndexOf(resolved, id)] ?? [])
      .reduce<FailureMetrics>(eitherDown, onlyItem(zones) ?? { unavailability: 0, failuresPerHour: 0 });
    // Failovers to a standby already cover every failure of the primary, and so does the SLA of a cluster.
    const isCounted = failover !== null || replicasUnderSla(resolved, each).length === each.replicas.length;
    const failures = isCounted ? containerFailures : eitherDown(containerFailures, units);
    const promotion = failoverMetrics(failures, afterMs / hourMs);
    const failoverDowntime = failover === null ? promotion : eitherDown(failover.metrics, promotion);
    components[node.index] = { ...failureComponentOf(node.node.id, units), failover: null };
    components.push({ ...failureComponentOf(node.node.id, failoverDowntime), failover: { node: node.index } });
  }
  return components;
}
