import { catalog, kindDirectory } from "#library/catalog.ts";
import { visiblePoints } from "#src/analysis/appearance/line-appearance.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { palettes } from "#src/analysis/appearance/palette.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import { attachedItemId } from "#src/core/design/annotations.ts";
import { withAllExpanded } from "#src/core/design/collapse/set-collapsed.ts";
import { without } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignEdge, Position } from "#src/core/design/document.ts";
import { designToValue } from "#src/core/design/file/print-design-file.ts";
import { type Box, type BoxesById, expandBox, segmentsAlong, zeroPoint } from "#src/core/design/geometry/box.ts";
import { type CardDecorations, noDecorations } from "#src/core/design/geometry/card-decorations.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import type { StrokeStyle } from "#src/core/design/geometry/edge-ports.ts";
import { type Scene, sceneOf } from "#src/core/design/geometry/scene.ts";
import { shownName } from "#src/core/design/names.ts";
import { definedFields, joinNonEmpty, keyBy, lookUpAll } from "#src/core/util/collections.ts";
import { diagramAppearance } from "../svg/diagram-appearance.ts";
import { stackItems } from "../svg/stack-items.ts";
import { addDetails, type ShownText } from "./bracketed-details.ts";
import type { DrawnStyle } from "./drawing/drawn-style.ts";
import { distanceToBorder } from "./drawing/geometry.ts";
import { sideAt } from "./drawing/rotation.ts";
import { buildOutline, type OutlineEdge } from "./export-outline.ts";
import {
  type ExportElement,
  type ExportShape,
  inkOf,
  type ShapeContext,
  styleOf,
  toAnnotationShape,
  toNodeShape,
  toStroke,
} from "./export-shapes.ts";
import { pieceRecord } from "./exported-piece.ts";
import type { ExportInput } from "./formats.ts";

export interface ExportArrow extends ExportElement {
  /** The keys of the shapes at the tail and the head. A loose end has an empty key. */
  readonly source: string;
  readonly target: string;
  /** A connection's call mode. A free arrow has none. */
  readonly strokeStyle?: StrokeStyle;
  readonly points: readonly Position[];
  readonly labelOffset?: Position | undefined;
}

/**
 * Converts a design for export to diagram editors. Returns shapes in back-to-front order, routed connections and arrows,
 * and the rest of the design file. Write the records and the rest only for an input from `withEmbeddedDesign`.
 */
export function buildExportCanvas(input: ExportInput) {
  const { isContainer } = kindDirectory;
  const scene = sceneOf(withAllExpanded(withLiveTables(input.design, catalog), isContainer), isContainer);
  const { design } = scene;
  const { nodes, edges } = buildOutline({ ...input, design });
  const groups = collapsedViewOf(design);
  const appearance = diagramAppearance(design, catalog, input.report, groups, {
    hasBlankMetrics: true,
    logos: input.logos,
    ...definedFields({ isSketch: input.isSketch }),
  });
  const context: ShapeContext = {
    design,
    drawnCardOf: (node) => {
      const kind = catalog.get(node.kind);
      return kind && appearance.drawnCard(node, kind);
    },
  };
  const annotationKeys = new Map(scene.annotations.map(({ annotation }, index) => [annotation.id, `a${index}`]));
  const keys = new Map([...nodes.map(({ node, key }) => [node.id, key] as const), ...annotationKeys]);
  const keyOf = (id = ""): string => keys.get(id) ?? "";

  const nodeBoxes = new Map([...scene.nodeBoxes, ...scene.containers.map(({ id, box }) => [id, box] as const)]);
  const unstacked: ExportShape[] = nodes.flatMap((outlineNode) => {
    const box = nodeBoxes.get(outlineNode.node.id);
    return box === undefined ? [] : toNodeShape(outlineNode, box, context);
  });
  const freeArrows: ExportArrow[] = [];
  for (const item of scene.annotations) {
    const { id, type, text: label = "", ends = [], pinnedTo = "" } = item.annotation;
    const key = keyOf(id);
    const record = { ...item.annotation, text: input.design.annotations.get(id)?.text };
    if (type === "arrow") {
      const [source = "", target = ""] = ends.map((end) => keyOf(attachedItemId(end)));
      const style = styleOf(item.annotation, { line: "straight", heads: "end", dash: "dotted" });
      const { labelOffset } = style.course ?? {};
      freeArrows.push({ key, label, record, source, target, labelOffset, ...courseOf(item.points ?? [], style) });
    } else {
      const parent = keys.get(item.annotation.parent ?? design.nodes.get(pinnedTo)?.parent ?? "");
      unstacked.push({ ...toAnnotationShape(item, record, context), key, parent });
    }
  }
  const byKey = keyBy(unstacked, ({ key }) => key);
  const shapes = [...lookUpAll(byKey, Object.values(stackItems(scene, keys)).flat()), ...leaderLinesOf(scene)];
  const boxes = new Map(shapes.map(({ key, box }) => [key, box]));

  const routes = routeScene(scene, catalog);
  function toConnection({ key, edge: stored, strokeStyle, step }: OutlineEdge): ExportArrow | [] {
    const edge = groups.design.edges.get(stored.id);
    if (edge === undefined) return [];
    // A line to a group has the connections that it stands for.
    const exportedEdges = groups.merged.get(edge.id);
    // An imported line has only its author's text.
    const isPlain = exportedEdges !== undefined || edge.fontSize !== undefined;
    const details = isPlain ? "" : (appearance.drawnEdge({ ...edge, name: "" }, 1, true).label?.text ?? "");
    const name = shownName(edge) ?? "";
    const exportedText: ShownText | undefined = name === (edge.name ?? "") ? undefined : { name };
    const { points: route = [], labelOffset } = routes.get(edge.id) ?? {};
    const exportedBackward = isBackward(edge, route, nodeBoxes) || undefined;
    const [tail, head] = exportedBackward ? [edge.target, edge.source] : [edge.source, edge.target];
    const added = definedFields({ exportedStep: step || undefined, exportedEdges, exportedText, exportedBackward });
    const { label, record } = addDetails(name, details, { ...edge, ...added });
    const captions = [captionOf(byKey.get(keyOf(tail))), captionOf(byKey.get(keyOf(head)))];
    const points = visiblePoints({ ...edge, source: tail, target: head }, route, scene.nodeBoxes, captions);
    const dash = strokeStyle === "double" ? "solid" : strokeStyle;
    const course = courseOf(points, styleOf(edge, { line: "elbow", heads: "end", dash }));
    const ends = { source: keyOf(tail), target: keyOf(head) };
    return { key, label: joinNonEmpty([step, label], " "), record, strokeStyle, labelOffset, ...ends, ...course };
  }
  const arrows = [...edges.flatMap(toConnection), ...freeArrows];
  return { shapes, boxes, arrows, rest: restOf(design, new Set(annotationKeys.keys())) };
}

