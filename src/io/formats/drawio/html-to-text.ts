import { definedFields } from "#src/core/util/collections.ts";
import { decodeEntities } from "../../import/decode-entities.ts";
import { toExactColor } from "../drawing/exact-color.ts";

export interface Font {
  readonly size: number;
  readonly color: string | undefined;
  readonly isBold: boolean;
  /** True for italic, underlined, or struck-through text. */
  readonly isDecorated: boolean;
  readonly family: string;
  /** Set if the HTML overrides the label's alignment. */
  readonly align?: string;
}

export interface LabelLine {
  readonly text: string;
  /** The font of each piece that has words, from left to right. */
  readonly fonts: readonly Font[];
  /** The number of empty lines above. */
  readonly gap: number;
}

const defaultFont: Font = { size: 12, color: undefined, isBold: false, isDecorated: false, family: "" };

/** As multiples of the enclosing element's font size. */
const tagScales: ReadonlyMap<string, number> = new Map(
  Object.entries({ h1: 2, h2: 1.5, h3: 1.17, h5: 0.83, h6: 0.67, big: 1.2, small: 0.83, sub: 0.83, sup: 0.83 }),
);

/** In pixels, for `<font size="1">` to `<font size="7">`. */
const legacySizes = [10, 13, 16, 18, 24, 32, 48];

interface OpenTag {
  readonly tag: string;
  readonly font: Font;
  /** The number of list items so far. */
  items: number;
}

/** Splits an HTML label into the lines that a browser would show, without creating any element. */
export function readHtmlLines(html: string, baseFont: Font): LabelLine[] {
  const open: OpenTag[] = [];
  const lines: { text: string; fonts: Font[]; gap: number }[] = [];
  let breaks = 0;
  let prefix = "";
  const tokens = html.matchAll(/<(\/?)([a-z]\w{0,20})\b([^<>]*)>|\n|[^<\n]+|</gi);
  for (const [token, slash, name, attributes = ""] of tokens) {
    const tag = name?.toLowerCase() ?? "";
    const parent = open.at(-1);
    const font = parent?.font ?? baseFont;
    if (token === "\n" || tag === "br") breaks += 1;
    else if (tag === "hr") breaks = 2;
    else if (tag !== "") {
      if (/^(?:div|p|li|tr|h\d)$/.test(tag)) breaks ||= 1;
      if (slash === "" && tag === "li") prefix = nextBullet(parent);
      if (slash === "" && /^t[dh]$/.test(tag) && breaks === 0 && !lines.at(-1)?.text.endsWith(" ")) prefix = " ";
      if (slash === "" && tag !== "img") open.push({ tag, font: fontInside(tag, attributes, font), items: 0 });
      else if (tag === parent?.tag) open.pop();
    } else if (parent?.tag !== "style" && parent?.tag !== "script") {
      const words = decodeEntities(token);
      const isBlank = words.trim() === "";
      if (isBlank && (breaks > 0 || lines.length === 0)) continue;
      const line = (breaks === 0 && lines.at(-1)) || { text: "", fonts: [], gap: Math.max(0, breaks - 1) };
      if (line !== lines.at(-1)) lines.push(line);
      line.text += prefix + words;
      if (!isBlank) line.fonts.push(font);
      breaks = 0;
      prefix = "";
    }
  }
  return lines;
}

function nextBullet(list: OpenTag | undefined): string {
  if (list?.tag !== "ol") return "• ";
  list.items += 1;
  return `${list.items}. `;
}

function fontInside(tag: string, attributes: string, outer: Font): Font {
  const text = decodeEntities(attributes.slice(0, 2000));
  const css = (name: string) => new RegExp(`[\\s;"']${name}: ?([^;"]+)`).exec(text)?.[1]?.trim();
  const attribute = (name: string) => new RegExp(`\\s${name}="([^"]*)"`).exec(text)?.[1];
  const legacySize = tag === "font" ? legacySizes[Number(attribute("size")) - 1] : undefined;
  const weight = css("font-weight");
  const isDecorated = /^(?:i|em|u|s|strike)$/.test(tag) || /italic|underline|line-through/.test(text);
  // Alignment has no effect on an inline element.
  const align = /^(?:div|p|h\d|li|td)$/.test(tag) ? (css("text-align") ?? attribute("align")) : undefined;
  return {
    ...outer,
    size: toPixels(css("font-size"), outer.size) ?? legacySize ?? outer.size * (tagScales.get(tag) ?? 1),
    color: toExactColor(css("color") ?? attribute("color")) ?? outer.color,
    isBold: weight ? /bold|[6-9]00/.test(weight) : outer.isBold || /^(?:b|strong|th|h\d)$/.test(tag),
    isDecorated: outer.isDecorated || isDecorated,
    family: css("font-family") ?? attribute("face") ?? outer.family,
    ...definedFields({ align }),
  };
}

function toPixels(length: string | undefined, outerSize: number): number | undefined {
  const [, number, unit = ""] = /^(\d+(?:\.\d+)?)(px|pt|em|%)/.exec(length ?? "") ?? [];
  const scales: Record<string, number> = { px: 1, pt: 4 / 3, em: outerSize, "%": outerSize / 100 };
  return Number(number) * (scales[unit] ?? 0) || undefined;
}

export const isSameFont = (first: Font | undefined, second: Font | undefined): boolean =>
  first?.size === second?.size && first?.isBold === second?.isBold && first?.color === second?.color;

/**
 * Joins lines into paragraphs. A line that has another font than the one before starts one, because that's how people
 * set a description off from a name.
 */
export function toParagraphs(lines: readonly LabelLine[]): string {
  const pieces = lines.map(({ text, gap, fonts: [font] }, index) => {
    const before = lines[index - 1]?.fonts[0];
    const isContinued = gap === 0 && isSameFont(font, before) && font?.isDecorated === before?.isDecorated;
    return (isContinued ? "\n" : "\n\n") + text;
  });
  return pieces.join("").trim();
}

export const htmlToText = (html: string): string => toParagraphs(readHtmlLines(html, defaultFont));
