import { recordName } from "#src/core/design/names.ts";
import { excluding, indexById } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Command, DesignEdge, DesignNode, JsonValue, Table } from "../document.ts";
import { checkShape } from "../file/check-shape.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { callsFrom } from "../queries.ts";
import { label } from "../schema-builders.ts";
import { applyIfValid, nonBlank, omit, recordPath, reject, withField } from "./command-result.ts";
import { addRecord, edgeCommand, withRecord } from "./edit-record.ts";
import { edgeCheck } from "./record-checks.ts";

/** Appends an edge. By default, it becomes the last call that its source makes. */
export const addEdge: Command<{ readonly edge: DesignEdge }> = (design, { edge }) =>
  addRecord(design, "edges", edge, edgeCheck(design));

/** Adds an edge that the user drew. If the target is a read replica, the primary starts routing reads to it. */
export const connectNodes: Command<{ readonly edge: DesignEdge; readonly kinds: KindDirectory }> = (
  design,
  { edge, kinds },
) => {
  const added = addEdge(design, { edge });
  const changed = added.ok ? configureReplica(design.nodes, edge, kinds) : null;
  if (!added.ok || changed === null) return added;
  return succeed(withRecord(added.value, "nodes", changed));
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
  const isStandby = replica.settings?.["failoverOnly"] ?? standbyName.test(recordName(replica));
  const [node, key, value] = isStandby ? [replica, "failoverOnly", true] : [primary, "readFrom", "replicas"];
  return node.settings?.[key] === undefined ? { node, key, value } : null;
}

/** A blank name clears the edge's label. */
export const renameEdge = edgeCommand<{ readonly name: string }>((design, edge, { name }) => {
  const errors = new ValidationErrorList();
  checkShape(label, name, [...recordPath(design, "edges", edge.id), "name"], errors);
  const renamed = withField<DesignEdge, "name">(omit(edge, "literalName"), "name", nonBlank(name));
  return applyIfValid(errors, () => (edge.name === renamed.name ? design : withRecord(design, "edges", renamed)));
});

/**
 * Moves a call to a zero-based index among its source's calls, which determines the call order. Other sources' edges
 * and `drawnOnly` edges keep their indexes in the file.
 */
export const reorderEdge = edgeCommand<{ readonly index: number }>((design, edge, { index }) => {
  const siblings = callsFrom(design, edge.source);
  if (!Number.isInteger(index) || index < 0 || index >= siblings.length) {
    return reject({
      code: "bad-value",
      path: recordPath(design, "edges", edge.id),
      message: `Index ${index} is out of range for ${siblings.length} connections.`,
      expected: `an integer from 0 to ${siblings.length - 1}`,
    });
  }
  if (siblings[index] === edge) return succeed(design);
  const ordered = excluding(siblings, [edge]).toSpliced(index, 0, edge);
  const edges = [...design.edges.values()].map((current) => ordered[siblings.indexOf(current)] ?? current);
  return succeed({ ...design, edges: indexById(edges) });
});
