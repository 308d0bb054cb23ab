import type { Random } from "#src/core/util/random.ts";
import { CellGrid } from "./cell-grid.ts";
import { removeEmptyTracks } from "./grid-boxes.ts";
import { GridCost } from "./grid-cost.ts";
import { type Cell, type GridGraph, type GridItem, groupsOf, isCard } from "./grid-graph.ts";
import type { GridPreferences } from "./grid-preferences.ts";

export interface Schedule {
  readonly moves: number;
  /** A move that adds this much cost is accepted 37% of the time at the start. */
  readonly temperature: number;
}

export interface Arrangement {
  readonly cost: number;
  /** The cells of the cards, in the order of the graph's items. */
  readonly cells: readonly Readonly<Cell>[];
}

const finalTemperature = 14;

/**
 * Improves the cells by simulated annealing (Kirkpatrick, Gelatt, and Vecchi, 1983), and returns the cheapest
 * arrangement without overlaps. Returns null if the start has overlaps and the search can't resolve them.
 */
export function annealCells(
  graph: GridGraph,
  preferences: GridPreferences,
  { moves, temperature }: Schedule,
  random: Random,
): Arrangement | null {
  removeEmptyTracks(graph);
  const cards = graph.items.filter(isCard).map(({ low }) => low);
  const grid = new CellGrid(cards, 3 + Math.ceil(Math.sqrt(cards.length)));
  const tracker = new GridCost(graph, preferences, grid.isTaken);
  const tryMove = createMover(graph, grid, random);
  let cost = tracker.evaluate(grid.low, grid.high, Number.POSITIVE_INFINITY);
  const snapshot = (): Arrangement => ({ cost, cells: cards.map(({ x, y }) => ({ x, y })) });
  let best = tracker.isValid ? snapshot() : null;
  const cooling = (finalTemperature / temperature) ** (1 / moves);
  for (let move = 0, heat = temperature; move < moves; move++, heat *= cooling) {
    if (!tryMove()) continue;
    const limit = cost - heat * Math.log(1 - random.next());
    const next = tracker.evaluate(grid.low, grid.high, limit);
    if (next > limit) {
      grid.undo();
      tracker.revert();
      continue;
    }
    cost = next;
    if (tracker.isValid && (best === null || cost < best.cost)) best = snapshot();
  }
  return best;
}

/** Returns a function that makes one random move, or returns false if it picked an impossible one. */
function createMover(graph: GridGraph, grid: CellGrid, random: Random): () => boolean {
  const items = graph.items.filter(isCard);
  const cards = items.map(({ low }) => low);
  const neighbors = new Map(cards.map((card): [Cell, Cell[]] => [card, []]));
  for (const { source, target } of graph.links) {
    neighbors.get(source.low)?.push(target.low);
    neighbors.get(target.low)?.push(source.low);
  }
  const membersOf = (item: GridItem): readonly Cell[] => (isCard(item) ? [item.low] : item.children.flatMap(membersOf));
  const groups = groupsOf(graph).map(membersOf);
  const pick = <Item>(list: readonly Item[]): Item | undefined => list[random.below(list.length)];
  const within = (radius: number): number => random.below(2 * radius + 1) - radius;

  /** Moves cards by a short step, or so that `lead` lands near a card that it's connected to. */
  function jump(moving: readonly Cell[], lead: Cell): boolean {
    const anchor = random.next() < 0.6 ? (pick(neighbors.get(lead) ?? []) ?? pick(cards) ?? lead) : lead;
    const dx = anchor.x - lead.x + within(1);
    const dy = anchor.y - lead.y + within(anchor === lead ? 1 : 2);
    return (dx !== 0 || dy !== 0) && grid.move(moving, dx, dy);
  }

  return () => {
    const roll = random.next();
    const group = roll < 0.18 ? pick(groups) : undefined;
    const card = pick(group ?? cards);
    if (card === undefined) return false;
    if (group !== undefined) return jump(group, card);
    if (roll < 0.68) return jump([card], card);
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
