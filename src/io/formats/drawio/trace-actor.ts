import type { Position } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { definedFields } from "#src/core/util/collections.ts";
import type { Stroke } from "../drawing/drawing.ts";
import type { DrawnStyle } from "../drawing/drawn-style.ts";

const headSteps = 24;

/** As fractions of the box. */
const head: readonly Position[] = Array.from({ length: headSteps + 1 }, (_, step) => {
  const angle = (2 * Math.PI * step) / headSteps;
  return { x: 1 / 2 + Math.cos(angle) / 4, y: (1 + Math.sin(angle)) / 8 };
});

/** One stroke from the neck through both arms and legs. */
const body: readonly Position[] = [
  { x: 1 / 2, y: 1 / 4 },
  { x: 1 / 2, y: 1 / 3 },
  { x: 0, y: 1 / 3 },
  { x: 1, y: 1 / 3 },
  { x: 1 / 2, y: 1 / 3 },
  { x: 1 / 2, y: 2 / 3 },
  { x: 0, y: 1 },
  { x: 1 / 2, y: 2 / 3 },
  { x: 1, y: 1 },
];

/** Returns the strokes of draw.io's UML actor. */
export function traceActor(key: string, box: Box, style: DrawnStyle): readonly Stroke[] {
  const { color, strokeColor, fillColor, strokeWidth: width } = style;
  const inBox = ({ x, y }: Position): Position => ({ x: box.x + x * box.width, y: box.y + y * box.height });
  return [
    {
      key: `${key}:head`,
      points: head.map(inBox),
      color,
      width,
      appearance: definedFields({ strokeColor, fillColor }),
    },
    { key: `${key}:body`, points: body.map(inBox), color, width, appearance: definedFields({ strokeColor }) },
  ];
}
