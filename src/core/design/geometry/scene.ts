import { ascending, definedFields, indexById } from "#src/core/util/collections.ts";
import type { Annotation, Design, DesignNode, Position } from "../document.ts";
import type { DesignImage } from "../image-header.ts";
import type { IsContainer } from "../kind-directory.ts";
import { placeMissing } from "../place-missing.ts";
import { withPlacements } from "../placements.ts";
import { absolutePosition } from "../queries.ts";
import { drawnNodeOf, isShapeAnnotation } from "../style/shape-annotations.ts";
import { annotationSize } from "./annotation-text.ts";
import { type Backdrop, findBackdrops } from "./backdrops.ts";
import type { Box, LineSegment } from "./box.ts";
import { type BoxesById, zeroPoint } from "./box.ts";
import { collapsedViewOf } from "./collapsed-view.ts";
import { arrowBoxes, arrowRoute } from "./free-arrow.ts";
import { hasLeaderLine, noteLeaderLine } from "./note-leader-line.ts";
import { shownSize } from "./shown-size.ts";

/** The geometry of a diagram, in absolute canvas units. Items that a collapsed group hides have no box. */
export interface Scene {
  /** The whole design, with missing positions filled in. */
  readonly design: Design;
  /** The cards of components and of collapsed groups. */
  readonly nodeBoxes: BoxesById;
  /** Nodes and notes that edges must route around. */
  readonly obstacles: BoxesById;
  /** Expanded containers, sorted outermost first. */
  readonly containers: readonly { readonly id: string; readonly box: Box; readonly depth: number }[];
  /** These are in `nodeBoxes` or `annotations`, but they aren't obstacles. */
  readonly backdrops: ReadonlyMap<string, Backdrop>;
  /** All annotations that have a position. */
  readonly annotations: readonly SceneAnnotation[];
  readonly bounds: Box;
}

export interface SceneAnnotation {
  readonly annotation: Annotation;
  readonly box: Box;
  /** The ends of an arrow, or the leader line of a pinned note. */
  readonly line?: LineSegment;
  /** The whole line of an arrow. */
  readonly points?: readonly Position[];
  /** The image for an image annotation, if the design contains it. */
  readonly image?: DesignImage;
}

/** The z-order, regardless of nesting. Containers and backdrops are behind all of these. */
export const layers = { frame: 400, image: 450, edge: 500, component: 1000, note: 1050, selectedEdge: 1100 } as const;

/** Returns true for an annotation that stacks among the components, and that can be a backdrop. */
function stacksLikeShape(annotation: Annotation): boolean {
  const { type, zIndex, pinnedTo } = annotation;
  const isStacked = zIndex !== undefined && pinnedTo === undefined && type !== "text" && type !== "arrow";
  return isStacked || isShapeAnnotation(annotation);
}

export function annotationLayer(annotation: Annotation): number {
  const { type, course } = annotation;
  if (course?.layer === "back") return layers.image;
  const isImportedPiece = annotation.zIndex !== undefined && (type === "image" || type === "freehand");
  if (isImportedPiece || stacksLikeShape(annotation)) return layers.component;
  return layers[type === "frame" || type === "image" ? type : "note"];
}

/** Computes the absolute bounds of all nodes and annotations. Nodes without a position get the grid layout. */
export function sceneOf(design: Design, isContainer: IsContainer): Scene {
  const whole = withPlacements(design, placeMissing(design, isContainer));
  const placed = collapsedViewOf(whole).design;
  const nodeBoxes = new Map<string, Box>();
  const containers: { id: string; box: Box; depth: number }[] = [];
  const shapes: typeof containers = [];
  const origins = absoluteOrigins(placed);
  for (const node of placed.nodes.values()) {
    const { depth, ...at } = origins.get(node.id) ?? canvasOrigin;
    const box = { ...at, ...shownSize(node, isContainer) };
    if (isContainer(node.kind) && node.collapsed !== true) containers.push({ id: node.id, box, depth });
    else nodeBoxes.set(node.id, box);
    if (canBeBackdrop(node, isContainer)) shapes.push({ id: node.id, box, depth });
  }
  containers.sort(ascending(({ depth }) => depth));
  const boxedAnnotations = new Map<string, SceneAnnotation>();
  for (const annotation of placed.annotations.values()) {
    const at = absolutePosition(placed, annotation.id);
    if (at !== null && annotation.type !== "arrow") {
      const image = annotation.type === "image" ? placed.images.get(annotation.image ?? "") : undefined;
      const box = annotationBox(annotation, at);
      boxedAnnotations.set(annotation.id, { annotation, box, ...definedFields({ image }) });
      const depth = (origins.get(annotation.parent ?? annotation.pinnedTo) ?? canvasOrigin).depth + 1;
      if (stacksLikeShape(annotation)) shapes.push({ id: annotation.id, box, depth });
    }
  }
  const allNodeBoxes = new Map([...nodeBoxes, ...containers.map(({ id, box }) => [id, box] as const)]);
  const boxOf = (id: string) => allNodeBoxes.get(id) ?? boxedAnnotations.get(id)?.box;
  const annotations = [...placed.annotations.values()].flatMap((annotation): readonly SceneAnnotation[] => {
    if (annotation.type !== "arrow") {
      const boxed = boxedAnnotations.get(annotation.id);
      const pinnedNodeBox = hasLeaderLine(annotation) ? allNodeBoxes.get(annotation.pinnedTo) : undefined;
      const leaderLine =
        boxed === undefined || pinnedNodeBox === undefined ? null : noteLeaderLine(boxed.box, pinnedNodeBox);
      return boxed === undefined ? [] : [leaderLine === null ? boxed : { ...boxed, line: leaderLine }];
    }
    const origin = absolutePosition(placed, annotation.id) ?? zeroPoint;
    const points = arrowRoute(annotation, origin, boxOf, (id) => drawnNodeOf(placed, id))?.points;
    if (points === undefined) return [];
    const line = [points[0] ?? origin, points.at(-1) ?? origin] as const;
    return [{ annotation, box: boundingBoxOf(arrowBoxes(annotation, points)), line, points }];
  });
  const lowBoxes = annotations.flatMap(({ annotation, box, points }) =>
    points === undefined && annotationLayer(annotation) < layers.note ? box : [],
  );
  const backdrops = indexById(findBackdrops(shapes, [...allNodeBoxes.values(), ...lowBoxes]));
  return {
    design: whole,
    nodeBoxes,
    backdrops,
    obstacles: new Map([
      ...[...nodeBoxes].filter(([id]) => !backdrops.has(id)),
      ...[...boxedAnnotations].flatMap(([id, { annotation, box }]) =>
        isObstacle(annotation) && !backdrops.has(id) ? [[id, box] as const] : [],
      ),
    ]),
    containers,
    annotations,
    bounds: boundingBoxOf([
      ...nodeBoxes.values(),
      ...containers.map(({ box }) => box),
      ...annotations.map(({ box }) => box),
    ]),
  };
}

