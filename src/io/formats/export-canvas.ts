import { catalog, kindDirectory } from "#library/catalog.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { palettes, swatchOf } from "#src/analysis/appearance/palette.ts";
import { providerStyleOf } from "#src/analysis/appearance/provider-style.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import { outsideEndsOf } from "#src/analysis/appearance/views/view-members.ts";
import { attachedItemId } from "#src/core/design/annotations.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import { without } from "#src/core/design/commands/command-result.ts";
import type { DesignNode, Position } from "#src/core/design/document.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import { type Box, type BoxesById, containsBox } from "#src/core/design/geometry/box.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import type { StrokeStyle } from "#src/core/design/geometry/edge-ports.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { type StyledItem, styleValueOf } from "#src/core/design/style/item-style.ts";
import { isShapeAnnotation } from "#src/core/design/style/shape-annotations.ts";
import { ascending, definedFields, joinNonEmpty, keyBy } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { outgoingDesign } from "../outgoing-design.ts";
import { diagramAppearance } from "../svg/diagram-appearance.ts";
import { addDetails } from "./bracketed-details.ts";
import type { DrawnStyle } from "./drawing/drawn-style.ts";
import { sideAt } from "./drawing/rotation.ts";
import { buildOutline, type OutlineNode, type ShapeClass } from "./export-outline.ts";
import type { ExportInput } from "./formats.ts";

interface ExportElement {
  readonly key: string;
  /** A name with its details in brackets, or the Markdown of a note or text. */
  readonly label: string;
  /** The item's styles, and the defaults that the canvas gives it. */
  readonly style: DrawnStyle;
  /** The item's entry in the design file. It's exported with the element so that importing is lossless. */
  readonly record: object;
}

export interface ExportShape extends ExportElement {
  /** The type, and the reason for the component if it has one. */
  readonly description: string;
  readonly form: ShapeClass | "note" | "text" | "frame";
  readonly parent?: string | undefined;
  /** In absolute canvas coordinates. */
  readonly box: Box;
}

export interface ExportArrow extends ExportElement {
  /** The keys of the shapes at the ends. A loose end has an empty key. */
  readonly source: string;
  readonly target: string;
  /** A connection's call mode. A free arrow has none. */
  readonly strokeStyle?: StrokeStyle;
  readonly points: readonly Position[];
}

/**
 * Converts a design for export to diagram editors. Returns shapes in back-to-front order, routed connections and arrows,
 * and the rest of the design file.
 */
export function buildExportCanvas(input: ExportInput) {
  const { isContainer } = kindDirectory;
  const outgoing = outgoingDesign(input.design);
  const scene = sceneOf(withAllExpanded(withLiveTables(outgoing, catalog), isContainer), isContainer);
  const { design } = scene;
  const { nodes, edges } = buildOutline({ ...input, design });
  const byId = keyBy(nodes, (outlineNode) => outlineNode.node.id);
  const groups = collapsedViewOf(design);
  const appearance = diagramAppearance(design, catalog, input.report, groups, {
    hasBlankMetrics: true,
    ...definedFields({ isSketch: input.isSketch }),
  });
  const subtitleOf = (node: DesignNode): string => {
    const kind = catalog.get(node.kind);
    if (kind?.isContainer !== false || kind.id === "undecided") return "";
    const { count, caption, subtitle } = appearance.drawnCard(node, kind).card;
    return count ? caption : subtitle;
  };
  const areas = [...scene.backdrops.values(), ...scene.containers].sort(ascending(({ depth }) => depth));
  const placed = [...new Map([...areas.map(({ id, box }) => [id, box] as const), ...scene.nodeBoxes])];
  const shapes = placed.flatMap(([id, box]) => {
    const outlineNode = byId.get(id);
    if (outlineNode === undefined) return [];
    const outside = outsideEndsOf(design).get(id);
    const subtitle = subtitleOf(outlineNode.node);
    const product = subtitle.includes(outlineNode.product) ? "" : outlineNode.product;
    const details = joinNonEmpty([product, subtitle, outside && `+${outside.length} outside`], ", ");
    const shape = toNodeShape(outlineNode, box, details);
    const { color, dash } = providerStyleOf(design, outlineNode.node) ?? {};
    return { ...shape, style: { ...definedFields({ color, dash }), ...shape.style } };
  });

  const routes = routeScene(scene, catalog);
  const shownEdges = edges.filter(({ edge }) => groups.design.edges.has(edge.id));
  const arrows = shownEdges.map(({ key, edge: stored, strokeStyle, step }): ExportArrow => {
    const edge = groups.design.edges.get(stored.id) ?? stored;
    const [source = "", target = ""] = [edge.source, edge.target].map((id) => byId.get(id)?.key);
    // A line to a group has the connections that it stands for.
    const exportedEdges = groups.merged.get(edge.id);
    const exportedStep = step || undefined;
    const details = exportedEdges ? "" : (appearance.drawnEdge({ ...edge, name: "" }, 1, true).label?.text ?? "");
    const { label, record } = addDetails(edge.name ?? "", details, {
      ...edge,
      exportedStep,
      ...definedFields({ exportedEdges }),
    });
    const dash = strokeStyle === "double" ? "solid" : strokeStyle;
    const style = styleOf(edge, { line: "elbow", heads: "end", dash });
    const points = keyPoints(routes.get(edge.id)?.points ?? [], style);
    return { key, label: joinNonEmpty([exportedStep, label], " "), record, source, target, strokeStyle, style, points };
  });

  const drawn = scene.annotations.filter(({ annotation: { type } }) => type !== "freehand" && type !== "image");
  const annotationKeys = new Map(drawn.map(({ annotation }, index) => [annotation.id, `a${index}`]));
  const keyOf = (id = ""): string => byId.get(id)?.key ?? annotationKeys.get(id) ?? "";
  for (const { annotation, box, points = [] } of drawn) {
    const { id, type, text: label = "", ends = [] } = annotation;
    const record = { ...annotation, text: outgoing.annotations.get(id)?.text };
    const common = { key: keyOf(id), label, record };
    const shape = { ...common, description: capitalize(type), box };
    if (isShapeAnnotation(annotation)) {
      const outlined = { ...shape, form: "shape", style: styleOf(annotation, { align: "center" }) } as const;
      shapes.splice(backdropIndex(shapes, box), 0, outlined);
    } else if (type === "frame")
      shapes.unshift({ ...shape, form: type, style: styleOf(annotation, { align: "left", dash: "dotted" }) });
    else if (type === "note" || type === "text")
      shapes.push({ ...shape, form: type, style: styleOf(annotation, { align: "left" }) });
    else {
      const [source = "", target = ""] = ends.map((end) => keyOf(attachedItemId(end)));
      const style = styleOf(annotation, { line: "straight", heads: "end", dash: "dotted" });
      arrows.push({ ...common, source, target, style, points: keyPoints(points, style) });
    }
  }
  const annotations = without(design.annotations, new Set(annotationKeys.keys()));
  return {
    shapes,
    boxes: new Map(shapes.map(({ key, box }) => [key, box])),
    arrows,
    rest: {
      ...designToValue({ ...design, nodes: new Map(), edges: new Map(), annotations }),
      // Edge order determines call order, but diagram editors sort elements by z-order, so the export saves the
      // original order.
      order: [...design.nodes.keys(), ...design.edges.keys(), ...design.annotations.keys()],
    },
  };
}

