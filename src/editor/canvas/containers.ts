import type { Design, Position } from "#src/core/design/document.ts";
import { type BoxesById, containsPoint } from "#src/core/design/geometry/box.ts";
import type { CollapsedView } from "#src/core/design/geometry/collapsed-view.ts";
import type { IsContainer } from "#src/core/design/kind-directory.ts";
import { ancestorsOf, anchorChainOf } from "#src/core/design/queries.ts";

/**
 * Returns the innermost expanded container at a point, ignoring `excluded` and their descendants. Returns null for the top
 * level.
 */
export function containerAt(
  design: Design,
  boxes: BoxesById,
  isContainer: IsContainer,
  point: Position,
  excluded: Iterable<string> = [],
): string | null {
  const excludedIds = new Set(excluded);
  let found: string | null = null;
  let deepest = -1;
  for (const node of design.nodes.values()) {
    if (!isContainer(node.kind) || node.collapsed === true) continue;
    const box = boxes.get(node.id);
    if (box === undefined || !containsPoint(box, point)) continue;
    const ancestors = ancestorsOf(design, node.id);
    if (excludedIds.has(node.id) || ancestors.some((id) => excludedIds.has(id))) continue;
    const depth = ancestors.length;
    // If two containers at the same depth overlap, the later one is on top.
    if (depth >= deepest) {
      found = node.id;
      deepest = depth;
    }
  }
  return found;
}

export function collapsedGroupAt({ members }: CollapsedView, boxes: BoxesById, point: Position): string | null {
  for (const id of members.keys()) {
    const box = boxes.get(id);
    if (box !== undefined && containsPoint(box, point)) return id;
  }
  return null;
}

/** Returns the IDs together with all of their descendant nodes and notes. */
export function withDescendants(design: Design, ids: Iterable<string>): ReadonlySet<string> {
  const idSet = new Set(ids);
  const descendants = [...design.nodes.keys(), ...design.annotations.keys()].filter((id) =>
    anchorChainOf(design, id).some((ancestorId) => idSet.has(ancestorId)),
  );
  return new Set([...idSet, ...descendants]);
}

/** Filters out IDs that are descendants of another ID in the list. */
export function outermost(design: Design, ids: Iterable<string>): string[] {
  const idSet = new Set(ids);
  return [...idSet].filter((id) => !anchorChainOf(design, id).some((ancestorId) => idSet.has(ancestorId)));
}
