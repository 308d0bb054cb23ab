import type { Box, Size } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { unique } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { Cell, Cells } from "./arrange-cells.ts";

/** A container, with its nesting depth from 0 and all the cards inside it. */
export interface PrintGroup {
  readonly id: string;
  readonly depth: number;
  readonly cardIds: readonly string[];
}

export interface PrintLayout {
  readonly cards: ReadonlyMap<string, Box>;
  readonly groups: ReadonlyMap<string, Box>;
}

export const cardWidths = { min: 136, max: 200 } as const;
/** The router needs at least 28 units between the facing sides of two cards. */
export const gaps = { column: { min: 36, max: 72 }, row: { min: 28, max: 44 } } as const;
const groupPadding = { top: 28, side: 12 } as const;

/**
 * Sizes the cards and gaps of a grid to fit the space. Returns null if it doesn't fit.
 * @param heightAt the card height at a card width, or null if that width is too narrow
 */
export function fitCells(
  cells: Cells,
  groups: readonly PrintGroup[],
  space: Size,
  heightAt: (width: number) => number | null,
): PrintLayout | null {
  const columns = tracksOf(cells, groups, "column", groupPadding.side);
  const rows = tracksOf(cells, groups, "row", groupPadding.top);
  const freeWidth = space.width - columns.padding;
  const roomyGaps = (columns.count - 1) * 1.25 * gaps.column.min;
  const width = clamp((freeWidth - roomyGaps) / columns.count, cardWidths.min, cardWidths.max);
  const height = heightAt(width);
  if (height === null) return null;
  const columnGap = gapFor(freeWidth - columns.count * width, columns.count, gaps.column);
  const rowGap = gapFor(space.height - rows.padding - rows.count * height, rows.count, gaps.row);
  if (columnGap === null || rowGap === null) return null;
  const cards = new Map(
    [...cells].map(([id, { column, row }]) => {
      const [x, y] = [columns.startOf(column, width + columnGap), rows.startOf(row, height + rowGap)];
      return [id, { x, y, width, height }] as const;
    }),
  );
  const boxes = new Map<string, Box>();
  for (const group of groups.toSorted((first, second) => second.depth - first.depth)) {
    const inner = groups.flatMap((other) => (contains(group, other) ? (boxes.get(other.id) ?? []) : []));
    const box = boundingBoxOf([...group.cardIds.flatMap((id) => cards.get(id) ?? []), ...inner]);
    const { top, side } = groupPadding;
    boxes.set(group.id, {
      x: box.x - side,
      y: box.y - top,
      width: box.width + 2 * side,
      height: box.height + top + side,
    });
  }
  return { cards, groups: boxes };
}

const contains = (outer: PrintGroup, { depth, cardIds: [first = ""] }: PrintGroup): boolean =>
  depth > outer.depth && outer.cardIds.includes(first);

function gapFor(
  free: number,
  count: number,
  { min, max }: { readonly min: number; readonly max: number },
): number | null {
  return free < (count - 1) * min ? null : Math.min(max, free / Math.max(1, count - 1));
}

/** Measures one axis, with padding wherever nested groups begin or end. */
function tracksOf(cells: Cells, groups: readonly PrintGroup[], axis: keyof Cell, leadingPadding: number) {
  const used = unique([...cells.values()].map((cell) => cell[axis])).sort((first, second) => first - second);
  const spans = groups.map((group) => {
    const indexes = group.cardIds.map((id) => cells.get(id)?.[axis] ?? 0);
    return { group, first: Math.min(...indexes), last: Math.max(...indexes) };
  });
  const bordersAt = (track: number, end: "first" | "last"): number => {
    const here = spans.filter((span) => span[end] === track).map(({ group }) => group);
    return Math.max(0, ...here.map((inner) => 1 + here.filter((outer) => contains(outer, inner)).length));
  };
  const offsets = new Map<number, number>();
  let padding = 0;
  for (const track of used) {
    padding += bordersAt(track, "first") * leadingPadding;
    offsets.set(track, padding);
    padding += bordersAt(track, "last") * groupPadding.side;
  }
  const startOf = (track: number, pitch: number): number =>
    Math.round(used.indexOf(track) * pitch + (offsets.get(track) ?? 0));
  return { count: Math.max(1, used.length), padding, startOf };
}
