import { kindDirectory } from "#library/catalog.ts";
import type { Position } from "#src/core/design/document.ts";
import {
  type Box,
  bottomOf,
  centerOf,
  distanceBetween,
  expandBox,
  pointBox,
  rightOf,
} from "#src/core/design/geometry/box.ts";
import { rotate, turnBox } from "#src/core/design/geometry/turn-box.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { asRecord, asString } from "../../import/json-source.ts";
import { type Shape, type Stroke, toCoordinate } from "../drawing/drawing.ts";
import { chosenStyle, type DrawnStyle } from "../drawing/drawn-style.ts";
import { distanceToBox } from "../drawing/geometry.ts";
import { shapeColor } from "../drawing/nearest-color.ts";
import { isTilted, toTextAngle } from "../drawing/rotation.ts";
import { textOffsetTo, textPadding } from "../drawing/text-offset.ts";
import { curveThrough } from "../drawing/trace-course.ts";
import { layOutText } from "./lay-out-text.ts";
import { customDataOf, type Element } from "./parse-elements.ts";
import { fontSizeOf, readPaint, readStyle, toolDefaults } from "./style-table.ts";

const forms: ReadonlyMap<string, Shape["form"]> = new Map([
  ["rectangle", "box"],
  ["ellipse", "box"],
  ["diamond", "box"],
  ["embeddable", "box"],
  ["iframe", "box"],
  ["frame", "frame"],
  ["magicframe", "frame"],
  ["image", "icon"],
  ["text", "text"],
]);

/** Excalidraw draws every frame like this, with its name above it. */
const frameStyle: DrawnStyle = {
  strokeColor: "#bbbbbb",
  strokeWidth: 2,
  fillColor: "none",
  cornerRadius: 8,
  dash: "solid",
  fontSize: 14,
  // Excalidraw's own gray lacks contrast.
  textColor: "#6b6b6b",
  align: "left",
  verticalAlign: "top",
  noWrap: true,
  textOffset: { x: -2, y: -22 },
};

/** Returns undefined for a line or a freehand stroke. */
export function readShape(element: Element): Shape | undefined {
  const { key, line, type, text, fields, image, link, label } = element;
  const record = customDataOf(element)["plimsoll"];
  const form = record === undefined ? (isPolygon(element) ? "box" : forms.get(type)) : formOfRecord(type, record);
  if (form === undefined) return undefined;
  const isText = form === "text";
  const box = isText ? expandBox(element.box, textPadding) : element.box;
  const style = readStyle(fields, label?.fields);
  const lettering = isText ? element : label;
  const appearance: DrawnStyle = {
    ...style,
    cornerRadius: cornerRadiusOf(element),
    ...(isPolygon(element) && readPaint(fields)),
    // A scene that a program generates can have a label without an element.
    ...(lettering ? readTextStyle(lettering, lettering.box, box) : { align: "center" }),
    ...(form === "frame" && frameStyle),
  };
  const isUnpainted = [fields["strokeColor"], fields["backgroundColor"]].every((color) => color === "transparent");
  const size = { width: box.width, height: box.height };
  return {
    key,
    line,
    ...(record === undefined
      ? { label: text.trim(), style: chosenStyle(style, toolDefaults) }
      : { label: text, record, style: { ...style, size, ...definedFields({ link }) } }),
    // The `text` field has the line breaks that Excalidraw shows.
    text: lettering && (isText || !record) ? asString(lettering.fields["text"]).trimEnd() || text : undefined,
    form,
    box,
    fontSize: fontSizeOf((label ?? element).fields),
    link,
    image,
    appearance,
    artwork:
      isPolygon(element) || (record === undefined && isTiltedOutline(element)) ? [readStroke(element)] : undefined,
    isInvisible: !text && image === undefined && isUnpainted,
    isUnfilled: fields["backgroundColor"] === "transparent",
  };
}

/** Returns the style that draws a text element at `letters`, as the text of a box. */
export function readTextStyle(element: Element, letters: Box, box: Box): DrawnStyle {
  const { fields, degrees } = element;
  const isBound = Boolean(fields["containerId"]);
  const { align = "left", verticalAlign: stored = "middle" } = readStyle(fields);
  const verticalAlign = isBound ? stored : "middle";
  const textAngle = toTextAngle(degrees);
  const level = turnBox(box, degrees);
  const center = rotate(centerOf(letters), centerOf(box), (-degrees * Math.PI) / 180);
  const { width, height } = turnBox(letters, degrees);
  const levelLetters = { x: center.x - width / 2, y: center.y - height / 2, width, height };
  // Excalidraw centers bound text when it opens a scene, wherever the file puts it.
  const isCentered = isBound && align === "center" && verticalAlign === "middle";
  const textOffset = isCentered ? undefined : textOffsetTo(levelLetters, level, { align, verticalAlign });
  const isWrapped = isBound && asString(fields["originalText"] ?? fields["text"]) !== asString(fields["text"]);
  return {
    align,
    verticalAlign,
    ...(!isWrapped && { noWrap: true }),
    ...definedFields({ textAngle, textOffset }),
    ...layOutText(element),
  };
}

