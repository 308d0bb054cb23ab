import type { Box } from "#src/core/design/geometry/box.ts";
import { areaOf, centerOf, containsPoint } from "#src/core/design/geometry/box.ts";
import { describeItems } from "#src/editor/session/describe-items.ts";
import { pendingComponent } from "#src/editor/shared/components/node-creation.ts";
import { plainKind } from "#src/editor/shared/components/node-suggestions.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { isContainerKind } from "../canvas-store.ts";
import { outermost } from "../containers.ts";
import { addAnnotationAt, placeContainer, placeNode } from "../placement/place-node.ts";

/** Minimum side of a dragged rectangle, in canvas units. Smaller rectangles get the default size. */
const minSide = 48;

/** Returns the IDs of the nodes whose center is inside a box. A container drawn there becomes their parent. */
export function findEnclosedNodes({ canvas, session }: CanvasTools, area: Box): readonly string[] {
  const { nodes } = session.store.getState().design;
  // Skip nodes that are larger than the box, because they surround it.
  return [...canvas.getState().boxes].flatMap(([id, box]) =>
    containsPoint(area, centerOf(box)) && areaOf(box) < areaOf(area) && nodes.has(id) ? [id] : [],
  );
}

/**
 * Creates a frame or container from a rectangle dragged with the active tool. The plain box tool creates a boundary if
 * the rectangle surrounds nodes, and a centered node otherwise.
 */
export function drawArea(tools: CanvasTools, box: Box): void {
  const { design, tool } = tools.session.store.getState();
  const center = centerOf(box);
  const isLarge = Math.min(box.width, box.height) >= minSide;
  if (typeof tool !== "string" && "write" in tool) {
    addAnnotationAt(tools, tool.write, center, isLarge ? box : undefined);
    return;
  }
  const nodeSpec = pendingComponent(tool);
  if (nodeSpec === null) return;
  const inside = outermost(design, findEnclosedNodes(tools, box));
  const isContainer = isContainerKind(nodeSpec.kind) || (nodeSpec.kind === plainKind && inside.length > 0);
  if (!isContainer || !isLarge) {
    placeNode(tools, nodeSpec, center);
    return;
  }
  const container = nodeSpec.kind === plainKind ? { kind: "boundary" } : nodeSpec;
  placeContainer(tools, container, box, inside.length === 0 ? "" : ` around ${describeItems(design, inside)}`);
}
