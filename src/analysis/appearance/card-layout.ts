import { joinClauses, onePrimary } from "#src/core/component-api/captions.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { shrinkToFit } from "#src/core/design/geometry/shrink-to-fit.ts";
import { textWidth } from "#src/core/design/geometry/text-width.ts";
import { breakPolicies, truncateToWidth, wrapParagraph } from "#src/core/design/geometry/wrap-text.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { minOf } from "#src/core/util/collections.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { tileSize } from "./tile-shapes.ts";

/**
 * A card's levels of detail, from the largest on screen to the smallest. "whole" and "medium" have a size below
 * the name. "least" and "tiny" can drop the icon, and only "tiny" has no row for numbers.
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
  small: { minZoom: 0.47, fontSize: 22, headerHeight: 50 },
  least: { minZoom: 0.385, fontSize: 26, headerHeight: 53 },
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
  /** True if the name fits only below the usual font sizes. */
  readonly isShrunk: boolean;
}

/** One way to set a name. Lengths are in canvas units. */
interface NameStyle {
  readonly fontSize: number;
  readonly maxLines: number;
}

const compactColumns = { tileLeft: 6, tile: 26, textLeft: 37, textRight: 0 };
const nameColumn = { tileLeft: 0, tile: 0, textLeft: 7, textRight: 0 };

/** The tile's size, and distances from a card's sides. `textWidth` overestimates by 3%, which adds to the right one. */
export const headerColumns: Readonly<Record<NodeDetailLevel, typeof nameColumn>> = {
  whole: { tileLeft: 9, tile: tileSize, textLeft: 51, textRight: 5 },
  medium: compactColumns,
  small: compactColumns,
  least: nameColumn,
  tiny: nameColumn,
};

export function columnsOf({ level, keepsIcon }: NameOptions): typeof nameColumn {
  return keepsIcon && headerColumns[level].tile === 0 ? compactColumns : headerColumns[level];
}

/** `textWidth` overestimates by 3%, so a caption of this width ends inside a card of the default size. */
const captionWidth = 145;

/** Groups of styles in order of preference. A name breaks inside an identifier before it tries the next group. */
type NameStyles = readonly (readonly NameStyle[])[];

export interface NameSpace extends Size {
  /** The width that a compact card's name gains without the tile. */
  readonly spareWidth: number;
}

/** Returns the space on a card of the default size. A sketch has no metrics, so its name can use the full height. */
export function nameSpaceOf(options: NameOptions): NameSpace {
  const { level, isSketch } = options;
  const { textLeft, textRight } = columnsOf(options);
  return {
    width: nodeSize.width - textLeft - textRight,
    height: isSketch ? 70 : cardScales[level].headerHeight - 1,
    spareWidth: level === "whole" ? 0 : textLeft - nameColumn.textLeft,
  };
}

/** The largest and smallest font size of a name on a compact card. */
const compactSizes = { medium: [17, 13], small: [22, 16], least: [26, 16], tiny: [30, 16] } as const;

function stylesOf({ level, isSketch }: NameOptions, { width, height }: Size): NameStyles {
  // A tall card has space for more lines.
  const extraLines = height > nodeSize.height ? 2 : 0;
  const style = (fontSize: number, lines: number): NameStyle => ({
    fontSize,
    maxLines: Math.min(lines + extraLines, Math.floor(height / fontSize)),
  });
  if (level !== "whole") {
    const [largest, usual] = compactSizes[level];
    const smallest = width < captionWidth ? 11 : usual;
    // In small steps, so that a long name is only as much smaller than the others as it must be.
    return Array.from({ length: 2 * (largest - smallest) + 1 }, (_, step) => [style(largest - step / 2, 3)]);
  }
  if (isSketch) return [[style(18, 2), style(16, 2), style(14.2, 3), style(13, 3)], [style(11, 4)]];
  return [
    [style(15, 1), style(14.2, 1), style(13, 1), style(14.2, 2), style(13, 2)],
    [style(12, 2), style(11, 3)],
  ];
}

export interface NameOptions {
  readonly level: NodeDetailLevel;
  readonly isSketch: boolean;
  /** Shows the icon at every level. In a large design, it would slow down panning. */
  readonly keepsIcon?: boolean | undefined;
}

const layouts = new GenerationalCache<NameLayout>(4000);

/**
 * Fits a name on a card. It breaks between words, or else at the hyphens and capitals of an identifier. If no style
 * fits, the font shrinks until the whole name does.
 */
