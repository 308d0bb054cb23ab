import {
  Background,
  BackgroundVariant,
  type EdgeChangeset,
  type EdgeTypes,
  type NodeChangeset,
  type NodeTypes,
  ReactFlow,
  useReactFlowStoreApi,
} from "@xyflow/react";
import { type MouseEvent, type TouchEvent as ReactTouchEvent, useMemo, useState } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { fitContainer } from "#src/core/design/commands/group-commands.ts";
import type { Position } from "#src/core/design/document.ts";
import { type Box, bottomOf, offsetBetween, rightOf, zeroPoint } from "#src/core/design/geometry/box.ts";
import { nodeName } from "#src/core/design/names.ts";
import { isEditable } from "#src/editor/session/actions.ts";
import { pendingComponent } from "#src/editor/shared/components/node-creation.ts";
import { withMergedEdges } from "#src/editor/shared/displayed-groups.ts";
import { closeSettings, resumeInspector } from "#src/editor/shared/show-settings.ts";
import { useIsReadOnly, useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { isWithin } from "#src/editor/widgets/dom-events.ts";
import { useToggleValue } from "#src/editor/widgets/persistent-toggle.ts";
import { useMedia } from "#src/editor/widgets/use-media.ts";
import { useAreaSelection } from "./area-selection.ts";
import { ReparentFlash } from "./arrange/reparent-flash.tsx";
import { canStartAutoPan } from "./auto-pan.ts";
import styles from "./canvas.module.css";
import { type CanvasTools, useCanvas, useCanvasTools } from "./canvas-context.ts";
import type { OpenMenu } from "./canvas-state.ts";
import { isContainerKind } from "./canvas-store.ts";
import { containerAt } from "./containers.ts";
import { DragOverlays } from "./drag-overlays.tsx";
import { BundledEdges } from "./edges/bundled-edges.tsx";
import { CallOrder } from "./edges/call-order.tsx";
import { ConnectionEdge } from "./edges/connection-edge.tsx";
import { EdgeHeads } from "./edges/edge-line.tsx";
import { FreeArrowNode } from "./edges/free-arrow.tsx";
import { findBundledEdgeAt, useEdgeBundling } from "./edges/use-edge-bundling.ts";
import { clientPoint, focusItem, itemIdAt } from "./focus.ts";
import { ContainerNode } from "./groups/container-node.tsx";
import { CollapsedEdge, CollapsedNode, GroupsHost } from "./groups/lazy-groups.tsx";
import { inkToolOf } from "./ink-tool.ts";
import { dropOnDatabase } from "./insert/drop-component.ts";
import { GhostPreview } from "./insert/ghost-preview.tsx";
import { grid } from "./keyboard/canvas-preferences.ts";
import { RatePrompt } from "./keyboard/rate-prompt.tsx";
import { ComparisonHost, RateEditorHost, SelectionResizerHost, WidthKeyHost } from "./lazy-overlays.tsx";
import { SelectedName } from "./node-views/selected-name.tsx";
import { AnnotationNode } from "./nodes/annotation-node.tsx";
import { ComponentNode } from "./nodes/component-node.tsx";
import { PixelScaleSync } from "./pixel-scale-sync.tsx";
import { addAnnotationAt, placeNode } from "./placement/place-node.ts";
import { ProblemMarks } from "./problem-marks.tsx";
import type { FlowEdge, FlowNode } from "./react-flow-nodes.ts";
import { zoomBounds } from "./react-flow-viewport.ts";
import shardStyles from "./shards/shard-overlays.module.css";
import { ShardOverlays } from "./shards/shard-overlays.tsx";

const nodeTypes: NodeTypes = {
  component: ComponentNode,
  container: ContainerNode,
  collapsed: CollapsedNode,
  annotation: AnnotationNode,
  arrow: FreeArrowNode,
};
const edgeTypes: EdgeTypes = { connection: ConnectionEdge, merged: CollapsedEdge };
const middleButton = [1];
const bothButtons = [0, 1];

export function FlowSurface() {
  const [isAutoPanEnabled, setIsAutoPanEnabled] = useState(true);
  const handlers = useHandlers(setIsAutoPanEnabled);
  const nodes = useCanvas((state) => state.nodes);
  const { single, bundled } = useEdgeBundling();
  // Hide the dot grid when zoomed out, because the dots merge and are slow to paint.
  const isNear = useCanvas(({ size }) => size === "whole" || size === "medium" || size === "small");
  const hasDots = useToggleValue(grid) && isNear;
  const isConnecting = useCanvas((state) => state.connection !== null);
  const tool = useSession((state) => state.tool);
  const isReadOnly = useIsReadOnly();
  // On touch screens, dragging empty canvas pans, because there's no middle button.
  const isTouch = useMedia("(pointer: coarse)");
  const isPlacing = typeof tool !== "string";
  const isSpaceHeld = useCanvas((state) => state.isSpaceHeld);
  const isExpanded = useCanvas((state) => state.expansion !== null);
  const isPanning = tool === "pan" || isSpaceHeld;
  return (
    <ReactFlow<FlowNode, FlowEdge>
      translate="no"
      className={classNames(
        styles["flow"],
        isPlacing && styles["placing"],
        isConnecting && styles["connecting"],
        isSpaceHeld && styles["panning"],
        isExpanded && shardStyles["stretched"],
      )}
      nodes={nodes}
      edges={single}
      nodeTypes={nodeTypes}
      edgeTypes={edgeTypes}
      onlyRenderVisibleElements
      disableKeyboardA11y
      nodesConnectable={false}
      nodesDraggable={!isReadOnly && tool === "select" && !isSpaceHeld}
      elevateNodesOnSelect={false}
      zIndexMode="manual"
      deleteKeyCode={null}
      selectionKeyCode={null}
      panActivationKeyCode={null}
      multiSelectionKeyCode={null}
      selectionOnDrag={tool === "select" && !isTouch && !isSpaceHeld}
      paneDragThreshold={3}
      panOnDrag={isPanning || (isTouch && inkToolOf(tool) !== "area") ? bothButtons : middleButton}
      panOnScroll
      panOnScrollSpeed={1}
      zoomOnDoubleClick={false}
      nodeDragThreshold={3}
      autoPanOnNodeDrag={isAutoPanEnabled}
      minZoom={zoomBounds.min}
      maxZoom={zoomBounds.max}
      attributionPosition="top-right"
      {...handlers}
    >
      {hasDots ? (
        <Background variant={BackgroundVariant.Dots} gap={24} size={1.5} className={styles["dots"] ?? ""} />
      ) : null}
      {bundled.length === 0 ? null : <BundledEdges edges={bundled} />}
      {layers}
    </ReactFlow>
  );
}

/** The overlay layers are created once, and each subscribes to the state that it needs. */
const layers = (
  <>
    <EdgeHeads />
    <PixelScaleSync />
    <DragOverlays />
    <ReparentFlash />
    <CallOrder />
    <SelectedName />
    <SelectionResizerHost />
    <RatePrompt />
    <RateEditorHost />
    <WidthKeyHost />
    <GhostPreview />
    <ShardOverlays />
    <GroupsHost />
    <ProblemMarks />
    <ComparisonHost />
  </>
);

function useHandlers(setIsAutoPanEnabled: (isAutoPanEnabled: boolean) => void) {
  const tools = useCanvasTools();
  const { optionsStore, selectionStore } = useReactFlowStoreApi();
  useAreaSelection(tools);
  return useMemo(() => {
    const { canvas, session, view } = tools;

    const pointer = (event: MouseEvent | globalThis.MouseEvent | TouchEvent | ReactTouchEvent) => {
      const source = "changedTouches" in event ? event.changedTouches[0] : event;
      return source === undefined ? null : view.toCanvas(clientPoint(source));
    };
    let pointerDownPoint: Position | null = null;
    // React Flow would track key events instead, so a modifier would stick if the system took its `keyup`.
    const readModifiers = (event: MouseEvent | ReactTouchEvent) => {
      // Only a click removes an item from the selection, because Shift also locks a drag to an axis.
      const mayDragSelection =
        event.type !== "click" && session.getState().selectedNodes.has(itemIdAt(event.target) ?? "");
      const multiSelectionActive = extendsSelection(event) && !mayDragSelection;
      if (optionsStore.getState().multiSelectionActive !== multiSelectionActive)
        optionsStore.setState({ multiSelectionActive });
    };
    const onPointerDown = (event: MouseEvent | ReactTouchEvent) => {
      readModifiers(event);
      pointerDownPoint = pointer(event);
    };
    let lastViewport = view.viewport();
    /** The canvas bounds, cached for the whole drag because reading them forces a browser layout. */
    let frame: Box | null = null;
    const canAutoPan = (event: globalThis.MouseEvent | TouchEvent) => {
      const source = "changedTouches" in event ? event.changedTouches[0] : event;
      return source !== undefined && frame !== null && canStartAutoPan(clientPoint(source), frame);
    };
    const openMenu = (event: MouseEvent | globalThis.MouseEvent, on: Extract<OpenMenu["on"], { id: string }>) => {
      event.preventDefault();
      const { selectedNodes, selectedEdges } = session.getState();
      if (!selectedNodes.has(on.id) && !selectedEdges.has(on.id))
        session.select(on.type === "node" ? [on.id] : [], on.type === "edge" ? withMergedEdges(session, [on.id]) : []);
      canvas.setState({ menu: { point: clientPoint(event), on } });
    };
    // While the button is down on empty canvas, `useAreaSelection` and `onPaneClick` decide the selection.
    const isPanePressed = (): boolean => selectionStore.getState().userSelectionRect !== null;
    return {
      onNodesChange: (changeset: NodeChangeset<FlowNode>) => {
        const changes = changeset.toArray();
        canvas.changeNodes(isPanePressed() ? changes.filter(({ type }) => type !== "select") : changes);
      },
      onEdgesChange: (changeset: EdgeChangeset<FlowEdge>) => {
        if (!isPanePressed()) canvas.changeEdgeSelection(changeset.getByType("select"));
      },
      onNodeMouseEnter: ({ buttons }: MouseEvent, { id, type }: FlowNode) => {
        // Skip hover updates during a zoomed-out drag, because every move enters a different node.
        if (buttons === 0 || canvas.getState().detail === "full")
          canvas.setState({ hovered: id, isComponentHovered: type === "component" });
      },
      onNodeMouseLeave: () => {
        if (canvas.getState().hovered !== null) canvas.setState({ hovered: null, isComponentHovered: false });
      },
      onEdgeClick: () => resumeInspector(session),
      // Use the same event types as React Flow's drag, because other events round coordinates differently.
      onMouseDownCapture: onPointerDown,
      onTouchStartCapture: onPointerDown,
      onClickCapture: readModifiers,
      onNodeDragStart: (event: globalThis.MouseEvent | TouchEvent, _node: FlowNode, nodes: FlowNode[]) => {
        const point = pointer(event);
        const offset = point === null || pointerDownPoint === null ? zeroPoint : offsetBetween(pointerDownPoint, point);
        canvas.dragAlongAxis(event.shiftKey);
        canvas.startDrag(nodes, offset, event.altKey);
        lastViewport = view.viewport();
        frame = view.frame();
        setIsAutoPanEnabled(canAutoPan(event));
      },
      onNodeDrag: (event: globalThis.MouseEvent | TouchEvent, node: FlowNode) => {
        if (!canvas.isDragging()) return setIsAutoPanEnabled(false);
        canvas.dragAlongAxis(event.shiftKey);
        canvas.dragAsCopy(event.altKey && !isFrame(node));
        if (canAutoPan(event)) setIsAutoPanEnabled(true);
        const { x, y } = lastViewport;
        lastViewport = view.viewport();
        // During auto-pan, update in the same frame so that the dragged item stays under the pointer.
        if (lastViewport.x !== x || lastViewport.y !== y) canvas.flushDrag();
      },
      onNodeDragStop: (event: globalThis.MouseEvent | TouchEvent, node: FlowNode) => {
        const point = pointer(event);
        if (point === null) return;
        const asCopy = event.altKey && !isFrame(node);
        canvas.endDrag(point, node.id, asCopy);
        // Move keyboard focus to the duplicate.
        const [first] = session.getState().selectedNodes;
        if (asCopy && first !== undefined) focusItem(first);
      },
      onNodeDoubleClick: (event: MouseEvent, { id, type, data }: FlowNode) => {
        if (!isEditable(session)) return;
        // When zoomed out, the whole title is near the border.
        const isOnTitle = isWithin(event.target, "[data-group-title]");
        if (
          type === "container" &&
          !isOnTitle &&
          isNearBorder(canvas.getState().boxes.get(id), view.toCanvas(clientPoint(event)), 8 / view.zoom())
        ) {
          const name = nodeName(session.getDesign(), id);
          session.runOrNotify(`Resize ${name} to fit`, fitContainer, { id, kinds: kindDirectory });
          return;
        }
        if (!("type" in data.record) || data.record.type !== "freehand") canvas.setState({ renaming: id });
      },
      onEdgeDoubleClick: (_event: MouseEvent, { id }: FlowEdge) => {
        if (isEditable(session)) canvas.setState({ renaming: id });
      },
      onNodeContextMenu: (event: MouseEvent, { id }: FlowNode) => openMenu(event, { type: "node", id }),
      onEdgeContextMenu: (event: MouseEvent, { id }: FlowEdge) => openMenu(event, { type: "edge", id }),
      onPaneContextMenu: (event: MouseEvent | globalThis.MouseEvent) => {
        const id = findBundledEdgeAt(tools, view.toCanvas(clientPoint(event)));
        if (id !== null) return openMenu(event, { type: "edge", id });
        event.preventDefault();
        canvas.setState({ menu: { point: clientPoint(event), on: { type: "canvas" } } });
      },
      onPaneClick: (event: MouseEvent) => {
        const { design } = canvas.getState().groups;
        const point = view.toCanvas(clientPoint(event));
        if (applyToolAt(tools, point, event.shiftKey)) return;
        const edge = findBundledEdgeAt(tools, point);
        // A Shift-click that misses its item keeps the selection.
        if (edge === null && extendsSelection(event)) return;
        // React Flow clears the selection after this handler, so select in a microtask.
        if (edge !== null) return queueMicrotask(() => session.select([], withMergedEdges(session, [edge])));
        const container = containerAt(design, canvas.getState().boxes, isContainerKind, point);
        closeSettings(session);
        session.select(container === null ? [] : [container], []);
      },
      onNodeClick: (event: MouseEvent, { id }: FlowNode) => {
        if (applyToolAt(tools, view.toCanvas(clientPoint(event)), event.shiftKey) || extendsSelection(event)) return;
        if (isWithin(event.target, "button")) return;
        resumeInspector(session);
        // React Flow ignores a click on an item that is already selected.
        const { selectedNodes, selectedEdges } = session.getState();
        if (selectedNodes.has(id) && selectedNodes.size + selectedEdges.size > 1) session.select([id], []);
      },
      // Double-clicking empty canvas adds text at that point.
      onDoubleClick: (event: MouseEvent) => {
        const isPane = event.target instanceof Element && event.target.classList.contains("react-flow__pane");
        if (isPane && isEditable(session)) addAnnotationAt(tools, "text", view.toCanvas(clientPoint(event)));
      },
    };
  }, [tools, optionsStore, selectionStore, setIsAutoPanEnabled]);
}

/**
 * Applies the active placement or annotation tool at a point. Returns false for any other tool.
 * @param keepTool If true, the tool stays active for another placement.
 */
function applyToolAt(tools: CanvasTools, point: Position, keepTool: boolean): boolean {
  const { canvas, session } = tools;
  const { tool } = session.getState();
  const nodeSpec = pendingComponent(tool);
  if (nodeSpec !== null) {
    if (!dropOnDatabase(tools, nodeSpec.kind, point)) placeNode(tools, nodeSpec, point);
    if (!keepTool) return true;
    // Skip renaming while the user places several nodes in a row.
    canvas.setState({ renaming: null });
    session.setTool(tool);
  } else if (typeof tool !== "string" && "write" in tool) addAnnotationAt(tools, tool.write, point);
  else return false;
  return true;
}

function extendsSelection({ shiftKey, metaKey, ctrlKey }: MouseEvent | ReactTouchEvent): boolean {
  return shiftKey || metaKey || ctrlKey;
}

/** Returns true if a point is within `tolerance` of a box's border. */
function isNearBorder(box: Box | undefined, { x, y }: Position, tolerance: number): boolean {
  if (box === undefined) return false;
  const distances = [x - box.x, y - box.y, rightOf(box) - x, bottomOf(box) - y];
  return distances.some((distance) => Math.abs(distance) <= tolerance);
}

/** Alt-dragging moves a frame without its contents, but duplicates any other item. */
function isFrame({ data }: FlowNode): boolean {
  return "type" in data.record && data.record.type === "frame";
}
