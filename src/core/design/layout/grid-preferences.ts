import { groupBy } from "#src/core/util/collections.ts";
import type { Axis } from "../geometry/box-sides.ts";
import { type Cell, type GridGraph, type GridItem, type GridLink, isCard } from "./grid-graph.ts";

/** The cost if `second` is before, level with, or after `first` on an axis, in the units of `GridCost`. */
export interface PairPreference {
  readonly first: Cell;
  readonly second: Cell;
  readonly axis: Axis;
  readonly before: number;
  readonly level: number;
  readonly after: number;
}

export interface GridPreferences {
  readonly pairs: readonly PairPreference[];
  /** The cards that belong at the left or top edge. */
  readonly entries: readonly Cell[];
  /** How much it matters that a link points right, from 0 to 1. */
  readonly directionWeightOf: (link: GridLink) => number;
}

/** Prefers clients on the left, requests that flow right, and similar items in one column in file order. */
export function flowPreferences(graph: GridGraph): GridPreferences {
  const { items, links } = graph;
  const stacks = [
    ...interchangeableCards(graph).map((stack) => ({ stack, weight: 120 })),
    ...[...groupBy(links, ({ source }) => source).values()].flatMap((calls) =>
      similarSiblings(calls.map(({ target }) => target)).map((stack) => ({ stack, weight: 40 })),
    ),
    ...similarSiblings(items.filter((item) => !isCard(item))).map((stack) => ({ stack, weight: 30 })),
  ];
  const pairs = stacks.flatMap(({ stack, weight }) =>
    stack.flatMap(({ low: second }, index): readonly PairPreference[] => {
      const first = stack[index - 1]?.low;
      if (first === undefined) return [];
      return [
        { first, second, axis: "x", before: weight, level: 0, after: weight },
        { first, second, axis: "y", before: 25, level: 0, after: 0 },
      ];
    }),
  );
  const callers = new Set(links.map(({ source }) => source));
  const called = new Set(links.map(({ target }) => target));
  const entries = items.filter((item) => item.node.kind === "client" && callers.has(item) && !called.has(item));
  return {
    pairs,
    entries: entries.map(({ low }) => low),
    // A connection that's only drawn can be a reply or a push, which point left.
    directionWeightOf: ({ edges: [edge], source }) =>
      edge?.drawnOnly !== true ? 1 : source.node.kind === "client" ? 0 : 0.25,
  };
}

/** Returns the sets of connected cards that can swap cells without changing the diagram, each in file order. */
export function interchangeableCards({ items, links }: GridGraph): readonly (readonly GridItem[])[] {
  const [from, to] = [groupBy(links, ({ source }) => source), groupBy(links, ({ target }) => target)];
  const idsAt = (end: "source" | "target", found: readonly GridLink[] = []): readonly string[] =>
    found.map((link) => link[end].node.id).sort();
  const keyOf = (item: GridItem): string =>
    JSON.stringify([item.node.parent, item.node.kind, idsAt("target", from.get(item)), idsAt("source", to.get(item))]);
  const connected = items.filter((item) => from.has(item) || to.has(item));
  return [...groupBy(connected, keyOf).values()];
}

function similarSiblings(items: readonly GridItem[]): readonly (readonly GridItem[])[] {
  return [...groupBy(items, ({ node, depth }) => `${depth} ${node.kind}`).values()];
}
