import type { ElkExtendedEdge, ElkNode } from "elkjs/lib/elk-api.js";
import { kindDirectory } from "#library/catalog.ts";
import type { Design, DesignNode, Position } from "#src/core/design/document.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import { labelShapes } from "#src/core/design/geometry/label-shapes.ts";
import { noteOverhangs } from "#src/core/design/layout/note-overhangs.ts";
import { minContainerWidth, shownSize } from "#src/core/design/layout/shown-size.ts";
import { columnGap, containerPadding, emptyContainerSize } from "#src/core/design/node-sizes.ts";
import { childrenOf, endpointsInLayoutOrder } from "#src/core/design/queries.ts";
import type { Placement } from "#src/core/design/quick-layout.ts";

/** The gap between columns widens up to this maximum to fit edge labels. */
const maxColumnGap = 160;
/** Total padding at both ends of an edge label, including the arrowhead. */
const labelPadding = 28;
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
};

/** A collapsed container is one card, and its members aren't laid out. */
export function toElkGraph(whole: Design): ElkNode {
  const { design } = collapsedViewOf(whole);
  const { isContainer } = kindDirectory;
  const columns = { "elk.layered.spacing.nodeNodeBetweenLayers": String(columnGapForLabels(design)) };
  const overhangs = noteOverhangs(design, isContainer);
  const toElk = (node: DesignNode): ElkNode => {
    const children = childrenOf(design, node.id).map(toElk);
    if (node.collapsed === true || (children.length === 0 && node.size === undefined && !isContainer(node.kind))) {
      const { width, height } = shownSize(node, isContainer);
      return { id: node.id, width, height: height + (overhangs.get(node.id)?.y.after ?? 0) };
    }
    const minimum = { "elk.nodeSize.minimum": `(${minContainerWidth(node)},${emptyContainerSize.height})` };
    return { id: node.id, layoutOptions: { ...containerOptions, ...columns, ...minimum }, children };
  };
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

function columnGapForLabels(design: Design): number {
  let widest = columnGap;
  for (const name of new Set([...design.edges.values()].map((edge) => edge.name ?? ""))) {
    if (name !== "") widest = Math.max(widest, Math.min(...labelShapes(name).map(({ width }) => width)) + labelPadding);
  }
  return Math.min(maxColumnGap, Math.ceil(widest / 4) * 4);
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
