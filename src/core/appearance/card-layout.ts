import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { breakPolicies, truncateToWidth, wrapParagraph } from "#src/core/design/geometry/wrap-text.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";

/**
 * A card's levels of detail, from the largest on screen to the smallest. "whole" and "medium" have a size and a row
 * for numbers. From "small", numbers take the bar's place. "least" and "tiny" also drop the icon.
 */
export const detailLevels = ["whole", "medium", "small", "least", "tiny"] as const;
export type NodeDetailLevel = (typeof detailLevels)[number];

interface CardScale {
  readonly minZoom: number;
  /** For metrics, tags, and badges, in canvas units. */
  readonly fontSize: number;
  /** The height of the area with the name, in canvas units. */
  readonly headerHeight: number;
}

/** Keep these in sync with the card's CSS. Below the last zoom, names are under 6 px and can't be read. */
export const cardScales: Readonly<Record<NodeDetailLevel, CardScale>> = {
  whole: { minZoom: 0.85, fontSize: 13, headerHeight: 49 },
  medium: { minZoom: 0.65, fontSize: 17, headerHeight: 47 },
  small: { minZoom: 0.47, fontSize: 22, headerHeight: 52 },
  least: { minZoom: 0.385, fontSize: 26, headerHeight: 60 },
  tiny: { minZoom: 0.2, fontSize: 26, headerHeight: 62 },
};

/** Tolerance for floating-point error in a computed zoom. */
const epsilon = 1e-6;

/** `zoom` is in pixels per canvas unit, on screen or on paper. */
export function detailLevelAt(zoom: number): NodeDetailLevel {
  return detailLevels.find((level) => zoom >= cardScales[level].minZoom - epsilon) ?? "tiny";
}

export function hasMetricText(level: NodeDetailLevel): level is "whole" | "medium" {
  return level === "whole" || level === "medium";
}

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
/** `textWidth` overestimates by 3%, so a name ends about 5 units before this. */
const nameRight = { besideTile: 189, alone: 194 } as const;
/** `textWidth` overestimates by 3%, so a caption of this width ends inside the card. */
const captionWidth = 145;

const withTile = (fontSize: number, maxLines: number): NameStyle => ({ fontSize, maxLines, hasTile: true });
const alone = (fontSize: number, maxLines: number): NameStyle => ({ fontSize, maxLines, hasTile: false });

/** Groups of styles in order of preference. A name breaks inside an identifier before it tries the next group. */
type NameStyles = readonly (readonly NameStyle[])[];

/** Sizes from `largest` down in small steps, so that a long name is only as much smaller than the others as it must be. */
function shrinking(largest: number, smallest: number, height: number): NameStyles {
  return Array.from({ length: 2 * (largest - smallest) + 1 }, (_, step) => {
    const fontSize = largest - step / 2;
    return [alone(fontSize, Math.min(3, Math.floor(height / fontSize)))];
  });
}

/** A sketch has no metrics, so its name can use the card's full height. */
function nameHeightOf(level: NodeDetailLevel, isSketch: boolean): number {
  return isSketch ? 70 : cardScales[level].headerHeight - 1;
}

function stylesOf(level: NodeDetailLevel, isSketch: boolean): NameStyles {
  const height = nameHeightOf(level, isSketch);
  switch (level) {
    case "whole":
      return isSketch
        ? [[withTile(18, 2), withTile(16, 2), withTile(14.2, 3), withTile(13, 3)], [withTile(11, 4)]]
        : [
            [withTile(15, 1), withTile(14.2, 1), withTile(13, 1), withTile(14.2, 2), withTile(13, 2)],
            [withTile(12, 2), withTile(11, 3)],
          ];
    case "medium":
      return [[withTile(17, 2), alone(17, 2)], ...shrinking(17, 13, height)];
    case "small":
      return [[withTile(22, 2), alone(22, 2)], ...shrinking(22, 16, height)];
    case "least":
      return shrinking(26, 16, height);
    case "tiny":
      return shrinking(30, 16, height);
  }
}

export interface NameOptions {
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
}

const layouts = new GenerationalCache<NameLayout>(4000);

/**
 * Fits a name on a card. It breaks between words, or else at the hyphens and capitals of an identifier, but never
 * inside a word. If no style fits, it truncates the end, and any word that is wider than the card.
 */
export function layoutName(name: string, { level, isSketch }: NameOptions): NameLayout {
  return layouts.getOrCreate(`${level} ${isSketch} ${name}`, () =>
    fitName(name.replace(/[ \t\r\n]+/g, " ").trim(), stylesOf(level, isSketch), nameHeightOf(level, isSketch)),
  );
}

