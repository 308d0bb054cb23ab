import { postOrder } from "#src/core/util/graph.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { type Random, seededRandom } from "#src/core/util/random.ts";
import { CellGrid } from "./cell-grid.ts";
import { removeEmptyTracks } from "./grid-boxes.ts";
import { GridCost } from "./grid-cost.ts";
import { type Cell, type GridGraph, type GridItem, groupsOf, isCard } from "./grid-graph.ts";
import type { GridPreferences } from "./grid-preferences.ts";

/**
 * The work for a whole design, in moves times the size of the graph that each move evaluates. A count instead of a time
 * limit makes the result the same on every machine.
 */
const totalWork = 5_000_000;
const maxRuns = 3;
const finalTemperature = 14;

/** A large graph retains its layers, because the search couldn't try enough moves per card. */
export function isSearchable({ items, links }: GridGraph): boolean {
  return items.length > 1 && items.length + links.length <= 700;
}

/**
 * Improves the cells by simulated annealing (Kirkpatrick, Gelatt, and Vecchi, 1983). Returns false if the start has
 * overlaps and the search can't resolve them.
 * @param effort the graph's fraction of the work for the design
 */
export function annealCells(graph: GridGraph, preferences: GridPreferences, frame: Cell, effort: number): boolean {
  removeEmptyTracks(graph);
  const { items, links } = graph;
  const cards = items.filter(isCard).map(({ low }) => low);
  const snapshot = (): readonly Cell[] => cards.map(({ x, y }) => ({ x, y }));
  const restore = (cells: readonly Cell[]): void => {
    for (const [index, card] of cards.entries()) Object.assign(card, cells[index]);
  };
  // A move checks each preference, and compares each group and link with some of the others.
  const comparisons = preferences.pairs.length + (items.length - cards.length + links.length / 4) * links.length;
  const affordable = (effort * totalWork) / (items.length + links.length + comparisons / 8);
  const needed = Math.min(40 * cards.length, 900) * cards.length;
  const runs = clamp(Math.round(affordable / needed), 1, maxRuns);
  const moves = Math.min(affordable / runs, needed);
  const random = seededRandom(1);
  const start = snapshot();
  let best = { cost: Number.POSITIVE_INFINITY, cells: start };
  for (let run = 0; run < runs; run++) {
    restore(start);
    const grid = new CellGrid(cards, 3 + Math.ceil(Math.sqrt(cards.length)));
    const model = new GridCost(graph, preferences, grid, frame);
    const tryMove = createMover(graph, grid, random);
    // A short run can't recover from a hot start.
    let heat = moves < needed / 5 ? 50 : preferences.temperature;
    const cooling = (finalTemperature / heat) ** (1 / moves);
    let cost = Number.POSITIVE_INFINITY;
    for (let move = 0; move < moves; move++, heat *= cooling) {
      if (move > 0 && !tryMove()) continue;
      const limit = cost - heat * Math.log(1 - random.next());
      const next = model.evaluate(limit);
      if (next > limit) grid.undo();
      else cost = next;
      if (next <= limit && next < best.cost && model.isValid) best = { cost, cells: snapshot() };
    }
  }
  restore(best.cells);
  return Number.isFinite(best.cost);
}

/** Returns a function that makes one random move, or returns false if it picked an impossible one. */
function createMover(graph: GridGraph, grid: CellGrid, random: Random): () => boolean {
  const items = graph.items.filter(isCard);
  const cards = items.map(({ low }) => low);
  const neighbors = new Map(items.map((item) => [item.low, [...item.callers, ...item.callees].map(({ low }) => low)]));
  const closureOf = (next: (item: GridItem) => readonly GridItem[]): ReadonlyMap<Cell, readonly Cell[]> =>
    new Map(items.map((item) => [item.low, postOrder([item], next).map(({ low }) => low)]));
  const branches = closureOf(({ callees }) => callees.filter(({ callers }) => callers.length === 1));
  const [downstream, upstream] = [closureOf(({ callees }) => callees), closureOf(({ callers }) => callers)];
  const membersOf = (item: GridItem): readonly Cell[] => (isCard(item) ? [item.low] : item.children.flatMap(membersOf));
  const groups = groupsOf(graph).map(membersOf);
  const pairs = graph.twins?.flatMap(({ members }) => members) ?? [];
  const twins = closureOf((item) => pairs.filter(({ first }) => first === item).map(({ second }) => second));
  const pick = <Item>(list: readonly Item[]): Item | undefined => list[random.below(list.length)];
  const within = (radius: number): number => random.below(2 * radius + 1) - radius;

  /** Moves cards by a short step, or so that `lead` lands near a card that it's connected to. */
  function jump(moving: readonly Cell[], lead: Cell): boolean {
    const anchor = random.next() < 0.6 ? (pick(neighbors.get(lead) ?? []) ?? pick(cards) ?? lead) : lead;
    const dx = anchor.x - lead.x + within(1);
    const dy = anchor.y - lead.y + within(random.next() < 0.7 ? 1 : 5);
    return (dx !== 0 || dy !== 0) && grid.move(moving, dx, dy);
  }

  return () => {
    const roll = random.next();
    const group = roll < 0.1 ? pick(groups) : undefined;
    const card = pick(group ?? cards);
    if (card === undefined) return false;
    if (group !== undefined) return jump(group, card);
    if (roll < 0.5) return jump(twins.get(card) ?? [], card);
    if (roll < 0.66) return jump(branches.get(card) ?? [], card);
    if (roll < 0.76) return jump((roll < 0.72 ? downstream : upstream).get(card) ?? [], card);
    if (roll < 0.86) {
      // A card takes along the neighbors that have few other connections.
      const maxDegree = 1 + random.below(3);
      const followers = (neighbors.get(card) ?? []).filter((other) => (neighbors.get(other)?.length ?? 0) <= maxDegree);
      return jump([card, ...followers], card);
    }
    // Shift everything on one side of the card, or only its column.
    const side = random.below(2) * 2 - 1;
    const step = random.below(2) * 2 - 1;
    if (roll < 0.93)
      return grid.move(
        cards.filter(({ x, y }) => x === card.x && side * (y - card.y) >= 0),
        0,
        step,
      );
    const axis = roll < 0.97 ? "x" : "y";
    const half = cards.filter((other) => side * (other[axis] - card[axis]) >= 0);
    return random.next() < 0.5 ? grid.move(half, step, 0) : grid.move(half, 0, step);
  };
}
