import { textWidth } from "#src/core/design/geometry/text-width.ts";
import {
  breakPolicies,
  type FontSpec,
  truncateMiddle,
  wrapByChar,
  wrapParagraph,
} from "#src/core/design/geometry/wrap-text.ts";

export interface NodeNameLayout {
  /** One or two lines of text. A second line replaces the caption. */
  readonly lines: readonly string[];
  /** The index of the line that also shows the utilization. */
  readonly metricLine: 0 | 1;
}

/** The font of a two-line name and the available width of each line, in canvas units. */
export interface NameArea {
  readonly font: FontSpec;
  readonly widthOf: (line: number) => number;
}

const weight = 600;
export const nodeNameFont = { size: 14, weight } as const;
/** The width of a 194-unit node minus its padding and icon. */
const lineWidth = 136;
const gap = 8;
/** Reserving space for this text keeps the name from shifting as utilization changes below 100%. */
const placeholderMetric = "99%";

const fixedArea = (fontSize: number, width: number): NameArea => ({
  font: { size: fontSize, weight },
  widthOf: () => width,
});

/** The text area for the name in each layout of a 194-unit node. */
export const nameAreas = {
  besideIcon: fixedArea(17, 131),
  alone: fixedArea(22, 170),
  aloneLarge: fixedArea(25, 184),
  sketched: fixedArea(18, 134),
} as const;

/**
 * Wraps a name into one or two lines next to a metric (null if not computed yet), preferring word boundaries. Up to 24
 * average-width characters fit. Longer names are truncated in the middle to keep different endings visible.
 */
export function layoutNodeName(name: string, metricText: string | null): NodeNameLayout {
  const width = textWidth(name, nodeNameFont.size, weight);
  // Prefer moving the metric to the second line over wrapping the name, which would hide the caption.
  const isOneLine = width > areaNextToMetric(metricText, 0).widthOf(0) && width <= lineWidth;
  for (const strategy of wrapStrategies) {
    for (const metricLine of isOneLine ? ([1, 0] as const) : ([0, 1] as const)) {
      const lines = wrapWith(name, areaNextToMetric(metricText, metricLine), strategy);
      if (lines !== null) return { lines, metricLine };
    }
  }
  const { font, widthOf } = areaNextToMetric(metricText, 0);
  const wrap = (text: string) => wrapParagraph(text, font, widthOf);
  return { lines: wrap(truncateMiddle(name, (text) => wrap(text).length <= 2)), metricLine: 0 };
}

export const plainNameFontSize = nameAreas.sketched.font.size;

/** Wraps the name of a node that shows no metrics into one or two lines. */
export const wrapPlainName = (name: string): readonly string[] => wrapName(name, nameAreas.sketched);

/** Wraps a name into one or two lines, truncating the middle if it's too long. */
export function wrapName(name: string, area: NameArea): readonly string[] {
  const fits = (text: string) => tryWrapName(text, area);
  return fits(name) ?? fits(truncateMiddle(name, (text) => fits(text) !== null)) ?? [name];
}

/** Wraps a name into one or two lines without truncating it. Returns null if it doesn't fit. */
export function tryWrapName(name: string, area: NameArea): readonly string[] | null {
  for (const strategy of wrapStrategies) {
    const lines = wrapWith(name, area, strategy);
    if (lines !== null) return lines;
  }
  return null;
}

/** Names up to this length are never truncated, even if a word must be split. */
const maxUntruncatedChars = 24;

type WrapStrategy = (name: string, type: FontSpec, widthOf: NameArea["widthOf"]) => readonly string[];

/** Wrapping strategies in order of preference: at spaces, after punctuation, then between any two characters. */
const wrapStrategies: readonly WrapStrategy[] = [
  (...name) => wrapParagraph(...name, breakPolicies.atBlanks),
  (...name) => wrapParagraph(...name, breakPolicies.atSigns),
  (...name) => wrapParagraph(...name, breakPolicies.anywhere),
  (name, ...args) =>
    /\s/.test(name) && name.length > maxUntruncatedChars ? wrapParagraph(name, ...args) : wrapByChar(name, ...args),
];

function wrapWith(name: string, { font, widthOf }: NameArea, strategy: WrapStrategy): readonly string[] | null {
  const lines = strategy(name, font, widthOf);
  const fits = lines.every((line, index) => textWidth(line, font.size, font.weight) <= widthOf(index));
  return lines.length <= 2 && fits ? lines : null;
}

/** Returns the text area that's left next to the icon and a metric on the given line. */
export function areaNextToMetric(metricText: string | null, metricLine: 0 | 1): NameArea {
  const widthOf = (text: string) => textWidth(text, nodeNameFont.size, weight);
  const reservedWidth = metricText === "" ? 0 : Math.max(widthOf(metricText ?? ""), widthOf(placeholderMetric)) + gap;
  return { font: nodeNameFont, widthOf: (line) => lineWidth - (line === metricLine ? reservedWidth : 0) };
}
