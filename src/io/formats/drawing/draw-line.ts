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
import { definedFields } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { DrawnAppearance, DrawnLine, DrawnPath } from "../../import/original/drawn-items.ts";
import { reversePath } from "../../import/original/follow-path.ts";
import { drawShape } from "./draw-shape.ts";
import type { Line, LineText, Shape } from "./drawing.ts";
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

function lettersOf({ at, distance, letters }: LineText, course: Polyline): Box {
  const { point, direction } = tangentAt(course, at);
  return moveBox(letters, { x: point.x + direction.y * distance, y: point.y - direction.x * distance });
}

function labelOffsetOf(label: LineText, course: Polyline): Position | undefined {
  const offset = offsetBetween(pointAt(course, label.at), centerOf(lettersOf(label, course)));
  return Math.hypot(offset.x, offset.y) < minLabelOffset ? undefined : offset;
}

/** A line has one label, so any other text on it is an item of its own. */
function drawOtherText(other: LineText, key: string, course: Polyline): DrawnAppearance {
  const { text, appearance } = other;
  const box = expandBox(lettersOf(other, course), textPadding);
  const fontSize = appearance.fontSize ?? textSizes.small;
  return drawShape({ key, line: 0, form: "text", label: text, box, fontSize, appearance }).appearance;
}

/** Returns how a line looks, from its tail to its head, or nothing if one of its ends has no position. */
export function drawLine(line: Line, shapes: ReadonlyMap<string | undefined, Shape>): (DrawnLine | DrawnAppearance)[] {
  const [own, ...others] = line.texts ?? [];
  const { key, label, text = own?.text ?? label, start, end, waypoints, appearance = {}, isAutoRouted } = line;
  const course = traceCourse(line, shapes);
  if (course.length < 2) return [];
  const { line: drawn = "straight", sourceSide, targetSide, labelAt = middleOf(line, course) } = appearance;
  // A line is curved only at its bends.
  const uncurved = isAutoRouted ? "elbow" : "straight";
  const path: DrawnPath = {
    ends: [start.key, end.key],
    points: [start.point ?? [], waypoints, end.point ?? []].flat(),
    line: drawn === "curved" && waypoints.length === 0 ? uncurved : drawn,
    ...definedFields({ sourceSide, targetSide, labelAt: text === "" ? undefined : labelAt }),
  };
  const isBackward = start.hasArrowhead && !end.hasArrowhead;
  const geometry = isBackward ? { path: reversePath(path), course: course.toReversed() } : { path, course };
  const box = boundingBoxOf(course.map(pointBox));
  const labelOffset = own && labelOffsetOf(own, course);
  return [
    { type: "arrow", key, text, box, style: lineStyleOf(line), labelOffset, ...geometry },
    ...others.map((other, index) => drawOtherText(other, `${key}:${index}`, course)),
  ];
}
