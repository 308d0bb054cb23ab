import { getOrCreate, maxBy, unique } from "#src/core/util/collections.ts";
import type { Position } from "../document.ts";
import { arrowSize, shortenEnd } from "./arrow-heads.ts";
import type { Box } from "./box.ts";
import { manhattanDistance, midpointOf, segmentsAlong, zeroPoint } from "./box.ts";
import { separateLanes } from "./edge-lanes.ts";
import {
  assignSides,
  type EdgeEnd,
  type EdgeEnds,
  type EdgePorts,
  edgePorts,
  type SidedEdge,
  type StrokeStyle,
  type Trunk,
} from "./edge-ports.ts";
import { findBranches, findTrunks, fromSharedEnd } from "./edge-trunks.ts";
import type { DraftRoute } from "./movable-segments.ts";
import { obstaclesOf } from "./obstacles.ts";
import { lanesOf, routeThroughLanes } from "./pinned-route.ts";
import { routeBetween, trunkDistance } from "./route-search.ts";
import { routeBypass, withBypasses } from "./side-bypass.ts";

export type { Box } from "./box.ts";

/** An orthogonal route between two boxes. Consecutive points differ in exactly one coordinate. */
export interface EdgeRoute {
  readonly points: readonly Position[];
  readonly style: StrokeStyle;
  /** The end at which the edge merges with others, if it does. */
  readonly sharedEnd: EdgeEnd | undefined;
  /** The part of `points` that no other edge shares. */
  readonly branch: readonly Position[];
  /** Midpoint of the branch's longest segment, which has the most space for a label. */
  readonly label: Position;
}

/**
 * Routes each edge between the facing sides of its boxes. Merges edges that share an end, sorts attachment points by
 * destination, picks the turn that crosses the fewest boxes, and spreads overlapping segments apart. Segments that the
 * user pinned don't move. The result is deterministic.
 * @param obstacleBoxes The boxes to route around: either all, or none for a quick preview whose lines can overlap.
 */
export function routeEdges(
  boxes: ReadonlyMap<string, Box>,
  edges: readonly EdgeEnds[],
  obstacleBoxes: readonly Box[] = [...boxes.values()],
): ReadonlyMap<string, EdgeRoute> {
  const obstacles = obstaclesOf(obstacleBoxes);
  const sided = withBypasses(assignSides(boxes, edges), obstacles);
  const trunks = findTrunks(sided);
  const ports = edgePorts(sided, trunks);
  const trunkDistances = new Map<Trunk, number>();
  const routeOnTrunk = (trunk: Trunk, { source, target, from, to }: SidedEdge, endpoints: EdgePorts) => {
    const [near, far, side] =
      trunk.end === "source" ? (["start", "end", from] as const) : (["end", "start", to] as const);
    const distance = getOrCreate(trunkDistances, trunk, () => {
      const ends = trunk.members.flatMap(({ edge }) => ports.get(edge.id)?.[far] ?? []);
      return trunkDistance(endpoints[near], side, ends, obstacles);
    });
    return fromSharedEnd(
      routeBetween(endpoints[near], endpoints[far], side, obstacles, source, target, distance),
      trunk.end,
    );
  };
  const drafts = new Map<string, DraftRoute & Pick<EdgeRoute, "style">>();
  for (const sidedEdge of sided) {
    const { edge, source, target, from, to } = sidedEdge;
    const [endpoints, trunk] = [ports.get(edge.id), trunks.get(edge.id)];
    if (endpoints === undefined) continue;
    const isLoop = edge.source === edge.target;
    const pinned = isLoop ? [] : lanesOf(edge.route ?? [], source);
    const polyline = isLoop
      ? loopAround(source, endpoints.start, endpoints.end)
      : (routeThroughLanes(pinned, { ...endpoints, from, source, target }, obstacles) ??
        (from === to ? routeBypass(sidedEdge, endpoints) : trunk && routeOnTrunk(trunk, sidedEdge, endpoints)) ??
        routeBetween(endpoints.start, endpoints.end, from, obstacles, source, target));
    drafts.set(edge.id, {
      points: removeCollinearPoints(polyline),
      source,
      target,
      pinned,
      trunk,
      style: edge.style ?? "solid",
    });
  }
  if (obstacleBoxes.length > 0) separateLanes([...drafts.values()], obstacles);
  const branches = new Map(unique(trunks.values()).flatMap((trunk) => [...findBranches(trunk, drafts)]));
  const routes = new Map<string, EdgeRoute>();
  for (const [id, { points, trunk, style }] of drafts) {
    const branch = branches.get(id) ?? points;
    routes.set(id, { points, style, sharedEnd: trunk?.end, branch, label: longestSegmentMidpoint(branch) });
  }
  return routes;
}

/** Loops around the top right corner, clear of the card's stack and tags. */
function loopAround(box: Box, start: Position, end: Position): readonly Position[] {
  const out = box.x + box.width + 28;
  const above = box.y - 31;
  return [start, { x: out, y: start.y }, { x: out, y: above }, { x: end.x, y: above }, end];
}

/**
 * Removes collinear points. Each point is compared with the last one kept, so a corner that is listed twice is still
 * kept once.
 */
function removeCollinearPoints(points: readonly Position[]): Position[] {
  const result: Position[] = [];
  for (const [index, point] of points.entries()) {
    const before = result.at(-1);
    const after = points[index + 1];
    const isAlong = (axis: "x" | "y") => before?.[axis] === point[axis] && point[axis] === after?.[axis];
    if (!isAlong("x") && !isAlong("y")) result.push(point);
  }
  return result;
}

function longestSegmentMidpoint(points: readonly Position[]): Position {
  const longest = maxBy(segmentsAlong(points), (segment) => manhattanDistance(...segment));
  return longest === undefined ? (points[0] ?? zeroPoint) : midpointOf(...longest);
}

/** SVG path of an edge's line, up to its arrowhead. It starts at the trunk, so that overlapping dashes are in step. */
export function linePath(points: readonly Position[], sharedEnd: EdgeEnd | undefined): string {
  return roundedPath(fromSharedEnd(shortenEnd(points, arrowSize.head - 1), sharedEnd));
}

/** SVG path of a route with corners rounded by at most `radius`. */
export function roundedPath(points: readonly Position[], radius = 12): string {
  const [start] = points;
  if (start === undefined) return "";
  const text = (value: number): string => String(Math.round(value * 100) / 100);
  let path = `M${text(start.x)} ${text(start.y)}`;
  for (let index = 1; index < points.length; index++) {
    const before = points[index - 1];
    const corner = points[index];
    const after = points[index + 1];
    if (before === undefined || corner === undefined) continue;
    if (after === undefined) {
      path += `L${text(corner.x)} ${text(corner.y)}`;
      continue;
    }
    const cornerRadius = Math.min(radius, manhattanDistance(before, corner) / 2, manhattanDistance(corner, after) / 2);
    const enter = toward(corner, before, cornerRadius);
    const leave = toward(corner, after, cornerRadius);
    path += `L${text(enter.x)} ${text(enter.y)}Q${text(corner.x)} ${text(corner.y)} ${text(leave.x)} ${text(leave.y)}`;
  }
  return path;
}

function toward(from: Position, to: Position, by: number): Position {
  const total = manhattanDistance(from, to);
  if (total === 0) return from;
  return { x: from.x + ((to.x - from.x) / total) * by, y: from.y + ((to.y - from.y) / total) * by };
}
