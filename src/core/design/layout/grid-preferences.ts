import type { Axis } from "../geometry/box-sides.ts";
import { isShape } from "../style/shapes.ts";
import { assignLayers } from "./assign-layers.ts";
import { type Cell, type GridGraph, type GridItem, type GridLink, isCard, leafOf } from "./grid-graph.ts";

/** The cost if `second` is before, level with, or after `first` on an axis, in the units of `GridCost`. */
export interface PairPreference {
  readonly first: Cell;
  readonly second: Cell;
  readonly axis: Axis;
  readonly before: number;
  readonly level: number;
  readonly after: number;
}

/** The extra cost of a link that doesn't point right. */
export type DirectionCosts = Readonly<Record<"down" | "up" | "left", number>>;

export const directionCosts = {
  call: { down: 230, up: 340, left: 1500 },
  /** A step of a pass-through chain stacks first if space is short. */
  chain: { down: 80, up: 240, left: 1500 },
  /** A reply, a push, or the link that closes a cycle. */
  reply: { down: 40, up: 60, left: 90 },
  free: { down: 0, up: 0, left: 0 },
} as const;

export interface GridPreferences {
  /** A move that adds this much cost is accepted 37% of the time at the start of the search. */
  readonly temperature: number;
  readonly pairs: readonly PairPreference[];
  /** The cards that belong at the left edge. */
  readonly entries: readonly Cell[];
  readonly directionCostsOf: (link: GridLink) => DirectionCosts;
}

/**
 * Prefers entry points on the left, requests that flow right, and similar items in one column in file order. Component
 * types and settings don't count, because formats differ in what they can express.
 */
export function flowPreferences(graph: GridGraph): GridPreferences {
  const { items, links } = graph;
  const stacks = [
    ...interchangeableCards(graph).map((stack) => ({ stack, weight: 140 })),
    ...items.flatMap(({ callees }) => similarSiblings(callees).map((stack) => ({ stack, weight: 40 }))),
    ...items.map(({ callees }) => ({ stack: callees, weight: 0 })),
    ...similarSiblings(items.filter((item) => !isCard(item))).map((stack) => ({ stack, weight: 30 })),
  ];
  const pairs = stacks.flatMap(({ stack, weight }) =>
    stack.flatMap(({ low: second }, index): readonly PairPreference[] => {
      const first = stack[index - 1]?.low;
      if (first === undefined) return [];
      return [
        { first, second, axis: "x", before: weight, level: 0, after: weight },
        { first, second, axis: "y", before: 15, level: 0, after: 0 },
      ];
    }),
  );
  for (const { source, target } of graph.chains ?? [])
    pairs.push({ first: source.low, second: target.low, axis: "y", before: 400, level: 0, after: 0 });
  const entries = items.filter(({ callers, callees }) => callers.length === 0 && callees.length > 0);
  const arcs = links.map(({ source, target }) => [source, target] as const);
  const order = assignLayers(items, arcs).flat();
  const directionCostsOf = ({ edges: [edge], source, target }: GridLink): DirectionCosts => {
    const isReply = edge?.drawnOnly === true && !isShape(source.node) && !isShape(target.node);
    if (isReply || order.indexOf(target) < order.indexOf(source)) return directionCosts.reply;
    // Many calls read best as branches of one trunk.
    const { down, up, left } = directionCosts.call;
    const extra = 50 * (source.callees.length - 3);
    if (extra > 0) return { down: down + extra, up: up + extra, left: left + extra };
    return source.callees.length === 1 && target.callers.length === 1 ? directionCosts.chain : directionCosts.call;
  };
  return { temperature: 300, pairs, entries: entries.map(({ low }) => low), directionCostsOf };
}

/** Returns the links that continue a chain: each is the only way to its target, and starts its source's longest path. */
export function findChains({ items, links }: GridGraph): readonly GridLink[] {
  const layers = assignLayers(
    items,
    links.map(({ source, target }) => [target, source] as const),
  );
  const stepsAfter = (item: GridItem): number => layers.findIndex((layer) => layer.includes(item));
  return links.filter(
    ({ source: { callees }, target }) =>
      target.callers.length === 1 &&
      callees.length <= 3 &&
      callees.every((other) => other === target || stepsAfter(other) < stepsAfter(target)),
  );
}

/** Puts cards such as web1, web2, and web3 in file order. */
export function sortInterchangeableCards(graph: GridGraph): void {
  for (const cards of interchangeableCards(graph)) {
    const cellsOf = (card: GridItem): readonly Cell[] => [card.low, (leafOf(card) ?? card).low];
    const sorted = cards.toSorted(({ low: one }, { low: other }) => one.x - other.x || one.y - other.y);
    const cells = sorted.flatMap(cellsOf).map((cell) => ({ ...cell }));
    for (const [index, cell] of cards.flatMap(cellsOf).entries()) Object.assign(cell, cells[index]);
  }
}

/** Returns the sets of cards that can swap cells, with their leaves, without changing the diagram. */
function interchangeableCards({ items }: GridGraph): readonly (readonly GridItem[])[] {
  const idsOf = (cards: readonly GridItem[]): readonly string[] => cards.map(({ node }) => node.id).sort();
  const keyOf = (card: GridItem): string =>
    JSON.stringify([card.node.parent, idsOf(card.callers), leafOf(card) ? 0 : idsOf(card.callees)]);
  return [...Map.groupBy(items.filter(isCard), keyOf).values()];
}

function similarSiblings(items: readonly GridItem[]): readonly (readonly GridItem[])[] {
  return [...Map.groupBy(items, ({ depth, callees }) => `${depth} ${callees.length > 0}`).values()];
}
