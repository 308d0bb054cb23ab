import { maxBy, unique } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import type { Position } from "../document.ts";
import type { LineStyle } from "../style/style.ts";
import {
  type Box,
  type BoxesById,
  centerOf,
  type LineSegment,
  manhattanDistance,
  midpointOf,
  rightOf,
  segmentsAlong,
  zeroPoint,
} from "./box.ts";
import { pointsOfCourse } from "./course.ts";
import { directLine, type Lanes, outlinePoint } from "./direct-line.ts";
import { separateLanes } from "./edge-lanes.ts";
import {
  assignSides,
  type EdgeEnd,
  type EdgeEnds,
  type EdgePorts,
  edgePorts,
  exitAxisOf,
  offsetOf,
  outward,
  type SidedEdge,
  type StrokeStyle,
  type Trunk,
  visibleBoxOf,
} from "./edge-ports.ts";
import { findBranches, findTrunks, fromSharedEnd } from "./edge-trunks.ts";
import type { DraftRoute } from "./movable-segments.ts";
import { groupsBetween, type Obstacles, obstaclesOf } from "./obstacles.ts";
import { lanesOf, routeThroughLanes } from "./pinned-route.ts";
import { pointAt } from "./polyline.ts";
import { removeCollinearPoints, routeAround, routeBetween, trunkDistance } from "./route-search.ts";
import { routeBypass, withBypasses } from "./side-bypass.ts";

export type { Box } from "./box.ts";

export interface EdgeRoute {
  /** The corners of an elbow line, or samples of a curve, which `roundedPath` joins smoothly. */
  readonly points: readonly Position[];
  readonly style: StrokeStyle;
  /** The end at which the edge merges with others, if it does. */
  readonly sharedEnd: EdgeEnd | undefined;
  /** The part of `points` that no other edge shares. */
  readonly branch: readonly Position[];
  /** Midpoint of the branch's longest segment, which has the most space for a label, or the middle of a curve. */
  readonly label: Position;
  /** The straight line from which `bend` is measured. An elbow line has none. */
  readonly chord?: LineSegment;
  /** Moves a label from its chosen position on the line. */
  readonly labelOffset?: Position | undefined;
}

/** The box of an expanded container, a backdrop, or a frame. Edges can cross it, and end at it if it has an ID. */
export interface GroupBox extends Box {
  readonly id?: string;
}

/** Returns every box that an edge can end at. */
export function endBoxesOf(boxes: BoxesById, groups: readonly GroupBox[]): BoxesById {
  const named = groups.flatMap((box) => (box.id === undefined ? [] : [[box.id, box] as const]));
  return named.length === 0 ? boxes : new Map([...boxes, ...named]);
}

/**
 * Routes each edge between its boxes. Elbow lines that share an end merge, take the turns that cross the fewest boxes
 * and borders, and spread apart where they overlap. Whatever the user pinned doesn't move. The result is deterministic.
 * @param isPreview Skips obstacle avoidance for speed, so lines can overlap.
 */
export function routeEdges(
  boxes: BoxesById,
  edges: readonly EdgeEnds[],
  groups: readonly GroupBox[] = [],
  isPreview = false,
): ReadonlyMap<string, EdgeRoute> {
  const obstacles = isPreview ? obstaclesOf([]) : obstaclesOf([...boxes.values()], groups);
  const all = assignSides(endBoxesOf(boxes, groups), edges);
  const drawn = drawnRoutes(edges, endBoxesOf(boxes, groups));
  const elbows = withBypasses(
    all.filter((sided) => isElbow(sided) && !drawn.has(sided.edge.id)),
    obstacles,
  );
  const trunks = findTrunks(elbows);
  // A level line takes the middle of its sides, so elbow lines must attach beside it.
  const level = all.filter((sided) => !isElbow(sided) && offsetOf(sided) === 0);
  const drafts = draftElbows(elbows, trunks, edgePorts([...level, ...elbows], trunks), obstacles);
  if (!isPreview) separateLanes([...drafts.values()], obstacles);
  for (const sided of elbows) {
    const { points } = required(drafts.get(sided.edge.id), "a route");
    extendToOutline(points, sided, "source");
    extendToOutline(points, sided, "target");
  }
  const branches = new Map(unique(trunks.values()).flatMap((trunk) => [...findBranches(trunk, drafts)]));
  const bySource = Map.groupBy(
    all.flatMap((sided) => (isElbow(sided) ? [] : sided.edge)),
    ({ source }) => source,
  );
  const routeOf = (sided: SidedEdge): EdgeRoute => {
    const { id, style = "solid" } = sided.edge;
    const draft = drafts.get(id);
    if (draft === undefined) {
      const line = directLine(sided, laneOf(sided.edge, bySource));
      return { ...line, style, sharedEnd: undefined, branch: line.points };
    }
    const branch = branches.get(id) ?? draft.points;
    return { points: draft.points, style, sharedEnd: draft.trunk?.end, branch, label: longestSegmentMidpoint(branch) };
  };
  return new Map(all.map((sided) => [sided.edge.id, drawn.get(sided.edge.id) ?? routeOf(sided)]));
}

