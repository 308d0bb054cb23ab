import type { Box } from "#src/core/design/geometry/box.ts";
import type { EdgeEnds } from "#src/core/design/geometry/edge-ports.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { minBy } from "#src/core/util/collections.ts";

/** A card's position in a grid, from 0. */
export interface Cell {
  readonly column: number;
  readonly row: number;
}

export type Cells = ReadonlyMap<string, Cell>;

/** Snaps the canvas layout to columns and rows, without the space between them. Returns null if cards overlap. */
export function cellsAsDrawn(boxes: ReadonlyMap<string, Box>): Cells | null {
  const all = [...boxes.values()];
  const columns = trackIndexes(
    all.map(({ x }) => x),
    nodeSize.width,
  );
  const rows = trackIndexes(
    all.map(({ y }) => y),
    nodeSize.height,
  );
  const cells = new Map(
    [...boxes].map(([id, { x, y }]) => [id, { column: columns.get(x) ?? 0, row: rows.get(y) ?? 0 }]),
  );
  return new Set([...cells.values()].map(({ column, row }) => `${column} ${row}`)).size === cells.size ? cells : null;
}

/** Gives coordinates the same index if cards of this size would overlap there. */
function trackIndexes(coordinates: readonly number[], size: number): ReadonlyMap<number, number> {
  const indexes = new Map<number, number>();
  let [start, index] = [Number.NEGATIVE_INFINITY, -1];
  for (const coordinate of coordinates.toSorted((first, second) => first - second)) {
    if (coordinate >= start + size) [start, index] = [coordinate, index + 1];
    indexes.set(coordinate, index);
  }
  return indexes;
}

export const transposed = (cells: Cells): Cells =>
  new Map([...cells].map(([id, { column, row }]) => [id, { column: row, row: column }]));

const maxPasses = 12;
/** Costs relative to one cell of length. `lateStart` is per column, for a card that nothing calls. */
const penalty = { blocked: 2, backward: 0.1, lateStart: 0.5 } as const;

/**
 * Wraps cards into a grid. It starts from two arrangements: the canvas order in columns, and the call order in rows of
 * alternating direction, which keeps a chain connected. Then it swaps cards while that shortens the connections.
 */
export function wrappedCells(
  boxes: ReadonlyMap<string, Box>,
  edges: readonly EdgeEnds[],
  columns: number,
  rows: number,
): Cells {
  const order = [...boxes].sort(([, first], [, second]) => first.x - second.x || first.y - second.y).map(([id]) => id);
  const grid = Array.from({ length: columns * rows }, (_, index) => ({
    column: index % columns,
    row: Math.floor(index / columns),
  }));
  const byRows = grid.map(({ column, row }) => ({ column: row % 2 === 0 ? column : columns - 1 - column, row }));
  const byColumns = grid.toSorted((first, second) => first.column - second.column);
  const best = minBy(
    [improve(callOrder(order, edges), byRows, edges), improve(order, byColumns, edges)],
    (item) => item.cost,
  );
  return best?.cells ?? new Map();
}

/** Lists the cards depth first, starting with those that nothing calls. */
function callOrder(ids: readonly string[], edges: readonly EdgeEnds[]): readonly string[] {
  const visited = new Set<string>();
  const visit = (id: string): void => {
    if (visited.has(id)) return;
    visited.add(id);
    for (const { source, target } of edges) if (source === id) visit(target);
  };
  for (const id of [...ids.filter((card) => edges.every(({ target }) => target !== card)), ...ids]) visit(id);
  return [...visited];
}

function improve(
  order: readonly string[],
  grid: readonly Cell[],
  edges: readonly EdgeEnds[],
): { cells: Cells; cost: number } {
  const indexOf = new Map(order.map((id, index) => [id, index]));
  const ends = edges.map(({ source, target }) => [indexOf.get(source) ?? 0, indexOf.get(target) ?? 0] as const);
  const edgesOf = order.map((_, card) => ends.filter((pair) => pair.includes(card)));
  // The cells after the cards' are empty.
  const slots = [...grid];
  const called = new Set(ends.map(([, target]) => target));
  const startCost = (card: number): number => (called.has(card) ? 0 : penalty.lateStart * (slots[card]?.column ?? 0));
  const costOf = (pairs: readonly (readonly [number, number])[] = []): number =>
    pairs.reduce((sum, [source, target]) => sum + edgeCost(slots[source], slots[target]) + startCost(source), 0);
  for (let [pass, isImproved] = [0, true]; isImproved && pass < maxPasses; pass++) {
    isImproved = false;
    for (let first = 0; first < order.length; first++) {
      for (let second = first + 1; second < slots.length; second++) {
        const [one, other] = [slots[first], slots[second]];
        if (one === undefined || other === undefined) continue;
        const before = costOf(edgesOf[first]) + costOf(edgesOf[second]);
        [slots[first], slots[second]] = [other, one];
        if (costOf(edgesOf[first]) + costOf(edgesOf[second]) < before - 1e-9) isImproved = true;
        else [slots[first], slots[second]] = [one, other];
      }
    }
  }
  return { cells: new Map(order.map((id, index) => [id, slots[index] ?? { column: 0, row: 0 }])), cost: costOf(ends) };
}

function edgeCost(source: Cell | undefined, target: Cell | undefined): number {
  if (source === undefined || target === undefined) return 0;
  const [across, down] = [Math.abs(target.column - source.column), Math.abs(target.row - source.row)];
  // A connection between neighboring columns runs in the gap. Any other long one has to pass cards.
  const isBlocked = across > 1 || (across === 0 && down > 1);
  return (
    across + 0.6 * down + (isBlocked ? penalty.blocked : 0) + (target.column < source.column ? penalty.backward : 0)
  );
}
