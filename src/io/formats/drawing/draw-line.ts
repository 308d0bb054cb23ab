import { midpointOf, pointBox } from "#src/core/design/geometry/box.ts";
import { fractionNear, type Polyline } from "#src/core/design/geometry/polyline.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { DrawnLine, DrawnPath } from "../../import/original/drawn-items.ts";
import { reversePath } from "../../import/original/follow-path.ts";
import type { Line, Shape } from "./drawing.ts";
import { traceCourse } from "./trace-course.ts";

export function lineLookOf({ appearance = {} }: Line): DrawnLine["look"] {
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

/** Returns how a line looks, from its tail to its head, or nothing if one of its ends has no position. */
export function drawLine(line: Line, shapes: ReadonlyMap<string | undefined, Shape>): DrawnLine[] {
  const { key, label, text = label, start, end, waypoints, appearance = {}, isAutoRouted } = line;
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
  return [{ type: "arrow", key, text, box, look: lineLookOf(line), ...geometry }];
}
