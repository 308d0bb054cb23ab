import type { Position } from "#src/core/design/document.ts";
import { type Box, overlaps } from "#src/core/design/geometry/box.ts";
import type { EdgeEnds } from "#src/core/design/geometry/edge-ports.ts";
import type { EdgeRoute } from "#src/core/design/geometry/edge-routing.ts";
import { unique } from "#src/core/util/collections.ts";

type Routes = ReadonlyMap<string, EdgeRoute>;

/** Returns a key that only the edges of one trunk have in common. */
export function trunkOf(id: string, routes: Routes): string {
  const { sharedEnd, points = [] } = routes.get(id) ?? {};
  return sharedEnd === undefined ? id : JSON.stringify([sharedEnd, points.at(sharedEnd === "source" ? 0 : -1)]);
}

/** Returns each segment as a box one unit thick, with its heading in quarter turns. */
function strokesOf(points: readonly Position[]): readonly (Box & { readonly heading: number })[] {
  return points.slice(1).map((to, index) => {
    const from = points[index] ?? to;
    const [x, y] = [Math.min(from.x, to.x), Math.min(from.y, to.y)];
    const [width, height] = [Math.abs(to.x - from.x), Math.abs(to.y - from.y)];
    return height === 0
      ? { x: x + 0.1, y: y - 0.5, width: width - 0.2, height: 1, heading: to.x > from.x ? 0 : 2 }
      : { x: x - 0.5, y: y + 0.1, width: 1, height: height - 0.2, heading: to.y > from.y ? 1 : 3 };
  });
}

/** Lists the ways that routes can mislead a reader. It finds merged lines by their coordinates, as a reader does. */
export function findMergeFaults(edges: readonly EdgeEnds[], routes: Routes): readonly string[] {
  const lines = edges.map((edge) => {
    const { points = [], branch = [] } = routes.get(edge.id) ?? {};
    return { ...edge, strokes: strokesOf(points), branch: strokesOf(branch) };
  });
  const turnsBetween = (first: ReturnType<typeof strokesOf>, second: typeof first): readonly number[] =>
    first.flatMap((one) =>
      second.filter((other) => overlaps(one, other)).map((other) => Math.abs(one.heading - other.heading)),
    );
  return lines.flatMap((line) => {
    const others = lines.filter((other) => other !== line);
    const merged = [line, ...others.filter(({ strokes }) => turnsBetween(line.strokes, strokes).includes(0))];
    const differIn = (key: keyof EdgeEnds): boolean => unique(merged.map((edge) => edge[key])).length > 1;
    const faults = {
      "implies a false connection": differIn("source") && differIn("target"),
      "mixes styles": differIn("style"),
      "mixes directions": others.some(({ strokes }) => turnsBetween(line.strokes, strokes).includes(2)),
      "has no branch of its own":
        line.branch.length === 0 ||
        merged.slice(1).some(({ strokes }) => turnsBetween(line.branch, strokes).includes(0)),
    };
    return Object.entries(faults).flatMap(([fault, isFound]) => (isFound ? [`${line.id} ${fault}`] : []));
  });
}

/** Lists the edges that pass through a box. */
export function findBlockedRoutes(boxes: ReadonlyMap<string, Box>, routes: Routes): readonly string[] {
  const isBlocked = (stroke: Box): boolean => [...boxes.values()].some((box) => overlaps(box, stroke));
  return [...routes].flatMap(([id, { points }]) => (strokesOf(points).some(isBlocked) ? [id] : []));
}
