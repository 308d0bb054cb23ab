import { kindDirectory } from "#library/catalog.ts";
import { minSizeOf } from "#src/analysis/editing/drawing/resize-item.ts";
import type { ComponentChoice } from "#src/core/component-api/component-search.ts";
import { annotationLabels } from "#src/core/design/annotations.ts";
import { addAnnotation } from "#src/core/design/commands/annotation-commands.ts";
import { belowMembers } from "#src/core/design/commands/reparent-item.ts";
import { addNodeAndAdopt } from "#src/core/design/commands/update-containment.ts";
import type { Annotation, DesignNode, Position } from "#src/core/design/document.ts";
import { defaultAnnotationSize } from "#src/core/design/geometry/annotation-text.ts";
import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { boxAround, centerOf, offsetBetween, topLeftOf, zeroPoint } from "#src/core/design/geometry/box.ts";
import { nextId } from "#src/core/design/ids.ts";
import { recordName } from "#src/core/design/names.ts";
import { numberingOriginals } from "#src/editor/session/number-originals.ts";
import {
  addConnectedNode,
  createNode,
  initialNodeSize,
  pendingComponent,
} from "#src/editor/shared/components/node-creation.ts";
import { gridStep } from "../alignment.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { nameOf } from "../canvas-store.ts";
import { collapsedGroupAt } from "../containers.ts";
import { type Direction, findFreePositionNextTo } from "../directional-navigation.ts";
import { focusItem } from "../focus.ts";
import { boundsOfItems, revealWithDiagram } from "../reveal-items.ts";
import { toStored } from "../shards/canvas-stretch.ts";
import { startEditing } from "../text/start-editing.ts";
import { dropLocationAt, findFreeCenter, findSpaceForText, getObstacleBoxes } from "./drop-positions.ts";

/** Adds and selects a node centered on a point (canvas units), inside the container at that point. */
export function placeNode(tools: CanvasTools, nodeSpec: ComponentChoice, center: Position): void {
  const design = tools.session.getDiagram();
  const size = initialNodeSize(design, nodeSpec);
  const topLeft = topLeftOf(center, size);
  const { groups, boxes } = tools.canvas.getState();
  const card = collapsedGroupAt(groups, boxes, center);
  const node =
    card === null
      ? createNodeAt(tools, nodeSpec, { ...snapToGrid(topLeft), ...size })
      : createNode(design, nodeSpec, belowMembers(design, card), card);
  addAndRename(tools, `Add ${recordName(node)}`, node);
}

/** Adds a node that fills a box. A container encloses the items in it, which `contents` describes for the undo label. */
export function placeNodeInBox(tools: CanvasTools, nodeSpec: ComponentChoice, box: Box, contents: string): void {
  const node = createNodeAt(tools, nodeSpec, { ...box, ...snapToGrid(box) });
  // Snap the size instead of the far corner, so that a square stays square.
  const { x: width, y: height } = snapToGrid({ x: box.width, y: box.height });
  const min = minSizeOf(node);
  const size = { width: Math.max(width, min.width), height: Math.max(height, min.height) };
  addAndRename(tools, `Add ${recordName(node)}${contents}`, { ...node, size });
}

/** Creates a node whose parent is the container under the box's center. */
function createNodeAt(tools: CanvasTools, nodeSpec: ComponentChoice, box: Box): DesignNode {
  const design = tools.session.getDiagram();
  const parent = dropLocationAt(tools, centerOf(box)).container;
  return createNode(design, nodeSpec, storedPosition(tools.canvas, parent, box), parent);
}

function addAndRename(tools: CanvasTools, label: string, node: DesignNode): void {
  const { session } = tools;
  if (!session.runOrNotify(label, numberingOriginals(addNodeAndAdopt), { node, kinds: kindDirectory })) return;
  releaseTool(tools);
  session.select([node.id], []);
  startEditing(tools, node.id);
}

/** Adds a node at the viewport center, or at the nearest free position. */
export function placeNodeInView(tools: CanvasTools, nodeSpec: ComponentChoice): void {
  placeNode(tools, nodeSpec, findFreeCenter(tools, initialNodeSize(tools.session.getDiagram(), nodeSpec)));
}

/** Uses the active tool without a pointer. */
export function applyToolInView(tools: CanvasTools): void {
  const { tool } = tools.session.getState();
  const nodeSpec = pendingComponent(tool);
  if (nodeSpec !== null) placeNodeInView(tools, nodeSpec);
  else if (typeof tool !== "string" && "write" in tool) addAnnotationInView(tools, tool.write);
}

/** Position of a new downstream node: a direction from its caller, or an explicit center point. */
export type NextPlacement = Direction | { readonly center: Position };

/** Creates and positions a node downstream of `from`. Returns null if `from` no longer exists. */
export function createConnectedNode(
  tools: CanvasTools,
  from: string,
  nodeSpec: ComponentChoice,
  placement: NextPlacement,
  name?: string,
): DesignNode | null {
  const { canvas, session } = tools;
  const design = session.getDiagram();
  const box = canvas.getState().boxes.get(from);
  if (box === undefined) return null;
  const size = initialNodeSize(design, nodeSpec);
  const topLeft =
    typeof placement === "string"
      ? // Align with the caller, even if the caller is off the grid.
        findFreePositionNextTo(getObstacleBoxes(tools), box, placement, size)
      : snapToGrid(topLeftOf(placement.center, size));
  const { container: parent } = dropLocationAt(tools, centerOf({ ...size, ...topLeft }));
  const node = createNode(design, nodeSpec, storedPosition(canvas, parent, { ...topLeft, ...size }), parent);
  return name === undefined ? node : { ...node, name };
}

