import { maxOf } from "#src/core/util/collections.ts";
import { attachedItemId } from "../annotations.ts";
import type { Annotation, ArrowEnd, DesignNode, Position } from "../document.ts";
import { recordName } from "../names.ts";
import { outlineOf } from "../style/shapes.ts";
import { type Box, boxAround, expandBox, moveBox, pointBox, translate, zeroPoint } from "./box.ts";
import { type EdgeRoute, lineRoute } from "./edge-routing.ts";
import { type ExactText, exactTextOfLine } from "./exact-text.ts";
import { endAtLabel, iconBoxOf, layoutIconLabel } from "./icon-box.ts";
import { labelFont, labelScaleAt, labelScaleOf } from "./label-shapes.ts";
import { type Polyline, pointAt } from "./polyline.ts";
import { textWidth } from "./text-width.ts";
import { wrapText } from "./wrap-text.ts";

/** Gap between an arrow tip and its target, in canvas units. */
const tipGap = 2;
const maxLabelWidth = 220;

/**
 * Computes an arrow annotation's line between the borders of its attached items. `origin` is the arrow's position.
 * Returns null if an attached item has no position.
 */
export function arrowRoute(
  arrow: Annotation,
  origin: Position,
  boxOf: (id: string) => Box | undefined,
  nodeOf: (id: string) => DesignNode | undefined,
): EdgeRoute | null {
  const { ends = [] } = arrow;
  const [first, last] = ends.map((end): Box | undefined => {
    if ("x" in end) return pointBox(translate(origin, end));
    const box = boxOf(end.at);
    const icon = iconBoxOf(nodeOf(end.at));
    return box && expandBox(icon ? moveBox(icon, box) : box, icon ? 1 : tipGap);
  });
  if (first === undefined || last === undefined) return null;
  const [source, target] = ends.map((end) => outlineOf(nodeOf(attachedItemId(end) ?? "")));
  const route = lineRoute(first, last, { line: "straight", ...arrow }, { source, target });
  const stopAtName = (points: Polyline, end: ArrowEnd | undefined): Polyline => {
    const id = (end && attachedItemId(end)) ?? "";
    const node = nodeOf(id);
    const box = boxOf(id);
    if (node === undefined || box === undefined || iconBoxOf(node) === undefined) return points;
    return endAtLabel(points, moveBox(layoutIconLabel(node, { name: recordName(node) }).box, box));
  };
  const started = stopAtName(route.points.toReversed(), ends[0]).toReversed();
  return { ...route, points: stopAtName(started, ends[1]) };
}

interface ArrowLabel {
  readonly box: Box;
  readonly lines: readonly string[];
  readonly fontSize: number;
  readonly lineHeight: number;
  readonly exact: ExactText | undefined;
}

export function arrowLabel(arrow: Annotation, points: Polyline, unitsPerPixel = 1): ArrowLabel | null {
  const text = arrow.text?.trim();
  if (!text) return null;
  const exact = exactTextOfLine(arrow, text);
  const lines = wrapText(text, labelFont, maxLabelWidth).flatMap((paragraph) => paragraph.lines);
  const fontSize = labelFont.size * labelScaleOf(arrow, Math.min(3, labelScaleAt(unitsPerPixel)));
  const lineHeight = 1.4 * fontSize;
  const size = { width: maxOf(lines, (line) => textWidth(line, fontSize)) + 8, height: lines.length * lineHeight };
  const center = translate(pointAt(points, arrow.labelAt ?? 0.5), arrow.course?.labelOffset ?? zeroPoint);
  return { box: boxAround(center, exact?.area ?? size), lines, fontSize, lineHeight, exact };
}

/** Together, these boxes cover an arrow and its label. */
export function arrowBoxes(arrow: Annotation, points: Polyline): Box[] {
  return points.map(pointBox).concat(arrowLabel(arrow, points)?.box ?? []);
}
