import { sumBy } from "#src/core/util/collections.ts";
import type { CellGrid } from "./cell-grid.ts";
import {
  type Cell,
  farCell,
  fitGroups,
  type GridGraph,
  type GridItem,
  groupsOf,
  isCard,
  type Twins,
} from "./grid-graph.ts";
import type { DirectionCosts, GridPreferences } from "./grid-preferences.ts";

/** Costs of features that hurt legibility. A connection that's one column long costs 70. */
const costs = {
  column: 70,
  row: 45,
  turn: 40,
  detour: { horizontal: 380, vertical: 700 },
  crossing: 240,
  /** Two connections that can't merge run side by side. */
  lane: 40,
  /** A connection passes through a container that holds neither of its ends. */
  trespass: 300,
  groupCell: 25,
  /** A container covers one cell of a sibling. The search can pass through such states, but never returns one. */
  conflict: 1200,
  /** Matching groups differ at all, and by one more cell in a member's position or in their alignment. */
  twins: { any: 600, cell: 220 },
  /** A card without callers is one column farther from the left edge. */
  entry: 200,
  /** A card is one column or row outside the frame. */
  overflow: { column: 500, row: 160 },
  /** The diagram grows by the size of the frame, once it's too large to show whole cards. */
  frame: 900,
} as const;

/** A diagram that takes at most this fraction of the frame gains nothing from being smaller. */
const freeFraction = 0.58;

interface Line {
  readonly from: Cell;
  readonly to: Cell;
  readonly direction: DirectionCosts;
  /** Connections that merge into a trunk share the cost of its length. */
  readonly rowCost: number;
  /** True if the trunk is next to the source, and false if it's next to the target. */
  readonly turnsEarly: boolean;
  /** The outermost groups that hold neither end. */
  readonly foreign: readonly GridItem[];
}

/** The rows in which a line enters and leaves the gap after a column. */
interface Passage {
  line: Line;
  left: number;
  right: number;
}

/** Computes the cost of a graph's current cells, with a model of the routes that `routeEdges` gives its links. */
export class GridCost {
  /** False if a container covers a sibling, as of the last `evaluate`. */
  isValid = true;
  private readonly cards: readonly Cell[];
  private readonly groups: readonly GridItem[];
  private readonly levels: ReadonlyMap<GridItem | null, readonly GridItem[]>;
  private readonly twins: readonly Twins[];
  private readonly lines: readonly Line[];
  private readonly preferences: GridPreferences;
  private readonly grid: CellGrid;
  private readonly frame: Cell;
  /** Each evaluation overwrites the passages, so that it allocates nothing. */
  private readonly gaps: readonly { count: number; readonly passages: Passage[] }[];

  /** @param frame the number of columns and rows that the cards should fit in */
  constructor(graph: GridGraph, preferences: GridPreferences, grid: CellGrid, frame: Cell) {
    this.levels = Map.groupBy(graph.items, ({ parent }) => parent);
    this.cards = graph.items.filter(isCard).map(({ low }) => low);
    this.groups = groupsOf(graph);
    this.preferences = preferences;
    this.twins = graph.twins ?? [];
    this.grid = grid;
    this.frame = frame;
    this.gaps = Array.from({ length: grid.side }, () => ({ count: 0, passages: [] }));
    this.lines = graph.links.map((link): Line => {
      const { source, target } = link;
      const isOwn = (group: GridItem | null): boolean => isInside(source, group) || isInside(target, group);
      return {
        from: source.low,
        to: target.low,
        direction: preferences.directionCostsOf(link),
        rowCost: Math.round(costs.row / Math.sqrt(Math.max(source.callees.length, target.callers.length))),
        turnsEarly: source.callees.length >= target.callers.length,
        foreign: this.groups.filter((group) => !isOwn(group) && isOwn(group.parent)),
      };
    });
  }

  /** Returns the cost, or stops early and returns a part of it that exceeds `limit`. */
  evaluate(limit: number): number {
    let cost = 0;
    for (const line of this.lines) cost += distanceCost(line);
    if (cost > limit) return cost;
    cost += this.groupCost() + this.shapeCost() + sumBy(this.twins, twinCost);
    if (cost > limit) return cost;
    for (const gap of this.gaps) gap.count = 0;
    for (const line of this.lines) if (cost <= limit && line.from.x !== line.to.x) cost += this.horizontalCost(line);
    for (const line of this.lines) if (cost <= limit && line.from.x === line.to.x) cost += this.verticalCost(line);
    return cost;
  }