/** Adds a node and an edge to it as one undo step. Starts renaming the node unless a name is given. */
export function placeConnectedNode(
  tools: CanvasTools,
  from: string,
  nodeSpec: ComponentChoice,
  placement: NextPlacement,
  name?: string,
): void {
  const { session } = tools;
  const node = createConnectedNode(tools, from, nodeSpec, placement, name);
  if (node === null) return;
  const design = session.getDiagram();
  const label = `Add ${recordName(node)} after ${nameOf(design, from)}`;
  if (!session.runOrNotify(label, numberingOriginals(addConnectedNode), { node, source: from })) return;
  session.select([node.id], []);
  const box = boundsOfItems(tools, [node.id]);
  if (box !== null && typeof placement === "string") revealWithDiagram(tools, box, true);
  if (name === undefined) startEditing(tools, node.id);
  else revealAndFocus(tools, node.id);
}

type TextAnnotationType = "note" | "text" | "frame";

/**
 * Adds a note, text, or frame at a point and starts editing it. Text starts at the point; the others are centered on
 * it.
 */
export function addAnnotationAt(
  tools: CanvasTools,
  type: TextAnnotationType,
  point: Position,
  requestedSize?: Size,
): void {
  const { width, height } = requestedSize ?? defaultAnnotationSize[type];
  const size = { width: Math.round(width), height: Math.round(height) };
  const center = type === "text" ? { x: point.x + size.width / 2 - 4, y: point.y } : point;
  addAndEditText(tools, type, size, center);
}

/** Adds an annotation by keyboard, next to the selection or in free space. A frame is centered in the viewport. */
function addAnnotationInView(tools: CanvasTools, type: TextAnnotationType): void {
  const size = defaultAnnotationSize[type];
  const selectionBounds = boundsOfItems(tools, tools.session.getState().selectedNodes);
  const topLeft =
    selectionBounds === null ? null : findFreePositionNextTo(getObstacleBoxes(tools), selectionBounds, "down", size);
  const center =
    type === "frame"
      ? tools.view.center()
      : topLeft === null
        ? findSpaceForText(tools, size)
        : centerOf({ ...size, ...topLeft });
  addAndEditText(tools, type, size, center);
}

function addAndEditText(tools: CanvasTools, type: TextAnnotationType, size: Size, center: Position): void {
  const id = addTextAnnotation(
    tools,
    `Add ${type}`,
    { type, size, ...(type === "text" && { textSize: "medium" }) },
    center,
  );
  if (id === null) return;
  releaseTool(tools);
  startEditing(tools, id);
}

/** Switches back to the select tool unless the tool is locked. */
function releaseTool({ canvas, session }: CanvasTools): void {
  if (!canvas.getState().isToolLocked) session.setTool("select");
}

/** Returns the ID and geometry of a new annotation centered on a point, inside the container at that point. */
export function positionAnnotation(
  { session, canvas }: Pick<CanvasTools, "session" | "canvas">,
  type: Annotation["type"],
  size: Size,
  center: Position,
): Required<Pick<Annotation, "id" | "position" | "size">> & Pick<Annotation, "parent"> {
  const { container } = dropLocationAt({ session, canvas }, center);
  const topLeft = snapToGrid(topLeftOf(center, size));
  return {
    // The ID prefix for images is hard-coded instead of following the UI label, because IDs are stored in files.
    id: nextId(session.getDiagram(), type === "image" ? "picture" : annotationLabels[type]),
    size,
    position: storedPosition(canvas, container, { ...topLeft, ...size }),
    ...(container === null ? {} : { parent: container }),
  };
}

/** Adds and selects an annotation centered on a point. Returns its ID, or null if the edit is rejected. */
export function addTextAnnotation(
  { session, canvas }: CanvasTools,
  label: string,
  content: Pick<Annotation, "type" | "text" | "textSize"> & Required<Pick<Annotation, "size">>,
  center: Position,
): string | null {
  const geometry = positionAnnotation({ session, canvas }, content.type, content.size, center);
  const annotation: Annotation = { ...content, ...(content.type === "note" && { colour: "yellow" }), ...geometry };
  const { id } = geometry;
  // Use the ID as the merge key so that `InlineTextEditor` adds the initial text to the same undo step.
  if (!session.runOrNotify(label, addAnnotation, { annotation, kinds: kindDirectory }, id)) return null;
  session.select([id], []);
  return id;
}

function revealAndFocus({ canvas, view }: CanvasTools, id: string): void {
  const box = canvas.getState().boxes.get(id);
  if (box !== undefined) view.reveal(box);
  focusItem(id);
}

/** Returns the position to store, relative to its container, for an item that's displayed in `box`. */
function storedPosition(canvas: CanvasTools["canvas"], parent: string | null, box: Box): Position {
  const { boxes, expansion } = canvas.getState();
  const container = boxes.get(parent ?? "");
  const origin = container === undefined ? zeroPoint : toStored(expansion?.stretch, container);
  return offsetBetween(
    origin,
    expansion ? snapToGrid(boxAround(toStored(expansion.stretch, centerOf(box)), box)) : box,
  );
}

function snapToGrid({ x, y }: Position): Position {
  return { x: Math.round(x / gridStep) * gridStep, y: Math.round(y / gridStep) * gridStep };
}
