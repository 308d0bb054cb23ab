import { detachArrowEnds } from "../annotations.ts";
import type { Annotation, Design, DesignNode, Position, Table } from "../document.ts";
import { annotationSize } from "../geometry/annotation-text.ts";
import { centerOf, containsPoint, offsetBetween, zeroPoint } from "../geometry/box.ts";
import { containerPadding, nodeSize, rowGap } from "../node-sizes.ts";
import { absolutePosition, anchorChainOf, anchorIdOf, childrenOf } from "../queries.ts";
import { mapRecords, without } from "./command-result.ts";

/**
 * Returns the item with a new parent (null for the top level) and the same absolute position. If that position is
 * unknown, the item is left for auto layout to place. In a collapsed group, it goes below the other members.
 */
export function reparentItem<Item extends DesignNode | Annotation>(
  design: Design,
  item: Item,
  parent: string | null,
): Item {
  const at = absolutePosition(design, item.id);
  const origin = parent === null ? zeroPoint : absolutePosition(design, parent);
  const moved: Item & { parent?: string; pinnedTo?: string; position?: Position } = { ...item };
  delete moved.parent;
  delete moved.pinnedTo;
  delete moved.position;
  if (parent !== null) moved.parent = parent;
  if (at !== null && origin !== null) moved.position = offsetBetween(origin, at);
  if (parent !== null && design.nodes.get(parent)?.collapsed === true) moved.position = belowMembers(design, parent);
  return moved;
}

/**
 * Removes the other nodes and annotations, but no connections. Items in a removed container move to the nearest remaining
 * ancestor, and arrows detach. An unpinned note joins the nearest one that it's drawn in.
 */
export function retainItems(design: Design, isRetained: (id: string) => boolean): Design {
  const nextParentOf = (id: string): string | null =>
    anchorChainOf(design, id).find((ancestor) => isRetained(ancestor) && !isPinnedOutside(design, id, ancestor)) ??
    null;
  const retain = <Item extends DesignNode | Annotation>(table: Table<Item>): Table<Item> =>
    mapRecords(without(table, new Set([...table.keys()].filter((id) => !isRetained(id)))), (item, id) =>
      isRetained(anchorIdOf(item) ?? id) ? item : reparentItem(design, item, nextParentOf(id)),
    );
  const annotations = mapRecords(design.annotations, (item) => detachArrowEnds(design, item, isRetained));
  return { ...design, nodes: retain(design.nodes), annotations: retain(annotations) };
}

function isPinnedOutside(design: Design, id: string, container: string): boolean {
  const note = design.annotations.get(id);
  const size = design.nodes.get(container)?.size;
  if (note?.pinnedTo === undefined || size === undefined) return false;
  const position = absolutePosition(design, id);
  const origin = absolutePosition(design, container);
  if (position === null || origin === null) return false;
  return !containsPoint({ ...origin, ...size }, centerOf({ ...position, ...annotationSize(note) }));
}

/** Returns a free position in a collapsed group. The group grows around it when it expands. */
export function belowMembers(design: Design, group: string): Position {
  const bottoms = childrenOf(design, group).map(
    ({ position, size = nodeSize }) => (position?.y ?? 0) + size.height + rowGap,
  );
  return { x: containerPadding.side, y: Math.max(containerPadding.top, ...bottoms) };
}
