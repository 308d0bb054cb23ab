import { unique } from "#src/core/util/collections.ts";
import type { Box, Size } from "../geometry/box.ts";
import type { Axis, Span } from "../geometry/box-sides.ts";
import { collapsedSize } from "../geometry/collapsed-view.ts";
import { columnGap, containerPadding, emptyContainerSize, nodeSize, rowGap } from "../node-sizes.ts";
import { fitGroups, type GridGraph, type GridItem, groupsOf, isCard } from "./grid-graph.ts";
import { type IsContainer, minContainerWidth } from "./shown-size.ts";

/** A distance before and after an item on one axis. */
interface Margin {
  readonly before: number;
  readonly after: number;
}

/** How far a node's pinned notes extend beyond it. */
export type Overhang = Readonly<Record<Axis, Margin>>;

export interface GridSizing {
  readonly isContainer: IsContainer;
  readonly overhangs?: ReadonlyMap<string, Overhang>;
}

/** Extra space after each column and row, by index. */
export type ExtraGaps = Readonly<Record<Axis, readonly number[]>>;

/** The absolute boxes of a graph's items. Together with their notes, they fill `size`, starting at the origin. */
export interface Block {
  readonly boxes: ReadonlyMap<GridItem, Box>;
  readonly size: Size;
}

const { top, side, bottom } = containerPadding;
/** Keeps the Bottleneck tag of a card in the top row clear of the container's title. */
const tagClearance = 6;
const axes = {
  x: { cell: nodeSize.width, gap: columnGap, padding: { before: side, after: side }, borderGap: 52 },
  y: { cell: nodeSize.height, gap: rowGap, padding: { before: top + tagClearance, after: bottom }, borderGap: 44 },
} as const;
const turnSpace = 76;
const noMargin: Margin = { before: 0, after: 0 };

/** Renumbers the cells so that they start at 0 and no column or row is empty. */
export function removeEmptyTracks(graph: GridGraph): void {
  const cells = graph.items.filter(isCard).map(({ low }) => low);
  for (const axis of ["x", "y"] as const) {
    const used = unique(cells.map((cell) => cell[axis])).sort((one, other) => one - other);
    const indexes = new Map(used.map((track, index) => [track, index]));
    for (const cell of cells) cell[axis] = indexes.get(cell[axis]) ?? 0;
  }
  fitGroups(groupsOf(graph));
}

/**
 * Converts cells to boxes. Each gap widens to fit the container borders, long titles, and notes that extend into it, so
 * items in different cells can't overlap.
 */
export function gridBoxes(graph: GridGraph, sizing: GridSizing, extraGaps: ExtraGaps = { x: [], y: [] }): Block {
  const across = spansOn("x", graph, sizing, extraGaps.x);
  const down = spansOn("y", graph, sizing, extraGaps.y);
  const boxes = new Map<GridItem, Box>();
  for (const item of graph.items) {
    const [x, y] = [across.spanOf(item), down.spanOf(item)];
    boxes.set(item, { x: x.low, y: y.low, width: x.high - x.low, height: y.high - y.low });
  }
  return { boxes, size: { width: across.length, height: down.length } };
}

function spansOn(
  axis: Axis,
  { items }: GridGraph,
  { isContainer, overhangs }: GridSizing,
  extraGaps: readonly number[],
): { readonly spanOf: (item: GridItem) => Span; readonly length: number } {
  const { cell, gap, padding, borderGap } = axes[axis];
  // How far each item extends beyond its cells: first its border, and then its notes too.
  const [borders, margins] = [new Map<GridItem, Margin>(), new Map<GridItem, Margin>()];
  const trackCount = items.reduce((count, { high }) => Math.max(count, high[axis] + 1), 0);
  const tracks = Array.from({ length: trackCount }, () => ({ before: 0, after: 0, start: 0 }));
  for (const item of items.toReversed()) {
    const { node, low, high, children } = item;
    let { before, after } = noMargin;
    for (const child of children) {
      const margin = margins.get(child) ?? noMargin;
      if (child.low[axis] === low[axis]) before = Math.max(before, margin.before + padding.before);
      if (child.high[axis] === high[axis]) after = Math.max(after, margin.after + padding.after);
    }
    if (node.collapsed === true) before = after = (collapsedSize[axis === "x" ? "width" : "height"] - cell) / 2;
    else if (!isCard(item) || isContainer(node.kind) || node.size !== undefined) {
      const minLength = axis === "x" ? minContainerWidth(node) : emptyContainerSize.height;
      const length = before + cell + (high[axis] - low[axis]) * (cell + gap) + after;
      const missing = Math.max(0, Math.ceil((minLength - length) / 2));
      before += missing;
      after += missing;
    }
    borders.set(item, { before, after });
    const overhang = overhangs?.get(node.id)?.[axis] ?? noMargin;
    const margin = { before: before + overhang.before, after: after + overhang.after };
    margins.set(item, margin);
    const [first, last] = [tracks[low[axis]], tracks[high[axis]]];
    if (first !== undefined) first.before = Math.max(first.before, margin.before);
    if (last !== undefined) last.after = Math.max(last.after, margin.after);
  }
  let length = 0;
  for (const [index, track] of tracks.entries()) {
    const previous = tracks[index - 1];
    if (previous === undefined) track.start = track.before;
    else {
      // Edges turn halfway between two columns, which must be clear of the container borders.
      const border = axis === "x" ? Math.min(3 * side, Math.max(previous.after, track.before)) : 0;
      const space = Math.max(gap, previous.after + borderGap + track.before, border > 0 ? 2 * border + turnSpace : 0);
      track.start = previous.start + cell + space + (extraGaps[index - 1] ?? 0);
    }
    length = track.start + cell + track.after;
  }
  const spanOf = (item: GridItem): Span => {
    const { before, after } = borders.get(item) ?? noMargin;
    const [first, last] = [tracks[item.low[axis]]?.start ?? 0, tracks[item.high[axis]]?.start ?? 0];
    return { low: first - before, high: last + cell + after };
  };
  return { spanOf, length };
}
