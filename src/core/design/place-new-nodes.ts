import { appendTo, descending, maxOf, unique } from "#src/core/util/collections.ts";
import type { Design, DesignEdge, DesignNode, Position } from "./document.ts";
import { annotationSize, relativeBoxOf } from "./geometry/annotation-text.ts";
import {
  bottomOf,
  offsetBetween,
  rightOf,
  roundPoint,
  type Size,
  topLeftOf,
  translate,
  zeroPoint,
} from "./geometry/box.ts";
import { boundingBoxOf } from "./geometry/scene.ts";
import { originIn } from "./geometry/shown-size.ts";
import type { IsContainer } from "./kind-directory.ts";
import type { Placement } from "./layout/grid-layout.ts";
import { defaultViewport } from "./layout/placement-cost.ts";
import { PlacementDraft } from "./layout/placement-draft.ts";
import { type LevelLink, placeInLevel } from "./place-in-container.ts";
import { ancestorsOf } from "./queries.ts";
import { visibleSubset } from "./views/view.ts";

export interface PlacementArea {
  /** Center point for new nodes if the canvas is empty. Defaults to the origin. */
  readonly center?: Position;
  /** The viewport whose aspect ratio the diagram should match. Defaults to landscape. */
  readonly viewport?: Size;
}

interface PlaceNewOptions extends PlacementArea {
  readonly isContainer: IsContainer;
  readonly isAsync: (edge: DesignEdge) => boolean;
}

/**
 * If a container or the top level gets more new nodes than this, they're laid out separately and placed as one block.
 * A block ignores its connections to the existing nodes, so the limit is higher if it has several.
 */
const maxIndividualPlacements = { apart: 12, connected: 60 } as const;

/**
 * Deterministically places new nodes in free cells next to their callers or callees. Existing nodes don't move, unless
 * a container grows right or down and pushes them by the minimum distance.
 */
export function placeNewNodes(design: Design, added: ReadonlySet<string>, options: PlaceNewOptions): Placement {
  return placeAround(visibleSubset(design), added, added, options);
}

/** Grows the containers around nodes that have moved, and pushes aside the nodes that they would cover. */
export function growContainers(design: Design, moved: Iterable<string>, isContainer: IsContainer): Placement {
  return placeAround(design, moved, new Set(), { isContainer, isAsync: () => false });
}

function placeAround(
  design: Design,
  ids: Iterable<string>,
  added: ReadonlySet<string>,
  options: PlaceNewOptions,
): Placement {
  const { isContainer, center = zeroPoint, viewport = defaultViewport } = options;
  const draft = new PlacementDraft(isContainer);
  const { positions, sizes, boxes } = draft;
  const children = Map.groupBy(design.nodes.values(), ({ parent = null }) => parent);
  const links = linksByLevel(design, options);
  // Frames aren't in the way, because nodes can go inside them.
  const notes = [...design.annotations.values()].filter(
    ({ type, position }) => position && ["note", "text", "image"].includes(type),
  );

  /** Returns a node's size, including its pinned notes. */
  function footprintOf(node: DesignNode): Size {
    const { width, height } = draft.sizeOf(node);
    const pinned = notes.filter(({ pinnedTo }) => pinnedTo === node.id).map(relativeBoxOf);
    return {
      width: maxOf(pinned, rightOf, width),
      height: maxOf(pinned, bottomOf, height),
    };
  }

  function placeLevel(level: string | null): void {
    const container = design.nodes.get(level ?? "") ?? null;
    const nodes = children.get(level) ?? [];
    const freeNotes = notes.filter(({ pinnedTo, parent = null }) => pinnedTo === undefined && parent === level);
    draft.open(
      nodes.filter(({ id }) => !added.has(id)),
      freeNotes.map((note) => [note.id, relativeBoxOf(note)]),
    );
    for (const note of notes) {
      const subject = boxes.get(note.pinnedTo ?? "");
      if (subject) boxes.set(note.id, { ...annotationSize(note), ...translate(subject, note.position ?? zeroPoint) });
    }
    const wasEmpty = boxes.size === 0;
    const corner = container && originIn(container);
    const roots = nodes.filter(({ id }) => added.has(id));
    const own = links.get(level) ?? [];
    const isConnected = own.filter(({ source, target }) => added.has(source) !== added.has(target)).length > 1;
    if (roots.length > maxIndividualPlacements[isConnected ? "connected" : "apart"])
      draft.addBlock(design, roots, container);
    else {
      const newNodes = roots.map((node) => ({ id: node.id, ...footprintOf(node) }));
      const placed = placeInLevel({ boxes, newNodes, links: own, corner, viewport });
      for (const [id, box] of placed) boxes.set(id, box);
    }
    // The first nodes go in the corner of their container, or at the center of the canvas.
    const bounds = boundingBoxOf([...boxes.values()]);
    const shift = wasEmpty ? offsetBetween(bounds, corner ?? topLeftOf(center, bounds)) : zeroPoint;
    for (const [id, box] of boxes)
      if (added.has(id) && design.nodes.has(id)) draft.move(id, { ...box, ...roundPoint(translate(box, shift)) });
    draft.close(container);
  }

  const newContainers = [...added].filter((id) => isContainer(design.nodes.get(id)?.kind ?? ""));
  const levels = unique([...newContainers, ...[...ids].flatMap((id) => ancestorsOf(design, id))]);
  for (const level of [...levels.sort(descending((id) => ancestorsOf(design, id).length)), null]) placeLevel(level);
  return { positions, sizes };
}

/**
 * Groups edges by the innermost container that holds both ends. Each end is replaced by its ancestor directly inside
 * that container.
 */
function linksByLevel(design: Design, { isAsync }: PlaceNewOptions): ReadonlyMap<string | null, readonly LevelLink[]> {
  const links = new Map<string | null, LevelLink[]>();
  for (const edge of design.edges.values()) {
    const from = [edge.source, ...ancestorsOf(design, edge.source), null];
    const to = [edge.target, ...ancestorsOf(design, edge.target), null];
    const shared = from.findIndex((parentId, index) => index > 0 && to.indexOf(parentId) > 0);
    const parentId = from[shared] ?? null;
    const source = from[shared - 1];
    const target = to[to.indexOf(parentId) - 1];
    if (typeof source !== "string" || typeof target !== "string" || source === target) continue;
    const link = { source, target, isAsync: isAsync(edge), label: edge.name ?? "" };
    appendTo(links, parentId, link);
  }
  return links;
}
