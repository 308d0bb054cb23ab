import { kindDirectory } from "#library/catalog.ts";
import type { Design, DesignEdge, DesignNode, Position } from "#src/core/design/document.ts";
import {
  type BoxesById,
  expandBox,
  offsetBetween,
  overlaps,
  translate,
  zeroPoint,
} from "#src/core/design/geometry/box.ts";
import type { EdgeEnds } from "#src/core/design/geometry/edge-ports.ts";
import {
  type Box,
  type EdgeRoute,
  endBoxesOf,
  type GroupBox,
  routeEdges,
} from "#src/core/design/geometry/edge-routing.ts";
import { backdropsOf, boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { idsOf, lookUpAll } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";

export type Routes = ReadonlyMap<string, EdgeRoute>;

/**
 * With up to this many edges, all are rerouted on every frame of a drag. With more, only the edges of moving nodes are.
 */
const maxEdgesForFullRouting = 60;

const containerIds = new WeakMap<Design["nodes"], readonly string[]>();

/** Returns the boxes of the expanded containers, the backdrops, and the frames. */
export function groupBoxesOf(design: Design, boxes: BoxesById): readonly GroupBox[] {
  const { nodes, annotations } = design;
  const ids = containerIds.getOrInsertComputed(nodes, () =>
    idsOf([...nodes.values()].filter(({ kind, collapsed }) => kindDirectory.isContainer(kind) && !collapsed)),
  );
  const frames = [...annotations.values()].filter(({ type }) => type === "frame");
  return [...ids, ...backdropsOf(design, kindDirectory.isContainer).keys(), ...idsOf(frames)].flatMap((id) => {
    const box = boxes.get(id);
    return box === undefined ? [] : { ...box, id };
  });
}

/** Routes all edges. Unchanged routes keep their object identity. */
export function routeAll(
  edges: Iterable<EdgeEnds>,
  nodeBoxes: BoxesById,
  before: Routes,
  groups: readonly GroupBox[] = [],
): Routes {
  const routes = routeEdges(nodeBoxes, [...edges], groups);
  return new Map([...routes].map(([id, route]) => [id, reuseIfEqual(before.get(id), route)]));
}

/**
 * Updates routes during a drag. Edges of stationary nodes are unchanged, and edges between nodes that move together are
 * translated.
 * @param before The boxes that `routes` was computed for.
 * @param isZoomedOut If true, large designs skip obstacle avoidance until the drop, because it's invisible when zoomed
 * out.
 */
export function routeMoved(
  edges: readonly EdgeEnds[],
  nodeBoxes: BoxesById,
  before: BoxesById,
  routes: Routes,
  isZoomedOut = false,
  groups: readonly GroupBox[] = [],
): Routes {
  if (edges.length <= maxEdgesForFullRouting) return routeAll(edges, nodeBoxes, routes, groups);
  const endBoxes = endBoxesOf(nodeBoxes, groups);
  const moved = new Map<string, EdgeRoute>();
  const touching = new Set<string>();
  const ends = new Set<string>();
  for (const edge of edges) {
    const [start, end] = [movement(edge.source, endBoxes, before), movement(edge.target, endBoxes, before)];
    if (start === zeroPoint && end === zeroPoint) continue;
    const route = routes.get(edge.id);
    if (route !== undefined && start && end && isNear(start, end)) {
      moved.set(edge.id, translateRoute(route, start));
      continue;
    }
    touching.add(edge.id);
    ends.add(edge.source).add(edge.target);
  }
  if (touching.size > 0) {
    // Edges on the same side of a node are routed together, because their attachment points depend on each other.
    const sharing = edges.filter((edge) => ends.has(edge.source) || ends.has(edge.target));
    const area = surroundingsOf(endBoxes, sharing);
    const nearby = isZoomedOut ? nodeBoxes : boxesIn(nodeBoxes, area);
    const routed = routeEdges(
      nearby,
      sharing,
      groups.filter((group) => overlaps(group, area)),
      isZoomedOut,
    );
    for (const { id } of sharing) {
      const route = routed.get(id);
      if (route !== undefined && (moved.has(id) || touching.has(id)))
        moved.set(id, reuseIfEqual(routes.get(id), route));
    }
  }
  return moved.size === 0 ? routes : new Map([...routes, ...moved]);
}

/** Returns null if the box was resized. */
function movement(id: string, current: BoxesById, before: BoxesById): Position | null {
  const [to, from] = [current.get(id), before.get(id)];
  if (to === from || to === undefined || from === undefined) return zeroPoint;
  if (from.width !== to.width || from.height !== to.height) return null;
  return from.x === to.x && from.y === to.y ? zeroPoint : offsetBetween(from, to);
}

/** Compares positions with a tolerance for floating-point error. */
function isNear(point: Position, other: Position): boolean {
  return Math.abs(point.x - other.x) < 1e-6 && Math.abs(point.y - other.y) < 1e-6;
}

/** Returns the offset by which a route was translated, or null if its shape changed. */
export function findRouteTranslation(before: EdgeRoute | undefined, after: EdgeRoute | undefined): Position | null {
  const [from, to] = [before?.points[0], after?.points[0]];
  if (from === undefined || to === undefined || before?.points.length !== after?.points.length) return null;
  const offset = offsetBetween(from, to);
  const isTranslation = before?.points.every(({ x, y }, index) => {
    const point = after?.points[index];
    return point !== undefined && isNear(offset, { x: point.x - x, y: point.y - y });
  });
  return isTranslation === true ? offset : null;
}

function translateRoute(route: EdgeRoute, offset: Position): EdgeRoute {
  const move = (point: Position) => translate(point, offset);
  const { chord } = route;
  return {
    ...route,
    ...(chord && { chord: [move(chord[0]), move(chord[1])] }),
    points: route.points.map(move),
    branch: route.branch.map(move),
    label: move(route.label),
  };
}

/**
 * Margin around the edges' bounding box in which nodes can affect routing. It spans about two nodes, because a detour
 * can meet a second obstacle.
 */
const obstacleMargin = 400;

/** Returns only the nodes that can affect these edges' routes. Indexing all nodes would cost more than the routing. */
export function findNearbyObstacles(nodeBoxes: BoxesById, edges: readonly EdgeEnds[]): BoxesById {
  return boxesIn(nodeBoxes, surroundingsOf(nodeBoxes, edges));
}

function boxesIn(nodeBoxes: BoxesById, area: Box): BoxesById {
  return new Map([...nodeBoxes].filter(([, box]) => overlaps(box, area)));
}

function surroundingsOf(nodeBoxes: BoxesById, edges: readonly EdgeEnds[]): Box {
  const ends = lookUpAll(
    nodeBoxes,
    edges.flatMap(({ source, target }) => [source, target]),
  );
  return expandBox(boundingBoxOf(ends), obstacleMargin);
}

function reuseIfEqual(before: EdgeRoute | undefined, after: EdgeRoute): EdgeRoute {
  if (before?.style !== after.style || before.sharedEnd !== after.sharedEnd || !sameJson(before.chord, after.chord))
    return after;
  return isSameLine(before.points, after.points) && isSameLine(before.branch, after.branch) ? before : after;
}

function isSameLine(first: readonly Position[], second: readonly Position[]): boolean {
  return (
    first.length === second.length && first.every(({ x, y }, index) => x === second[index]?.x && y === second[index].y)
  );
}

/** An edge must leave its trunk if its style changes. */
export function hasSameStyles(edges: readonly EdgeEnds[], before: readonly EdgeEnds[]): boolean {
  return edges.every(({ style }, index) => style === before[index]?.style);
}

const nodeFields: readonly (keyof DesignNode)[] = [
  "parent",
  "kind",
  "collapsed",
  "position",
  "size",
  "shape",
  "outline",
  "cardStyle",
  "nameSide",
];
const edgeFields: readonly (keyof DesignEdge)[] = [
  "source",
  "target",
  "route",
  "sourceSide",
  "targetSide",
  "line",
  "bend",
  "course",
  "color",
  "dash",
  "weight",
  "heads",
];

/** Returns true if the nodes and edges of both designs agree in every field that routes depend on. */
export function sameGeometry(before: Design, after: Design): boolean {
  return sameFields(before.nodes, after.nodes, nodeFields) && sameFields(before.edges, after.edges, edgeFields);
}

function sameFields<Item>(
  before: ReadonlyMap<string, Item>,
  after: ReadonlyMap<string, Item>,
  fields: readonly (keyof Item)[],
): boolean {
  if (before === after) return true;
  for (const [id, item] of after) {
    const other = before.get(id);
    if (other !== item && !fields.every((field) => sameJson(other?.[field], item[field]))) return false;
  }
  return before.size === after.size;
}