export function layoutName(name: string, options: NameOptions, space: NameSpace = nameSpaceOf(options)): NameLayout {
  const { level, isSketch } = options;
  const { tile } = columnsOf(options);
  const key = `${level} ${isSketch} ${tile} ${space.width} ${space.height} ${space.spareWidth} ${name}`;
  return layouts.getOrCreate(key, () => {
    const text = name.replace(/[ \t\r\n]+/g, " ").trim();
    const fitTo = (width: number) => fitName(text, stylesOf(options, space), { width, height: space.height });
    const beside = fitTo(space.width);
    const isSmall = space.spareWidth > 0 && beside.fontSize * cardScales[level].minZoom < minLegibleFontSize;
    // An icon that only a small design shows must not split a name such as "OpenSearch".
    const isSplit = tile > headerColumns[level].tile && beside.lines.join(" ") !== text;
    const wide = isSmall || isSplit ? fitTo(space.width + space.spareWidth) : beside;
    const isCramped = wide.fontSize > beside.fontSize || (isSplit && wide.lines.join(" ") === text);
    const fitted = isCramped ? wide : beside;
    const { fontSize, lines } = fitted;
    // The numbers need the space below a second line.
    const largeLeading = level === "least" && !isSketch ? 0.96 : 1.06;
    const naturalHeight = Math.round(fontSize * (fontSize < 20 ? 1.18 : largeLeading));
    const lineHeight = Math.min(naturalHeight, Math.floor(space.height / lines.length));
    return { ...fitted, lineHeight, hasTile: tile > 0 && !isCramped };
  });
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
    const { fontSize, isShrunk } = layoutName(name, { level, isSketch: false });
    if (isShrunk) break;
    const zoom = minLegibleFontSize / fontSize;
    if (zoom > cardScales[level].minZoom) return Math.min(lowest, zoom);
    lowest = cardScales[level].minZoom;
  }
  return lowest;
}

function fitName(name: string, groups: NameStyles, space: Size): Omit<NameLayout, "lineHeight" | "hasTile"> {
  const { width } = space;
  const fontOf = ({ fontSize }: NameStyle) => ({ size: fontSize, weight: 600 }) as const;
  for (const group of groups) {
    for (const policy of [breakPolicies.atBlanks, breakPolicies.atSigns]) {
      for (const style of group) {
        const lines = wrapParagraph(name, fontOf(style), () => width, policy);
        const fits = lines.every((text) => textWidth(text, style.fontSize, 600) <= width);
        if (fits && lines.length <= style.maxLines) return { lines, fontSize: style.fontSize, isShrunk: false };
      }
    }
  }
  const size = minOf(groups.flat(), ({ fontSize }) => fontSize);
  return { ...shrinkToFit(name, { size, weight: 600 }, space), isShrunk: true };
}

export interface CaptionSource {
  readonly subtitle: string;
  readonly zones?: string | undefined;
  readonly note?: string | undefined;
}

interface CaptionSpace {
  readonly width: number;
  /** Whether a line fits below the name. Defaults to the answer for a card of the default size. */
  readonly hasLine?: boolean;
}

/** Returns the line below the name. The card's numbers outrank it, so it's empty if the name leaves no space. */
export function layoutCaption(
  { subtitle, zones = "", note = "" }: CaptionSource,
  { lines }: NameLayout,
  { level, isSketch }: NameOptions,
  { width, hasLine }: CaptionSpace = { width: captionWidth },
): string {
  const maxNameLines = isSketch ? (level === "whole" ? 3 : 2) : 1;
  const repeatsName = subtitle.toLowerCase() === lines.join(" ").toLowerCase();
  if (!hasMetricText(level) || repeatsName || !(hasLine ?? lines.length <= maxNameLines)) return "";
  return fitCaption(joinClauses(subtitle, zones, note), cardScales[level].fontSize, width);
}

/** Drops clauses from the end of a caption until it fits on one line. */
export function fitCaption(caption: string, fontSize: number, width = captionWidth): string {
  // Azure's prefix would leave no space for the size.
  const clauses = caption.replace("Standard_", "").split(/(?=, )|(?<=\D)(?= × )/);
  // "2 replicas" implies the primary, but not the other way around.
  if (caption.startsWith(`${onePrimary}, `) && textWidth(caption, fontSize) > width)
    return fitCaption(caption.replace(`${onePrimary}, `, ""), fontSize, width);
  while (clauses.length > 1 && textWidth(clauses.join(""), fontSize) > width) clauses.pop();
  const text = clauses.join("");
  // An instance type's size says more than the name of its service.
  const isTooWide = textWidth(text, fontSize) > width;
  const shortened = isTooWide ? text.replace(/(?<=^|× )(db|cache|kafka|mq|ml)\.|\.search$/, "") : text;
  return truncateToWidth(shortened, { size: fontSize }, width);
}
