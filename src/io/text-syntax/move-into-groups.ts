import { catalog, kindDirectory } from "#library/catalog.ts";
import { zoneAndRegion } from "#src/analysis/compile/resolve/network-distance.ts";
import { runsInZones, zoneCountOf } from "#src/analysis/compile/resolve/zone-placement.ts";
import { withContainerPadding } from "#src/core/design/commands/update-containment.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { type Box, offsetBetween, overlaps } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf, sceneOf } from "#src/core/design/geometry/scene.ts";
import { minContainerWidth } from "#src/core/design/geometry/shown-size.ts";
import { emptyContainerSize } from "#src/core/design/node-sizes.ts";
import { descendantsOf } from "#src/core/design/queries.ts";
import { appendTo, idsOf, lookUpAll } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { Draft } from "./design-draft.ts";

/**
 * Moves existing components into a group if the text lists them in that group's braces. A new group is drawn around
 * their current positions if nothing else is in that area. Otherwise, they're repositioned like new components. Returns
 * the IDs that still need a position.
 */
export function moveIntoGroups(draft: Draft, added: ReadonlySet<string>): ReadonlySet<string> {
  const { before, nodes } = draft;
  const unplaced = new Set(added);
  const movedByParent = Map.groupBy(findMovedNodes([...nodes.values()], before), ({ parent = "" }) => parent);
  if (movedByParent.size === 0) return added;
  const { nodeBoxes, containers, annotations } = sceneOf(before, kindDirectory.isContainer);
  const boxes = new Map<string, Box>([
    ...nodeBoxes,
    ...containers.map(({ id, box }) => [id, box] as const),
    ...annotations.flatMap(({ annotation, box }) =>
      annotation.type === "frame" ? [] : [[annotation.id, box] as const],
    ),
  ]);

  for (const [parentId, moved] of movedByParent) {
    const ids = idsOf(moved);
    const container = nodes.get(parentId);
    const inside = new Set(ids.flatMap((id) => [id, ...descendantsOf(before, id)]));
    const isPinnedInside = (id: string) => inside.has(before.annotations.get(id)?.pinnedTo ?? "");
    const pinned = [...boxes.keys()].filter(isPinnedInside);
    const padded = withContainerPadding(boundingBoxOf(lookUpAll(boxes, [...ids, ...pinned])));
    const minWidth = container === undefined ? 0 : minContainerWidth(container);
    const hasLongTitle = minWidth > Math.max(padded.width, emptyContainerSize.width);
    const groupBounds = hasLongTitle ? { ...padded, width: minWidth } : padded;
    const isFree = [...boxes].every(([id, box]) => inside.has(id) || isPinnedInside(id) || !overlaps(box, groupBounds));
    const wrapsInPlace = container !== undefined && added.has(parentId) && container.parent === undefined && isFree;
    if (wrapsInPlace) {
      const { x, y, width, height } = groupBounds;
      nodes.set(parentId, { ...container, position: { x, y }, size: { width, height } });
      unplaced.delete(parentId);
    }
    for (const node of lookUpAll(nodes, ids)) {
      const { id } = node;
      const box = boxes.get(id);
      const { position: _, ...unpositioned } = node;
      if (wrapsInPlace && box !== undefined)
        nodes.set(id, { ...unpositioned, position: offsetBetween(groupBounds, box) });
      else {
        nodes.set(id, unpositioned);
        unplaced.add(id);
      }
    }
  }
  return unplaced;
}

/** Returns the existing components that move into a group. */
export function findMovedNodes(nodes: readonly DesignNode[], design: Design): readonly DesignNode[] {
  return nodes.filter(({ id, parent }) => {
    const existing = design.nodes.get(id);
    return existing !== undefined && parent !== undefined && existing.parent !== parent;
  });
}

function isZonal(node: DesignNode): boolean {
  const [kind, rawSettings] = [catalog.get(node.kind), node.settings];
  if (kind === undefined) return false;
  return runsInZones({
    node,
    kind,
    rawSettings,
    settings: kind.resolve(rawSettings),
    serving: kind.serving(rawSettings),
  });
}

/**
 * Puts new components in the region of their existing neighbors, if they all share one that has a zone count. Outside
 * it, their calls would have no cross-zone latency or transfer cost.
 */
export function joinNeighborsRegion({ before, nodes, edges, design }: Draft, added: ReadonlySet<string>): void {
  if (![...before.nodes.values()].some(({ kind }) => kind === "region")) return;
  const neighbors = new Map<string, string[]>();
  for (const { source, target } of edges.values()) {
    appendTo(neighbors, source, target);
    appendTo(neighbors, target, source);
  }
  const loose = new Set([...added].filter((id) => nodes.get(id)?.parent === undefined));
  for (const node of lookUpAll(nodes, [...loose]).filter(isZonal)) {
    const reached = reachableFrom([node.id], (id) => (loose.has(id) ? (neighbors.get(id) ?? []) : []));
    const placed = [...reached].flatMap((id) => (loose.has(id) ? [] : (nodes.get(id) ?? [])));
    // Clients and third parties are usually outside every region, so they don't count.
    const regions = new Set(placed.flatMap((each) => zoneAndRegion(design, each).region ?? (isZonal(each) ? "" : [])));
    const region = regions.size === 1 ? before.nodes.get([...regions][0] ?? "") : undefined;
    if (region !== undefined && zoneCountOf(design, region) !== null)
      nodes.set(node.id, { ...node, parent: region.id });
  }
}
