import type { Design, DesignNode, Position } from "./document.ts";
import { labelShapes } from "./geometry/label-shapes.ts";
import { endpointsInLayoutOrder } from "./queries.ts";

/** A layout result: parent-relative positions and container sizes. `moveNodes` applies it. */
export interface Placement {
  readonly positions: ReadonlyMap<string, Position>;
  readonly sizes: ReadonlyMap<string, { readonly width: number; readonly height: number }>;
}

/** Size of a node on the canvas, in canvas units. */
export const nodeSize = { width: 194, height: 76 } as const;

/** The top padding includes the container's title. */
export const containerPadding = { top: 40, side: 24, bottom: 24 } as const;

/** Leaves space between rows for the lower card's tags and one connection label. */
export const rowGap = 52;
/** The gap between columns leaves space for edge turns, and widens up to the maximum to fit edge labels. */
const layerGap = { least: 100, most: 160 } as const;
/** Total padding at both ends of an edge label, including the arrowhead. */
const labelPadding = 28;
export const emptyContainerSize = { width: 260, height: 140 } as const;

/** The nodes directly inside each container. The key of the top level is null. */
type Children = ReadonlyMap<string | null, readonly DesignNode[]>;

interface Box {
  readonly width: number;
  readonly height: number;
}

/** Computes the column gap required to fit the edge labels. */
export function columnGapForLabels(design: Design, minGap: number): number {
  let widest = minGap;
  for (const name of new Set([...design.edges.values()].map((edge) => edge.name ?? ""))) {
    if (name !== "") widest = Math.max(widest, Math.min(...labelShapes(name).map(({ width }) => width)) + labelPadding);
  }
  return Math.min(layerGap.most, Math.ceil(widest / 4) * 4);
}

/**
 * Computes a left-to-right layered layout without a layout engine. Assigns columns by longest path, ignores back edges,
 * and lays out the innermost containers first. The result is deterministic and takes linear time.
 */
export function quickLayout(design: Design): Placement {
  const positions = new Map<string, Position>();
  const sizes = new Map<string, Box>();
  const isContainer = containersOf(design);
  const columnGap = columnGapForLabels(design, layerGap.least);
  const childrenById = new Map<string | null, DesignNode[]>();
  for (const node of design.nodes.values()) {
    const siblings = childrenById.get(node.parent ?? null);
    if (siblings === undefined) childrenById.set(node.parent ?? null, [node]);
    else siblings.push(node);
  }

  function arrange(container: string | null, children: readonly DesignNode[]): void {
    const boxes = new Map(children.map((child): [string, Box] => [child.id, sizes.get(child.id) ?? nodeSize]));
    const padding = container === null ? { top: 0, side: 0, bottom: 0 } : containerPadding;
    const columns = assignColumns(design, children, childrenById);
    const heights = columns.map((column) => column.reduce((sum, id) => sum + boxOf(boxes, id).height, 0));
    const stacked = heights.map((height, index) => height + rowGap * Math.max(0, (columns[index]?.length ?? 1) - 1));
    const tallest = Math.max(0, ...stacked);
    let x = padding.side;
    columns.forEach((column, index) => {
      let y = padding.top + (tallest - (stacked[index] ?? 0)) / 2;
      let widest = 0;
      for (const id of column) {
        const box = boxOf(boxes, id);
        positions.set(id, { x, y });
        y += box.height + rowGap;
        widest = Math.max(widest, box.width);
      }
      x += widest + columnGap;
    });
    const width = x - (columns.length > 0 ? columnGap : 0) + padding.side;
    const size = {
      width: Math.max(width, container === null ? 0 : emptyContainerSize.width),
      height: Math.max(padding.top + tallest + padding.bottom, container === null ? 0 : emptyContainerSize.height),
    };
    if (container !== null) sizes.set(container, size);
  }

  // Inner containers come first. Recursion would overflow the stack on deep nesting.
  const levels: [string | null, readonly DesignNode[]][] = [[null, childrenById.get(null) ?? []]];
  for (const [, children] of levels)
    for (const { id } of children) if (isContainer.has(id)) levels.push([id, childrenById.get(id) ?? []]);
  for (const [container, children] of levels.reverse()) arrange(container, children);
  return { positions, sizes };
}