/** Returns the routes of the edges that still have the course of an imported drawing. */
function drawnRoutes(edges: readonly EdgeEnds[], boxes: BoxesById): ReadonlyMap<string, EdgeRoute> {
  const routes = new Map<string, EdgeRoute>();
  for (const { id, source, target, course, line = "elbow", style = "solid" } of edges) {
    const from = course && boxes.get(source);
    const to = boxes.get(target);
    const points = course && from && to && pointsOfCourse(course, from, to);
    if (!points) continue;
    const chord: LineSegment = [points[0] ?? zeroPoint, points.at(-1) ?? zeroPoint];
    const label = pointAt(points, 0.5);
    const route = { points, style, sharedEnd: undefined, branch: points, label, labelOffset: course.labelOffset };
    routes.set(id, line === "elbow" ? route : { ...route, chord });
  }
  return routes;
}

/** Routes one line by itself, such as an arrow. An end that isn't attached is an empty box. */
export function lineRoute(source: Box, target: Box, style: LineStyle, shapes?: EdgeEnds["shapes"]): EdgeRoute {
  const edge = { ...style, id: "line", source: "source", target: "target", shapes };
  return required(routeEdges(new Map(Object.entries({ source, target })), [edge]).get(edge.id), "a route");
}

function isElbow({ edge: { line = "elbow", source, target } }: SidedEdge): boolean {
  return line === "elbow" || source === target;
}

/** Numbers the straight and curved edges between two boxes outward from 0. Each direction keeps to its left. */
function laneOf(edge: EdgeEnds, bySource: ReadonlyMap<string, readonly EdgeEnds[]>): Lanes {
  const between = (from: string, to: string): readonly EdgeEnds[] =>
    bySource.get(from)?.filter(({ target }) => target === to) ?? [];
  const twins = [...between(edge.source, edge.target), ...between(edge.target, edge.source)];
  return { lane: twins.indexOf(edge) - (twins.length - 1) / 2, laneCount: twins.length };
}

/** Extends an elbow line from the side of its box to the shape or icon inside. */
function extendToOutline(points: Position[], sided: SidedEdge, end: EdgeEnd): void {
  const box = visibleBoxOf(sided, end);
  const shape = sided.edge.shapes?.[end];
  if (shape === undefined && box === sided[end]) return;
  const index = end === "source" ? 0 : points.length - 1;
  const side = end === "source" ? sided.from : sided.to;
  const axis = exitAxisOf(side);
  const inside = { ...required(points[index], "an end"), [axis]: centerOf(box)[axis] };
  points[index] = outlinePoint(box, inside, outward[side], shape);
}

function draftElbows(
  sided: readonly SidedEdge[],
  trunks: ReadonlyMap<string, Trunk>,
  ports: ReadonlyMap<string, EdgePorts>,
  obstacles: Obstacles,
): ReadonlyMap<string, DraftRoute> {
  const trunkDistances = new Map<Trunk, number>();
  const routeOnTrunk = (trunk: Trunk, { source, target, from, to }: SidedEdge, endpoints: EdgePorts) => {
    const [near, far, side] =
      trunk.end === "source" ? (["start", "end", from] as const) : (["end", "start", to] as const);
    const distance = trunkDistances.getOrInsertComputed(trunk, () => {
      const ends = trunk.members.flatMap(({ edge }) => ports.get(edge.id)?.[far] ?? []);
      return trunkDistance(endpoints[near], side, ends, obstacles);
    });
    return fromSharedEnd(
      routeBetween(endpoints[near], endpoints[far], side, obstacles, source, target, distance),
      trunk.end,
    );
  };
  const routeFreely = (sidedEdge: SidedEdge, endpoints: EdgePorts, trunk?: Trunk): readonly Position[] => {
    const { edge, source, target, from, to, isTurned } = sidedEdge;
    const passesGroups = from === to && groupsBetween(obstacles, source, target).length > 0;
    if (isTurned || passesGroups) return routeAround(sidedEdge, endpoints, obstacles);
    if (edge.source === edge.target) return loopAround(source, endpoints.start, endpoints.end);
    if (from === to) return routeBypass(sidedEdge, endpoints);
    if (trunk !== undefined) return routeOnTrunk(trunk, sidedEdge, endpoints);
    return routeBetween(endpoints.start, endpoints.end, from, obstacles, source, target);
  };
  const drafts = new Map<string, DraftRoute>();
  for (const sidedEdge of sided) {
    const { edge, source, target } = sidedEdge;
    const endpoints = required(ports.get(edge.id), "an edge's ports");
    const trunk = trunks.get(edge.id);
    const pinned = edge.source === edge.target ? [] : lanesOf(edge.route ?? [], source);
    const polyline =
      (edge.route && routeThroughLanes(pinned, { ...sidedEdge, ...endpoints }, obstacles)) ??
      routeFreely(sidedEdge, endpoints, trunk);
    drafts.set(edge.id, { points: removeCollinearPoints(polyline), source, target, pinned, trunk });
  }
  return drafts;
}

/** Loops around the top right corner, clear of the card's stack and tags. */
function loopAround(box: Box, start: Position, end: Position): readonly Position[] {
  const out = rightOf(box) + 28;
  const above = box.y - 31;
  return [start, { x: out, y: start.y }, { x: out, y: above }, { x: end.x, y: above }, end];
}

function longestSegmentMidpoint(points: readonly Position[]): Position {
  const longest = maxBy(segmentsAlong(points), (segment) => manhattanDistance(...segment));
  return longest === undefined ? (points[0] ?? zeroPoint) : midpointOf(...longest);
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
    if (after === undefined || radius === 0) {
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
