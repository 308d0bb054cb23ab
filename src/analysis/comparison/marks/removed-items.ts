import { kindDirectory } from "#library/catalog.ts";
import type { Position } from "#src/core/design/document.ts";
import { type BoxesById, bottomOf, overlaps } from "#src/core/design/geometry/box.ts";
import { type Box, type EdgeRoute, routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { boundingBoxOf, type Scene, sceneOf } from "#src/core/design/geometry/scene.ts";
import { nodeName } from "#src/core/design/names.ts";
import { plainText } from "#src/core/design/text/markdown.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { findFreePosition } from "./free-position.ts";
import type { MarkedChanges } from "./marked-changes.ts";

/** An item that exists only in the earlier version. */
export interface RemovedItem {
  readonly id: string;
  readonly name: string;
  /** False for a group or an annotation. */
  readonly isCard: boolean;
  readonly box: Box;
}

export interface RemovedItems {
  readonly items: readonly RemovedItem[];
  readonly routes: ReadonlyMap<string, EdgeRoute>;
  /** True if the removed items are moved below the current diagram as a group. */
  readonly isMovedBelow: boolean;
}

/**
 * Positions removed items where they were, or at the nearest free position if that's now occupied. If the versions have
 * little in common, the removed items go below the current diagram so that both are readable.
 * @param currentBoxes Boxes of the current nodes.
 * @param notes Boxes of the current notes.
 */
export function layoutRemovedItems(
  { earlier, markers }: MarkedChanges,
  currentBoxes: BoxesById,
  notes: readonly Box[],
): RemovedItems {
  const isRemoved = (id: string) => markers.get(id)?.changeType === "gone";
  const earlierScene = sceneOf(earlier, kindDirectory.isContainer);
  const sharedCount = [...currentBoxes.keys()].filter((id) => earlier.nodes.has(id)).length;
  const offset = computeOffsetBelow(earlierScene, isRemoved, [...currentBoxes.values(), ...notes], sharedCount);
  const scene = offset === null ? earlierScene : translateScene(earlierScene, offset);
  const occupied = new Map(currentBoxes);
  const removedNodes = [...scene.nodeBoxes].flatMap(([id, box]): readonly RemovedItem[] => {
    if (!isRemoved(id)) return [];
    const free = findFreePosition(box, [...occupied.values(), ...notes]);
    occupied.set(id, free);
    return [{ id, name: nodeName(earlier, id), isCard: true, box: free }];
  });
  const containers = scene.containers
    .filter(({ id }) => isRemoved(id))
    .map(({ id, box }) => ({ id, name: nodeName(earlier, id), isCard: false, box }));
  const noteBoxes = [...notes];
  const removedNotes = scene.annotations.flatMap(({ annotation: { id, text = "" }, box }): readonly RemovedItem[] => {
    if (!isRemoved(id)) return [];
    const free = findFreePosition(box, [...occupied.values(), ...noteBoxes]);
    noteBoxes.push(free);
    return [{ id, name: plainText(text), isCard: false, box: free }];
  });
  const edges = [...earlier.edges.values()].filter(
    ({ id, source, target }) => isRemoved(id) && occupied.has(source) && occupied.has(target),
  );
  return {
    items: [...containers, ...removedNodes, ...removedNotes],
    routes: edges.length === 0 ? new Map() : routeEdges(occupied, edges),
    isMovedBelow: offset !== null,
  };
}

/** A version comparison always shows removed nodes among the current ones if there are at most this many. */
const maxInlineRemovals = 3;
const diagramGap = 90;

/** Returns the offset that moves removed items below the current diagram, or null if they can stay in position. */
function computeOffsetBelow(
  { nodeBoxes, containers, annotations }: Scene,
  isRemoved: (id: string) => boolean,
  occupied: readonly Box[],
  sharedCount: number,
): Position | null {
  const removedBoxes = [...nodeBoxes].flatMap(([id, box]) => (isRemoved(id) ? [box] : []));
  if (removedBoxes.length <= maxInlineRemovals || 2 * sharedCount > removedBoxes.length) return null;
  const containerBoxes = containers.flatMap(({ id, box }) => (isRemoved(id) ? [box] : []));
  const annotationBoxes = annotations.flatMap(({ annotation, box }) => (isRemoved(annotation.id) ? [box] : []));
  const all = [...removedBoxes, ...containerBoxes, ...annotationBoxes];
  if (!all.some((box) => occupied.some((other) => overlaps(box, other)))) return null;
  const [from, currentBounds] = [boundingBoxOf(all), boundingBoxOf(occupied)];
  return { x: currentBounds.x - from.x, y: bottomOf(currentBounds) + diagramGap - from.y };
}

function translateScene(scene: Scene, { x, y }: Position): Scene {
  const translate = (box: Box): Box => ({ ...box, x: box.x + x, y: box.y + y });
  return {
    ...scene,
    nodeBoxes: mapValues(scene.nodeBoxes, translate),
    containers: scene.containers.map((container) => ({ ...container, box: translate(container.box) })),
    annotations: scene.annotations.map((annotation) => ({ ...annotation, box: translate(annotation.box) })),
  };
}
