import { addTo, minBy } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";
import { bottomOf, centerOf, rightOf } from "./box.ts";
import type { EdgePorts, SidedEdge } from "./edge-ports.ts";
import type { Obstacles } from "./obstacles.ts";
import { lanesOf } from "./pinned-route.ts";

/** Distance between a column of boxes and an edge that passes it. */
const clearance = 30;
/** Boxes whose left sides are at most this far apart are in one column. */
const maxIndent = 40;
const margin = 6;

/** Routes an edge that leaves and enters on the same side. */
export function routeBypass(sided: SidedEdge, { start, end }: EdgePorts): readonly Position[] {
  const x = bypassX(sided);
  return [start, { x, y: start.y }, { x, y: end.y }, end];
}

function bypassX({ source, target, from }: SidedEdge): number {
  const right = Math.max(rightOf(source), rightOf(target));
  return from === "left" ? Math.min(source.x, target.x) - clearance : right + clearance;
}

/**
 * Moves each edge that skips a box in its column to the left or right side, whichever has fewer edges. It then needs
 * two turns instead of four.
 */
export function withBypasses(edges: readonly SidedEdge[], { count }: Obstacles): readonly SidedEdge[] {
  const edgeCounts = new Map<string, number>();
  for (const { edge, from, to } of edges) {
    addTo(edgeCounts, `${edge.source} ${from}`, 1);
    addTo(edgeCounts, `${edge.target} ${to}`, 1);
  }
  return edges.map((sided) => {
    const { edge, source, target, from } = sided;
    const isColumn = source.width === target.width && Math.abs(source.x - target.x) <= maxIndent;
    if (from === "left" || from === "right" || !isColumn || edge.sourceSide || edge.targetSide) return sided;
    const [upper, lower] = from === "bottom" ? [source, target] : [target, source];
    const isBlocked = (x: number, top: number, bottom: number): boolean =>
      count.within({ left: x - margin, right: x + margin, top, bottom }) > 0;
    const { x } = centerOf(source);
    const [pin, ...otherPins] = lanesOf(edge.route ?? [], source);
    if (otherPins.length > 0 || pin?.axis === "y" || !isBlocked(x, bottomOf(upper), lower.y)) return sided;
    const options = (["right", "left"] as const)
      .map((side) => ({ ...sided, from: side, to: side }))
      .filter((option) => pin === undefined || (option.from === "left") === pin.at < x)
      .filter((option) => !isBlocked(bypassX(option), upper.y, bottomOf(lower)));
    const countAt = (id: string, side: string): number => edgeCounts.get(`${id} ${side}`) ?? 0;
    return minBy(options, ({ to }) => countAt(edge.source, to) + countAt(edge.target, to)) ?? sided;
  });
}
