import { indexById, lookUpAll, mapValues } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { omit } from "./commands/command-result.ts";
import { moveNodes } from "./commands/move-nodes.ts";
import type { Annotation, Command, Design, DesignEdge } from "./document.ts";
import { edgesAmong } from "./fragment.ts";
import { itemBoxesOf } from "./frame-contents.ts";
import { type Box, offsetBetween, roundPoint, translate, zeroPoint } from "./geometry/box.ts";
import { collapsedViewOf } from "./geometry/collapsed-view.ts";
import { boundingBoxOf } from "./geometry/scene.ts";
import type { IsContainer } from "./kind-directory.ts";
import { countOverlaps } from "./layout/count-overlaps.ts";
import { findClearSpot } from "./layout/find-clear-spot.ts";
import type { Placement } from "./layout/grid-layout.ts";
import { attachedIdsOf } from "./layout/place-notes.ts";
import { subtreesOf } from "./layout/placement-draft.ts";
import { withAnnotationsMoved } from "./layout-annotations.ts";
import { growContainers } from "./place-new-nodes.ts";
import { placementBetween, withPlacements } from "./placements.ts";
import { absolutePosition, ancestorsOf } from "./queries.ts";
import { edgeLayoutKeys } from "./views/view.ts";

/**
 * Lays out the selection, or else the whole design. Returns null if nothing moves.
 * @param layOut receives sibling nodes with their members and pinned annotations, at their current positions
 */
export async function computeAutoLayout(
  design: Design,
  selected: ReadonlySet<string>,
  isContainer: IsContainer,
  layOut: (subgraph: Design) => Promise<Placement>,
): Promise<Placement | null> {
  let current = design;
  // Nodes in different containers get separate layouts, so that each stays in its container.
  for (const roots of Map.groupBy(
    rootsOf(design, selected, isContainer),
    (id) => design.nodes.get(id)?.parent,
  ).values()) {
    const laidOut = withPlacements(current, await layOut(subgraphOf(current, roots)));
    current = withCornerRestored(current, laidOut, roots, isContainer);
    current = withPlacements(current, growContainers(current, roots, isContainer));
  }
  const { positions, sizes } = placementBetween(design, current);
  if (positions.size + sizes.size === 0) return null;
  const edges = mapValues(current.edges, unpinned);
  return placementBetween(design, withAnnotationsMoved(design, { ...current, edges }, isContainer));
}

/** Applies a layout, and resets the manual routing of each connection and arrow that has an end that moved. */
export const applyLayout: Command<Placement> = (design, placement) => {
  const next = withPlacements(design, placement);
  const hasMoved = (id: string): boolean => !sameJson(absolutePosition(design, id), absolutePosition(next, id));
  const edges = mapValues(design.edges, (edge) => ([edge.source, edge.target].some(hasMoved) ? unpinned(edge) : edge));
  const annotations = mapValues(design.annotations, (item) =>
    attachedIdsOf(item).some(hasMoved) ? unpinned(item) : item,
  );
  return moveNodes({ ...design, edges, annotations }, placement);
};

function unpinned<Line extends DesignEdge | Annotation>(line: Line): Line {
  const copy = { ...line };
  for (const key of edgeLayoutKeys) Reflect.deleteProperty(copy, key);
  return sameJson(copy, line) ? line : copy;
}

/** A layout is rated by its automatic elbow routes, whatever the connections' styles. */
function subgraphOf(design: Design, roots: readonly string[]): Design {
  const { nodes } = subtreesOf(design, lookUpAll(design.nodes, roots));
  const edges = edgesAmong(design, new Set(nodes.keys())).map((edge) => omit(unpinned(edge), "line"));
  const pinned = [...design.annotations.values()].filter(({ pinnedTo = "" }) => nodes.has(pinnedTo));
  return { ...design, nodes, edges: indexById(edges), annotations: indexById(pinned) };
}

/** Moves laid-out siblings, as a block, back to their top left corner, or else clear of the items that stay. */
function withCornerRestored(before: Design, after: Design, roots: readonly string[], isContainer: IsContainer): Design {
  const [oldBoxes, newBoxes] = [itemBoxesOf(before, isContainer), itemBoxesOf(after, isContainer)];
  const nodes = lookUpAll(after.nodes, roots);
  const parent = nodes[0]?.parent;
  const fixed = [
    ...[...after.nodes.values()].filter((node) => node.parent === parent && !roots.includes(node.id)),
    ...[...after.annotations.values()].filter(({ locked, type, pinnedTo }) => locked && type !== "frame" && !pinnedTo),
  ].flatMap(({ id }) => oldBoxes.get(id) ?? []);
  const boxes = lookUpAll(newBoxes, roots);
  const block = boundingBoxOf(boxes);
  const { x, y } = boundingBoxOf(lookUpAll(oldBoxes, roots));
  const home = { ...block, x, y };
  const isClear = boxes.every(
    (box) => !countOverlaps({ ...box, ...translate(box, offsetBetween(block, home)) }, fixed),
  );
  // A container grows only right and down.
  const costOf = (spot: Box): number => (parent !== undefined && (spot.x < x || spot.y < y) ? Number.MAX_VALUE : 0);
  // Whole units prevent rounding errors from counting as a move on the next run.
  const shift = roundPoint(offsetBetween(block, isClear ? home : findClearSpot(home, fixed, costOf)));
  const positions = new Map(nodes.map(({ id, position = zeroPoint }) => [id, translate(position, shift)]));
  return withPlacements(after, { positions });
}

/**
 * Returns the outermost nodes to lay out: the selection, the members of one selected container, or else all
 * nodes. Locked nodes stay fixed.
 */
function rootsOf(design: Design, selected: ReadonlySet<string>, isContainer: IsContainer): readonly string[] {
  const shown = collapsedViewOf(design).design.nodes;
  const chosen = [...selected].filter(
    (id) => shown.has(id) && !ancestorsOf(design, id).some((ancestor) => selected.has(ancestor)),
  );
  const [only = ""] = chosen;
  const { kind = "", collapsed = false } = design.nodes.get(only) ?? {};
  const isOneContainer = chosen.length === 1 && isContainer(kind) && !collapsed;
  const isUnlocked = (id: string) => design.nodes.get(id)?.locked !== true;
  if (chosen.length > 1) return chosen.filter(isUnlocked);
  const level = isOneContainer ? only : undefined;
  return [...design.nodes.values()].flatMap(({ id, parent }) => (parent === level && isUnlocked(id) ? [id] : []));
}
