import { type NodeChange, NodeChangeset, type PositionChange, type SelectionChange } from "@xyflow/react";
import { createStore, type StoreApi } from "zustand/vanilla";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { styledEdges } from "#src/analysis/appearance/styled-edges.ts";
import { layoutShardDiagram } from "#src/analysis/metrics/diagrams/shard-diagram-layout.ts";
import { annotationLabels } from "#src/core/design/annotations.ts";
import { dropItems } from "#src/core/design/commands/group-commands.ts";
import type { Design, DesignNode, Position } from "#src/core/design/document.ts";
import { type BoxesById, centerOf, offsetBetween, translate, zeroPoint } from "#src/core/design/geometry/box.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import type { Box } from "#src/core/design/geometry/edge-routing.ts";
import { backdropsOf, isObstacle, sceneOf } from "#src/core/design/geometry/scene.ts";
import { needsLayout } from "#src/core/design/queries.ts";
import { excluding, idsOf, indexById, sameMembers } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { describeItems } from "#src/editor/session/describe-items.ts";
import { hasSelectionChanged } from "#src/editor/session/has-changed.ts";
import type { Session } from "#src/editor/session/session.ts";
import { displayedDesign, onDisplayChange, withMergedEdges } from "#src/editor/shared/displayed-groups.ts";
import { expandedNodeSlice, topologyIn } from "#src/editor/shared/shard-view.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { type CanvasState, emptyCanvas } from "./canvas-state.ts";
import { collapsedGroupAt, containerAt, outermost, withDescendants } from "./containers.ts";
import { storedPositionAfterMove, withArrowBoxes } from "./edges/arrow-nodes.ts";
import {
  avoidNodeOverlap,
  canInsertIntoEdge,
  dropBetween,
  findEdgeAt,
  formatInsertionLabel,
  secondHalfId,
} from "./edges/edge-insertion.ts";
import { groupBoxesOf, hasSameStyles, type Routes, routeAll, routeMoved, sameGeometry } from "./edges/edge-routes.ts";
import { withResizedIcons } from "./edges/with-resized-icons.ts";
import { findDraggedFrameContents, moveFrameContents } from "./frame-contents.ts";
import { snapping } from "./keyboard/canvas-preferences.ts";
import { findPinTarget } from "./pin-target.ts";
import {
  boxesOf,
  createPlaceholderNodes,
  type FlowEdge,
  type FlowNode,
  flowEdgesOf,
  flowNodesOf,
  isPlaceholderId,
  withDragPosition,
} from "./react-flow-nodes.ts";
import { applySelectionChanges } from "./selection-changes.ts";
import { expandNodes, planExpansion, storedMove } from "./shards/expand-nodes.ts";
import { lockToAxis, offsetMoves, snapMoves } from "./snap-moves.ts";

export interface CanvasStore extends StoreApi<CanvasState> {
  subscribeToSession(): () => void;
  /** Resets the canvas to the session's design and selection, discarding React Flow's changes. */
  sync(): void;
  changeNodes(changes: readonly NodeChange<FlowNode>[]): void;
  changeEdgeSelection(changes: readonly SelectionChange[]): void;
  /**
   * Starts dragging nodes. `offset` is the pointer movement since pointer down, in canvas units. A frame annotation
   * moves the items inside it unless `isAlone` is true.
   */
  startDrag(nodes: readonly FlowNode[], offset: Position, isAlone: boolean): void;
  /** Returns false after a drag is canceled, even if the button is still down. */
  isDragging(): boolean;
  /** Applies pending drag moves without waiting for the next animation frame. */
  flushDrag(): void;
  /** Returns dragged items to their start and ignores the rest of the drag. Returns false if no drag is active. */
  cancelDrag(): boolean;
  /** Highlights the container or edge that would receive a new node dropped at a point (canvas units). */
  dragOver(point: Position): void;
  /** Sets whether the drag duplicates its items. If so, the originals stay visible at their positions. */
  dragAsCopy(isDuplicating: boolean): void;
  dragAlongAxis(isLocked: boolean): void;
  /**
   * Commits a drag as one command. With `asCopy`, it leaves the originals, then adds and selects duplicates at the drop
   * position.
   */
  endDrag(point: Position, primary: string, asCopy: boolean): void;
}

export const isContainerKind = (kind: string): boolean => kindDirectory.isContainer(kind);

/** Returns true for a component or a collapsed group. */
export const isCard = ({ kind, collapsed }: DesignNode): boolean => collapsed === true || !isContainerKind(kind);