/** Places only the nodes that have no position, in a row below their positioned siblings. */
export function placeMissing(design: Design): Placement {
  const quick = quickLayout(design);
  const positions = new Map<string, Position>();
  const sizes = new Map<string, Box>();
  const nextX = new Map<string | null, number>();
  const placed = new Map<string | null, { readonly left: number; readonly bottom: number }>();
  const sizeOf = (node: DesignNode) => node.size ?? quick.sizes.get(node.id) ?? nodeSize;
  for (const node of design.nodes.values()) {
    if (node.position === undefined) continue;
    const { left, bottom } = placed.get(node.parent ?? null) ?? { left: Infinity, bottom: -Infinity };
    placed.set(node.parent ?? null, {
      left: Math.min(left, node.position.x),
      bottom: Math.max(bottom, node.position.y + sizeOf(node).height),
    });
  }
  for (const node of design.nodes.values()) {
    if (node.position !== undefined) continue;
    const parent = node.parent ?? null;
    const siblings = placed.get(parent);
    if (siblings === undefined) {
      positions.set(node.id, quick.positions.get(node.id) ?? { x: 0, y: 0 });
    } else {
      const x = nextX.get(parent) ?? siblings.left;
      positions.set(node.id, { x, y: siblings.bottom + rowGap });
      nextX.set(parent, x + sizeOf(node).width + rowGap);
    }
    const size = quick.sizes.get(node.id);
    if (node.size === undefined && size !== undefined) sizes.set(node.id, size);
  }
  return { positions, sizes };
}

/** Returns the IDs of the nodes that have children or an explicit size. */
function containersOf(design: Design): ReadonlySet<string> {
  const containers = new Set<string>();
  for (const node of design.nodes.values()) {
    if (node.parent !== undefined) containers.add(node.parent);
    if (node.size !== undefined) containers.add(node.id);
  }
  return containers;
}

function boxOf(boxes: ReadonlyMap<string, Box>, id: string): Box {
  return boxes.get(id) ?? nodeSize;
}

/** Groups child IDs by column. An edge between descendants counts as an edge between the children that contain them. */
function assignColumns(design: Design, children: readonly DesignNode[], childrenById: Children): string[][] {
  if (children.length === 1) return [children.map(({ id }) => id)];
  const owner = ownersAmong(children, childrenById);
  const next = new Map<string, string[]>(children.map((child) => [child.id, []]));
  for (const edge of design.edges.values()) {
    const [source, target] = endpointsInLayoutOrder(edge).map((id) => owner.get(id));
    if (source === undefined || target === undefined || source === target) continue;
    next.get(source)?.push(target);
  }
  const order = topologicalSort(children, next);
  const column = new Map<string, number>(children.map((child) => [child.id, 0]));
  for (const id of order.sorted) {
    for (const target of order.forward.get(id) ?? []) {
      column.set(target, Math.max(column.get(target) ?? 0, (column.get(id) ?? 0) + 1));
    }
  }
  const columns: string[][] = [];
  for (const child of children) {
    const index = column.get(child.id) ?? 0;
    while (columns.length <= index) columns.push([]);
    columns[index]?.push(child.id);
  }
  return columns;
}

/** Maps each descendant to its ancestor in `children`, and each child to itself. */
function ownersAmong(children: readonly DesignNode[], childrenById: Children): ReadonlyMap<string, string> {
  const owner = new Map<string, string>(children.map((child) => [child.id, child.id]));
  const pending = [...children.map((child) => child.id)];
  for (let id = pending.pop(); id !== undefined; id = pending.pop()) {
    const ownerId = owner.get(id);
    if (ownerId === undefined) continue;
    for (const { id: inner } of childrenById.get(id) ?? []) {
      if (owner.has(inner)) continue;
      owner.set(inner, ownerId);
      pending.push(inner);
    }
  }
  return owner;
}

/** Sorts nodes topologically with a depth-first search in file order, skipping edges that close a cycle. */
function topologicalSort(
  children: readonly DesignNode[],
  next: ReadonlyMap<string, readonly string[]>,
): { readonly sorted: readonly string[]; readonly forward: ReadonlyMap<string, readonly string[]> } {
  const state = new Map<string, "open" | "done">();
  const finished: string[] = [];
  const forward = new Map<string, string[]>(children.map((child) => [child.id, []]));
  for (const root of children) {
    if (state.has(root.id)) continue;
    state.set(root.id, "open");
    const path = [{ id: root.id, index: 0 }];
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      const target = next.get(top.id)?.[top.index];
      top.index += 1;
      if (target === undefined) {
        state.set(top.id, "done");
        finished.push(top.id);
        path.pop();
      } else if (state.get(target) !== "open") {
        forward.get(top.id)?.push(target);
        if (!state.has(target)) {
          state.set(target, "open");
          path.push({ id: target, index: 0 });
        }
      }
    }
  }
  return { sorted: finished.reverse(), forward };
}
