import type { BoxesById } from "#src/core/design/geometry/box.ts";
import { descending, excluding, idsOf, minBy, unique } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { succeed, valueOrNull } from "#src/core/util/result.ts";
import type { Command, Design, DesignNode } from "../document.ts";
import { itemBoxesOf } from "../frame-contents.ts";
import { areaOf, type Box, centerOf, containsBox, containsPoint } from "../geometry/box.ts";
import { boundingBoxOf } from "../geometry/scene.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { containerPadding } from "../node-sizes.ts";
import { ancestorsOf, canvasItem, childrenOf, descendantsOf, positionIn } from "../queries.ts";
import { withRecord } from "./edit-record.ts";
import { addNode } from "./node-commands.ts";
import { reparentItem } from "./reparent-item.ts";
import { resizeContainer } from "./resize-container.ts";

interface ContainmentArgs {
  /**
   * IDs of the nodes and annotations that were added, moved, or resized. Any pinned note in this list gets unpinned.
   */
  readonly ids: readonly string[];
  readonly kinds: KindDirectory;
}

/** Puts each listed item in the smallest container that has its center. No other item changes its container. */
export const assignContainers: Command<ContainmentArgs> = (design, args) => succeed(reparentItems(design, args, []));

/**
 * Like `assignContainers`, but a listed container also adopts or releases the nodes that its border has passed since
 * `before`, and a container grows if a listed child crosses its border. Without `before`, the containers are new.
 */
export const updateContainment: Command<ContainmentArgs & { readonly before?: Design }> = (design, args) => {
  const { ids, before, kinds } = args;
  const crossed = findCrossedNodes(before, design, args);
  const next = reparentItems(design, args, crossed);
  const regrouped = crossed.filter((id) => next.nodes.get(id) !== design.nodes.get(id));
  const listed = ids.filter((id) => design.nodes.has(id));
  return succeed(growAncestors(next, [...regrouped, ...listed], kinds));
};

/** A container that already overlapped a node, as a duplicate overlaps the original's contents, doesn't cross it. */
function findCrossedNodes(before: Design | undefined, after: Design, { ids, kinds }: ContainmentArgs): string[] {
  const containers = ids.filter((id) => kinds.isContainer(after.nodes.get(id)?.kind ?? ""));
  if (containers.length === 0) return [];
  const oldBoxes = before && itemBoxesOf(before, kinds.isContainer);
  const boxes = itemBoxesOf(after, kinds.isContainer);
  const isCrossed = (id: string): boolean =>
    containers.some((container) => covers(oldBoxes, container, id) !== covers(boxes, container, id));
  return excluding([...after.nodes.keys()], ids).filter(isCrossed);
}

function covers(boxes: BoxesById | undefined, container: string, id: string): boolean {
  const area = boxes?.get(container);
  const box = boxes?.get(id);
  return area !== undefined && box !== undefined && containsPoint(area, centerOf(box));
}

function reparentItems(design: Design, { ids, kinds }: ContainmentArgs, otherNodes: readonly string[]): Design {
  const boxes = itemBoxesOf(design, kinds.isContainer);
  const selected = ids.filter((id) => design.nodes.has(id));
  const selectedIds = new Set(selected);
  let next = design;
  const displaced = new Set<string>();
  for (const id of [...selected, ...otherNodes]) {
    const node = next.nodes.get(id);
    const box = boxes.get(id);
    if (node === undefined || box === undefined) continue;
    const parentId = findContainerAt(next, boxes, kinds, id, box);
    if (parentId === (node.parent ?? null)) continue;
    // Reparent an unselected node only if it enters or leaves a selected container.
    if (!selectedIds.has(id) && !selectedIds.has(parentId ?? "") && !selectedIds.has(node.parent ?? "")) continue;
    // A card that's dropped on a component must not swallow it.
    if (!selectedIds.has(id) && next.nodes.get(parentId ?? "")?.collapsed === true) continue;
    // Groups can affect metrics, so rearranging a view never changes them. The node's group grows instead.
    const isRearranging = [id, parentId ?? id].every((other) => design.shown?.main.nodes.has(other));
    if (isRearranging) displaced.add(id);
    else next = withRecord(next, "nodes", reparentItem(next, node, parentId));
  }
  const annotations = new Map(next.annotations);
  for (const id of ids) {
    const annotation = annotations.get(id);
    const box = boxes.get(id);
    if (annotation === undefined || box === undefined) continue;
    const parentId = findContainerAt(next, boxes, kinds, id, box);
    const isUnpinned = annotation.pinnedTo === undefined;
    if (!isUnpinned || parentId !== (annotation.parent ?? null))
      annotations.set(id, reparentItem(next, annotation, parentId));
  }
  return growAncestors({ ...next, annotations }, [...displaced], kinds);
}

