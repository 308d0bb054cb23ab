import type { NodeChange } from "@xyflow/react";
import type { Position } from "#src/core/design/document.ts";
import { type BoxesById, offsetBetween, translate, zeroPoint } from "#src/core/design/geometry/box.ts";
import { findById } from "#src/core/util/collections.ts";
import { align, type Guide } from "./alignment.ts";
import type { FlowNode } from "./react-flow-nodes.ts";

/** Snapping ignores neighbors beyond this distance, in canvas units. */
const searchRange = 1600;
const snapDistance = 5;

interface SnapContext {
  readonly nodes: readonly FlowNode[];
  readonly boxes: BoxesById;
  readonly guides: readonly Guide[];
}

/**
 * Shifts all moves by one offset, so that the first moved item snaps to a stationary item of the same type or to the
 * grid.
 */
export function snapMoves(
  changes: readonly NodeChange<FlowNode>[],
  { nodes, boxes, guides: currentGuides }: SnapContext,
  isStationary: (id: string) => boolean,
): { readonly changes: readonly NodeChange<FlowNode>[]; readonly guides: readonly Guide[] } {
  const first = changes.find((change) => change.type === "position");
  const node = findById(nodes, first?.id);
  const box = boxes.get(first?.id ?? "");
  if (first?.position === undefined || node === undefined || box === undefined)
    return { changes, guides: currentGuides };
  const parent = boxes.get(node.parentId ?? "");
  const proposed = { ...box, ...translate(first.position, parent ?? zeroPoint) };
  const others = nodes.flatMap(({ id, type }) => {
    const other = type === node.type && isStationary(id) ? boxes.get(id) : undefined;
    const isNear =
      other !== undefined &&
      Math.abs(other.x - proposed.x) < searchRange &&
      Math.abs(other.y - proposed.y) < searchRange;
    return isNear ? [other] : [];
  });
  const { shift, guides } = align(proposed, others, snapDistance);
  return {
    changes: offsetMoves(changes, shift),
    guides: guides.length + currentGuides.length === 0 ? currentGuides : guides,
  };
}

export function offsetMoves(
  changes: readonly NodeChange<FlowNode>[],
  offset: Position,
): readonly NodeChange<FlowNode>[] {
  return changes.map((change) =>
    change.type === "position" && change.position !== undefined
      ? { ...change, position: translate(change.position, offset) }
      : change,
  );
}

/** Keeps a drag on the axis along which it has moved farther. `origins` has the nodes as they were before the drag. */
export function lockToAxis(
  changes: readonly NodeChange<FlowNode>[],
  origins: ReadonlyMap<string, Pick<FlowNode, "position">>,
): readonly NodeChange<FlowNode>[] {
  const first = changes.find((change) => change.type === "position");
  const origin = first && origins.get(first.id);
  if (first?.position === undefined || origin === undefined) return changes;
  const { x, y } = offsetBetween(first.position, origin.position);
  return offsetMoves(changes, Math.abs(x) < Math.abs(y) ? { x, y: 0 } : { x: 0, y });
}
