import { type Box, centerOf, containsPoint, expandBox } from "#src/core/design/geometry/box.ts";
import { turnBox } from "#src/core/design/geometry/turn-box.ts";
import { parseLink } from "#src/core/design/text/parse-link.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { asRecord } from "../../import/json-source.ts";
import { type Shape, toCoordinate } from "../drawing/drawing.ts";
import { chosenStyle, type DrawnStyle } from "../drawing/drawn-style.ts";
import { toExactColor } from "../drawing/exact-color.ts";
import { sideAt, turnPoint } from "../drawing/rotation.ts";
import { textPadding } from "../drawing/text-offset.ts";
import { findIconName } from "./icon-words.ts";
import type { Cell } from "./parse-cells.ts";
import { displayedText, isVertical, placeLabel, titleSizeOf } from "./place-label.ts";
import { readArtwork } from "./read-artwork.ts";
import { capRadiusOf } from "./shape-pictograms.ts";
import { fontOf, outlineOf, readStyle, rotationOf } from "./style-table.ts";

function formOf({ shape, style, c4Type = "", record, label }: Cell): Shape["form"] {
  if ("type" in asRecord(record)) return "note";
  if (/^(?:note2?|callout|mxgraph\.basic\.(?:document|\w+Callout)|mxgraph\.flowchart\.annotation.*)$/.test(shape))
    return "note";
  if (record !== undefined) return style.get("container") === "1" ? "frame" : "box";
  if (/^(?:waypoint|line|mxgraph\.networks\.bus|curlyBracket)$/.test(shape)) return "junction";
  if (style.has("grIcon") || shape.endsWith(".group") || /Boundary|Environment|DeploymentNode/.test(c4Type))
    return "frame";
  if (style.has("image") && shape !== "label") return "icon";
  const isStencil =
    /^mxgraph\.(?!basic|flowchart|mockup|archimate|.*(?:\brect|Rect|(?<![a-z])group|Group|\.box$|(?<!_)[cC]ontainer$))/.test(
      shape,
    );
  if (isStencil || /[aA]ctor$/.test(shape)) return "icon";
  return label !== "" && shape !== "group" && (shape === "edgeLabel" || isUnpainted(style)) ? "text" : "box";
}

const isUnpainted = (style: Cell["style"]): boolean =>
  style.get("strokeColor") === "none" && style.get("fillColor") === "none";

/** Returns a `Shape.style` or a `Line.style`. */
export function styleOf({ style, record, c4Type, isEdge }: Cell, placement: DrawnStyle): DrawnStyle | undefined {
  if (record !== undefined) return { ...readStyle(style, isEdge), ...placement };
  // C4 shapes come with their colors.
  return c4Type === undefined ? chosenStyle(readStyle(style)) : undefined;
}

/** @param stored the cell's box before its rotation */
export function readShape(cell: Cell, stored: Box): Shape {
  const { key, line, label, record, style } = cell;
  const form = formOf(cell);
  const box = record === undefined ? turnBox(stored, rotationOf(style)) : stored;
  const { letters, isWrapped, style: textStyle } = placeLabel(cell, stored);
  const isOutside = label !== "" && record === undefined && form !== "text" && !containsPoint(box, centerOf(letters));
  // A text's box is often much larger than its letters, which are all that a person sees.
  const isTrimmed = form === "text" && record === undefined;
  const { textOffset: _, ...unmovedStyle } = textStyle;
  const textBox = expandBox(letters, textPadding);
  const link = parseLink(cell.link);
  const appearance: DrawnStyle = {
    ...readStyle(style),
    ...definedFields({ cornerRadius: cornerRadiusOf(cell, box), fillColor: bodyColorOf(cell, form) }),
    ...(style.get("grStroke") === "0" && { strokeColor: "none" }),
    ...(isTrimmed ? unmovedStyle : textStyle),
    // The number of wrapped lines is only an estimate.
    ...(isTrimmed && !isWrapped && { verticalAlign: "middle" }),
  };
  const shape: Shape = {
    key,
    line,
    label,
    text: displayedText(cell),
    record,
    form,
    box: isTrimmed ? textBox : box,
    labelBox: label === "" ? undefined : letters,
    labelSide: isOutside ? sideAt(centerOf(letters), expandBox(box, letters.width / 2, letters.height / 2)) : undefined,
    labelFill: labelFillOf(cell),
    fontSize: appearance.fontSize ?? fontOf(style, false).size,
    link,
    style: styleOf(cell, { size: { width: box.width, height: box.height }, ...definedFields({ link }) }),
    icon: cell.c4Type === "Person" ? "user" : findIconName(style),
    appearance,
    isInvisible: form === "box" && label === "" && (cell.shape === "edgeLabel" || isUnpainted(style)),
    isUnfilled: style.get("fillColor") === "none",
  };
  return { ...shape, ...readArtwork(cell, stored, shape) };
}

/** Returns the fill if it isn't `fillColor`, which colors only a swimlane's title bar and nothing of a text. */
function bodyColorOf(cell: Cell, form: Shape["form"]): string | undefined {
  const { style } = cell;
  if (titleSizeOf(cell) !== undefined) return toExactColor(style.get("swimlaneFillColor")) ?? "none";
  return form === "text" ? labelFillOf(cell) : undefined;
}

function labelFillOf({ style }: Cell): string | undefined {
  const color = style.get("labelBackgroundColor") ?? (style.get("") === "image" ? "default" : "none");
  return color === "none" ? undefined : (toExactColor(color) ?? "#ffffff");
}

function cornerRadiusOf({ shape, style }: Cell, { width, height }: Box): number {
  const maxRadius = Math.min(width, height) / 2;
  if (outlineOf(style) === "cylinder") return capRadiusOf(style, height);
  if (shape.endsWith(".terminator")) return maxRadius;
  if (style.get("rounded") !== "1" || shape.startsWith("mxgraph.aws4.group")) return 0;
  const isAbsolute = style.get("absoluteArcSize") === "1";
  const arcSize = Math.abs(toCoordinate(style.get("arcSize") ?? (isAbsolute ? 20 : 15)));
  // A relative size is a percentage of the shorter side, or of three title bars.
  const side = shape === "swimlane" ? 3 * Math.abs(toCoordinate(style.get("startSize"))) : 2 * maxRadius;
  return Math.round(Math.min(maxRadius, isAbsolute ? arcSize / 2 : (side * arcSize) / 100));
}

/** Returns the title bar of a swimlane or a table, without its text. */
export function readTitleBar(cell: Cell, stored: Box, whole: Shape): Shape | undefined {
  const size = titleSizeOf(cell) ?? 0;
  if (size <= 0 || cell.record !== undefined) return undefined;
  const bar = isVertical(cell.style)
    ? { ...stored, width: Math.min(size, stored.width) }
    : { ...stored, height: Math.min(size, stored.height) };
  const rotation = rotationOf(cell.style);
  const center = turnPoint(centerOf(bar), stored, rotation);
  const box = turnBox({ ...bar, x: center.x - bar.width / 2, y: center.y - bar.height / 2 }, rotation);
  const appearance = { ...readStyle(cell.style), cornerRadius: cornerRadiusOf(cell, box) };
  return { key: `${cell.key}:bar`, line: cell.line, label: "", form: "box", box, fontSize: whole.fontSize, appearance };
}
