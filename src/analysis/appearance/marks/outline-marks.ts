import type { DesignNode } from "#src/core/design/document.ts";
import { type Box, bottomOf, centerOf, expandBox, overlaps, rightOf } from "#src/core/design/geometry/box.ts";
import { insideTestOf } from "#src/core/design/geometry/shape-outline.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { type CardAppearance, formatCardMetric } from "../card-appearance.ts";
import type { NodeDetailLevel } from "../card-layout.ts";
import { numberFontSize, numberRows } from "../card-numbers.ts";
import { type CardTone, toneOf } from "../card-status.ts";
import type { DiagramPalette } from "../palette.ts";
import { shapeMarks, shapeTextArea } from "./box-marks.ts";
import { type Mark, mark } from "./mark.ts";

type Paint = Pick<DesignNode, "fillColor" | "strokeColor" | "textColor" | "dash">;

/** A status has the colors that it has on a card. These are the names of palette entries. */
const statusPaints: Readonly<Partial<Record<CardTone, Paint>>> = {
  slowest: { fillColor: "wash", strokeColor: "brand", textColor: "ink" },
  limit: { fillColor: "nearWash", strokeColor: "near", textColor: "ink" },
  near: { strokeColor: "near" },
  alert: { fillColor: "overWash", strokeColor: "over", textColor: "ink" },
  over: { fillColor: "over", strokeColor: "over", textColor: "onOver" },
  down: { fillColor: "canvas", strokeColor: "over", textColor: "ink", dash: "dashed" },
};

const offPathPaint: Paint = { fillColor: "canvas", strokeColor: "fieldLine", textColor: "muted" };

function withStatus(node: DesignNode, card: CardAppearance, isOnPath: boolean): DesignNode {
  const status = statusPaints[toneOf(card)] ?? (isOnPath ? { strokeColor: "brand" } : undefined);
  if (status === undefined) return card.journeyRole === "off-path" ? { ...node, ...offPathPaint } : node;
  const painted: DesignNode = { ...node, dash: "solid", strokeWidth: 2.5, ...status };
  // Text outside the shape isn't on the new fill.
  return node.nameSide === undefined || node.nameSide === "none" ? painted : { ...painted, textColor: "ink" };
}

/** Draws a component as its plain shape, in the colors of its status if it has one. */
export function outlineMarks(
  node: DesignNode,
  box: Box,
  card: CardAppearance,
  isOnPath: boolean,
  palette: DiagramPalette,
): Mark[] {
  return shapeMarks(withStatus(node, card, isOnPath), box, palette);
}

export interface OutlineNumbers {
  readonly text: string;
  readonly fontSize: number;
  readonly box: Box;
}

/** The numbers below a shape leave this much space for an arrowhead. */
const gapBelow = 9;

/** Places a component's rate and utilization inside its shape, or below it. Returns undefined if it has none. */
export function layoutOutlineNumbers(
  node: DesignNode,
  box: Box,
  card: CardAppearance,
  level: NodeDetailLevel,
): OutlineNumbers | undefined {
  const metrics = numberRows({ ...card, width: undefined }, "whole").flat();
  const text = metrics.flatMap((metric) => (metric === null ? [] : formatCardMetric(metric))).join(" · ");
  if (text === "") return undefined;
  // Zoomed out, the numbers grow only while they're about as narrow as the shape.
  const fitting = Math.max(numberFontSize("whole"), box.width / (1 + textWidth(text, 1, 600)));
  const fontSize = Math.min(numberFontSize(level), Math.floor(fitting));
  const width = textWidth(text, fontSize, 600) + 0.6 * fontSize;
  const height = fontSize + 4;
  const inner = { x: centerOf(box).x - width / 2, y: bottomOf(box) - height - 3, width, height };
  const name = shapeTextArea(node, box);
  const isInside = insideTestOf(node.outline ?? "rectangle", box);
  const corners = [inner.x, rightOf(inner)].flatMap((x) => [inner.y, bottomOf(inner)].map((y) => ({ x, y })));
  if (corners.every(isInside) && !overlaps(expandBox(inner, 1), name)) return { text, fontSize, box: inner };
  return { text, fontSize, box: { ...inner, y: Math.max(bottomOf(box) + gapBelow, bottomOf(name) + 2) } };
}

/** The numbers have their own background, so that they're legible on any color. */
export function outlineNumberMarks(
  { text, fontSize, box }: OutlineNumbers,
  { state }: CardAppearance,
  palette: DiagramPalette,
): Mark[] {
  const { x, y } = centerOf(box);
  const fill = { ok: palette.ink, near: palette.nearText, over: palette.overText, down: palette.overText }[state];
  return [
    mark("rect", { ...box, rx: 4, fill: palette.panel, stroke: palette.line }),
    mark("text", { x, y: y + 0.36 * fontSize, fontSize, fontWeight: 600, textAnchor: "middle", fill }, text),
  ];
}
