import type { Design, Position } from "#src/core/design/document.ts";
import { expandBox, offsetBetween, overlaps, translate, zeroPoint } from "#src/core/design/geometry/box.ts";
import type { EdgeEnds } from "#src/core/design/geometry/edge-ports.ts";
import { type Box, type EdgeRoute, routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { sameJson } from "#src/core/util/same-json.ts";

export type Routes = ReadonlyMap<string, EdgeRoute>;

/**
 * With up to this many edges, all are rerouted on every frame of a drag. With more, only the edges of moving nodes are.
 */
const maxEdgesForFullRouting = 60;

/** Routes all edges around nodes, but not around containers. Unchanged routes keep their object identity. */
export function routeAll(edges: Iterable<EdgeEnds>, nodeBoxes: ReadonlyMap<string, Box>, before: Routes): Routes {
  const routes = routeEdges(nodeBoxes, [...edges]);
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
  nodeBoxes: ReadonlyMap<string, Box>,
  before: ReadonlyMap<string, Box>,
  routes: Routes,
  isZoomedOut = false,
): Routes {
  if (edges.length <= maxEdgesForFullRouting) return routeAll(edges, nodeBoxes, routes);
  const moved = new Map<string, EdgeRoute>();
  const touching = new Set<string>();
  const ends = new Set<string>();
  for (const edge of edges) {
    const [start, end] = [movement(edge.source, nodeBoxes, before), movement(edge.target, nodeBoxes, before)];
    if (start === zeroPoint && end === zeroPoint) continue;
    const route = routes.get(edge.id);
    if (route !== undefined && isNear(start, end)) {
      moved.set(edge.id, translateRoute(route, start));
      continue;
    }
    touching.add(edge.id);
    ends.add(edge.source).add(edge.target);
  }
  if (touching.size > 0) {
    // Edges on the same side of a node are routed together, because their attachment points depend on each other.
    const sharing = edges.filter((edge) => ends.has(edge.source) || ends.has(edge.target));
    const routed = isZoomedOut
      ? routeEdges(nodeBoxes, sharing, [])
      : routeEdges(findNearbyObstacles(nodeBoxes, sharing), sharing);
    for (const { id } of sharing) {
      const route = routed.get(id);
      if (route !== undefined && (moved.has(id) || touching.has(id)))
        moved.set(id, reuseIfEqual(routes.get(id), route));
    }
  }
  return moved.size === 0 ? routes : new Map([...routes, ...moved]);
}

function movement(id: string, current: ReadonlyMap<string, Box>, before: ReadonlyMap<string, Box>): Position {
  const [to, from] = [current.get(id), before.get(id)];
  if (to === from || to === undefined || from === undefined) return zeroPoint;
  return offsetBetween(from, to);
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
  return { ...route, points: route.points.map(move), branch: route.branch.map(move), label: move(route.label) };
}

/**
 * Margin around the edges' bounding box in which nodes can affect routing. It spans about two nodes, because a detour
 * can meet a second obstacle.
 */
const obstacleMargin = 400;

/** Returns only the nodes that can affect these edges' routes. Indexing all nodes would cost more than the routing. */
export function findNearbyObstacles(
  nodeBoxes: ReadonlyMap<string, Box>,
  edges: readonly EdgeEnds[],
): ReadonlyMap<string, Box> {
  const ends = edges.flatMap(({ source, target }) => [nodeBoxes.get(source) ?? [], nodeBoxes.get(target) ?? []].flat());
  const nearby = expandBox(boundingBoxOf(ends), obstacleMargin);
  return new Map([...nodeBoxes].filter(([, box]) => overlaps(box, nearby)));
}

function reuseIfEqual(before: EdgeRoute | undefined, after: EdgeRoute): EdgeRoute {
  if (before?.style !== after.style || before.sharedEnd !== after.sharedEnd) return after;
  return isSameLine(before.points, after.points) && isSameLine(before.branch, after.branch) ? before : after;
}

function isSameLine(first: readonly Position[], second: readonly Position[]): boolean {
  return (
    first.length === second.length && first.every(({ x, y }, index) => x === second[index]?.x && y === second[index].y)
  );
}

/** An edge whose style changes must leave its trunk. */
export function hasSameStyles(edges: readonly EdgeEnds[], routes: Routes): boolean {
  return edges.every(({ id, style }) => (routes.get(id)?.style ?? style) === style);
}

/** Returns true if both designs have the same positions, parents, sizes, edge endpoints, and pinned segments. */
export function sameGeometry(before: Design, after: Design): boolean {
  if (before.nodes === after.nodes && before.edges === after.edges) return true;
  if (before.nodes.size !== after.nodes.size || before.edges.size !== after.edges.size) return false;
  for (const [id, node] of after.nodes) {
    const other = before.nodes.get(id);
    if (other === node) continue;
    if (other?.parent !== node.parent || other?.kind !== node.kind || other.collapsed !== node.collapsed) return false;
    if (!sameJson(other.position, node.position) || !sameJson(other.size, node.size)) return false;
  }
  for (const [id, edge] of after.edges) {
    const other = before.edges.get(id);
    if (other === edge) continue;
    if (other?.source !== edge.source || other?.target !== edge.target || other?.route !== edge.route) return false;
  }
  return true;
}