function restOf(design: Design, exportedAnnotationIds: ReadonlySet<string>): object {
  const annotations = without(design.annotations, exportedAnnotationIds);
  return {
    ...designToValue({ ...design, nodes: new Map(), edges: new Map(), annotations }),
    // Edge order determines call order, but diagram editors sort elements by z-order, so the export saves the
    // original order.
    order: [...design.nodes.keys(), ...design.edges.keys(), ...design.annotations.keys()],
  };
}

/** Returns the lines from pinned notes to their nodes. */
function leaderLinesOf({ annotations }: Scene): ExportShape[] {
  return annotations.flatMap(({ annotation, line }, index) => {
    if (line === undefined || annotation.type === "arrow") return [];
    const style = { strokeColor: inkOf(styleOf(annotation, {}), palettes.light.edge), fillColor: "none" };
    return { key: `a${index}-leader`, label: "", description: "Pin", record: pieceRecord, ...toStroke(line, style) };
  });
}

/** Returns the area of an icon's name, which lines stop at. */
function captionOf(shape: ExportShape | undefined): CardDecorations {
  const { text, itemBox, label } = shape ?? {};
  if (text === undefined || itemBox === undefined || label === "") return noDecorations;
  const area = expandBox(text.area, 0, 3);
  return { ...noDecorations, label: { ...area, x: area.x - itemBox.x, y: area.y - itemBox.y } };
}

/** An imported line keeps the direction that its author drew, even if its calls go the other way. */
function isBackward({ course, source, target }: DesignEdge, points: readonly Position[], boxes: BoxesById): boolean {
  const from = boxes.get(source);
  const to = boxes.get(target);
  if (course === undefined || from === undefined || to === undefined) return false;
  const gapsTo = (tail: Box, head: Box): number =>
    distanceToBorder(points[0] ?? zeroPoint, tail) + distanceToBorder(points.at(-1) ?? zeroPoint, head);
  return gapsTo(to, from) < gapsTo(from, to);
}

/** Returns the points and the line shape that make another tool draw a route. */
function courseOf(route: readonly Position[], style: DrawnStyle): Pick<ExportArrow, "points" | "style"> {
  if (style.line === "curved") {
    // The other tool smooths the points. An imported curve can have any number of bends.
    const last = route.length - 1;
    const stride = Math.ceil(last / (style.course ? 16 : 4));
    return { style, points: route.filter((_, index) => index === last || index % stride === 0) };
  }
  const isSlanted = segmentsAlong(route).some(([a, b]) => Math.min(Math.abs(a.x - b.x), Math.abs(a.y - b.y)) > 1);
  // An imported line can end far from its shape, such as at a junction, where draw.io's router would add a loop.
  const isDirect = style.course !== undefined && route.length === 2;
  return { points: route, style: isSlanted || isDirect ? { ...style, line: "straight" } : style };
}

/**
 * Returns where a connection ends, as fractions of its shape's width and height. They're beyond 0 to 1 if it ends
 * outside, such as below an icon's name.
 */
export function anchorOf(point: Position, box: Box): readonly [x: number, y: number] {
  const fraction = (offset: number, length: number) => Number((offset / (length || 1)).toFixed(4));
  return [fraction(point.x - box.x, box.width), fraction(point.y - box.y, box.height)];
}

/** Returns the sides that an exported arrow's anchors are read as. */
export function sidesOf({ source, target, points }: ExportArrow, boxes: BoxesById): DrawnStyle {
  const sideOf = (box: Box | undefined, point: Position | undefined) => {
    if (box === undefined || point === undefined) return undefined;
    const [x, y] = anchorOf(point, box);
    return sideAt({ x: box.x + x * box.width, y: box.y + y * box.height }, box);
  };
  return definedFields({
    sourceSide: sideOf(boxes.get(source), points[0]),
    targetSide: sideOf(boxes.get(target), points.at(-1)),
  });
}
