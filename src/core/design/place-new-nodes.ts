import { appendTo, groupBy, maxOf } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Annotation, Design, DesignEdge, DesignNode, Position } from "./document.ts";
import { annotationSize } from "./geometry/annotation-text.ts";
import type { Box, Size } from "./geometry/box.ts";
import { offsetBetween, translate, zeroPoint } from "./geometry/box.ts";
import { boundingBoxOf } from "./geometry/scene.ts";
import type { IsContainer } from "./kind-directory.ts";
import { gridLayout, type Placement } from "./layout/grid-layout.ts";
import { shownSize, sizeAround } from "./layout/shown-size.ts";
import { containerPadding, emptyContainerSize } from "./node-sizes.ts";
import { type LevelLink, placeInLevel } from "./place-in-container.ts";
import { subtreesOf } from "./place-missing.ts";
import { defaultViewport } from "./placement-cost.ts";
import { ancestorsOf } from "./queries.ts";
import { resolveOverlaps } from "./resolve-overlaps.ts";

export interface PlacementArea {
  /** Center point for new nodes if the canvas is empty. Defaults to the origin. */
  readonly center?: Position;
  /** The viewport whose aspect ratio the diagram should match. Defaults to landscape. */
  readonly viewport?: Size;
}

export interface PlaceNewOptions extends PlacementArea {
  readonly isContainer: IsContainer;
  readonly isAsync: (edge: DesignEdge) => boolean;
}

/**
 * If a container or the top level gets more new nodes than this, they're laid out separately and placed as one block.
 */
const maxIndividualPlacements = 12;

/**
 * Deterministically places new nodes in free cells next to their callers or callees. Existing nodes don't move, unless
 * a container grows right or down and pushes them by the minimum distance.
 */
export function placeNewNodes(design: Design, added: ReadonlySet<string>, options: PlaceNewOptions): Placement {
  return new NodePlacer(design, added, options).placeAround(added);
}

/** Grows the containers around nodes that have moved, and pushes aside the nodes that they would cover. */
export function growContainers(design: Design, moved: Iterable<string>, isContainer: IsContainer): Placement {
  return new NodePlacer(design, new Set(), { isContainer, isAsync: () => false }).placeAround(moved);
}

class NodePlacer {
  private readonly positions = new Map<string, Position>();
  private readonly sizes = new Map<string, Size>();
  private readonly childrenByParent: ReadonlyMap<string | null, readonly DesignNode[]>;
  private readonly design: Design;
  private readonly added: ReadonlySet<string>;
  private readonly options: PlaceNewOptions;

  constructor(design: Design, added: ReadonlySet<string>, options: PlaceNewOptions) {
    this.design = design;
    this.added = added;
    this.options = options;
    this.childrenByParent = groupBy(design.nodes.values(), ({ parent = null }) => parent);
  }

  placeAround(ids: Iterable<string>): Placement {
    const links = this.linksByLevel();
    for (const parentId of this.levelsAround(ids)) this.placeLevel(parentId, links.get(parentId) ?? []);
    return { positions: this.positions, sizes: this.sizes };
  }

  /** Returns the containers that are new or hold the nodes, innermost first, followed by null for the top level. */
  private levelsAround(ids: Iterable<string>): readonly (string | null)[] {
    const depths = new Map<string | null, number>();
    for (const id of ids) {
      const isNewContainer = this.added.has(id) && this.options.isContainer(this.design.nodes.get(id)?.kind ?? "");
      const chain = [...(isNewContainer ? [id] : []), ...this.parentChainOf(id)];
      for (const [index, parentId] of chain.entries()) depths.set(parentId, chain.length - index);
    }
    return [...depths].sort(([, first], [, second]) => second - first).map(([parentId]) => parentId);
  }

  /** Returns a node's ancestors, innermost first, followed by null for the top level. */
  private parentChainOf(id: string): readonly (string | null)[] {
    return [...ancestorsOf(this.design, id), null];
  }

  /**
   * Groups edges by the innermost container that holds both ends. Each end is replaced by its ancestor directly inside
   * that container.
   */
  private linksByLevel(): ReadonlyMap<string | null, readonly LevelLink[]> {
    const links = new Map<string | null, LevelLink[]>();
    for (const edge of this.design.edges.values()) {
      const from = [edge.source, ...this.parentChainOf(edge.source)];
      const to = [edge.target, ...this.parentChainOf(edge.target)];
      const shared = from.findIndex((parentId, index) => index > 0 && to.indexOf(parentId) > 0);
      const parentId = from[shared] ?? null;
      const source = from[shared - 1];
      const target = to[to.indexOf(parentId) - 1];
      if (typeof source !== "string" || typeof target !== "string" || source === target) continue;
      const link = { source, target, isAsync: this.options.isAsync(edge), label: edge.name ?? "" };
      appendTo(links, parentId, link);
    }
    return links;
  }

  private sizeOf(node: DesignNode): Size {
    const size = this.sizes.get(node.id);
    return shownSize(size === undefined ? node : { ...node, size }, this.options.isContainer);
  }

