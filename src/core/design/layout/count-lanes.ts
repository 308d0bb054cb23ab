import { mapValues, maxOf } from "#src/core/util/collections.ts";
import { type Box, centerOf, segmentsAlong } from "../geometry/box.ts";
import type { Axis, Span } from "../geometry/box-sides.ts";
import type { EdgeEnds } from "../geometry/edge-ports.ts";
import { routeEdges } from "../geometry/edge-routing.ts";
import { type GridGraph, type GridItem, isCard } from "./grid-graph.ts";

/** A straight piece of a line, which runs along a gutter. */
interface Run extends Span {
  readonly at: number;
}

/** Routing more links would slow down the first layout, and no gutter could be wide enough for them. */
const maxLinks = 200;

/** Returns the most lines that run side by side in the gutter after each column and row. A trunk counts once. */
export function countLanes(
  { links }: GridGraph,
  boxes: ReadonlyMap<GridItem, Box>,
): Readonly<Record<Axis, ReadonlyMap<number, number>>> {
  const cards = [...boxes].filter(([item]) => isCard(item));
  const groups = [...boxes].flatMap(([item, box]) => (isCard(item) ? [] : box));
  const ends = (links.length > maxLinks ? [] : links).flatMap(({ source, target, edges }) =>
    edges.map((edge): EdgeEnds => {
      const [from, to] = edge.source === target.node.id ? [target, source] : [source, target];
      // Formats differ in whether they can mark a call as async, and they must get the same layout.
      return { id: edge.id, source: from.node.id, target: to.node.id, style: "solid" };
    }),
  );
  const routes = routeEdges(new Map(cards.map(([{ node }, box]) => [node.id, box])), ends, groups);
  // A first or last segment crosses a gutter, and doesn't run along one.
  const segments = [...routes.values()].flatMap(({ points }) => segmentsAlong(points).slice(1, -1));
  const countOn = (axis: Axis, along: Axis): ReadonlyMap<number, number> => {
    const runs = segments
      .filter(([from, to]) => from[axis] === to[axis])
      .map(([from, to]): Run => {
        const [low, high] = [Math.min(from[along], to[along]), Math.max(from[along], to[along])];
        return { at: from[axis], low, high };
      });
    const trackBefore = ({ at }: Run): number =>
      maxOf(cards, ([{ low }, box]) => (centerOf(box)[axis] < at ? low[axis] : -1), -1);
    return mapValues(Map.groupBy(runs, trackBefore), countSideBySide);
  };
  return { x: countOn("x", "y"), y: countOn("y", "x") };
}

function countSideBySide(runs: readonly Run[]): number {
  return maxOf(runs, (start) => {
    const beside = runs.filter(({ low, high }) => low <= start.low && start.low < high);
    return new Set(beside.map(({ at }) => at)).size;
  });
}
