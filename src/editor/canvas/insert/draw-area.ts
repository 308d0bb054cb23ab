import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { areaOf, centerOf, containsPoint } from "#src/core/design/geometry/box.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { describeItems } from "#src/editor/session/describe-items.ts";
import { type NodeChoice, pendingComponent } from "#src/editor/shared/components/node-creation.ts";
import { plainKind } from "#src/editor/shared/components/node-suggestions.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { isContainerKind } from "../canvas-store.ts";
import { outermost } from "../containers.ts";
import { addAnnotationAt, placeNode, placeNodeInBox } from "../placement/place-node.ts";

/** Minimum side of a dragged rectangle, in canvas units. Smaller rectangles get the default size. */
const minSide = 48;

/** Returns the IDs of the nodes whose center is inside a box. A container drawn there becomes their parent. */
export function findEnclosedNodes({ canvas, session }: CanvasTools, area: Box): readonly string[] {
  const { nodes } = session.getDesign();
  // Skip nodes that are larger than the box, because they surround it.
  return [...canvas.getState().boxes].flatMap(([id, box]) =>
    containsPoint(area, centerOf(box)) && areaOf(box) < areaOf(area) && nodes.has(id) ? [id] : [],
  );
}

/** Creates an item from a rectangle dragged with the active tool. A box that surrounds nodes becomes a boundary. */
export function drawArea(tools: CanvasTools, box: Box): void {
  const { design, tool } = tools.session.getState();
  const center = centerOf(box);
  const isLarge = Math.min(box.width, box.height) >= minSide;
  if (typeof tool !== "string" && "write" in tool) {
    addAnnotationAt(tools, tool.write, center, isLarge ? box : undefined);
    return;
  }
  const nodeSpec = pendingComponent(tool);
  if (nodeSpec === null) return;
  const inside = outermost(design, findEnclosedNodes(tools, box));
  const isAround = inside.length > 0 && nodeSpec.variant !== "ellipse" && nodeSpec.variant !== "diamond";
  const choice = isAround && nodeSpec.kind === plainKind ? { kind: "boundary" } : nodeSpec;
  const contents = isAround ? ` around ${describeItems(design, inside)}` : "";
  if (isDeliberateSize(choice, box)) placeNodeInBox(tools, choice, box, contents);
  else placeNode(tools, nodeSpec, center);
}

/** A component snaps to the default size if both sides are this close to it, in canvas units. */
const snapDistance = 16;

/** Returns false for a slip of the pointer, or a close outline of a default card. */
export function isDeliberateSize({ kind, variant }: NodeChoice, { width, height }: Size): boolean {
  if (isContainerKind(kind)) return Math.min(width, height) >= minSide;
  if (variant !== undefined) return Math.max(width, height) >= minSide / 2;
  const difference = Math.max(Math.abs(width - nodeSize.width), Math.abs(height - nodeSize.height));
  return Math.max(width, height) >= minSide && difference > snapDistance;
}
