import type { ElkExtendedEdge, ElkNode } from "elkjs/lib/elk-api.js";
import type { Design, DesignNode, Position } from "#src/core/design/document.ts";
import { annotationSize } from "#src/core/design/geometry/scene.ts";
import { childrenOf, endpointsInLayoutOrder } from "#src/core/design/queries.ts";
import { columnGapForLabels, containerPadding, nodeSize, type Placement } from "#src/core/design/quick-layout.ts";

/** The gap between columns, which leaves space for edge bends and a short label. */
const columnGap = 100;
const spacing: Readonly<Record<string, string>> = {
  "elk.layered.spacing.edgeNodeBetweenLayers": "24",
  "elk.spacing.nodeNode": "52",
  "elk.spacing.edgeNode": "20",
  "elk.spacing.edgeEdge": "14",
};

/** Uses a left-to-right layered layout. Ties are broken by file order, so that repeated layouts are consistent. */
const layoutOptions: Readonly<Record<string, string>> = {
  "elk.algorithm": "layered",
  "elk.direction": "RIGHT",
  "elk.edgeRouting": "ORTHOGONAL",
  "elk.hierarchyHandling": "INCLUDE_CHILDREN",
  "elk.layered.considerModelOrder.strategy": "NODES_AND_EDGES",
  "elk.randomSeed": "1",
  ...spacing,
};

const { top, side, bottom } = containerPadding;
const containerOptions: Readonly<Record<string, string>> = {
  // ELK containers don't inherit spacing from their parent.
  ...spacing,
  "elk.padding": `[top=${top},left=${side},bottom=${bottom},right=${side}]`,
  "elk.nodeSize.constraints": "MINIMUM_SIZE",
  "elk.nodeSize.minimum": "(260,140)",
};

export function toElkGraph(design: Design): ElkNode {
  const columns = { "elk.layered.spacing.nodeNodeBetweenLayers": String(columnGapForLabels(design, columnGap)) };
  const parents = new Set<string>();
  for (const node of design.nodes.values()) {
    if (node.parent !== undefined) parents.add(node.parent);
  }
  const noteOverhangs = computeNoteOverhangs(design);
  const isContainer = (node: DesignNode) => parents.has(node.id) || node.size !== undefined;
  const toElk = (node: DesignNode): ElkNode =>
    isContainer(node)
      ? {
          id: node.id,
          layoutOptions: { ...containerOptions, ...columns },
          children: childrenOf(design, node.id).map(toElk),
        }
      : { id: node.id, ...nodeSize, height: nodeSize.height + (noteOverhangs.get(node.id) ?? 0) };
  const edges: ElkExtendedEdge[] = [];
  for (const edge of design.edges.values()) {
    const [from, to] = endpointsInLayoutOrder(edge);
    if (from !== to) edges.push({ id: edge.id, sources: [from], targets: [to] });
  }
  return {
    id: "\u0000design",
    layoutOptions: { ...layoutOptions, ...columns },
    children: childrenOf(design, null).map(toElk),
    edges,
  };
}

/** Returns how far each node's pinned notes extend below it. */
function computeNoteOverhangs({ annotations }: Design): ReadonlyMap<string, number> {
  const overhangs = new Map<string, number>();
  for (const annotation of annotations.values()) {
    const { pinnedTo, position } = annotation;
    if (pinnedTo === undefined || position === undefined) continue;
    const overhang = position.y + annotationSize(annotation).height - nodeSize.height;
    overhangs.set(pinnedTo, Math.max(overhangs.get(pinnedTo) ?? 0, overhang));
  }
  return overhangs;
}

/** Extracts ELK's positions, which are relative to the parent, and rounds them to whole canvas units. */
export function placementOf(laidOut: ElkNode): Placement {
  const positions = new Map<string, Position>();
  const sizes = new Map<string, { width: number; height: number }>();
  const pending = [...(laidOut.children ?? [])];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    positions.set(node.id, { x: Math.round(node.x ?? 0), y: Math.round(node.y ?? 0) });
    if (node.children === undefined) continue;
    sizes.set(node.id, { width: Math.ceil(node.width ?? 0), height: Math.ceil(node.height ?? 0) });
    pending.push(...node.children);
  }
  return { positions, sizes };
}
