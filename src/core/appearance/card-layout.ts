import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { breakPolicies, truncateToWidth, wrapParagraph } from "#src/core/design/geometry/wrap-text.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";

/** A card's level of detail, from the largest on screen to the smallest. Only "whole" shows all metrics. */
export type NodeDetailLevel = "whole" | "medium" | "small" | "least";

export interface NameLayout {
  readonly lines: readonly string[];
  readonly fontSize: number;
  readonly lineHeight: number;
  /** False if the name needs the tile's space. */
  readonly hasTile: boolean;
  readonly isTruncated: boolean;
}

/** One way to set a name. Lengths are in canvas units. */
interface NameStyle {
  readonly fontSize: number;
  readonly maxLines: number;
  readonly hasTile: boolean;
}

/** The distance from a card's left edge to its name. Keep these in sync with the card's CSS. */
export const nameLeft = { besideTile: 51, alone: 7 } as const;
const nameRight = { besideTile: 189, alone: 191 } as const;
/** The risk icon of a full card is beside the first line of the name, or the first two of three. */
const riskIconWidth = 17;
export const captionFontSize = 13;
/** `textWidth` overestimates by 3%, so a caption of this width ends inside the card. */
const captionWidth = 145;

const withTile = (fontSize: number, maxLines: number): NameStyle => ({ fontSize, maxLines, hasTile: true });
const alone = (fontSize: number, maxLines: number): NameStyle => ({ fontSize, maxLines, hasTile: false });

/**
 * Styles in order of preference. The first group is at least 11 px on screen at the level's lowest zoom. The second is
 * smaller, and only avoids truncation.
 */
type NameStyles = readonly [legible: readonly NameStyle[], smaller: readonly NameStyle[]];

const metricsStyles: Readonly<Record<NodeDetailLevel, NameStyles>> = {
  whole: [
    [withTile(14.2, 1), withTile(13, 1), withTile(14.2, 2), withTile(13, 2)],
    [withTile(12, 2), withTile(11, 3)],
  ],
  medium: [
    [withTile(18, 1), withTile(17, 2), alone(17, 2)],
    [alone(15, 2), alone(13, 2)],
  ],
  small: [
    [withTile(22, 2), alone(22, 2)],
    [alone(19, 2), alone(17, 2)],
  ],
  least: [
    [withTile(25, 2), alone(25, 2)],
    [alone(21, 2), alone(18, 3)],
  ],
};

/** A sketch has no metrics, so its name is larger and can use the card's full height. */
const sketchStyles: Readonly<Record<NodeDetailLevel, NameStyles>> = {
  whole: [[withTile(18, 2), withTile(16, 2), withTile(14.2, 3), withTile(13, 3)], [withTile(11, 4)]],
  medium: [
    [withTile(18, 2), withTile(17, 2), alone(17, 3)],
    [alone(15, 3), alone(13, 3)],
  ],
  small: [[withTile(22, 2), alone(22, 2)], [alone(19, 3)]],
  least: metricsStyles.least,
};

export interface NameOptions {
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
  readonly hasRisk: boolean;
}

const layouts = new GenerationalCache<NameLayout>(4000);

/**
 * Fits a name on a card. It breaks between words, or else at the hyphens and capitals of an identifier, but never
 * inside a word. If no style fits, it truncates the end, and any word that is wider than the card.
 */
export function layoutName(name: string, { level, isSketch, hasRisk }: NameOptions): NameLayout {
  const inset = hasRisk && level === "whole" ? riskIconWidth : 0;
  const styles = (isSketch ? sketchStyles : metricsStyles)[level];
  return layouts.getOrCreate(`${level} ${isSketch} ${inset} ${name}`, () =>
    fitName(name.replace(/[ \t\r\n]+/g, " ").trim(), styles, inset),
  );
}

function fitName(name: string, groups: NameStyles, riskInset: number): NameLayout {
  const widthOf = ({ hasTile, maxLines }: NameStyle, line: number): number =>
    (hasTile ? nameRight.besideTile - nameLeft.besideTile : nameRight.alone - nameLeft.alone) -
    (line < (maxLines > 2 ? 2 : 1) ? riskInset : 0);
  const fontOf = ({ fontSize }: NameStyle) => ({ size: fontSize, weight: 600 }) as const;
  let last = { style: withTile(0, 1), lines: [name] as readonly string[] };
  for (const group of groups) {
    for (const policy of [breakPolicies.atBlanks, breakPolicies.atSigns]) {
      for (const style of group) {
        const lines = wrapParagraph(name, fontOf(style), (line) => widthOf(style, line), policy);
        const fits = lines.every((text, line) => textWidth(text, style.fontSize, 600) <= widthOf(style, line));
        if (fits && lines.length <= style.maxLines) return toLayout(lines, style, false);
        last = { style, lines };
      }
    }
  }
  const { style, lines } = last;
  const kept = lines.slice(0, Math.min(style.maxLines, lines.length) - 1);
  const rest = kept.reduce((text, line) => text.slice(line.length).trimStart(), name);
  const truncated = [...kept, rest].map((text, line) => truncateToWidth(text, fontOf(style), widthOf(style, line)));
  return toLayout(truncated, style, true);
}

function toLayout(lines: readonly string[], { fontSize, hasTile }: NameStyle, isTruncated: boolean): NameLayout {
  const lineHeight = Math.round(fontSize * (fontSize < 20 ? 1.18 : 1.06));
  return { lines, fontSize, lineHeight, hasTile, isTruncated };
}

/**
 * Returns the part of a caption that a card shows below its name, by dropping clauses from the end. It's empty if the
 * name leaves no space or says the same.
 */
export function fitCaption(caption: string, name: NameLayout, { level, isSketch }: NameOptions): string {
  const hasSpace = isSketch ? level === "whole" && name.lines.length < 4 : level === "whole" && name.lines.length === 1;
  if (!hasSpace || caption.toLowerCase() === name.lines.join(" ").toLowerCase()) return "";
  const clauses = caption.split(/(?=, | × )/);
  while (clauses.length > 1 && textWidth(clauses.join(""), captionFontSize) > captionWidth) clauses.pop();
  return truncateToWidth(clauses.join(""), { size: captionFontSize }, captionWidth);
}
