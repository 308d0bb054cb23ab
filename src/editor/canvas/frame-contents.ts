import type { NodeChange } from "@xyflow/react";
import type { Design } from "#src/core/design/document.ts";
import { itemsInFrame } from "#src/core/design/frame-contents.ts";
import { type BoxesById, offsetBetween, translate } from "#src/core/design/geometry/box.ts";
import { isLocked } from "#src/core/design/queries.ts";
import { excluding, findById } from "#src/core/util/collections.ts";
import { outermost } from "./containers.ts";
import type { FlowNode } from "./react-flow-nodes.ts";

/** Returns the items that move with a frame annotation. Locked items stay in place. */
export function findFrameContents(design: Design, boxes: BoxesById, frame: string): readonly string[] {
  return outermost(design, itemsInFrame(design, boxes, frame)).filter((id) => !isLocked(design, id));
}

/** Returns the contents of all dragged frames, without duplicates or items that are dragged directly. */
export function findDraggedFrameContents(
  design: Design,
  boxes: BoxesById,
  dragged: readonly string[],
): readonly string[] {
  const inside = dragged.flatMap((id) => findFrameContents(design, boxes, id));
  return excluding(outermost(design, [...dragged, ...inside]), dragged);
}

/** Returns position changes that move frame contents by the same offset as the dragged items. */
export function moveFrameContents(
  changes: readonly NodeChange<FlowNode>[],
  contentIds: readonly string[],
  nodes: readonly FlowNode[],
): readonly NodeChange<FlowNode>[] {
  const moves = changes.filter((change) => change.type === "position");
  const [lead] = moves;
  const before = findById(nodes, lead?.id)?.position;
  const to = lead?.position;
  if (contentIds.length === 0 || to === undefined || before === undefined) return [];
  const offset = offsetBetween(before, to);
  return nodes.flatMap(({ id, position }): NodeChange<FlowNode>[] => {
    if (!contentIds.includes(id) || moves.some((move) => move.id === id)) return [];
    return [{ type: "position", id, position: translate(position, offset), dragging: true }];
  });
}
