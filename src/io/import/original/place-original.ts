import { kindDirectory } from "#library/catalog.ts";
import type { Annotation, Design, DesignNode, Position } from "#src/core/design/document.ts";
import { type Box, offsetBetween, zeroPoint } from "#src/core/design/geometry/box.ts";
import { nextId } from "#src/core/design/ids.ts";
import { formatImageSize, mergeImages } from "#src/core/design/images.ts";
import { limits } from "#src/core/design/limits.ts";
import { isShape } from "#src/core/design/style/shapes.ts";
import { addTo, keyBy } from "#src/core/util/collections.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { type BuiltNode, type Layer, warnIfShortened } from "../build-nodes.ts";
import type { Link } from "../orient-connections.ts";
import { CanvasTransform } from "./canvas-transform.ts";
import type { Decoration, DrawnAppearance, DrawnLine } from "./drawn-items.ts";
import { toDesignImage } from "./embedded-images.ts";
import { alongLine, type Placed, toArrowAnnotation } from "./place-lines.ts";
import { toBoxAnnotation, toStrokeAnnotation, type Unplaced, withAppearance } from "./to-items.ts";

/**
 * Shows every item of a drawing once, where and as the drawing has it: as the node or connection that the design has
 * for it, or else as an annotation.
 * @param links the source of each connection, by edge ID
 */
export function placeOriginal(
  design: Design,
  built: readonly BuiltNode[],
  links: ReadonlyMap<string, Link>,
  { graph, current, rows }: Layer,
): Design {
  const items = [...graph.components.flatMap(({ appearance }) => appearance ?? []), ...(graph.decorations ?? [])];
  const lines = items.filter((item) => item.type === "arrow");
  const layout = new Layout(design, new CanvasTransform(items, current));

  // Only a connection needs a plain shape to be a node.
  const connectedIds = new Set([...design.edges.values()].flatMap(({ source, target }) => [source, target]));
  for (const { node, component } of built) {
    if (isShape(node) && !connectedIds.has(node.id)) layout.nodes.delete(node.id);
    else if (component.appearance) layout.addNode(design.nodes.get(node.id) ?? node, component.appearance);
  }
  for (const item of items) {
    if (item.type !== "freehand") warnIfShortened(item.text, "textFieldLength", rows);
    if (item.type !== "arrow" && !layout.ids.has(item.key)) layout.addShape(item);
  }

  const edges = new Map(design.edges);
  const linesByKey = keyBy(lines, ({ key }) => key);
  const arrows = new Set(lines);
  for (const [id, link] of links) {
    const edge = edges.get(id);
    const line = linesByKey.get(link.connection.lineKey ?? "");
    if (edge === undefined || line === undefined) continue;
    // A line that stands for several connections shows its label once.
    const isFirst = arrows.delete(line);
    const { step } = link.connection;
    const numbered = step === undefined ? edge : { ...edge, steps: [step] };
    edges.set(id, alongLine(numbered, isFirst ? line : { ...line, text: "" }, design, layout));
  }
  for (const line of arrows) layout.addAnnotation(line, toArrowAnnotation(line, layout));

  const { images, nodes } = layout;
  if (images.rejected.size > 0) {
    const count = formatQuantity(images.rejected.size, "embedded image");
    const total = formatImageSize(limits.imagesBytes);
    rows.warn({ message: `Can't show ${count}. A design takes up to ${total} of PNG or JPEG images.` });
  }
  const all = [...design.annotations.values(), ...layout.annotations];
  const annotations = keyBy(rows.limit(all, limits.annotations, "annotations"), ({ id }) => id);
  return { ...design, nodes, edges, annotations, images: images.design.images };
}

/** Collects the nodes and annotations of a drawing. Add a group or a component before what's in it. */
class Layout implements Placed {
  readonly canvas: CanvasTransform;
  readonly ids = new Map<string | undefined, string>();
  readonly boxes = new Map<string | undefined, Box>();
  readonly nodes: Map<string, DesignNode>;
  readonly annotations: Annotation[] = [];
  readonly images: ImageStore;
  readonly #design: Design;
  readonly #counts = new Map<string, number>();

  constructor(design: Design, canvas: CanvasTransform) {
    this.canvas = canvas;
    this.nodes = new Map(design.nodes);
    this.images = new ImageStore(design);
    this.#design = design;
  }

  addNode(node: DesignNode, appearance: DrawnAppearance): void {
    const { key, collapsedBox } = appearance;
    const box = this.canvas.box(appearance.box);
    this.nodes.set(node.id, {
      ...withAppearance(node, appearance, this.images.add(appearance.image), this.canvas),
      position: this.#positionIn(node.parent, collapsedBox ? this.canvas.point(collapsedBox) : box),
      size: { width: box.width, height: box.height },
      ...(collapsedBox && { collapsed: true }),
    });
    this.ids.set(key, node.id);
    this.boxes.set(node.id, box);
  }

  addShape(item: Exclude<Decoration, DrawnLine>): void {
    if (item.type === "freehand") {
      this.addAnnotation(item, toStrokeAnnotation(item, this.canvas));
      return;
    }
    const annotation = toBoxAnnotation(item, this.images.add(item.image), this.canvas);
    if (annotation === null) return;
    const box = this.canvas.box(item.box);
    const id = this.addAnnotation(item, { ...annotation, size: { width: box.width, height: box.height } });
    this.ids.set(item.key, id);
    this.boxes.set(id, box);
  }

  /** Returns the annotation's ID. */
  addAnnotation(item: Decoration, annotation: Unplaced): string {
    const id = nextId(this.#design, `${annotation.type}-${addTo(this.#counts, annotation.type, 1)}`);
    const owner = this.#nodeOf(item.pieceOf) ?? this.#nodeOf(item.parent);
    const position = this.#positionIn(owner?.id, this.canvas.point(item.box));
    const anchor = owner && (kindDirectory.isContainer(owner.kind) ? { parent: owner.id } : { pinnedTo: owner.id });
    this.annotations.push({ id, ...annotation, position, ...anchor });
    return id;
  }

  #nodeOf(key: string | undefined): DesignNode | undefined {
    return this.nodes.get(this.ids.get(key) ?? "");
  }

  #positionIn(id: string | undefined, point: Position): Position {
    return offsetBetween(this.boxes.get(id) ?? zeroPoint, point);
  }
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
