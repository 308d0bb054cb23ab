import { ascending, maxOf, minOf, sumBy } from "#src/core/util/collections.ts";
import { assignLayers } from "./assign-layers.ts";
import { type Cell, fitGroups, type GridGraph, type GridItem, type GridLink, groupsOf, leafOf } from "./grid-graph.ts";

type Arc = readonly [GridItem, GridItem];

/**
 * Assigns cells in left-to-right layers, innermost groups first. The result has no overlaps, and takes O(n log n)
 * time.
 */
export function assignLayeredCells(graph: GridGraph, frame: Cell): void {
  const arcsByLevel = Map.groupBy(graph.links.map(siblingsOf), ([source]) => source.parent);
  const sizes = new Map<GridItem, Cell>();
  const groups = groupsOf(graph);
  for (const group of groups) sizes.set(group, placeLevel(group.children, arcsByLevel.get(group) ?? [], sizes, frame));
  const roots = graph.items.filter(({ parent }) => parent === null);
  placeLevel(roots, arcsByLevel.get(null) ?? [], sizes, frame);
  for (const { low, parent } of graph.items) {
    low.x += parent?.low.x ?? 0;
    low.y += parent?.low.y ?? 0;
  }
  fitGroups(groups);
}

/** Replaces the ends of a link by their ancestors that share a parent. */
function siblingsOf({ source, target }: GridLink): Arc {
  let [from, to] = [source, target];
  while (from.parent !== to.parent) {
    if (from.depth >= to.depth) from = from.parent ?? from;
    else to = to.parent ?? to;
  }
  return [from, to];
}

/** Sets the cells of siblings relative to their parent, and returns the number of columns and rows that they take. */
function placeLevel(
  items: readonly GridItem[],
  arcs: readonly Arc[],
  sizes: ReadonlyMap<GridItem, Cell>,
  frame: Cell,
): Cell {
  const leaves = new Set(items.map(leafOf));
  const sizeOf = (item: GridItem): Cell => sizes.get(item) ?? { x: leafOf(item) ? 2 : 1, y: 1 };
  const side = Math.sqrt(sumBy(items, (item) => sizeOf(item).x * sizeOf(item).y));
  const maxRows = arcs.length === 0 ? Math.max(3, Math.ceil(1.2 * side)) : frame.y;
  // A wrapped level has arrows that point left, so leave it to the search unless it's far too wide.
  const maxColumns = Math.max(2 * frame.x, 1.5 * side);
  const arcsInto = Map.groupBy(arcs, ([, target]) => target);
  const total = { x: 0, y: 0 };
  const band = new Set<GridItem>();
  let x = 0;

  function closeBand(): void {
    const top = minOf([...band], ({ low }) => low.y);
    const shift = total.y - top;
    for (const item of band) {
      item.low.y += shift;
      Object.assign(leafOf(item)?.low ?? {}, { x: item.low.x + 1, y: item.low.y });
      total.x = Math.max(total.x, item.low.x + sizeOf(item).x);
      total.y = Math.max(total.y, item.low.y + sizeOf(item).y);
    }
    band.clear();
    x = 0;
  }

  /** Returns the row that centers an item on its callers. */
  function idealRow(item: GridItem): number {
    const callers = (arcsInto.get(item) ?? []).filter(([caller]) => band.has(caller));
    const sum = callers.reduce((rows, [caller]) => rows + caller.low.y + sizeOf(caller).y / 2, 0);
    return sum / Math.max(1, callers.length) - sizeOf(item).y / 2;
  }

  for (const layer of assignLayers(items, arcs)) {
    if (x >= maxColumns) closeBand();
    const waiting = layer
      .filter((item) => !leaves.has(item))
      .map((item) => ({ item, row: idealRow(item) }))
      .sort(ascending(({ row }) => row));
    for (const column of splitByHeight(waiting, ({ item }) => sizeOf(item).y, maxRows)) {
      let [freeRow, excess] = [Number.NEGATIVE_INFINITY, 0];
      for (const { item, row } of column) {
        item.low.y = Math.max(freeRow, Math.round(row)) | 0;
        freeRow = item.low.y + sizeOf(item).y;
        excess += item.low.y - row;
      }
      for (const { item } of column) {
        item.low.x = x;
        item.low.y -= Math.round(excess / column.length - 0.01);
        band.add(item);
      }
      x += maxOf(column, ({ item }) => sizeOf(item).x);
    }
  }
  closeBand();
  return total;
}

function splitByHeight<Entry>(entries: readonly Entry[], heightOf: (entry: Entry) => number, max: number): Entry[][] {
  const total = sumBy(entries, heightOf);
  const even = Math.ceil(total / Math.ceil(total / max));
  const columns: Entry[][] = [];
  let height = Number.POSITIVE_INFINITY;
  for (const entry of entries) {
    height += heightOf(entry);
    if (height > even) {
      columns.push([]);
      height = heightOf(entry);
    }
    columns.at(-1)?.push(entry);
  }
  return columns;
}
