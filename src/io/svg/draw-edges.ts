import { type EdgeLabel, edgeLabelShapes, labelAnchor } from "#src/analysis/appearance/edge-label.ts";
import { labelInk, lineLayer, visiblePoints } from "#src/analysis/appearance/line-appearance.ts";
import { exactLabelMarks } from "#src/analysis/appearance/marks/arrow-marks.ts";
import { lineMarks } from "#src/analysis/appearance/marks/line-marks.ts";
import { stepMarks } from "#src/analysis/appearance/marks/step-marks.ts";
import { type DiagramPalette, resolveColor } from "#src/analysis/appearance/palette.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import { type Box, type BoxesById, boxAround, pointBox } from "#src/core/design/geometry/box.ts";
import type { CardDecorations } from "#src/core/design/geometry/card-decorations.ts";
import { type EdgeRoute, roundedPath } from "#src/core/design/geometry/edge-routing.ts";
import { fitLabels } from "#src/core/design/geometry/fit-labels.ts";
import { type LabelShape, labelFont } from "#src/core/design/geometry/label-shapes.ts";
import { type LabelPlacement, labelBoxes, leaderLineOf, placeLabels } from "#src/core/design/geometry/place-labels.ts";
import { ascending } from "#src/core/util/collections.ts";
import type { DrawnEdge } from "./diagram-appearance.ts";
import { marksToSvg } from "./marks-to-svg.ts";
import { baselineAt, num, svgRect, svgText } from "./svg-text.ts";

interface EdgeContext {
  readonly routes: ReadonlyMap<string, EdgeRoute>;
  readonly cards: BoxesById;
  readonly decorationsOf: (id: string) => CardDecorations;
  /** The boxes that labels avoid. */
  readonly obstacles: readonly Box[];
  readonly containers: readonly { readonly box: Box }[];
  readonly palette: DiagramPalette;
  readonly zoom: number;
  readonly textScale: number;
  /** The treatment of an enlarged label that has no space near its line. */
  readonly ifNoSpace: "move" | "shrink" | "omit";
}

export interface DrawnEdges {
  /** The SVG that goes below the cards, and above them. */
  readonly below: readonly string[];
  readonly above: readonly string[];
  readonly labels: ReadonlyMap<string, LabelPlacement<LabelShape>>;
  /** Together, these boxes cover every line and label. */
  readonly boxes: readonly Box[];
  readonly omittedLabels: readonly (Pick<DesignEdge, "source" | "target"> & { readonly label: string })[];
}

/** Draws the connections with their labels and step numbers. */
export function drawEdges(edges: readonly DrawnEdge[], context: EdgeContext): DrawnEdges {
  const { routes, cards, decorationsOf, obstacles, palette, zoom, textScale } = context;
  const shapes = new Map(edges.flatMap(({ edge, label }) => (label ? [[edge.id, edgeLabelShapes(label)]] : [])));
  const containers = context.containers.map(({ box }) => box);
  const ifNoSpace = textScale === 1 ? "move" : context.ifNoSpace;
  const labels =
    ifNoSpace === "shrink"
      ? fitLabels(routes, shapes, obstacles, containers)
      : placeLabels(routes, shapes, obstacles, ifNoSpace === "move" ? "cover" : "leave-out", containers);
  const below: string[] = [];
  const inFront: string[] = [];
  const above: string[] = [];
  const boxes = [...labels.values()].flatMap(labelBoxes);
  for (const drawn of edges.toSorted(ascending(({ line }) => lineLayer(line)))) {
    const { edge, line, label } = drawn;
    const [route, placement] = [routes.get(edge.id), labels.get(edge.id)];
    if (route === undefined) continue;
    const points = visiblePoints(edge, route.points, cards, [edge.source, edge.target].map(decorationsOf));
    boxes.push(...points.map(pointBox));
    (line.isInFront ? inFront : below).push(marksToSvg(lineMarks({ ...route, points }, line, palette, 1 / zoom)));
    if (label?.text && placement) {
      below.push(drawLeaderLine(placement, palette));
      above.push(drawLabel(drawn, label, placement, palette));
    }
    if (label?.step)
      above.push(marksToSvg(stepMarks(labelAnchor(edge, route, placement), label.step, palette, label.stepScale)));
  }
  const omittedLabels = edges.flatMap(({ edge: { id, source, target }, label }) =>
    label?.text && !label.isOptional && !labels.has(id) ? { source, target, label: label.text } : [],
  );
  return { below, above: [...inFront, ...above], labels, boxes, omittedLabels };
}

function drawLabel(
  { edge }: DrawnEdge,
  { step }: EdgeLabel,
  { center, shape }: LabelPlacement<LabelShape>,
  palette: DiagramPalette,
): string {
  const { lines, scale } = shape;
  const ink = resolveColor(labelInk(edge), palette);
  if (shape.exact) return marksToSvg(exactLabelMarks(shape.exact, center, ink, edge.fillColor ?? "canvas", palette));
  const size = labelFont.size * scale;
  const middleOf = (line: number): number => center.y + (line - (lines.length - 1) / 2) * labelFont.lineHeight * scale;
  const box = boxAround(center, shape);
  const background = svgRect(box, 11 * scale, `fill="${palette.panel}" stroke="${palette.line}"`);
  return [
    "<g>",
    step === "" ? background : "",
    ...lines.map((line, index) =>
      svgText(center.x, baselineAt(middleOf(index), size), line, { size, ink, align: "middle" }),
    ),
    "</g>",
  ].join("");
}

function drawLeaderLine(placement: LabelPlacement<LabelShape>, { fieldLine }: DiagramPalette): string {
  const line = leaderLineOf(placement);
  return line === null
    ? ""
    : `<path d="${roundedPath(line)}" stroke="${fieldLine}" stroke-width="${num(placement.shape.scale)}" stroke-dasharray="2 2"/>`;
}