function canBeBackdrop({ kind, shape, size }: DesignNode, isContainer: IsContainer): boolean {
  return (shape ?? size) !== undefined && !isContainer(kind);
}

const backdropsByDesign = new WeakMap<Design, Scene["backdrops"]>();

/** Returns the backdrops of a design's scene. It's cheap if the design is unchanged, or has only default cards. */
export function backdropsOf(design: Design, isContainer: IsContainer): Scene["backdrops"] {
  return backdropsByDesign.getOrInsertComputed(design, () => {
    const hasCandidates =
      [...design.nodes.values()].some((node) => canBeBackdrop(node, isContainer)) ||
      [...design.annotations.values()].some(stacksLikeShape);
    return hasCandidates ? sceneOf(design, isContainer).backdrops : new Map();
  });
}

/** Edges route around notes, tables, shapes, and text of three lines or more. Shorter or imported text can label one. */
export function isObstacle({ type, shows, shape, fontSize, text = "" }: Annotation): boolean {
  const isLongText = type === "text" && fontSize === undefined && /\n.*\n/.test(text);
  return type === "note" || (shows ?? shape) !== undefined || isLongText;
}

function annotationBox(annotation: Annotation, at: Position): Box {
  const { points = [], type } = annotation;
  if (type !== "freehand") return { ...at, ...annotationSize(annotation) };
  let [left, top, right, bottom] = [0, 0, 0, 0];
  for (const [index, value] of points.entries()) {
    if (index % 2 === 0) {
      left = Math.min(left, value);
      right = Math.max(right, value);
    } else {
      top = Math.min(top, value);
      bottom = Math.max(bottom, value);
    }
  }
  return { x: at.x + left, y: at.y + top, width: right - left, height: bottom - top };
}

const canvasOrigin = { x: 0, y: 0, depth: -1 };

/** Returns each node's absolute position and nesting depth, in linear time however deep the nesting is. */
function absoluteOrigins({ nodes }: Design): ReadonlyMap<string | undefined, typeof canvasOrigin> {
  const origins = new Map<string | undefined, typeof canvasOrigin>();
  for (const start of nodes.values()) {
    const unresolved = new Set<DesignNode>();
    let node: DesignNode | undefined = start;
    for (; node !== undefined && !origins.has(node.id) && !unresolved.has(node); node = nodes.get(node.parent ?? ""))
      unresolved.add(node);
    for (const { id, parent, position } of [...unresolved].reverse()) {
      const { x, y, depth } = origins.get(parent) ?? canvasOrigin;
      origins.set(id, { x: x + (position?.x ?? 0), y: y + (position?.y ?? 0), depth: depth + 1 });
    }
  }
  return origins;
}

/** Returns the bounding box of the boxes, or an empty box at the origin if there are none. */
export function boundingBoxOf(boxes: readonly Box[]): Box {
  if (boxes.length === 0) return { x: 0, y: 0, width: 0, height: 0 };
  let [left, top] = [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  let [right, bottom] = [Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const { x, y, width, height } of boxes) {
    left = Math.min(left, x);
    top = Math.min(top, y);
    right = Math.max(right, x + width);
    bottom = Math.max(bottom, y + height);
  }
  return { x: left, y: top, width: right - left, height: bottom - top };
}
