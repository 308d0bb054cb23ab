import { catalog } from "#library/catalog.ts";
import { styledEdges } from "#src/analysis/appearance/styled-edges.ts";
import type { Annotation, Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { type Box, roundedPath, routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { absolutePosition } from "#src/core/design/queries.ts";
import { indexById } from "#src/core/util/collections.ts";
import { isContainerKind } from "../canvas-store.ts";
import { findNearbyObstacles } from "../edges/edge-routes.ts";

interface PositionedNode {
  readonly node: DesignNode;
  readonly box: Box;
}

interface PositionedNote {
  readonly note: Annotation;
  readonly box: Box;
}

/** The nodes, annotations, and edges that one design adds to another, with their geometry. */
export interface AddedItems {
  readonly nodes: readonly PositionedNode[];
  readonly containers: readonly PositionedNode[];
  readonly notes: readonly PositionedNote[];
  readonly edges: readonly { readonly id: string; readonly isDashed: boolean; readonly path: string }[];
}

export function findAddedItems(before: Design, after: Design): AddedItems {
  const { nodeBoxes, obstacles, containers, annotations } = sceneOf(after, isContainerKind);
  const ifAddedOrMoved = (id: string, box: Box): readonly PositionedNode[] => {
    const node = after.nodes.get(id);
    const existing = before.nodes.get(id);
    // Also include existing nodes that change position when they move into a container.
    const isMoved = existing !== undefined && existing.parent !== node?.parent && !isAt(before, id, box);
    return node === undefined || (existing !== undefined && !isMoved) ? [] : [{ node, box }];
  };
  const addedEdges = [...after.edges.values()].filter(({ id }) => !before.edges.has(id));
  const ends = styledEdges({ ...after, edges: indexById(addedEdges) }, catalog);
  const routes = ends.length === 0 ? new Map() : routeEdges(findNearbyObstacles(obstacles, ends), ends);
  return {
    nodes: [...nodeBoxes].flatMap(([id, box]) => ifAddedOrMoved(id, box)),
    containers: containers.flatMap(({ id, box }) => ifAddedOrMoved(id, box)),
    notes: annotations.flatMap(({ annotation: note, box }) => (before.annotations.has(note.id) ? [] : [{ note, box }])),
    edges: addedEdges.flatMap((edge) => {
      const route = routes.get(edge.id);
      return route === undefined
        ? []
        : [
            {
              id: edge.id,
              isDashed: edge.drawnOnly === true || isAsyncEdge(after, edge),
              path: roundedPath(route.points),
            },
          ];
    }),
  };
}

function isAt(design: Design, id: string, { x, y }: Box): boolean {
  const position = absolutePosition(design, id);
  return position?.x === x && position.y === y;
}

/** Returns true if the edge is async. If the edge sets no mode, the target's kind supplies the default. */
function isAsyncEdge({ nodes }: Design, edge: DesignEdge): boolean {
  const target = nodes.get(edge.target);
  const defaultMode = catalog.get(target?.kind ?? "")?.edges(target?.settings ?? {}).incomingMode;
  return (edgeSettingsOf(edge).mode ?? defaultMode) === "asynchronous";
}
