import { omit } from "#src/core/design/commands/command-result.ts";
import type { ArrowEnd, Design, DesignEdge, Position } from "#src/core/design/document.ts";
import { type Box, offsetBetween, pointBox } from "#src/core/design/geometry/box.ts";
import { toCourse } from "#src/core/design/geometry/course.ts";
import { ancestorsOf } from "#src/core/design/queries.ts";
import type { LineStyle } from "#src/core/design/style/style.ts";
import { definedFields, nonEmpty } from "#src/core/util/collections.ts";
import type { CanvasTransform } from "./canvas-transform.ts";
import type { DrawnLine } from "./drawn-items.ts";
import { directStyleOf, followPath, reversePath } from "./follow-path.ts";
import { toLongText, type Unplaced } from "./to-items.ts";

/** The items that a drawing already has in the design. */
export interface Placed {
  readonly canvas: CanvasTransform;
  /** IDs by key. */
  readonly ids: ReadonlyMap<string | undefined, string>;
  /** Absolute boxes by ID. */
  readonly boxes: ReadonlyMap<string | undefined, Box>;
}

/** Draws a connection as the line that it comes from, whichever way its calls go. */
export function alongLine(plain: DesignEdge, line: DrawnLine, design: Design, placed: Placed): DesignEdge {
  const { canvas, ids, boxes } = placed;
  const endIds = line.path.ends.map((key) => ids.get(key));
  // An arrow to a group connects its members, but it's still one line.
  const shownEnd = (id: string, other: string): string =>
    ancestorsOf(design, id).find((group) => endIds.includes(group) && !ancestorsOf(design, other).includes(group)) ??
    id;
  const sourceId = shownEnd(plain.source, plain.target);
  const targetId = shownEnd(plain.target, plain.source);
  const source = boxes.get(sourceId);
  const target = boxes.get(targetId);
  if (source === undefined || target === undefined) return plain;

  const groupEnds = nonEmpty([sourceId, targetId].filter((id) => id !== plain.source && id !== plain.target));
  const path = { ...line.path, points: line.path.points.map((point) => canvas.point(point)) };
  const isDirect = endIds.includes(sourceId) && endIds.includes(targetId);
  // These route the line once one of its ends has moved.
  const pins = isDirect ? followPath(endIds[0] === sourceId ? path : reversePath(path), source, target) : {};
  const name = plain.name ?? plain.steps?.join();
  const text = toLongText(line.text);
  const edge: DesignEdge = {
    ...plain,
    ...canvas.style(line.style),
    ...pins,
    ...definedFields({ groupEnds, labelAt: path.labelAt }),
    ...(name !== undefined && plain.name !== text && { drawnName: { name, text } }),
    ...exactFieldsOf(line, source, target, canvas),
  };
  return edge.line === "elbow" ? omit(edge, "line") : edge;
}

function exactFieldsOf(line: DrawnLine, source: Box, target: Box, canvas: CanvasTransform): LineStyle {
  const { stroke, layer } = line;
  const points = line.course.map((point) => canvas.point(point));
  const course = toCourse(points, source, target, canvas.offset(line.labelOffset));
  return { course: { ...course, ...definedFields({ layer }) }, ...(stroke && { exactStroke: canvas.stroke(stroke) }) };
}

/** The free ends are relative to the corner of the line's box. */
export function toArrowAnnotation(line: DrawnLine, { canvas, ids, boxes }: Placed): Unplaced {
  const { path, text } = line;
  const { color: colour, ...style } = canvas.style(line.style);
  const corner = canvas.point(line.box);
  const course = line.course.map((point) => canvas.point(point));
  const isLoop = path.ends[0] === path.ends[1];
  const endOf = (key: string | undefined, point: Position = corner): { end: ArrowEnd; box: Box } => {
    const at = isLoop ? undefined : ids.get(key);
    const box = boxes.get(at);
    if (at === undefined || box === undefined) return { end: offsetBetween(corner, point), box: pointBox(point) };
    return { end: { at }, box };
  };
  const tail = endOf(path.ends[0], course[0]);
  const head = endOf(path.ends[1], course.at(-1));
  return {
    type: "arrow",
    ...(text !== "" && { text: toLongText(text) }),
    ...style,
    ...definedFields({ colour }),
    ...directStyleOf({ ...path, points: path.points.map((point) => canvas.point(point)) }),
    ends: [tail.end, head.end],
    ...exactFieldsOf(line, tail.box, head.box, canvas),
  };
}