/** Returns the index that puts a box behind the shapes that are on it. */
function backdropIndex(shapes: readonly ExportShape[], box: Box): number {
  const index = shapes.findIndex((shape) => containsBox(box, shape.box));
  return index < 0 ? shapes.length : index;
}

function toNodeShape({ key, name, type, form, parent, node }: OutlineNode, box: Box, details: string): ExportShape {
  const { label, record } = addDetails(name, details, node);
  return {
    key,
    label: node.description === undefined ? label : `${label}\n\n${node.description}`,
    record,
    description: joinNonEmpty([type, node.reason], ": "),
    form,
    parent,
    box,
    style: styleOf(node, { align: form === "zone" ? "left" : "center" }),
  };
}

function styleOf(item: StyledItem, defaults: DrawnStyle): DrawnStyle {
  return { ...defaults, ...item, ...definedFields({ color: styleValueOf(item, "color") }) };
}

/** Reduces a curve to five points, which the other tool smooths. */
function keyPoints(points: readonly Position[], { line }: DrawnStyle): readonly Position[] {
  const last = points.length - 1;
  return points.filter((_, index) => line !== "curved" || index === last || index % Math.ceil(last / 4) === 0);
}

/** Returns a shape's fill color, or undefined if it has no fill. */
export function fillOf({ form, style: { color } }: ExportShape): string | undefined {
  const { panel, greyFill } = palettes.light;
  if (form === "text" || form === "frame") return undefined;
  if (color !== undefined) return swatchOf(color, palettes.light).fill;
  // A filled zone would take the clicks that start a selection inside it.
  if (form === "zone") return undefined;
  return form === "note" ? greyFill : panel;
}

export function inkOf({ color }: DrawnStyle, defaultInk = palettes.light.ink): string {
  return color === undefined ? defaultInk : swatchOf(color, palettes.light).ink;
}

/** Returns where a connection meets a shape, as fractions of the shape's width and height. */
export function anchorOf(point: Position, box: Box): readonly [x: number, y: number] {
  const fraction = (offset: number, length: number) => Number(clamp(offset / length, 0, 1).toFixed(4));
  return [fraction(point.x - box.x, box.width), fraction(point.y - box.y, box.height)];
}

/** Returns the sides that an exported arrow's anchors are read as. */
export function sidesOf({ source, target, points }: ExportArrow, boxes: BoxesById): DrawnStyle {
  const sideOf = (box: Box | undefined, point: Position | undefined) => {
    if (box === undefined || point === undefined) return undefined;
    const [x, y] = anchorOf(point, box);
    return sideAt({ x, y }, { x: 0, y: 0, width: 1, height: 1 });
  };
  return definedFields({
    sourceSide: sideOf(boxes.get(source), points[0]),
    targetSide: sideOf(boxes.get(target), points.at(-1)),
  });
}
