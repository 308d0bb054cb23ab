import type { Position } from "#src/core/design/document.ts";
import { boxAround } from "#src/core/design/geometry/box.ts";
import { stepSize } from "#src/core/design/geometry/label-shapes.ts";
import type { DiagramPalette } from "../palette.ts";
import { type Mark, mark } from "./mark.ts";

/** Draws a step's number on a disc, which widens for several numbers. */
export function stepMarks(center: Position, label: string, palette: DiagramPalette, scale = 1): Mark[] {
  const box = boxAround(center, stepSize(label, scale));
  const font = { fontSize: 12 * scale, fontWeight: 600, textAnchor: "middle" };
  return [
    mark("rect", { ...box, rx: box.height / 2, fill: palette.ink }),
    mark("text", { x: center.x, y: center.y + 4.3 * scale, ...font, fill: palette.panel }, label),
  ];
}
