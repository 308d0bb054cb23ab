import type { DesignEdge } from "#src/core/design/document.ts";
import { type ArrowTip, arrowSize, type HeadShape, headLength, tipOf } from "#src/core/design/geometry/arrow-heads.ts";
import { type BoxesById, moveBox } from "#src/core/design/geometry/box.ts";
import { type CardDecorations, endBeforeCard, noDecorations } from "#src/core/design/geometry/card-decorations.ts";
import type { StrokeStyle } from "#src/core/design/geometry/edge-ports.ts";
import { endAtLabel } from "#src/core/design/geometry/icon-box.ts";
import { lengthOf, type Polyline, startOf } from "#src/core/design/geometry/polyline.ts";
import type { ExactStroke } from "#src/core/design/style/exact-stroke.ts";
import type { ExactStyle, LineStyle, Style, StyleValue } from "#src/core/design/style/style.ts";
import type { EdgeState } from "./edge-appearance.ts";

/** The name of a palette entry, or an exact color. See `resolveColor`. */
export type Ink = string;

/** How a connection or an arrow looks at 100% zoom. Lengths are in canvas units. */
export interface LineAppearance {
  readonly state: EdgeState;
  readonly ink: Ink;
  /** A glow highlights a line, even if it has its own color. */
  readonly glowOpacity: number;
  /** True for a line without traffic. */
  readonly isFaded: boolean;
  readonly width: number;
  /** The lengths of a dash and a gap. */
  readonly dashes: readonly number[] | undefined;
  readonly cap: "round" | "butt";
  readonly isDouble: boolean;
  readonly heads: StyleValue<"heads">;
  readonly headShape: HeadShape;
  /** If it's set, it's drawn instead of the width, dashes, and heads above. */
  readonly exact?: ExactStroke | undefined;
  /** True for an imported line that's in front of the components. */
  readonly isInFront?: boolean;
}

const weights = { thin: arrowSize.line, medium: 2.25, thick: 3.75 } as const;
/** The width that a double line's core and second stroke add. Keep this in sync with `edge.module.css`. */
export const doubleLineWidth = 3.25;
const highlightWidth = 0.95;
/** The same at every width, so that the dashes of lines on one trunk are in step. */
const trafficDashes: Readonly<Record<string, readonly number[]>> = { dashed: [8, 4], dotted: [2.5, 3.5] };

/**
 * Combines a line's own style with its call mode and state. A line that's down ignores its style, to look broken.
 * @param trafficWidth See `trafficWidths`. It replaces the line's own weight.
 */
export function lineAppearance(
  style: Style & LineStyle,
  mode: StrokeStyle,
  state: EdgeState,
  trafficWidth?: number,
): LineAppearance {
  // Every imported line has an exact color, mostly black, so its color and stroke yield to traffic and highlights.
  const { strokeColor: _, ...named } = style;
  const plain: LineAppearance = {
    ...plainAppearance(trafficWidth || state === "highlighted" ? named : style, mode, state),
    ...(style.exactStroke && !trafficWidth && state === "normal" && { exact: style.exactStroke }),
    ...(style.course?.layer === "front" && { isInFront: true }),
  };
  if (trafficWidth === undefined || state === "down") return plain;
  if (trafficWidth === 0) return state === "normal" ? { ...plain, isFaded: true, width: weights.thin } : plain;
  return {
    ...plain,
    ink: plain.ink === "connection" ? "flow" : plain.ink,
    width: plain.isDouble ? Math.max(weights.thin, trafficWidth - doubleLineWidth) : trafficWidth,
    dashes: trafficDashes[style.dash ?? mode],
    cap: "butt",
    headShape: "wide",
  };
}

function plainAppearance(style: Style & ExactStyle, mode: StrokeStyle, state: EdgeState): LineAppearance {
  const { color, strokeColor, weight = "thin", dash = mode } = state === "down" ? ({ dash: "down" } as const) : style;
  // Round caps lengthen each dash by the line's width, so the gaps grow with it.
  const growth = 2 * (weights[weight] - weights.thin);
  const patterns: Partial<Record<typeof dash, number[]>> = {
    dashed: [4 + growth, 5 + growth],
    dotted: [style.dash === undefined && growth === 0 ? 2 : 0.5, 4 + growth],
    down: [1, 5],
  };
  const isHighlighted = state === "highlighted";
  const stateInk = isHighlighted ? "brand" : "connection";
  const ownInk = strokeColor ?? (color && `${color}Ink`);
  const glowOpacity = ownInk === undefined ? 0.11 : 0.3;
  return {
    state,
    ink: ownInk ?? stateInk,
    glowOpacity: isHighlighted ? glowOpacity : 0,
    isFaded: false,
    width: weights[weight] + (isHighlighted ? highlightWidth : 0),
    dashes: patterns[dash],
    cap: "round",
    isDouble: dash === "double",
    heads: style.heads ?? "end",
    headShape: mode === "dotted" && style.dash === undefined ? "open" : "filled",
  };
}

/** Returns the drawing order from back to front, so that a trunk shows its most important connection. */
export function lineLayer({ state, isFaded }: LineAppearance): number {
  if (isFaded || state === "down") return -1;
  return state === "highlighted" ? 1 : 0;
}

export function tipsOf(points: Polyline, { heads }: LineAppearance): ArrowTip[] {
  const tips = [heads === "none" ? null : tipOf(points), heads === "both" ? tipOf(points.toReversed()) : null];
  return tips.filter((tip) => tip !== null);
}

/** Ends a line inside its filled arrowheads, so that it doesn't blunt their tips. */
export function shaftOf(points: Polyline, { heads, headShape, width }: LineAppearance): Polyline {
  if (heads === "none" || headShape === "open") return points;
  const head = headShape === "wide" ? headLength(width, 1, headShape) : arrowSize.head;
  const trim = (line: Polyline): Polyline => startOf(line, Math.max(0, lengthOf(line) - head + 1));
  return trim(heads === "both" ? trim(points.toReversed()).toReversed() : points);
}

/** Keeps a connection's arrowheads clear of the stacks and tags of its cards, and of the labels of its icons. */
export function visiblePoints(
  { source, target, heads }: DesignEdge,
  points: Polyline,
  cards: BoxesById,
  [atSource = noDecorations, atTarget = noDecorations]: readonly (CardDecorations | undefined)[],
): Polyline {
  const stopAtLabel = (line: Polyline, id: string, { label }: CardDecorations): Polyline => {
    const card = cards.get(id);
    return label && card ? endAtLabel(line, moveBox(label, card)) : line;
  };
  const started = atSource.label ? stopAtLabel(points.toReversed(), source, atSource).toReversed() : points;
  const whole = stopAtLabel(started, target, atTarget);
  const line = heads === "none" ? whole : endBeforeCard(whole, cards.get(target), atTarget);
  return heads === "both" ? endBeforeCard(line.toReversed(), cards.get(source), atSource).toReversed() : line;
}

/** Returns the color of a label's text. */
export function labelInk({ color, textColor }: Pick<DesignEdge, "color" | "textColor">): Ink {
  return textColor ?? (color === undefined ? "ink" : `${color}Ink`);
}