  /** The line turns in one gap. If cards block every such route, it detours between two rows. */
  private horizontalCost(line: Line): number {
    const start = line.from.x < line.to.x ? line.from : line.to;
    const end = start === line.from ? line.to : line.from;
    let latest = start.x;
    let earliest = end.x - 1;
    while (latest < end.x - 1 && !this.grid.isTaken(latest + 1, start.y)) latest += 1;
    while (earliest > start.x && !this.grid.isTaken(earliest, end.y)) earliest -= 1;
    const isDetour = earliest > latest;
    const turn = line.turnsEarly ? earliest : latest;
    const corridor = line.turnsEarly
      ? end.y - (end.y < start.y ? -0.5 : 0.5)
      : start.y + (end.y < start.y ? -0.5 : 0.5);
    let cost = isDetour ? costs.detour.horizontal : 0;
    for (let x = start.x, left = start.y; x < end.x; x++) {
      const right = isDetour && x < end.x - 1 ? corridor : isDetour || x >= turn ? end.y : start.y;
      cost += this.pass(line, x, left, right);
      for (const { low, high } of line.foreign)
        if (x + 1 >= low.x && x < high.x && right >= low.y && right <= high.y) cost += costs.trespass;
      left = right;
    }
    return cost;
  }

  /** Records a passage, and returns the cost of its conflicts with the earlier ones in the gap. */
  private pass(line: Line, x: number, left: number, right: number): number {
    const gap = this.gaps[x];
    if (gap === undefined) return 0;
    let cost = 0;
    for (let index = 0; index < gap.count; index++) {
      const other = gap.passages[index];
      if (other === undefined || other.line.from === line.from || other.line.to === line.to) continue;
      if ((other.left - left) * (other.right - right) <= 0) cost += costs.crossing;
      else if ((other.left - right) * (other.right - left) <= 0) cost += costs.lane;
    }
    const passage = gap.passages[gap.count] ?? { line, left, right };
    passage.line = line;
    passage.left = left;
    passage.right = right;
    gap.passages[gap.count++] = passage;
    return cost;
  }

  private verticalCost({ from, to, foreign }: Line): number {
    const top = Math.min(from.y, to.y);
    const bottom = Math.max(from.y, to.y);
    const gap = this.gaps[from.x];
    let cost = 0;
    for (let y = top + 1; y < bottom; y++) if (this.grid.isTaken(from.x, y)) cost += costs.detour.vertical;
    for (let index = 0; gap !== undefined && index < gap.count; index++) {
      const row = gap.passages[index]?.left ?? top;
      if (row > top && row < bottom) cost += costs.crossing;
    }
    for (const { low, high } of foreign)
      if (low.x <= from.x && from.x <= high.x && top < low.y && high.y < bottom) cost += costs.trespass;
    return cost;
  }

  private groupCost(): number {
    fitGroups(this.groups);
    let cells = 0;
    let conflicts = 0;
    for (const group of this.groups) {
      const { low, high } = group;
      cells += (high.x - low.x + 1) * (high.y - low.y + 1);
      for (const other of this.levels.get(group.parent) ?? []) {
        const columns = Math.min(high.x, other.high.x) - Math.max(low.x, other.low.x) + 1;
        const rows = Math.min(high.y, other.high.y) - Math.max(low.y, other.low.y) + 1;
        if (other !== group && columns > 0 && rows > 0) conflicts += columns * rows;
      }
    }
    this.isValid = conflicts === 0;
    return costs.groupCell * cells + costs.conflict * conflicts;
  }

  private shapeCost(): number {
    const { frame, cards, preferences } = this;
    let left = farCell;
    let top = farCell;
    let right = 0;
    let bottom = 0;
    for (const { x, y } of cards) {
      left = Math.min(left, x);
      top = Math.min(top, y);
      right = Math.max(right, x);
      bottom = Math.max(bottom, y);
    }
    let cost = costs.frame * Math.max(freeFraction, (right - left + 1) / frame.x, (bottom - top + 1) / frame.y);
    // Each card counts, so that the search gains from a move that doesn't empty a whole column or row yet.
    for (const { x, y } of cards) {
      cost += costs.overflow.column * Math.max(0, x - left + 1 - frame.x);
      cost += costs.overflow.row * Math.max(0, Math.max(y - top, bottom - y) + 1 - frame.y);
    }
    for (const { x } of preferences.entries) cost += costs.entry * (x - left);
    for (const { first, second, axis, before, level, after } of preferences.pairs) {
      const offset = axis === "x" ? second.x - first.x : second.y - first.y;
      cost += offset > 0 ? after : offset < 0 ? before : level;
    }
    return cost;
  }
}

function twinCost({ first, second, members }: Twins): number {
  const dx = second.low.x - first.low.x;
  const dy = second.low.y - first.low.y;
  let cells = Math.min(Math.abs(dx), Math.abs(dy));
  for (const { first: one, second: other } of members)
    if (isCard(one)) cells += Math.abs(other.low.x - one.low.x - dx) + Math.abs(other.low.y - one.low.y - dy);
  return costs.twins.any * Math.sign(cells) + costs.twins.cell * cells;
}

function distanceCost({ from, to, direction, rowCost }: Line): number {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  if (dx === 0) return costs.row * Math.abs(dy) + (dy > 0 ? direction.down : direction.up);
  const length = costs.column * Math.abs(dx) + rowCost * Math.abs(dy) + (dy === 0 ? 0 : costs.turn);
  return dx > 0 ? length : length + direction.left;
}

function isInside({ parent }: GridItem, group: GridItem | null): boolean {
  return parent === group || (parent !== null && isInside(parent, group));
}