/** A radius is a quarter of the shorter side. The newer, adaptive type limits it. */
function cornerRadiusOf(element: Element): number {
  const { type, storedBox: box, fields } = element;
  if (type !== "rectangle" || !isRound(element)) return 0;
  const { type: roundness, value = 32 } = asRecord(fields["roundness"]);
  const radius = Math.min(box.width, box.height) / 4;
  return Math.round(roundness === 3 ? Math.min(radius, Math.abs(toCoordinate(value))) : radius);
}

function formOfRecord(type: string, record: unknown): Shape["form"] | undefined {
  const fields = asRecord(record);
  if (!forms.has(type) && fields["type"] !== "freehand") return undefined;
  return "type" in fields ? "note" : kindDirectory.isContainer(asString(fields["kind"])) ? "frame" : "box";
}

function isClosed({ points }: Element): boolean {
  const [first] = points;
  const last = points.at(-1);
  return points.length >= 4 && first !== undefined && last !== undefined && distanceToBox(first, pointBox(last)) < 8;
}

const isPolygon = (element: Element): boolean =>
  element.type === "line" && isClosed(element) && Math.min(element.box.width, element.box.height) > 20;

const isTiltedOutline = ({ type, degrees }: Element): boolean =>
  /^(?:rectangle|ellipse|diamond)$/.test(type) && isTilted(degrees);

const ellipseSteps = 48;
const cornerSteps = 6;
/** A pen stroke is this much wider than a line of the same setting. */
const penFactor = 4.25;
/** A curve needs no points that are closer than this, in pixels. */
const minCurveStep = 2;

/** Returns an element's line, or its outline. */
export function readStroke(element: Element): Stroke {
  const { key, type, fields } = element;
  const isPath = Array.isArray(fields["points"]);
  const { strokeWidth = 2, fillColor = "none", ...colors } = readPaint(fields);
  const paint = { ...colors, ...(type !== "freedraw" && definedFields({ dash: readStyle(fields).dash })) };
  return {
    key,
    color: shapeColor(undefined, fields["strokeColor"]),
    points: isPath ? pathOf(element) : outlineOf(element),
    width: strokeWidth * (type === "freedraw" ? penFactor : 1),
    appearance: fillColor === "none" || (isPath && !isClosed(element)) ? paint : { ...paint, fillColor },
  };
}

const isRound = ({ fields }: Element): boolean => Boolean(fields["roundness"]) || fields["strokeSharpness"] === "round";

function pathOf(element: Element): Stroke["points"] {
  const { type, points } = element;
  if (type === "freedraw" || !isRound(element) || points.length < 3) return points;
  const path: Position[] = [];
  for (const point of curveThrough(points).slice(0, -1)) {
    const previous = path.at(-1);
    if (previous === undefined || distanceBetween(previous, point) >= minCurveStep) path.push(point);
  }
  return [...path, ...points.slice(-1)];
}

function outlineOf(element: Element): Stroke["points"] {
  const { type, storedBox: box, degrees } = element;
  const isRadial = type === "ellipse" || type === "diamond";
  const outline = isRadial
    ? pointsAround(box, type === "ellipse" ? ellipseSteps : 4)
    : roundedCorners(box, cornerRadiusOf(element));
  return [...outline, ...outline.slice(0, 1)].map((point) => rotate(point, centerOf(box), (degrees * Math.PI) / 180));
}

function pointsAround(box: Box, count: number): Stroke["points"] {
  const { x, y } = centerOf(box);
  return Array.from({ length: count }, (_, step) => {
    const angle = (2 * Math.PI * step) / count;
    return { x: x + (Math.cos(angle) * box.width) / 2, y: y + (Math.sin(angle) * box.height) / 2 };
  });
}

/** Clockwise, from the bottom right corner. */
function roundedCorners(box: Box, radius: number): Stroke["points"] {
  const inner = expandBox(box, -radius);
  const steps = radius === 0 ? 0 : cornerSteps;
  return [0, 1, 2, 3].flatMap((corner) => {
    const x = corner === 0 || corner === 3 ? rightOf(inner) : inner.x;
    const y = corner < 2 ? bottomOf(inner) : inner.y;
    return Array.from({ length: steps + 1 }, (_, step) => {
      const angle = (Math.PI / 2) * (corner + step / cornerSteps);
      return { x: x + radius * Math.cos(angle), y: y + radius * Math.sin(angle) };
    });
  });
}
