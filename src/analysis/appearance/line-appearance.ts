import type { DesignEdge } from "#src/core/design/document.ts";
import { type ArrowTip, arrowSize, type HeadShape, tipOf } from "#src/core/design/geometry/arrow-heads.ts";
import type { BoxesById } from "#src/core/design/geometry/box.ts";
import {
  type CardDecorations,
  endBeforeCard,
  extendToIcon,
  noDecorations,
} from "#src/core/design/geometry/card-decorations.ts";
import type { StrokeStyle } from "#src/core/design/geometry/edge-ports.ts";
import { lengthOf, type Polyline, startOf } from "#src/core/design/geometry/polyline.ts";
import type { Style, StyleValue } from "#src/core/design/style/style.ts";
import type { EdgeState } from "./edge-appearance.ts";
import type { DiagramPalette } from "./palette.ts";

export type Ink = keyof DiagramPalette;

/** How a connection or an arrow looks at 100% zoom. Lengths are in canvas units. */
export interface LineAppearance {
  readonly state: EdgeState;
  readonly ink: Ink;
  /** The color of the glow and beads, which show the state even if the line has its own color. */
  readonly stateInk: Ink;
  readonly glowOpacity: number;
  readonly width: number;
  /** The lengths of a dash and a gap. */
  readonly dashes: readonly number[] | undefined;
  readonly isDouble: boolean;
  readonly heads: StyleValue<"heads">;
  readonly headShape: HeadShape;
}

const stateInks = { normal: "connection", journey: "brand", over: "over", down: "connection" } as const;
const extraWidths = { normal: 0, journey: 0.95, over: 1.15, down: 0 } as const;
const weights = { thin: arrowSize.line, medium: 2.25, thick: 3.75 } as const;

/** Combines a line's own style with its call mode and state. A line that's down ignores its style, to look broken. */
export function lineAppearance(style: Style, mode: StrokeStyle, state: EdgeState): LineAppearance {
  const { color, weight = "thin", dash = mode } = state === "down" ? ({ dash: "down" } as const) : style;
  // Round caps lengthen each dash by the line's width, so the gaps grow with it.
  const growth = 2 * (weights[weight] - weights.thin);
  const patterns: Partial<Record<typeof dash, number[]>> = {
    dashed: [4 + growth, 5 + growth],
    dotted: [style.dash === undefined && growth === 0 ? 2 : 0.5, 4 + growth],
    down: [1, 5],
  };
  const glowOpacity = color === undefined ? 0.11 : 0.3;
  return {
    state,
    ink: color === undefined ? stateInks[state] : `${color}Ink`,
    stateInk: stateInks[state],
    glowOpacity: extraWidths[state] > 0 ? glowOpacity : 0,
    width: weights[weight] + extraWidths[state],
    dashes: patterns[dash],
    isDouble: dash === "double",
    heads: style.heads ?? "end",
    headShape: mode === "dotted" && style.dash === undefined ? "open" : "filled",
  };
}

export function tipsOf(points: Polyline, { heads }: LineAppearance): ArrowTip[] {
  const tips = [heads === "none" ? null : tipOf(points), heads === "both" ? tipOf(points.toReversed()) : null];
  return tips.filter((tip) => tip !== null);
}

/** Ends a line inside its filled arrowheads, so that it doesn't blunt their tips. */
export function shaftOf(points: Polyline, { heads, headShape }: LineAppearance): Polyline {
  if (heads === "none" || headShape === "open") return points;
  const trim = (line: Polyline): Polyline => startOf(line, Math.max(0, lengthOf(line) - arrowSize.head + 1));
  return trim(heads === "both" ? trim(points.toReversed()).toReversed() : points);
}

/** Keeps a connection's arrowheads clear of the stacks and tags of its cards, and closes the gaps to bare icons. */
export function visiblePoints(
  { source, target, heads }: DesignEdge,
  points: Polyline,
  cards: BoxesById,
  [atSource = noDecorations, atTarget = noDecorations]: readonly (CardDecorations | undefined)[],
): Polyline {
  const started = atSource.icon ? extendToIcon(points.toReversed(), cards.get(source), atSource).toReversed() : points;
  const whole = extendToIcon(started, cards.get(target), atTarget);
  const line = heads === "none" ? whole : endBeforeCard(whole, cards.get(target), atTarget);
  return heads === "both" ? endBeforeCard(line.toReversed(), cards.get(source), atSource).toReversed() : line;
}

/** Returns the color of a label's text. */
export function labelInk({ color }: Pick<DesignEdge, "color">): Ink {
  return color === undefined ? "ink" : `${color}Ink`;
}
