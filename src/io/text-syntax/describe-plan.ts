import type { RecordBatch } from "#src/core/design/commands/upsert-records.ts";
import type { Design, DesignNode, Journey } from "#src/core/design/document.ts";
import { nodeNames, recordName } from "#src/core/design/names.ts";
import { findById, idsOf, joinNonEmpty, unique } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { Mention } from "./plan-text.ts";

/** Longer lists end with a count of the remaining names. */
const maxNames = 3;

/**
 * Builds the undo label: "Add Kafka, Mail worker, and Amazon SES", "Connect API to Redis", "Move API into VPC", "Change
 * API".
 */
export function formatUndoLabel(
  { nodes, edges, journeys, annotations, views = [] }: RecordBatch,
  design: Design,
  blocks: readonly Journey[],
): string {
  if (blocks.length > 0)
    return `${blocks.every(({ id }) => design.journeys.has(id)) ? "Change" : "Add"} ${formatRecords(blocks)}`;
  const nameOf = (id: string) => findById(nodes, id)?.name || design.nodes.get(id)?.name || id;
  const newNames = nodes.filter(({ id }) => !design.nodes.has(id)).map(({ id }) => nameOf(id));
  if (newNames.length > 0) return `Add ${formatNames(newNames)}`;
  const newEdges = edges.filter(({ id }) => !design.edges.has(id));
  const [firstEdge] = newEdges;
  if (firstEdge !== undefined) {
    return newEdges.length === 1
      ? `Connect ${nameOf(firstEdge.source)} to ${nameOf(firstEdge.target)}`
      : `Add ${formatQuantity(newEdges.length, "connection")}`;
  }
  const moved = findMovedNodes(nodes, design);
  const [first] = moved;
  if (first?.parent !== undefined)
    return `Move ${formatNames(moved.map(({ id }) => nameOf(id)))} into ${nameOf(first.parent)}`;
  const changed = new Set([...idsOf(nodes), ...journeys.map(({ source }) => source)]);
  if (changed.size > 0) return `Change ${formatNames([...changed].map(nameOf))}`;
  if (edges.length > 0) return `Change ${formatQuantity(edges.length, "connection")}`;
  if (views.length > 0) return `Save ${formatRecords(views, "view")}`;
  return annotations.length === 0 ? "Change design settings" : `Add ${formatQuantity(annotations.length, "note")}`;
}

export function formatNotice(
  { nodes, edges, views = [] }: RecordBatch,
  design: Design,
  blocks: readonly Journey[],
): string {
  const nodeCount = nodes.filter(({ id }) => !design.nodes.has(id)).length;
  const edgeCount = edges.filter(({ id }) => !design.edges.has(id)).length;
  const added = blocks.filter(({ id }) => !design.journeys.has(id));
  const restated = blocks.filter(({ id }) => design.journeys.has(id));
  const unrated = added.filter(({ ratePerSecond, users }) => (ratePerSecond ?? users) === undefined);
  const items = [
    added.length > 0 && formatRecords(added),
    nodeCount > 0 ? formatQuantity(nodeCount, "component") : edgeCount > 0 && formatQuantity(edgeCount, "connection"),
  ].filter((item) => item !== false);
  const sentences = [
    restated.length > 0 && `Changed ${formatRecords(restated)}.`,
    items.length > 0 && `Added ${joinWithAnd(items)}.`,
    views.length > 0 && `Saved ${formatRecords(views, "view")}.`,
    unrated.length > 0 && `Set a rate for ${formatNames(unrated.map(({ id, name = id }) => name))} under Journeys.`,
  ];
  return joinNonEmpty(sentences, " ") || "Updated the design.";
}

/** Returns the existing components that move into a group. */
function findMovedNodes(nodes: RecordBatch["nodes"], design: Design): RecordBatch["nodes"] {
  return nodes.filter(({ id, parent }) => {
    const existing = design.nodes.get(id);
    return existing !== undefined && parent !== undefined && existing.parent !== parent;
  });
}

/** Returns true if an existing component's type, name, or settings change. Moving or resizing doesn't count. */
function isChanged({ id, kind, name, settings }: DesignNode, design: Design): boolean {
  const existing = design.nodes.get(id);
  return existing !== undefined && (existing.kind !== kind || existing.name !== name || existing.settings !== settings);
}

function formatRecords(records: readonly Pick<Journey, "id" | "name">[], noun = "journey"): string {
  const [first, second] = records;
  return first && !second ? `${noun} ${recordName(first)}` : formatQuantity(records.length, noun);
}

function formatNames(names: readonly string[]): string {
  if (names.length <= maxNames) return joinWithAnd(names);
  return joinWithAnd([...names.slice(0, maxNames - 1), `${names.length - maxNames + 1} more components`]);
}

/**
 * Summarizes a plan: "3 new components, 3 connections, from Booking API", "1 new component, Search and Redis into
 * eu-west".
 */
export function summarizePlan(
  { nodes, edges, annotations, requirements, prices, views = [] }: RecordBatch,
  design: Design,
  first: Mention | undefined,
  blocks: readonly Journey[],
): string {
  const newNodeCount = nodes.filter(({ id }) => !design.nodes.has(id)).length;
  const newEdges = edges.filter(({ id }) => !design.edges.has(id)).length;
  const moved = findMovedNodes(nodes, design);
  const parentIds = new Set(moved.map(({ parent = "" }) => parent));
  const into = [...parentIds].map((parentId) => {
    const inside = moved.filter(({ parent }) => parent === parentId);
    const name = findById(nodes, parentId)?.name || design.nodes.get(parentId)?.name || parentId;
    return `${formatNames(inside.map(({ id, name = id }) => name))} into ${name}`;
  });
  const changes = nodes.filter((node) => isChanged(node, design)).length + edges.length - newEdges;
  const start = first === undefined || first.isNew ? undefined : design.nodes.get(first.node);
  const added = blocks.filter(({ id }) => !design.journeys.has(id));
  const restated = blocks.filter(({ id }) => design.journeys.has(id));
  const kept = [...design.journeys.values()].filter(
    ({ id, source }) => added.some((each) => each.source === source) && restated.every((each) => each.id !== id),
  );
  const sources = formatNames(nodeNames(design, unique(kept.map(({ source }) => source))));
  const journeys = [
    ...(added.length > 0 ? [`Adds ${formatRecords(added)}`] : []),
    ...(restated.length > 0 ? [`${added.length > 0 ? "changes" : "Changes"} ${formatRecords(restated)}`] : []),
    ...(kept.length > 0 ? [`keeps ${formatQuantity(kept.length, "existing journey")} from ${sources}`] : []),
  ];
  return [
    ...journeys,
    ...(newNodeCount > 0 ? [formatQuantity(newNodeCount, "new component")] : []),
    ...(newEdges > 0 ? [formatQuantity(newEdges, "connection")] : []),
    ...into,
    ...views.map((view) => `${design.views.has(view.id) ? "changes" : "new"} view ${recordName(view)}`),
    ...(changes > 0 ? [formatQuantity(changes, "change")] : []),
    ...(requirements || prices ? ["design settings"] : []),
    ...(annotations.length > 0 ? [formatQuantity(annotations.length, "note")] : []),
    ...(start !== undefined && newEdges > 0 ? [`from ${recordName(start)}`] : []),
  ].join(", ");
}