/** In pixels. */
const minLegibleFontSize = 10;

/**
 * Returns the lowest zoom from which a name is whole and at least 10 px. For a name that's too long for any card, it's
 * the zoom of a full card.
 */
export function legibleZoomOf(name: string): number {
  let lowest = cardScales.whole.minZoom;
  for (const level of detailLevels.slice(1)) {
    const { fontSize, isTruncated } = layoutName(name, { level, isSketch: false });
    if (isTruncated) break;
    const zoom = minLegibleFontSize / fontSize;
    if (zoom > cardScales[level].minZoom) return Math.min(lowest, zoom);
    lowest = cardScales[level].minZoom;
  }
  return lowest;
}

function fitName(name: string, groups: NameStyles, height: number): NameLayout {
  const widthOf = ({ hasTile }: NameStyle): number =>
    hasTile ? nameRight.besideTile - nameLeft.besideTile : nameRight.alone - nameLeft.alone;
  const fontOf = ({ fontSize }: NameStyle) => ({ size: fontSize, weight: 600 }) as const;
  let last = { style: withTile(0, 1), lines: [name] as readonly string[] };
  for (const group of groups) {
    for (const policy of [breakPolicies.atBlanks, breakPolicies.atSigns]) {
      for (const style of group) {
        const lines = wrapParagraph(name, fontOf(style), () => widthOf(style), policy);
        const fits = lines.every((text) => textWidth(text, style.fontSize, 600) <= widthOf(style));
        if (fits && lines.length <= style.maxLines) return toLayout(lines, style, height, false);
        last = { style, lines };
      }
    }
  }
  const { style, lines } = last;
  const kept = lines.slice(0, Math.min(style.maxLines, lines.length) - 1);
  const rest = kept.reduce((text, line) => text.slice(line.length).trimStart(), name);
  const truncated = [...kept, rest].map((text) => truncateToWidth(text, fontOf(style), widthOf(style)));
  return toLayout(truncated, style, height, true);
}

function toLayout(
  lines: readonly string[],
  { fontSize, hasTile }: NameStyle,
  height: number,
  isTruncated: boolean,
): NameLayout {
  const lineHeight = Math.min(Math.round(fontSize * (fontSize < 20 ? 1.18 : 1.06)), Math.floor(height / lines.length));
  return { lines, fontSize, lineHeight, hasTile, isTruncated };
}

interface CaptionSource {
  readonly subtitle: string;
  readonly zones?: string | undefined;
  readonly isSource?: boolean | undefined;
}

/** Returns the line that's centered with the name, and the line that shares its space with the card's numbers. */
export function layoutCaption(
  { subtitle, zones = "", isSource }: CaptionSource,
  { lines }: NameLayout,
  { level, isSketch }: NameOptions,
): readonly [string, string] {
  const { fontSize } = cardScales[level];
  const isLegible = hasMetricText(level) || (isSource && level === "small");
  const repeatsName = subtitle.toLowerCase() === lines.join(" ").toLowerCase();
  if (!isLegible || repeatsName) return ["", ""];
  const size = fitCaption(subtitle, fontSize);
  if (isSketch || isSource) return [lines.length < (level === "whole" ? 4 : 3) ? size : "", ""];
  if (zones === "") return lines.length === 1 ? [size, ""] : ["", size];
  const fits = (text: string): boolean => textWidth(text, fontSize) <= captionWidth;
  if (lines.length === 1) return fits(`${size}, ${zones}`) ? [`${size}, ${zones}`, ""] : [size, zones];
  const both = `${size.split(", ")[0]}, ${zones}`;
  return ["", fits(both) ? both : zones];
}

/** Drops clauses from the end of a caption until it fits on one line. */
export function fitCaption(caption: string, fontSize: number): string {
  // Azure's prefix would leave no space for the size.
  const clauses = caption.replace("Standard_", "").split(/(?=, )|(?<=\D)(?= × )/);
  // "2 replicas" implies the primary, but not the other way around.
  if (caption.startsWith("1 primary, ") && textWidth(caption, fontSize) > captionWidth)
    return fitCaption(caption.replace("1 primary, ", ""), fontSize);
  while (clauses.length > 1 && textWidth(clauses.join(""), fontSize) > captionWidth) clauses.pop();
  const text = clauses.join("");
  // An instance type's size says more than the name of its service, and a rate needs no noun.
  const isTooWide = textWidth(text, fontSize) > captionWidth;
  const shortened = isTooWide ? text.replace(/(?<=× )(db|cache|kafka|mq|ml)\.|\.search$| req(?=\/)/, "") : text;
  return truncateToWidth(shortened, { size: fontSize }, captionWidth);
}
