import { succeed } from "#src/core/util/result.ts";
import type { Command, DesignEdge, DesignNode, JsonValue, Table } from "../document.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { addEdge } from "./add-edge.ts";

/** Adds an edge that the user drew. If the target is a read replica, the primary starts routing reads to it. */
export const connectNodes: Command<{ readonly edge: DesignEdge; readonly kinds: KindDirectory }> = (
  design,
  { edge, kinds },
) => {
  const added = addEdge(design, { edge });
  const changed = added.ok ? configureReplica(design.nodes, edge, kinds) : null;
  if (!added.ok || changed === null) return added;
  return succeed({ ...added.value, nodes: new Map(added.value.nodes).set(changed.id, changed) });
};

const standbyName = /\b(?:stand[- ]?bys?|fail[- ]?over|passive)\b/i;

/**
 * Returns the primary or replica with the setting that a new replication edge implies. Returns null if nothing changes
 * or inference manages that node.
 */
export function configureReplica(nodes: Table<DesignNode>, edge: DesignEdge, kinds: KindDirectory): DesignNode | null {
  const [primary, replica] = [nodes.get(edge.source), nodes.get(edge.target)];
  const isReplication = edge.drawnOnly !== true && (edge.settings?.["mode"] ?? "replication") === "replication";
  const setting = primary && replica && isReplication ? replicaSetting(primary, replica, kinds) : null;
  if (setting === null || setting.node.guessed !== undefined) return null;
  const { node, key, value } = setting;
  return { ...node, settings: { ...node.settings, [key]: value } };
}

/**
 * Returns the setting that routes a database's reads to a new replica, or that marks the replica as a standby. Returns
 * null if the setting is already set or doesn't apply.
 */
export function replicaSetting(
  primary: DesignNode,
  replica: DesignNode,
  kinds: KindDirectory,
): { readonly node: DesignNode; readonly key: string; readonly value: JsonValue } | null {
  if (replica.kind !== "read-replica" || kinds.checkSettings(primary.kind, { readFrom: "replicas" }).length > 0)
    return null;
  const isStandby = replica.settings?.["failoverOnly"] ?? standbyName.test(replica.name ?? replica.id);
  const [node, key, value] = isStandby ? [replica, "failoverOnly", true] : [primary, "readFrom", "replicas"];
  return node.settings?.[key] === undefined ? { node, key, value } : null;
}