/** Adds a node. A container adopts the nodes and annotations that it covers. */
export const addNodeAndAdopt: Command<{ readonly node: DesignNode; readonly kinds: KindDirectory }> = (
  design,
  { node, kinds },
) => {
  const added = addNode(design, { node, kinds });
  if (!added.ok || !kinds.isContainer(node.kind)) return added;
  const boxes = itemBoxesOf(added.value, kinds.isContainer);
  const area = boxes.get(node.id);
  const enclosed = [...design.annotations.values()].filter(({ id, pinnedTo }) => {
    const box = boxes.get(id);
    return pinnedTo === undefined && area && box && containsBox(area, box);
  });
  return updateContainment(added.value, { ids: idsOf([node, ...enclosed]), kinds });
};

type ResizeArgs = Parameters<typeof resizeContainer>[1];

/** Resizes a container, adopts the nodes that it now covers, and releases the rest. */
export const resizeAndAdopt: Command<ResizeArgs & { readonly kinds: KindDirectory }> = (design, { kinds, ...args }) => {
  const result = resizeContainer(design, args);
  return result.ok ? updateContainment(result.value, { ids: [args.id], before: design, kinds }) : result;
};

function findContainerAt(design: Design, boxes: BoxesById, kinds: KindDirectory, id: string, box: Box): string | null {
  const center = centerOf(box);
  const inside = new Set([id, ...descendantsOf(design, id)]);
  const isArea = kinds.isContainer(design.nodes.get(id)?.kind ?? "") || design.annotations.get(id)?.type === "frame";
  const canContain = ({ id: other, kind, collapsed }: DesignNode) => {
    if (collapsed === true && (isArea || !design.nodes.has(id))) return false;
    const area = boxes.get(other);
    // A container can nest only in a larger one, so two overlapping containers can't contain each other.
    const isLargeEnough = area !== undefined && (!isArea || areaOf(area) > areaOf(box));
    return isLargeEnough && !inside.has(other) && kinds.isContainer(kind) && containsPoint(area, center);
  };
  // If two containers have the same size, the item stays in its own.
  const own = design.nodes.get(canvasItem(design, id)?.parent ?? "");
  const candidates = [...(own ? [own] : []), ...design.nodes.values()].filter(canContain);
  return minBy(candidates, (item) => areaOf(required(boxes.get(item.id), "the container's box")))?.id ?? null;
}

/** Grows containers to enclose their children, innermost first. Never shrinks a container. */
export function growAncestors(design: Design, ids: readonly string[], kinds: KindDirectory): Design {
  const ancestors = unique(ids.flatMap((id) => ancestorsOf(design, id)));
  const innerFirst = ancestors.sort(descending((item) => ancestorsOf(design, item).length));
  return innerFirst.reduce((next, id) => growToFitChildren(next, id, kinds), design);
}

function growToFitChildren(design: Design, id: string, kinds: KindDirectory): Design {
  const boxes = itemBoxesOf(design, kinds.isContainer);
  const containerBox = boxes.get(id);
  const inside = childrenOf(design, id).flatMap((child) => boxes.get(child.id) ?? []);
  if (containerBox === undefined) return design;
  const overflowing = inside.filter((box) => !containsBox(containerBox, box));
  if (overflowing.length === 0) return design;
  return setContainerBounds(design, id, boundingBoxOf([containerBox, ...overflowing.map(withContainerPadding)]));
}

/** Height of a container's title bar. It's less than the row gap, so a new container doesn't overlap the row above. */
const titleHeight = 34;

export function withContainerPadding({ x, y, width, height }: Box): Box {
  const { side, bottom } = containerPadding;
  const top = titleHeight;
  return { x: x - side, y: y - top, width: width + 2 * side, height: height + top + bottom };
}

/** Sets a container's absolute bounds and preserves the absolute positions of its contents. */
function setContainerBounds(design: Design, id: string, { x, y, width, height }: Box): Design {
  const position = positionIn(design, design.nodes.get(id)?.parent, { x, y });
  return valueOrNull(resizeContainer(design, { id, size: { width, height }, position })) ?? design;
}
