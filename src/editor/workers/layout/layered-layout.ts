import type { ElkNode } from "elkjs/lib/elk-api.js";
import { kindDirectory } from "#library/catalog.ts";
import type { Design, DesignNode, Position } from "#src/core/design/document.ts";
import { roundPoint, type Size } from "#src/core/design/geometry/box.ts";
import { minContainerWidth, shownSize } from "#src/core/design/geometry/shown-size.ts";
import { endpointsInLayoutOrder, type FlowDirection } from "#src/core/design/layout/flow-direction.ts";
import type { Placement } from "#src/core/design/layout/grid-layout.ts";
import { columnGap, containerPadding, nodeSize, rowGap } from "#src/core/design/node-sizes.ts";
import { groupNodesByParent } from "#src/core/design/queries.ts";

export type RunElk = (graph: ElkNode) => Promise<ElkNode>;

/** Lays out a design and its groups in straight layers, whatever their size, with one run of ELK. */
export async function layeredLayout(design: Design, direction: FlowDirection, runElk: RunElk): Promise<Placement> {
  const members = groupNodesByParent(design);
  const options = {
    "elk.direction": direction.toUpperCase(),
    "elk.hierarchyHandling": "INCLUDE_CHILDREN",
    "elk.layered.mergeEdges": "true",
    "elk.layered.thoroughness": design.nodes.size > 150 ? "1" : "7",
    "elk.layered.nodePlacement.bk.fixedAlignment": "BALANCED",
    "elk.layered.spacing.nodeNodeBetweenLayers": String(direction === "right" ? columnGap : nodeSize.height),
    "elk.spacing.nodeNode": String(rowGap),
  };
  const toElk = (node: DesignNode): ElkNode => {
    const children = members.get(node.id)?.map(toElk);
    if (children === undefined) return { id: node.id, ...shownSize(node, kindDirectory.isContainer) };
    const { top, bottom } = containerPadding;
    const side = (minContainerWidth(node) - nodeSize.width) / 2;
    const padding = `[top=${top},left=${side},bottom=${bottom},right=${side}]`;
    return { id: node.id, children, layoutOptions: { ...options, "elk.padding": padding } };
  };
  const edges = [...design.edges.values()].flatMap((edge) => {
    const [source, target] = endpointsInLayoutOrder(design, edge);
    const joinsCards = source !== target && !members.has(source) && !members.has(target);
    return joinsCards ? { id: edge.id, sources: [source], targets: [target] } : [];
  });
  const roots = members.get(undefined) ?? [];
  const { children: placed = [] } = await runElk({ id: "", layoutOptions: options, children: roots.map(toElk), edges });
  const [positions, sizes] = [new Map<string, Position>(), new Map<string, Size>()];
  for (const { id, x = 0, y = 0, width = 0, height = 0, children } of placed) {
    positions.set(id, roundPoint({ x, y }));
    if (children === undefined) continue;
    sizes.set(id, { width: Math.ceil(width), height: Math.ceil(height) });
    placed.push(...children);
  }
  return { positions, sizes };
}
