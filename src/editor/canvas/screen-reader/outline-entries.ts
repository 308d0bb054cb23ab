import { catalog } from "#library/catalog.ts";
import { sketchAppearance } from "#src/analysis/appearance/card-appearance.ts";
import { dataLineOf } from "#src/analysis/appearance/data-line.ts";
import { mergedEdgeLabel } from "#src/analysis/appearance/group-appearance.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import type { MarkedChanges } from "#src/analysis/comparison/marks/marked-changes.ts";
import { annotationLabels, attachedItemId } from "#src/core/design/annotations.ts";
import type { Annotation, Design, DesignNode } from "#src/core/design/document.ts";
import type { BoxesById } from "#src/core/design/geometry/box.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import { plainText } from "#src/core/design/text/markdown.ts";
import { totalsBy } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { isContainerKind, nameOf } from "../canvas-store.ts";
import { readingOrder } from "../keyboard/tab-order.ts";
import {
  describeContainerForScreenReader,
  describeEdgeForScreenReader,
  describeNodeForScreenReader,
} from "../text/screen-reader-text.ts";

export interface OutlineEntry {
  readonly id: string;
  readonly description: string;
}

/**
 * Describes all items in reading order, including offscreen ones. Omits metrics so that the list is stable while they
 * change.
 */
export function listOutlineEntries(whole: Design, boxes: BoxesById): readonly OutlineEntry[] {
  const { design, merged } = collapsedViewOf(withLiveTables(whole, catalog));
  const childCounts = totalsBy([...whole.nodes.values()], ({ parent }) => parent);
  return readingOrder(design, boxes).flatMap((id): readonly OutlineEntry[] => {
    const [node, edge, item] = [design.nodes.get(id), design.edges.get(id), design.annotations.get(id)];
    if (node !== undefined) return [{ id, description: describeNode(design, node, childCounts.get(id) ?? 0) }];
    if (edge !== undefined) {
      const label = mergedEdgeLabel(merged.get(id) ?? [edge], true);
      return [{ id, description: describeEdgeForScreenReader(design, edge, label, null) }];
    }
    return item === undefined ? [] : [{ id, description: describeAnnotation(design, item) }];
  });
}

/** Adds what the change marks show to the entries, and then lists the removed components. */
export function withChanges(entries: readonly OutlineEntry[], changes?: MarkedChanges): readonly OutlineEntry[] {
  if (changes === undefined) return entries;
  const { markers, earlier } = changes;
  const marked = entries.map((entry) => {
    const marker = markers.get(entry.id);
    if (marker === undefined) return entry;
    const change = marker.changeType === "changed" ? `Changed: ${marker.text}` : marker.text;
    return { ...entry, description: `${entry.description}. ${change}` };
  });
  const removedIds = [...earlier.nodes.keys()].filter((id) => markers.get(id)?.changeType === "gone");
  const listedIds = new Set(entries.map(({ id }) => id));
  const removed = removedIds.filter((id) => !listedIds.has(id));
  return [...marked, ...removed.map((id) => ({ id, description: `${nameOf(earlier, id)}. Removed` }))];
}

function describeNode(design: Design, node: DesignNode, childCount: number): string {
  const kind = catalog.get(node.kind);
  const data = dataLineOf(design, catalog, node.id);
  const description =
    kind === undefined || isContainerKind(node.kind)
      ? describeContainerForScreenReader(node, childCount, null)
      : describeNodeForScreenReader({ ...sketchAppearance(node, kind), data }, kind, null);
  return node.parent === undefined ? description : `${description}, in ${nameOf(design, node.parent)}`;
}

/** Returns text such as "Note on PostgreSQL: no seat is sold twice" or "Arrow from Web to Seat map: later". */
function describeAnnotation(
  design: Design,
  { type, text = "", pinnedTo, parent, ends = [], heads }: Annotation,
): string {
  const attachedIds = ends.map((end) => attachedItemId(end));
  const location =
    pinnedTo === undefined
      ? parent === undefined
        ? ""
        : ` in ${nameOf(design, parent)}`
      : ` on ${nameOf(design, pinnedTo)}`;
  const [from, to] = attachedIds.map((id) => (id === undefined ? "" : itemName(design, id)));
  const endpoints = [...(from ? [` from ${from}`] : []), ...(to ? [` to ${to}`] : [])].join("");
  const title = type === "arrow" && heads === "none" ? "Line" : capitalize(annotationLabels[type]);
  return `${title}${location}${endpoints}${text === "" ? "" : `: ${plainText(text)}`}`;
}

function itemName(design: Design, id: string): string {
  const item = design.annotations.get(id);
  return item === undefined
    ? nameOf(design, id)
    : `${annotationLabels[item.type]} ${plainText(item.text ?? "")}`.trim();
}
