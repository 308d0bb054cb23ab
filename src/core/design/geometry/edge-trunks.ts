import { appendTo, descending } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";
import { manhattanDistance } from "./box.ts";
import { type EdgeEnd, type EdgeEnds, isLongSide, offsetOf, type SidedEdge, type Trunk } from "./edge-ports.ts";

/**
 * Maps edges to their trunks. Edges of one style that all leave, or all enter, one side of a box can merge.
 *
 * An edge joins only one trunk, preferably the larger. If A → D merged with both A → C and B → D, the lines would also
 * link B and C.
 */
export function findTrunks(edges: readonly SidedEdge[]): ReadonlyMap<string, Trunk> {
  const mergeable = edges.filter(
    ({ edge, isTurned }) =>
      !isTurned && edge.style !== undefined && edge.source !== edge.target && (edge.route ?? []).length === 0,
  );
  const straightEdges = new Map<string, SidedEdge>();
  for (const sided of edges.filter((one) => offsetOf(one) === 0))
    straightEdges.set(`${sided.edge.source} ${sided.from}`, sided).set(`${sided.edge.target} ${sided.to}`, sided);
  const candidates = (["source", "target"] as const).flatMap((end) => {
    const side = end === "source" ? "from" : "to";
    const keyOf = (sided: SidedEdge): string => {
      const sideKey = `${sided.edge[end]} ${sided[side]}`;
      const straight = straightEdges.get(sideKey)?.edge ?? sided.edge;
      // A straight edge that can't join gets a trunk on either side, so that none crosses it.
      const style = styleKeyOf(sided.edge);
      const isSplit = styleKeyOf(straight) !== style || straight[end] !== sided.edge[end];
      return `${sideKey} ${style} ${sided.from === sided.to} ${isSplit && offsetOf(sided) > 0}`;
    };
    const groups = Map.groupBy(
      mergeable.filter((sided) => !isLongSide(sided[end], sided[side])),
      keyOf,
    );
    return [...groups.values()].filter((group) => group.length > 1).map((group) => ({ end, group }));
  });
  const trunks = new Map<string, Trunk>();
  for (const { end, group } of candidates.sort(descending(({ group }) => group.length))) {
    // A second edge between the same boxes stays apart, so that both are easy to see.
    const byFarEnd = Map.groupBy(
      group.filter(({ edge }) => !trunks.has(edge.id)),
      ({ edge }) => (end === "source" ? edge.target : edge.source),
    );
    const trunk = { id: trunks.size, end, members: [...byFarEnd.values()].flatMap((same) => same.slice(0, 1)) };
    if (trunk.members.length > 1) for (const { edge } of trunk.members) trunks.set(edge.id, trunk);
  }
  return trunks;
}

function styleKeyOf({ style, color, dash, weight = "thin", heads = "end" }: EdgeEnds): string {
  return `${style} ${color} ${dash ?? style} ${weight} ${heads}`;
}

/** Orders a route's points from its shared end. */
export function fromSharedEnd(points: readonly Position[], end: EdgeEnd | undefined): readonly Position[] {
  return end === "target" ? points.toReversed() : points;
}

/** Returns the part of each member's route that no other member shares, from source to target. */
export function findBranches(
  { end, members }: Trunk,
  routes: ReadonlyMap<string, { readonly points: readonly Position[] }>,
): ReadonlyMap<string, readonly Position[]> {
  const branches = new Map<string, readonly Position[]>();
  let shared = members.map(({ edge: { id } }) => ({ id, points: fromSharedEnd(routes.get(id)?.points ?? [], end) }));
  while (shared.length > 0) {
    const byHeading = new Map<string, { id: string; from: Position; to: Position; points: Position[] }[]>();
    for (const { id, points } of shared) {
      const [from, to] = points;
      if (from === undefined || to === undefined) continue;
      const heading = `${from.x} ${from.y} ${Math.sign(to.x - from.x)} ${Math.sign(to.y - from.y)}`;
      appendTo(byHeading, heading, { id, from, to, points: points.slice(1) });
    }
    shared = [...byHeading.values()].flatMap((group) => {
      const [longest, next] = group.sort(descending(({ from, to }) => manhattanDistance(from, to)));
      if (longest === undefined || (next !== undefined && manhattanDistance(longest.to, next.to) === 0)) return group;
      branches.set(longest.id, fromSharedEnd([next?.to ?? longest.from, ...longest.points], end));
      return group.slice(1);
    });
  }
  return branches;
}
