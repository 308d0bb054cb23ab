import type { Position } from "#src/core/design/document.ts";
import {
  type Box,
  centerOf,
  expandBox,
  midpointOf,
  moveBox,
  offsetBetween,
  pointBox,
} from "#src/core/design/geometry/box.ts";
import { textSizes } from "#src/core/design/geometry/layout-text.ts";
import { fractionNear, type Polyline, pointAt, tangentAt } from "#src/core/design/geometry/polyline.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import type { ExactStroke } from "#src/core/design/style/exact-stroke.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { DrawnAppearance, DrawnLine, DrawnPath } from "../../import/original/drawn-items.ts";
import { reversePath } from "../../import/original/follow-path.ts";
import { drawShape } from "./draw-shape.ts";
import type { Line, LineText } from "./drawing.ts";
import { textPadding } from "./text-offset.ts";
import { traceCourse } from "./trace-course.ts";

export function lineStyleOf({ appearance = {} }: Line): DrawnLine["style"] {
  const { color, weight, dash = "solid", heads, fontSize, textColor, strokeColor } = appearance;
  return definedFields({
    color,
    dash,
    weight: weight === "thin" ? undefined : weight,
    heads: heads === "end" ? undefined : heads,
    fontSize,
    textColor,
    strokeColor,
  });
}

/** Unless the file places a label, it's at the middle waypoint, or between the middle two. */
function middleOf({ waypoints }: Line, course: Polyline): number {
  const before = waypoints[(waypoints.length - 1) >> 1];
  const after = waypoints[waypoints.length >> 1];
  return before && after ? roundToDigits(fractionNear(course, midpointOf(before, after)), 3) : 0.5;
}

/** A label that's closer to its line than this is on it, in pixels. */
const minLabelOffset = 3;

/** A text is positioned along a line's corners, even if the line is curved. */
function lettersOf({ at, distance, letters }: LineText, corners: Polyline): Box {
  const { point, direction } = tangentAt(corners, at);
  return moveBox(letters, { x: point.x + direction.y * distance, y: point.y - direction.x * distance });
}

function fractionOf({ at }: LineText, corners: Polyline, course: Polyline): number {
  return course === corners ? at : roundToDigits(fractionNear(course, pointAt(corners, at)), 3);
}

function labelOffsetOf(letters: Box, anchor: Position): Position | undefined {
  const offset = offsetBetween(anchor, centerOf(letters));
  return Math.hypot(offset.x, offset.y) < minLabelOffset ? undefined : offset;
}

/** A line has one label, so any other text on it is an item of its own. */
function drawOtherText(other: LineText, key: string, corners: Polyline): DrawnAppearance {
  const { text, appearance } = other;
  const box = expandBox(lettersOf(other, corners), textPadding);
  const fontSize = appearance.fontSize ?? textSizes.small;
  return drawShape({ key, line: 0, form: "text", label: text, box, fontSize, appearance }).appearance;
}

function reverseStroke({ start, end, ...stroke }: ExactStroke): ExactStroke {
  return { ...stroke, ...definedFields({ start: end, end: start }) };
}

/** Returns how a line looks, from its tail to its head, or nothing if one of its ends has no position. */
export function drawLine(line: Line): (DrawnLine | DrawnAppearance)[] {
  const [own, ...others] = line.texts ?? [];
  const { key, label, text = own?.text ?? label, start, end, waypoints, corners, appearance = {} } = line;
  const course = traceCourse(line);
  if (course.length < 2) return [];
  const { line: drawn = "straight", sourceSide, targetSide } = appearance;
  const labelAt = own ? fractionOf(own, corners, course) : middleOf(line, course);
  const path: DrawnPath = {
    ends: [start.key, end.key],
    points: drawn === "curved" ? corners : [start.point ?? [], waypoints, end.point ?? []].flat(),
    // A line is curved only at its bends.
    line: drawn === "curved" && corners.length < 3 ? "straight" : drawn,
    ...definedFields({ sourceSide, targetSide, labelAt: text === "" ? undefined : labelAt }),
  };
  const isBackward = start.hasArrowhead && !end.hasArrowhead;
  const geometry = isBackward ? { path: reversePath(path), course: course.toReversed() } : { path, course };
  const stroke = isBackward ? line.stroke && reverseStroke(line.stroke) : line.stroke;
  const { drawnText, textAngle, fillColor } = text === "" ? {} : (own?.appearance ?? appearance);
  const style = { ...lineStyleOf(line), ...definedFields({ drawnText, textAngle, fillColor }) };
  const box = boundingBoxOf(course.map(pointBox));
  const labelOffset = own && labelOffsetOf(lettersOf(own, corners), pointAt(course, labelAt));
  return [
    { type: "arrow", key, text, box, style, labelOffset, stroke, ...geometry },
    ...others.map((other, index) => drawOtherText(other, `${key}:${index}`, corners)),
  ];
}
