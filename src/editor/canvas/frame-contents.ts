import type { NodeChange } from "@xyflow/react";
import type { Design } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { outermost } from "./containers.ts";
import type { FlowNode } from "./react-flow-nodes.ts";

/**
 * Returns the items that move with a frame annotation. Frames have no children, so this is computed from positions each
 * time.
 */
export function findFrameContents(design: Design, boxes: ReadonlyMap<string, Box>, frame: string): readonly string[] {
  const area = boxes.get(frame);
  if (area === undefined || design.annotations.get(frame)?.type !== "frame") return [];
  const inside = [...boxes].flatMap(([id, { x, y, width, height }]) => {
    const [offsetX, offsetY] = [x + width / 2 - area.x, y + height / 2 - area.y];
    const isInside = offsetX >= 0 && offsetX <= area.width && offsetY >= 0 && offsetY <= area.height;
    const isSmaller = width * height < area.width * area.height;
    // Skip pinned notes, which move with their node.
    const isPinned = design.annotations.get(id)?.pinnedTo !== undefined;
    return isInside && isSmaller && !isPinned && id !== frame ? [id] : [];
  });
  return outermost(design, inside);
}

/** Returns the contents of all dragged frames, without duplicates or items that are dragged directly. */
export function findDraggedFrameContents(
  design: Design,
  boxes: ReadonlyMap<string, Box>,
  dragged: readonly string[],
): readonly string[] {
  const inside = dragged.flatMap((id) => findFrameContents(design, boxes, id));
  return outermost(design, [...dragged, ...inside]).filter((id) => !dragged.includes(id));
}

/** Returns position changes that move frame contents by the same offset as the dragged items. */
export function moveFrameContents(
  changes: readonly NodeChange<FlowNode>[],
  contentIds: readonly string[],
  nodes: readonly FlowNode[],
): readonly NodeChange<FlowNode>[] {
  const moves = changes.flatMap((change) => (change.type === "position" ? [change] : []));
  const [lead] = moves;
  const before = nodes.find(({ id }) => id === lead?.id)?.position;
  const to = lead?.position;
  if (contentIds.length === 0 || to === undefined || before === undefined) return [];
  return nodes.flatMap(({ id, position: { x, y } }): NodeChange<FlowNode>[] => {
    if (!contentIds.includes(id) || moves.some((move) => move.id === id)) return [];
    return [{ type: "position", id, position: { x: x + to.x - before.x, y: y + to.y - before.y }, dragging: true }];
  });
}
