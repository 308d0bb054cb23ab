import { type Edge, type Node, Position } from "@xyflow/react";
import type { Annotation, Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { annotationSize } from "#src/core/design/geometry/annotation-text.ts";
import { type Backdrop, stackOrderOf } from "#src/core/design/geometry/backdrops.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { type BoxesById, zeroPoint } from "#src/core/design/geometry/box.ts";
import { collapsedSize } from "#src/core/design/geometry/collapsed-view.ts";
import type { Box } from "#src/core/design/geometry/edge-routing.ts";
import { annotationLayer, backdropsOf, layers } from "#src/core/design/geometry/scene.ts";
import type { IsContainer } from "#src/core/design/kind-directory.ts";
import { emptyContainerSize, nodeSize } from "#src/core/design/node-sizes.ts";
import { ancestorsOf, anchorIdOf } from "#src/core/design/queries.ts";
import { ascending, definedFields } from "#src/core/util/collections.ts";

// These are type aliases because React Flow requires data with an index signature, which interfaces lack.
type NodeData = { readonly record: DesignNode; readonly textSide?: Backdrop["textSide"] };
type AnnotationData = { readonly record: Annotation; readonly textSide?: Backdrop["textSide"] };
type EdgeData = { readonly record: DesignEdge };

export type DesignFlowNode = Node<NodeData, "component" | "container" | "collapsed">;
export type AnnotationNode = Node<AnnotationData, "annotation" | "arrow">;
export type FlowNode = DesignFlowNode | AnnotationNode;
export type FlowEdge = Edge<EdgeData, "connection" | "merged">;

/**
 * Converts a design to React Flow nodes, with containers and backdrops first, outermost first. Nodes whose record and selection are
 * unchanged keep their object identity to avoid rerenders.
 */
export function flowNodesOf(
  design: Design,
  isContainer: IsContainer,
  selected: ReadonlySet<string>,
  previous: ReadonlyMap<string, FlowNode>,
): FlowNode[] {
  const containers: { readonly node: DesignNode; readonly depth: number }[] = [];
  const components: FlowNode[] = [];
  const backdrops = backdropsOf(design, isContainer);
  for (const node of design.nodes.values()) {
    const isGroup = isContainer(node.kind);
    if (isGroup && node.collapsed !== true) containers.push({ node, depth: ancestorsOf(design, node.id).length });
    else if (!backdrops.has(node.id))
      components.push(
        reuseIfUnchanged(previous, node, selected.has(node.id)) ??
          (isGroup ? collapsedNode : componentNode)(node, selected.has(node.id)),
      );
  }
  const backdropNodes = [...backdrops.values()].flatMap(({ id, depth, textSide }): FlowNode[] => {
    const record = design.nodes.get(id) ?? design.annotations.get(id);
    if (record === undefined) return [];
    const before = reuseIfUnchanged(previous, record, selected.has(id), depth);
    if (before !== undefined && before.data.textSide === textSide) return [before];
    if ("type" in record) return [{ ...annotationNode(record, depth, selected.has(id)), data: { record, textSide } }];
    const node = componentNode(record, selected.has(id));
    return [{ ...node, type: "component", data: { record, textSide }, zIndex: depth }];
  });
  const containerNodes = containers.map(
    ({ node, depth }) =>
      reuseIfUnchanged(previous, node, selected.has(node.id), depth) ??
      containerNode(node, depth, selected.has(node.id)),
  );
  const annotationNodes = [...design.annotations.values()].flatMap((record) => {
    if (backdrops.has(record.id)) return [];
    const isSelected = selected.has(record.id);
    const layer = annotationLayer(record);
    return reuseIfUnchanged(previous, record, isSelected, layer) ?? annotationNode(record, layer, isSelected);
  });
  const byStackOrder = ascending(({ data }: FlowNode) => stackOrderOf(data.record));
  return [
    // At one depth, a backdrop is behind the containers by default, because only its fill is opaque.
    ...[...backdropNodes, ...containerNodes].sort(byStackOrder).sort(ascending(({ zIndex = 0 }) => zIndex)),
    ...[...components, ...annotationNodes].sort(byStackOrder),
  ];
}

function reuseIfUnchanged(
  previous: ReadonlyMap<string, FlowNode>,
  record: DesignNode | Annotation,
  isSelected: boolean,
  zIndex: number = layers.component,
): FlowNode | undefined {
  const before = previous.get(record.id);
  return before?.data.record === record && before.selected === isSelected && before.zIndex === zIndex
    ? before
    : undefined;
}

/** Supplies the size, measurements, and handles so that React Flow skips measuring and mounts only visible nodes. */
function componentNode(record: DesignNode, selected: boolean): FlowNode {
  return {
    ...baseNodeProps(record, selected, record.size ?? nodeSize),
    data: { record },
    type: "component",
    zIndex: layers.component,
  };
}

function collapsedNode(record: DesignNode, selected: boolean): FlowNode {
  return {
    ...baseNodeProps(record, selected, collapsedSize),
    data: { record },
    type: "collapsed",
    // Focus handling and hit tests find cards by this class.
    className: "react-flow__node-component",
    zIndex: layers.component,
  };
}

function containerNode(record: DesignNode, depth: number, selected: boolean): FlowNode {
  return {
    ...baseNodeProps(record, selected, record.size ?? emptyContainerSize),
    data: { record },
    type: "container",
    zIndex: depth,
    // Only the title and border receive pointer events, so children can be clicked and marquee-selected.
    style: { pointerEvents: "none" },
  };
}

/** The strokes and shapes that draw an imported component pass clicks on to it, except on their text. */
export function isArtwork({ type, shape, icon, image, pinnedTo, zIndex }: Annotation): boolean {
  const isDrawn = type === "freehand" || (shape !== undefined && (icon ?? image) === undefined);
  return isDrawn && pinnedTo !== undefined && zIndex !== undefined;
}

function annotationNode(record: Annotation, zIndex: number, selected: boolean): AnnotationNode {
  return {
    ...baseNodeProps(record, selected, flowAnnotationSize(record)),
    data: { record },
    type: record.type === "arrow" ? "arrow" : "annotation",
    zIndex,
    // Frames receive pointer events only on their title and border, and drawings and arrows only on their strokes.
    ...(record.type === "frame" || record.type === "freehand" || record.type === "arrow" || isArtwork(record)
      ? { style: { pointerEvents: "none" as const } }
      : {}),
  };
}

function flowAnnotationSize(annotation: Annotation): Size {
  const { type, points = [] } = annotation;
  if (type !== "freehand") return annotationSize(annotation);
  const farthest = (start: 0 | 1) => Math.max(1, ...points.filter((_, index) => index % 2 === start));
  return { width: farthest(0), height: farthest(1) };
}

function baseNodeProps(record: DesignNode | Annotation, selected: boolean, size: Size) {
  const { width, height } = size;
  const parentId = anchorIdOf(record);
  const linkLabel = record.link === undefined ? "" : ` ${linkDescriptionId(record.id)}`;
  return {
    id: record.id,
    position: record.position ?? zeroPoint,
    ...definedFields({ parentId }),
    selected,
    ...(record.locked === true ? { draggable: false } : {}),
    width,
    height,
    measured: { width, height },
    handles: [
      { id: null, type: "source" as const, position: Position.Right, x: width, y: height / 2, width: 1, height: 1 },
      { id: null, type: "target" as const, position: Position.Left, x: 0, y: height / 2, width: 1, height: 1 },
    ],
    domAttributes: { "aria-labelledby": descriptionId(record.id) + linkLabel },
  };
}

interface RenderProps {
  readonly data?: unknown;
  readonly selected?: boolean | undefined;
  readonly dragging?: boolean;
}

/**
 * Props comparator for `memo`. It ignores the position props that React Flow sends on every move, which nodes and edges
 * don't use.
 */
export function areRenderPropsEqual(before: RenderProps, next: RenderProps): boolean {
  return before.data === next.data && before.selected === next.selected && before.dragging === next.dragging;
}

const placeholderSuffix = " stays";

/** A placeholder's ID suffix contains a space, so it can't match a real node ID. */
export function isPlaceholderId(id: string): boolean {
  return id.endsWith(placeholderSuffix);
}

/** Returns inert placeholders that show the originals during a duplicate drag. */
export function createPlaceholderNodes(nodes: Iterable<FlowNode>, ids: ReadonlySet<string>): FlowNode[] {
  return [...nodes]
    .filter(({ id }) => ids.has(id))
    .map(({ domAttributes: _, ...node }) => ({
      ...node,
      id: node.id + placeholderSuffix,
      ...(node.parentId !== undefined && ids.has(node.parentId) ? { parentId: node.parentId + placeholderSuffix } : {}),
      selected: false,
      selectable: false,
      draggable: false,
      focusable: false,
    }));
}

/** Returns the latest version of a node at its current drag position. */
export function withDragPosition(latest: FlowNode, moving: FlowNode | undefined): FlowNode {
  return moving === undefined ? latest : { ...latest, position: moving.position, dragging: true };
}

export function flowEdgesOf(
  design: Design,
  selected: ReadonlySet<string>,
  previous: ReadonlyMap<string, FlowEdge>,
  merged?: ReadonlyMap<string, unknown>,
): FlowEdge[] {
  const edges: FlowEdge[] = [];
  for (const record of design.edges.values()) {
    const isSelected = selected.has(record.id);
    const before = previous.get(record.id);
    const isSame = before?.data?.record === record && before.selected === isSelected;
    edges.push(isSame ? before : edgeOf(record, isSelected, merged?.has(record.id) ? "merged" : "connection"));
  }
  return edges;
}

function edgeOf(record: DesignEdge, selected: boolean, type: "connection" | "merged"): FlowEdge {
  return {
    id: record.id,
    type,
    source: record.source,
    target: record.target,
    data: { record },
    selected,
    // A selected edge goes above nodes so that its endpoints can be dragged.
    zIndex: selected ? layers.selectedEdge : layers.edge,
    domAttributes: { "aria-labelledby": descriptionId(record.id) },
  };
}

/** Returns the ID of the element that contains a node's or edge's screen reader description. */
export function descriptionId(id: string): string {
  return `canvas-sentence-${id}`;
}

export function linkDescriptionId(id: string): string {
  return `canvas-link-${id}`;
}

/**
 * Returns absolute boxes in canvas units. `nodes` must be in `flowNodesOf` order. Unchanged boxes keep their object
 * identity to avoid rerenders.
 */
export function boxesOf(nodes: readonly FlowNode[], before?: BoxesById): Map<string, Box> {
  const boxes = new Map<string, Box>();
  for (const { id, parentId, position, width = 0, height = 0 } of nodes) {
    const parent = parentId === undefined ? undefined : boxes.get(parentId);
    const x = position.x + (parent?.x ?? 0);
    const y = position.y + (parent?.y ?? 0);
    const old = before?.get(id);
    const isSame = old?.x === x && old.y === y && old.width === width && old.height === height;
    boxes.set(id, isSame ? old : { x, y, width, height });
  }
  return boxes;
}
