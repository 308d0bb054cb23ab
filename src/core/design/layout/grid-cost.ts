import { groupBy } from "#src/core/util/collections.ts";
import { columnGap, nodeSize, rowGap } from "../node-sizes.ts";
import { type Cell, farCell, fitGroups, type GridGraph, type GridItem, groupsOf, isCard } from "./grid-graph.ts";
import type { GridPreferences } from "./grid-preferences.ts";
import { GridRoute } from "./grid-route.ts";
import { screenRatio } from "./pack-blocks.ts";

/** Costs of features that hurt legibility. A connection that's one column long costs 100. */
const costs = {
  column: 100,
  row: 45,
  turn: 40,
  detour: 380,
  crossing: 240,
  /** Requests should flow to the right. */
  direction: { down: 150, up: 240, left: 340 },
  /** A connection passes through a container that holds neither of its ends. */
  trespass: 200,
  /** A connection enters a container from above, and the title has no space to move aside. */
  title: 140,
  groupCell: 25,
  /** A container covers one cell of a sibling. The search can pass through such states, but never returns one. */
  conflict: 700,
  /** A client is one cell farther from the top or left edge. */
  entry: 110,
  /** The diagram grows by one screen, in total and per card. */
  screen: { base: 350, perCard: 35 },
  outline: { column: 20, row: 12 },
} as const;

/** With more lines, comparing them leaves time for too few moves. Short lines without detours also cross less. */
export const maxLinesForCrossings = 44;

interface Line {
  readonly from: Cell;
  readonly to: Cell;
  readonly directionWeight: number;
  /** The outermost groups that hold neither end. */
  readonly foreign: readonly GridItem[];
  /** The groups that hold only the source, and only the target. */
  readonly exited: readonly GridItem[];
  readonly entered: readonly GridItem[];
  route: GridRoute;
  /** The route before the last change, or a spare buffer. */
  previous: GridRoute;
  isChanged: boolean;
}

/** Tracks the cost of a graph's cells while a search changes them. */
export class GridCost {
  /** False if a container covers a sibling, as of the last `evaluate`. */
  isValid = true;
  private readonly cards: readonly Cell[];
  private readonly groups: readonly GridItem[];
  private readonly siblings: readonly (readonly GridItem[])[];
  private readonly lines: readonly Line[];
  private readonly preferences: GridPreferences;
  private readonly isTaken: (x: number, y: number) => boolean;
  private readonly changed: Line[] = [];
  private crossings = 0;
  private crossingsBefore = 0;

  constructor(graph: GridGraph, preferences: GridPreferences, isTaken: (x: number, y: number) => boolean) {
    const levels = groupBy(graph.items, ({ parent }) => parent);
    this.cards = graph.items.filter(isCard).map(({ low }) => low);
    this.groups = groupsOf(graph);
    this.siblings = this.groups.map(({ parent }) => levels.get(parent) ?? []);
    this.preferences = preferences;
    this.isTaken = isTaken;
    this.lines = graph.links.map((link): Line => {
      // A link's ends are in layout order, but its route depends on the direction of the edge.
      const isReversed = link.edges[0]?.drawnOnly === true;
      const [source, target] = isReversed ? [link.target, link.source] : [link.source, link.target];
      const [aroundSource, aroundTarget] = [groupsAround(source), groupsAround(target)];
      const isOwn = (group: GridItem | null): boolean =>
        group === null || aroundSource.includes(group) || aroundTarget.includes(group);
      const route = new GridRoute();
      route.predict(source.low, target.low, isTaken);
      return {
        from: source.low,
        to: target.low,
        directionWeight: preferences.directionWeightOf(link),
        foreign: this.groups.filter((group) => !isOwn(group) && isOwn(group.parent)),
        exited: aroundSource.filter((group) => !aroundTarget.includes(group)),
        entered: aroundTarget.filter((group) => !aroundSource.includes(group)),
        route,
        previous: new GridRoute(),
        isChanged: false,
      };
    });
    if (this.lines.length > maxLinesForCrossings) return;
    for (const { route } of this.lines)
      for (const other of this.lines) if (route !== other.route && route.crosses(other.route)) this.crossings += 0.5;
  }

