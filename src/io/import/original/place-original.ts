import { kindDirectory } from "#library/catalog.ts";
import type { Annotation, Design, DesignEdge, DesignNode, Position } from "#src/core/design/document.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import {
  type Box,
  containsBox,
  expandBox,
  offsetBetween,
  overlaps,
  rightOf,
  roundPoint,
  zeroPoint,
} from "#src/core/design/geometry/box.ts";
import { boundingBoxOf, sceneOf } from "#src/core/design/geometry/scene.ts";
import { minContainerWidth } from "#src/core/design/geometry/shown-size.ts";
import { nextId } from "#src/core/design/ids.ts";
import { formatImageSize, mergeImages } from "#src/core/design/images.ts";
import { limits } from "#src/core/design/limits.ts";
import { columnGap } from "#src/core/design/node-sizes.ts";
import { ancestorsOf } from "#src/core/design/queries.ts";
import { addTo, definedFields, keyBy, nonEmpty } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { type BuiltNode, type Layer, warnIfShortened } from "../build-nodes.ts";
import type { Link } from "../orient-connections.ts";
import { annotateLooseShapes, detachSideCaptions } from "./annotate-loose-shapes.ts";
import { chooseScale, type DrawnNode, fitNode, scaleBox, scalePoint } from "./choose-scale.ts";
import type { Decoration } from "./drawn-items.ts";
import { toDesignImage } from "./embedded-images.ts";
import { followPath, reversePath } from "./follow-path.ts";
import { arrowAnnotations, boxAnnotation, strokeAnnotation, type Unplaced } from "./to-annotations.ts";

interface Placed {
  readonly node: DesignNode;
  /** Absolute, in canvas units. */
  box: Box;
  readonly drawn: Box;
}

/** Something that a container must keep inside its border and below its title. */
interface Content extends Omit<Placed, "node"> {
  readonly parent: string | undefined;
}

/** The space between a container and a card that outgrew it, in canvas units. */
const containerMargin = 8;
/** A container shows its title inside its top border, wherever the original has it. */
const titleHeight = 30;

/**
 * Gives the nodes and connections of a drawing the geometry that they have there, and adds its decoration. The original
 * goes to the right of anything that the design already has.
 * @param links the source of each connection, by edge ID
 */
export function placeOriginal(
  design: Design,
  built: readonly BuiltNode[],
  links: ReadonlyMap<string, Link>,
  { graph, current, rows }: Layer,
): Design {
  const images = new ImageStore(design);
  const captioned = built.flatMap(({ node: { id }, component: { key, appearance } }) => {
    const node = design.nodes.get(id);
    return node && appearance ? { key, node, appearance } : [];
  });
  const { drawnNodes, captions } = detachSideCaptions(captioned, design);
  const decorations = [...(graph.decorations ?? []), ...captions];
  const texts = decorations.flatMap((each) => (each.type === "text" ? each : []));
  const scale = chooseScale(drawnNodes, texts);
  const ids = new Map<string | undefined, string>(drawnNodes.map(({ key, node }) => [key, node.id]));
  const artwork = decorations.flatMap(({ type, parent, box }) =>
    type === "arrow" || type === "frame" ? [] : { parent: ids.get(parent), drawn: box, box: scaleBox(box, scale) },
  );
  const placed = placeNodes(drawnNodes, artwork, scale);
  const origin = findOrigin(current, [...drawnNodes.map(({ appearance }) => appearance), ...decorations], scale);
  const positionIn = (parent: string | undefined, point: Position): Position =>
    offsetBetween(roundPoint(placed.get(parent ?? "")?.box ?? origin), roundPoint(point));

  const nodes = new Map(design.nodes);
  for (const { node: drawn, appearance } of drawnNodes) {
    const { node = drawn, box = appearance.box } = placed.get(drawn.id) ?? {};
    const size = { width: Math.ceil(box.width), height: Math.ceil(box.height) };
    const image = images.add(appearance.image);
    nodes.set(node.id, { ...node, position: positionIn(node.parent, box), size, ...definedFields({ image }) });
  }

  const edges = new Map(design.edges);
  for (const [id, { connection }] of links) {
    const plain = edges.get(id);
    if (plain === undefined) continue;
    // Dashes that didn't make the call async are a style.
    const keepsDashes =
      connection.isDashed === true && !plain.drawnOnly && edgeSettingsOf(plain).mode !== "asynchronous";
    const edge: DesignEdge = {
      ...(keepsDashes && { dash: "dashed" }),
      ...plain,
      ...(connection.step !== undefined && { steps: [connection.step] }),
    };
    edges.set(id, edge);
    if (connection.path === undefined) continue;
    const standsFor = (key: string | undefined, end: string): boolean =>
      [end, ...ancestorsOf(design, end)].includes(ids.get(key) ?? "");
    const drawn = standsFor(connection.path.ends[0], edge.source) ? connection.path : reversePath(connection.path);
    const [source, target] = drawn.ends.map((key) => placed.get(ids.get(key) ?? ""));
    if (!source || !target || !standsFor(drawn.ends[0], edge.source) || !standsFor(drawn.ends[1], edge.target))
      continue;
    // An arrow to a group connects its members, but it's still one line.
    const groupEnds = nonEmpty(
      [source.node.id, target.node.id].filter((end) => end !== edge.source && end !== edge.target),
    );
    const path = { ...drawn, points: drawn.points.map((point) => scalePoint(point, scale)) };
    edges.set(
      id,
      withoutDefaults({ ...edge, ...definedFields({ groupEnds }), ...followPath(path, source.box, target.box) }),
    );
  }

  const drawnIds = drawnNodes.map(({ node }) => node.id);
  const settled = annotateLooseShapes({ ...design, nodes, edges }, drawnIds);
  const annotations = new Map(settled.annotations);
  const counts = new Map<string, number>();
  const connectionKeys = new Set([...links.values()].map(({ connection }) => connection.key));
  const toAnnotations = (decoration: Decoration): readonly Unplaced[] => {
    if (decoration.type === "freehand") return [strokeAnnotation(decoration, scale)];
    warnIfShortened(decoration.text, "textFieldLength", rows);
    if (decoration.type === "arrow") {
      const isConnection = decoration.connections.some((key) => connectionKeys.has(key));
      return isConnection ? [] : arrowAnnotations(decoration, scale, (key) => ids.get(key));
    }
    if (decoration.type !== "image") return [boxAnnotation(decoration, scale)];
    const image = images.add(decoration.image);
    return image === undefined ? [] : [{ ...boxAnnotation(decoration, scale), image }];
  };
  // Arrows come last, because they attach to the others.
  for (const decoration of decorations.toSorted((a, b) => Number(a.type === "arrow") - Number(b.type === "arrow"))) {
    for (const annotation of toAnnotations(decoration)) {
      const id = nextId(design, `${annotation.type}-${addTo(counts, annotation.type, 1)}`);
      const parent = ids.get(decoration.parent);
      const position = positionIn(parent, annotation.position);
      annotations.set(id, { ...annotation, id, position, ...definedFields({ parent }) });
      if (annotation.size !== undefined) ids.set(decoration.key, id);
    }
  }
  const kept: readonly Annotation[] = rows.limit([...annotations.values()], limits.annotations, "annotations");
  if (images.rejected.size > 0) {
    const count = formatQuantity(images.rejected.size, "embedded image");
    const total = formatImageSize(limits.imagesBytes);
    rows.warn({ message: `Can't show ${count}. A design takes up to ${total} of PNG or JPEG images.` });
  }
  return { ...settled, annotations: keyBy(kept, ({ id }) => id), images: images.design.images };
}