  /** Returns a node's size, including its pinned notes. */
  private footprintOf(node: DesignNode): Size {
    const { width, height } = this.sizeOf(node);
    const pinned = this.obstacleAnnotations().filter(({ pinnedTo }) => pinnedTo === node.id);
    const notes = pinned.map((item) => ({ ...item.position, ...annotationSize(item) }));
    return {
      width: maxOf(notes, (note) => note.x + note.width, width),
      height: maxOf(notes, (note) => note.y + note.height, height),
    };
  }

  private placeLevel(parentId: string | null, links: readonly LevelLink[]): void {
    const nodes = this.childrenByParent.get(parentId) ?? [];
    const boxes = new Map<string, Box>();
    for (const node of nodes) {
      const at = this.added.has(node.id) ? undefined : node.position;
      if (at !== undefined) boxes.set(node.id, { ...at, ...this.sizeOf(node) });
    }
    for (const item of this.obstacleAnnotations()) {
      const { id, position, pinnedTo, parent = null } = item;
      if (pinnedTo === undefined && parent === parentId) boxes.set(id, { ...position, ...annotationSize(item) });
    }
    const grown = nodes
      .filter(({ id }) => boxes.has(id) && this.sizes.has(id))
      .map((node) => ({ id: node.id, size: shownSize(node, this.options.isContainer) }));
    for (const [id, box] of resolveOverlaps(boxes, grown)) {
      boxes.set(id, box);
      this.positions.set(id, { x: box.x, y: box.y });
    }
    for (const item of this.obstacleAnnotations()) {
      const { id, position, pinnedTo = "" } = item;
      const nodeBox = boxes.get(pinnedTo);
      if (nodeBox === undefined) continue;
      boxes.set(id, { x: nodeBox.x + position.x, y: nodeBox.y + position.y, ...annotationSize(item) });
    }

    const newNodes = nodes.filter(({ id }) => this.added.has(id));
    const isEmptyLevel = boxes.size === 0;
    const { viewport = defaultViewport } = this.options;
    const corner = parentId === null ? null : { x: containerPadding.side, y: containerPadding.top };
    const placed =
      newNodes.length > maxIndividualPlacements
        ? this.placeAsBlock(newNodes, boxes, corner)
        : placeInLevel({
            boxes,
            newNodes: newNodes.map((node) => ({ id: node.id, ...this.footprintOf(node) })),
            links,
            corner,
            viewport,
          });
    const shift = isEmptyLevel ? this.shiftOf(boundingBoxOf([...placed.values()]), corner) : zeroPoint;
    for (const [id, box] of placed) {
      const at = { ...box, x: Math.round(box.x + shift.x), y: Math.round(box.y + shift.y) };
      boxes.set(id, at);
      this.positions.set(id, { x: at.x, y: at.y });
    }
    if (parentId !== null) this.fit(parentId, [...boxes.values()]);
  }

  /** Returns the notes, text, and images that have a position. Frames are excluded because nodes can go inside them. */
  private obstacleAnnotations(): readonly (Annotation & { readonly position: Position })[] {
    return [...this.design.annotations.values()].flatMap((item) => {
      const { type, position } = item;
      return position !== undefined && (type === "note" || type === "text" || type === "image")
        ? [{ ...item, position }]
        : [];
    });
  }

  /**
   * Returns the offset that moves new nodes to the corner of their empty container, or to the center of an empty
   * canvas.
   */
  private shiftOf(all: Box, corner: Position | null): Position {
    if (corner !== null) return offsetBetween(all, corner);
    const { x, y } = this.options.center ?? zeroPoint;
    return { x: x - all.x - all.width / 2, y: y - all.y - all.height / 2 };
  }

  /** Grows a container to fit its title and contents. Never shrinks it. */
  private fit(parentId: string, boxes: readonly Box[]): void {
    const node = this.design.nodes.get(parentId);
    if (node === undefined) return;
    const size = sizeAround(node, boxes, node.size ?? emptyContainerSize);
    if (!sameJson(node.size, size)) this.sizes.set(parentId, size);
  }

  /** Lays out the new nodes and their descendants as one block, one row below the existing content. */
  private placeAsBlock(
    newNodes: readonly DesignNode[],
    boxes: ReadonlyMap<string, Box>,
    corner: Position | null,
  ): ReadonlyMap<string, Box> {
    const { isContainer } = this.options;
    const { positions, sizes } = gridLayout(subtreesOf(this.design, newNodes), { isContainer });
    for (const [id, position] of positions) this.positions.set(id, position);
    for (const [id, size] of sizes) this.sizes.set(id, size);
    const before = boundingBoxOf([...boxes.values()]);
    const start = boxes.size === 0 ? (corner ?? zeroPoint) : { x: before.x, y: before.y + before.height + blockGap };
    return new Map(
      newNodes.map((node): [string, Box] => {
        return [node.id, { ...translate(positions.get(node.id) ?? zeroPoint, start), ...this.sizeOf(node) }];
      }),
    );
  }
}

/** Gap between the existing diagram and a block placed below it. */
const blockGap = 38;