  /**
   * Returns the cost after the cells from `low` to `high` have changed. Returns infinity as soon as the cost is known to
   * exceed `limit`.
   */
  evaluate(low: Cell, high: Cell, limit: number): number {
    const { changed, lines } = this;
    for (const line of changed) line.isChanged = false;
    changed.length = 0;
    this.crossingsBefore = this.crossings;
    let cost = 0;
    for (const line of lines) cost += distanceCost(line);
    if (cost > limit) return Number.POSITIVE_INFINITY;
    cost += this.groupCost() + this.shapeCost();
    if (cost > limit) return Number.POSITIVE_INFINITY;
    for (const line of lines) {
      if (line.route.isNear(low, high)) {
        line.previous.predict(line.from, line.to, this.isTaken);
        if (!line.previous.isSameAs(line.route)) {
          swapRoutes(line);
          line.isChanged = true;
          changed.push(line);
        }
      }
      cost += routeCost(line);
    }
    if (cost > limit) return Number.POSITIVE_INFINITY;
    if (lines.length > maxLinesForCrossings) return cost;
    if (this.crossings > 0) this.crossings -= this.countChangedCrossings("previous", Number.POSITIVE_INFINITY);
    this.crossings += this.countChangedCrossings("route", (limit - cost) / costs.crossing - this.crossings);
    return cost + costs.crossing * this.crossings;
  }

  /** Restores the state before the last `evaluate`. The caller restores the cells. */
  revert(): void {
    for (const line of this.changed) swapRoutes(line);
    this.crossings = this.crossingsBefore;
  }

  /** Counts the crossings that involve a changed line, and stops once they exceed `max`. */
  private countChangedCrossings(state: "route" | "previous", max: number): number {
    let count = 0;
    for (const line of this.changed) {
      if (count > max) break;
      const route = line[state];
      for (const other of this.lines) {
        if (!other.isChanged) count += route.crosses(other.route) ? 1 : 0;
        else if (other !== line && route.crosses(other[state])) count += 0.5;
      }
    }
    return count;
  }

  private groupCost(): number {
    fitGroups(this.groups);
    let cells = 0;
    let conflicts = 0;
    let index = 0;
    for (const group of this.groups) {
      const { low, high } = group;
      cells += (high.x - low.x + 1) * (high.y - low.y + 1);
      for (const other of this.siblings[index++] ?? []) {
        const columns = Math.min(high.x, other.high.x) - Math.max(low.x, other.low.x) + 1;
        const rows = Math.min(high.y, other.high.y) - Math.max(low.y, other.low.y) + 1;
        if (other !== group && columns > 0 && rows > 0) conflicts += columns * rows;
      }
    }
    this.isValid = conflicts === 0;
    return costs.groupCell * cells + costs.conflict * conflicts;
  }

  private shapeCost(): number {
    let left = farCell;
    let top = left;
    let right = -farCell;
    let bottom = right;
    for (const { x, y } of this.cards) {
      left = Math.min(left, x);
      top = Math.min(top, y);
      right = Math.max(right, x);
      bottom = Math.max(bottom, y);
    }
    const width = nodeSize.width + (right - left) * (nodeSize.width + columnGap);
    const height = nodeSize.height + (bottom - top) * (nodeSize.height + rowGap);
    let cost = (costs.screen.base + costs.screen.perCard * this.cards.length) * screenRatio(width, height);
    cost += costs.outline.column * (right - left) + costs.outline.row * (bottom - top);
    for (const { x, y } of this.preferences.entries) cost += costs.entry * Math.min(x - left, y - top + 1);
    for (const { first, second, axis, before, level, after } of this.preferences.pairs) {
      const offset = axis === "x" ? second.x - first.x : second.y - first.y;
      cost += offset > 0 ? after : offset < 0 ? before : level;
    }
    return cost;
  }
}

function distanceCost({ from, to, directionWeight }: Line): number {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const { down, up, left } = costs.direction;
  const length = costs.column * Math.abs(dx) + costs.row * Math.abs(dy) + (dx !== 0 && dy !== 0 ? costs.turn : 0);
  return dx > 0 ? length : length + directionWeight * (dx < 0 ? left : dy > 0 ? down : up);
}

function routeCost({ from, to, route, foreign, exited, entered }: Line): number {
  let cost = route.isDetour ? costs.detour : 0;
  for (const { low, high } of foreign) if (route.enters(low, high)) cost += costs.trespass;
  if (route.isVertical)
    for (const { low, high } of to.y > from.y ? entered : exited) if (low.x === high.x) cost += costs.title;
  return cost;
}

function swapRoutes(line: Line): void {
  const { route } = line;
  line.route = line.previous;
  line.previous = route;
}

function groupsAround(item: GridItem): readonly GridItem[] {
  const groups: GridItem[] = [];
  for (let group = item.parent; group !== null; group = group.parent) groups.push(group);
  return groups;
}