export function createCanvasStore(session: Session): CanvasStore {
  const store = createStore<CanvasState>(() => emptyCanvas);
  const { getState, setState } = store;
  /** The nodes at their stored positions, and as displayed. They differ while a database is expanded. */
  let stored = new Map<string, FlowNode>();
  let derived = new Map<string, FlowNode>();
  let derivedEdges = new Map<string, FlowEdge>();
  let syncedDesign: Design | null = null;
  let { groups } = emptyCanvas;
  let routedEdges: ReturnType<typeof styledEdges> = [];
  /** IDs of the nodes being dragged. React Flow owns their positions until the drop. */
  let dragged: ReadonlySet<string> = new Set();
  /** IDs of the items inside the frame annotations being dragged. `frameDescendants` adds their descendants. */
  let frameContents: readonly string[] = [];
  let frameDescendants: ReadonlySet<string> = new Set();
  /** How far the pointer moved before it counted as a drag. React Flow leaves this distance out of its positions. */
  let initialOffset: Position = zeroPoint;
  let isCanceled = false;
  /** IDs of the dragged items and their descendants. */
  let moving: ReadonlySet<string> = new Set();
  /** Position changes from React Flow since the last animation frame. */
  let pendingMoves: readonly NodeChange<FlowNode>[] = [];
  let frame = 0;
  /** True if the drag duplicates its items. The originals and their edges don't move. */
  let isCopying = false;
  let isAxisLocked = false;

  /** Returns the boxes that edges are routed around. */
  function getObstacles(boxes: BoxesById): BoxesById {
    const { nodes, annotations } = groups.design;
    const backdrops = backdropsOf(groups.design, isContainerKind);
    const obstacles = new Map<string, Box>();
    for (const [id, box] of boxes) {
      const [node, annotation] = [nodes.get(id), annotations.get(id)];
      const blocksRoutes = node === undefined ? annotation !== undefined && isObstacle(annotation) : isCard(node);
      if (blocksRoutes && !backdrops.has(id)) obstacles.set(id, box);
    }
    return obstacles;
  }

  function sync(): void {
    const { design: whole, selectedNodes, selectedEdges } = session.getState();
    const design = withLiveTables(displayedDesign(session), catalog, whole);
    groups = collapsedViewOf(needsLayout(design) ? sceneOf(design, isContainerKind).design : design);
    const positioned = groups.design;
    const edgesBefore = routedEdges;
    routedEdges = styledEdges(design, catalog);
    const storedNodes = flowNodesOf(positioned, isContainerKind, selectedNodes, stored);
    stored = indexById(storedNodes);
    const expandedId = uiStore(session).get(expandedNodeSlice) ?? "";
    const topology = topologyIn(whole, expandedId);
    const expansion =
      topology && planExpansion(storedNodes, expandedId, layoutShardDiagram(topology), getState().expansion);
    const latestNodes = withArrowBoxes(expansion ? expandNodes(storedNodes, expansion, derived) : storedNodes, derived);
    derived = indexById(latestNodes);
    const edges = flowEdgesOf(positioned, selectedEdges, derivedEdges, groups.merged);
    derivedEdges = indexById(edges);
    const draggedNodes = indexById(getState().nodes.filter(({ id }) => dragged.has(id)));
    const nodes =
      dragged.size === 0
        ? latestNodes
        : [...originals(), ...latestNodes.map((node) => withDragPosition(node, draggedNodes.get(node.id)))];
    const isGeometryUnchanged =
      syncedDesign !== null &&
      expansion === getState().expansion &&
      syncedDesign.annotations === positioned.annotations &&
      hasSameStyles(routedEdges, edgesBefore) &&
      sameGeometry(syncedDesign, positioned);
    if (isGeometryUnchanged && dragged.size === 0) {
      setState({ nodes, edges, groups });
    } else {
      const boxes = boxesOf(nodes);
      setState({
        nodes,
        edges,
        groups,
        boxes,
        expansion,
        routes: routeAll(routedEdges, getObstacles(boxes), getState().routes, groupBoxesOf(positioned, boxes)),
      });
    }
    syncedDesign = dragged.size === 0 ? positioned : null;
  }

  /** Applies pending moves in one state update, so that nodes and edges render once per frame. */
  function flushMoves(): void {
    cancelAnimationFrame(frame);
    frame = 0;
    const before = getState();
    const constrain = (moves: typeof pendingMoves) => (isAxisLocked ? lockToAxis(moves, derived) : moves);
    const { changes: snapped, guides } = snapping.isOn()
      ? snapMoves(constrain(pendingMoves), before, (id) => !moving.has(id) && derived.has(id))
      : { changes: pendingMoves, guides: before.guides };
    // Snapping can pull the items off the axis.
    const changes = constrain(snapped);
    pendingMoves = [];
    const all = [...changes, ...moveFrameContents(changes, frameContents, before.nodes)];
    const nodes = all.length === 0 ? before.nodes : new NodeChangeset<FlowNode>(all).applyTo(before.nodes);
    const boxes = boxesOf(nodes, before.boxes);
    const routes = isCopying
      ? before.routes
      : routeMoved(
          routedEdges,
          getObstacles(boxes),
          before.boxes,
          before.routes,
          before.detail === "far",
          groupBoxesOf(groups.design, boxes),
        );
    const [first = ""] = dragged;
    const box = boxes.get(first);
    setState({
      nodes,
      boxes,
      routes,
      guides,
      ...(box === undefined ? {} : findDropTargets(centerOf(box), boxes, routes)),
    });
  }

  /** Schedules drag moves for the next animation frame. */
  function moveDragged(moves: readonly PositionChange[]): void {
    const drags = moves.filter(({ id }) => !frameDescendants.has(id));
    const ids = new Set([...idsOf(drags), ...frameContents]);
    if (!sameMembers(ids, dragged)) {
      dragged = ids;
      moving = withDescendants(session.getDiagram(), ids);
    }
    pendingMoves = offsetMoves(drags, initialOffset);
    if (frame === 0) frame = requestAnimationFrame(flushMoves);
  }

  function changeNodes(changes: readonly NodeChange<FlowNode>[]): void {
    const drags = changes.filter((change) => change.type === "position").filter(({ dragging }) => dragging === true);
    // Ignore the final change of a drag, which only repeats the pointer position without snapping.
    const sizes = changes.filter(
      (change) => change.type === "dimensions" || (change.type === "position" && change.dragging === undefined),
    );
    if (drags.length > 0 && !isCanceled) moveDragged(drags);
    if (sizes.length > 0) routedEdges = withResizedIcons(routedEdges, session.getDiagram(), sizes);
    if (sizes.length > 0) setState({ nodes: new NodeChangeset<FlowNode>(sizes).applyTo(getState().nodes) });
    if (frame === 0 && sizes.length > 0) frame = requestAnimationFrame(flushMoves);
    const selections = changes.filter((change) => change.type === "select");
    if (selections.length === 0) return;
    const { selectedNodes, selectedEdges } = session.getState();
    session.select(applySelectionChanges(selectedNodes, selections), selectedEdges);
  }

  /** Returns stationary placeholders for the originals during a duplicate drag. */
  function originals(): readonly FlowNode[] {
    if (!isCopying) return [];
    return createPlaceholderNodes(derived.values(), moving);
  }

  function setDuplicateDrag(isDuplicating: boolean): void {
    if (isDuplicating === isCopying || dragged.size === 0) return;
    isCopying = isDuplicating;
    const realNodes = getState().nodes.filter(({ id }) => !isPlaceholderId(id));
    const nodes = [...originals(), ...realNodes];
    const boxes = boxesOf(isDuplicating ? [...derived.values()] : realNodes);
    setState({
      nodes,
      routes: routeAll(routedEdges, getObstacles(boxes), getState().routes, groupBoxesOf(groups.design, boxes)),
    });
  }

  /** Returns the drop targets at a point: the container and, for an unconnected node, the edge to insert it into. */
  function findDropTargets(center: Position, boxes: CanvasState["boxes"], routes: Routes) {
    const design = session.getDiagram();
    const [only, ...others] = dragged;
    const canInsert = only === undefined || (!isCopying && others.length === 0 && canInsertIntoEdge(design, only));
    const canEnterCard = only === undefined || (!isCopying && stored.get(only)?.type === "component");
    const card = canEnterCard ? collapsedGroupAt(groups, boxes, center) : null;
    const edge = canInsert && card === null ? findEdgeAt(routes, center) : null;
    const keepsGroup = design.shown && design.nodes.has(only ?? "") && !isCopying;
    return {
      dropTarget: keepsGroup ? null : (card ?? containerAt(design, boxes, isContainerKind, center, dragged)),
      // A line that stands for several connections doesn't say which one to split.
      insertInto: (groups.merged.get(edge ?? "")?.length ?? 1) > 1 ? null : edge,
    };
  }

  function resetDrag(): void {
    dragged = new Set();
    frameContents = [];
    moving = new Set();
    pendingMoves = [];
    isCopying = false;
    cancelAnimationFrame(frame);
    frame = 0;
    syncedDesign = null;
    setState({ guides: [], dropTarget: null, insertInto: null });
  }

  return {
    ...store,
    subscribeToSession() {
      sync();
      const stops = [
        uiStore(session).subscribe(expandedNodeSlice, sync),
        session.store.subscribe((state, before) => {
          // Collapsing a database restores a viewport, which is valid only in the view where it expanded.
          if (state.diagram.shown?.view.id !== before.diagram.shown?.view.id)
            uiStore(session).set(expandedNodeSlice, null);
          if (state.design !== before.design || hasSelectionChanged(state, before)) sync();
        }),
        onDisplayChange(session, sync),
      ];
      return () => callAll(stops);
    },
    sync,
    changeNodes,
    changeEdgeSelection(changes) {
      if (changes.length === 0) return;
      const { selectedNodes, selectedEdges } = session.getState();
      const all = changes.flatMap((change) => withMergedEdges(session, [change.id]).map((id) => ({ ...change, id })));
      session.select(selectedNodes, applySelectionChanges(selectedEdges, all));
    },
    startDrag(nodes, offset, isAlone) {
      isCanceled = false;
      const ids = idsOf(nodes);
      frameContents = isAlone ? [] : findDraggedFrameContents(session.getDiagram(), getState().boxes, ids);
      frameDescendants = withDescendants(session.getDiagram(), frameContents);
      initialOffset = offset;
      moveDragged(nodes.map(({ id, position }) => ({ type: "position", id, position, dragging: true })));
    },
    isDragging: () => dragged.size > 0,
    flushDrag() {
      if (frame !== 0) flushMoves();
    },
    cancelDrag() {
      if (dragged.size === 0) return false;
      resetDrag();
      isCanceled = true;
      sync();
      return true;
    },
    dragOver(point) {
      const { boxes, routes } = getState();
      setState(findDropTargets(point, boxes, routes));
    },
    dragAsCopy: setDuplicateDrag,
    dragAlongAxis(isLocked) {
      isAxisLocked = isLocked;
    },
    endDrag(point, primary, asCopy) {
      if (frame !== 0) flushMoves();
      const design = session.getDiagram();
      const { nodes, boxes, expansion, dropTarget: parent } = getState();
      const positions = new Map<string, Position>();
      for (const node of nodes) {
        const { id, position } = node;
        const before = derived.get(id)?.position;
        if (!dragged.has(id) || before === undefined) continue;
        if (before.x === position.x && before.y === position.y) continue;
        const box = boxes.get(id);
        const delta = offsetBetween(before, position);
        const move = expansion && box && storedMove(expansion, id, box, delta, boxes.get(parent ?? ""));
        const target = move ? translate(before, move) : position;
        positions.set(id, storedPositionAfterMove(node, before, target));
      }
      const ids = outermost(design, dragged);
      // Exclude items that only moved with a frame.
      const directlyDragged = excluding(ids, frameContents);
      const into = asCopy ? null : getState().insertInto;
      // The item under the pointer has no move of its own if its container is dragged too.
      const lead = [primary, ...ids].find((id) => positions.has(id)) ?? primary;
      const from = stored.get(lead)?.position;
      const to = positions.get(lead);
      resetDrag();
      if (positions.size > 0) {
        const subject =
          directlyDragged.length === 1
            ? nameOf(design, directlyDragged[0] ?? "")
            : describeItems(design, directlyDragged);
        if (into !== null && to !== undefined) {
          positions.set(primary, avoidNodeOverlap(getObstacles(boxes), primary, to));
          const secondId = secondHalfId(design, into, primary);
          const args = { positions, ids, kinds: kindDirectory, id: into, node: primary, secondId };
          session.runOrNotify(formatInsertionLabel(design, nameOf(design, primary), into), dropBetween, args);
        } else if (asCopy && from !== undefined && to !== undefined) {
          session.select(ids, []);
          session.duplicateSelection({ by: offsetBetween(from, to), container: parent });
        } else {
          const dropped = { id: primary, box: boxes.get(primary) };
          const onto = ids.length === 1 ? findPinTarget(design, getObstacles(boxes), dropped, point) : null;
          const label = onto === null ? `Move ${subject}` : `Pin ${subject} to ${nameOf(design, onto)}`;
          session.runOrNotify(label, dropItems, {
            positions,
            ids,
            kinds: kindDirectory,
            ...(onto === null ? {} : { onto }),
          });
        }
      }
      sync();
    },
  };
}

export function nameOf(design: Design, id: string): string {
  const annotation = design.annotations.get(id);
  if (annotation !== undefined) return `the ${annotationLabels[annotation.type]}`;
  return design.nodes.get(id)?.name ?? id;
}