function withoutDefaults({ line, ...edge }: DesignEdge): DesignEdge {
  return line === undefined || line === "elbow" ? edge : { ...edge, line };
}

/** Returns each node's box by ID. Groups precede their members in `nodes`. */
function placeNodes(
  nodes: readonly DrawnNode[],
  artwork: readonly Content[],
  scale: number,
): ReadonlyMap<string, Placed> {
  const placed = new Map(nodes.map((each) => [each.node.id, { ...fitNode(each, scale), drawn: each.appearance.box }]));
  const growParent = ({ parent: parentId, box, drawn }: Content): void => {
    const parent = placed.get(parentId ?? "");
    // An icon that was drawn on a border stays there.
    if (parent === undefined || !containsBox(parent.drawn, drawn)) return;
    const title = { ...parent.box, width: minContainerWidth(parent.node), height: titleHeight };
    if (overlaps(title, box)) parent.box = boundingBoxOf([parent.box, { ...box, y: box.y - titleHeight }]);
    if (!containsBox(parent.box, box)) parent.box = boundingBoxOf([parent.box, expandBox(box, containerMargin)]);
  };
  for (const each of artwork) growParent(each);
  for (const { node, box, drawn } of [...placed.values()].reverse()) growParent({ parent: node.parent, box, drawn });
  return placed;
}

/** Returns the point of the scaled drawing that becomes the canvas's origin. */
function findOrigin(current: Design, items: readonly { readonly box: Box }[], scale: number): Position {
  const corner = scaleBox(boundingBoxOf(items.map(({ box }) => box)), scale);
  const isEmpty = current.nodes.size + current.annotations.size === 0;
  const { bounds } = sceneOf(current, kindDirectory.isContainer);
  return offsetBetween(isEmpty ? zeroPoint : { x: rightOf(bounds) + columnGap, y: bounds.y }, corner);
}

/** Adds images to a design for as long as they fit its limits. */
class ImageStore {
  design: Design;
  readonly rejected = new Set<string>();

  constructor(design: Design) {
    this.design = design;
  }

  /** Returns the image's ID. */
  add(data: string | undefined): string | undefined {
    if (data === undefined || this.rejected.has(data)) return undefined;
    const image = toDesignImage(data);
    const merged = image && mergeImages(this.design, [image]);
    if (merged?.ok) this.design = { ...this.design, images: merged.images };
    else this.rejected.add(data);
    return merged?.ok ? [...merged.ids.values()][0] : undefined;
  }
}
