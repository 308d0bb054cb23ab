import { decodeHTMLStrict } from "entities/decode";
import { addTo, definedFields } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { toFontSize } from "../drawing/drawn-style.ts";
import { toExactColor } from "../drawing/exact-color.ts";

export interface Font {
  readonly size: number;
  readonly color: string | undefined;
  readonly isBold: boolean;
  readonly isItalic: boolean;
  readonly isUnderlined: boolean;
  readonly isStruck: boolean;
  readonly family: string;
  /** A multiple of the size. */
  readonly lineHeight: number;
  readonly canWrap: boolean;
  readonly keepsSpaces?: boolean;
  /** The color that highlights the letters. */
  readonly background?: string | undefined;
  /** The alignment of the enclosing block. */
  readonly align?: string;
}

export interface LabelText {
  readonly text: string;
  readonly font: Font;
  /** True for the bullet or number of a list item. */
  readonly isMarker?: boolean;
}

type Properties = ReadonlyMap<string, string>;

export interface LabelElement {
  readonly tag: string;
  readonly font: Font;
  /** The attributes and the CSS declarations. */
  readonly properties: Properties;
  readonly children: (LabelElement | LabelText)[];
}

export interface LabelLine {
  readonly text: string;
  /** The font of each piece that has words, from left to right. */
  readonly fonts: readonly Font[];
  /** The number of empty lines above. */
  readonly gap: number;
  /** True for a table's row of headings, which is bold without being a paragraph. */
  readonly isHeader?: boolean;
}

export const defaultFont: Font = {
  size: 12,
  color: undefined,
  isBold: false,
  isItalic: false,
  isUnderlined: false,
  isStruck: false,
  family: "",
  lineHeight: 1.2,
  canWrap: false,
};

/** As multiples of the enclosing element's font size. */
const tagScales: ReadonlyMap<string, number> = new Map(
  Object.entries({ h1: 2, h2: 1.5, h3: 1.17, h5: 0.83, h6: 0.67, big: 1.2, small: 0.83, sub: 0.83, sup: 0.83 }),
);

/** In pixels, for `<font size="1">` to `<font size="7">`. */
const legacySizes = [10, 13, 16, 18, 24, 32, 48];

const sizeKeywords = ["x-small", "small", "medium", "large", "x-large", "xx-large", "xxx-large"];

const linkColor = "#0000ee";
/** Tags that are nested deeper are ignored. */
const maxDepth = 100;

export const isBlock = (tag: string): boolean =>
  /^(?:div|p|h[1-6r]|[uo]l|li|table|t[rdh]|pre|blockquote|center)$/.test(tag);

export interface Label {
  readonly lines: readonly LabelLine[];
  readonly root: LabelElement;
}

const toElement = (tag: string, font: Font, properties: Properties = new Map()): LabelElement => ({
  tag,
  font,
  properties,
  children: [],
});

export function readPlainLabel(label: string, font: Font): Label {
  const texts = label.split("\n");
  const children = texts.flatMap((text) => [{ text, font }, toElement("br", font)]);
  return { lines: texts.map((text) => ({ text, fonts: [font], gap: 0 })), root: { ...toElement("", font), children } };
}

/** Reads the lines and the structure of an HTML label, without creating any DOM element. */
export function readHtmlLabel(html: string, baseFont: Font): Label {
  const root = toElement("", baseFont);
  const open: LabelElement[] = [];
  const itemCounts = new Map<LabelElement, number>();
  const lines: { text: string; fonts: Font[]; gap: number; isHeader?: boolean }[] = [];
  let breaks = 0;
  let prefix = "";
  const tokens = html.matchAll(/<(\/?)([a-z]\w{0,20})\b([^<>]*)>|\n|[^<\n]+|</gi);
  for (const [token, slash, name, attributes = ""] of tokens) {
    const tag = token === "\n" ? "br" : (name?.toLowerCase() ?? "");
    const parent = open.at(-1) ?? root;
    const { font } = parent;
    if (tag !== "") {
      if (tag === "br") breaks += 1;
      else if (tag === "hr") breaks = 2;
      else if (/^(?:div|p|li|tr|h\d)$/.test(tag)) breaks ||= 1;
      if (!slash && tag === "li") prefix = parent.tag === "ol" ? `${addTo(itemCounts, parent, 1)}. ` : "• ";
      if (!slash && /^t[dh]$/.test(tag) && breaks === 0 && !lines.at(-1)?.text.endsWith(" ")) prefix = " ";
      if (slash && tag !== "br") closeElement(open, tag);
      else openElement(open, parent, tag, attributes);
    } else if (parent.tag !== "style" && parent.tag !== "script") {
      const words = decodeHTMLStrict(token.replaceAll("&nbsp;", " "));
      const isBlank = words.trim() === "";
      const isSkipped = isBlank && (breaks > 0 || lines.length === 0);
      if (!isSkipped && prefix.trim() !== "") parent.children.push(toMarker(prefix, open, font));
      parent.children.push({ text: words, font });
      if (isSkipped) continue;
      const line = (breaks === 0 && lines.at(-1)) || { text: "", fonts: [], gap: Math.max(0, breaks - 1) };
      if (line !== lines.at(-1)) lines.push(line);
      line.text += prefix + words;
      if (!isBlank) line.fonts.push(font);
      if (open.some((element) => element.tag === "th")) line.isHeader = true;
      breaks = 0;
      prefix = "";
    }
  }
  return { lines, root };
}

/** A marker has the font of its list item, not that of the first word. */
function toMarker(text: string, open: readonly LabelElement[], wordFont: Font): LabelText {
  return { text, font: open.findLast(({ tag }) => tag === "li")?.font ?? wordFont, isMarker: true };
}

function openElement(open: LabelElement[], parent: LabelElement, tag: string, attributes: string): void {
  const properties = parseProperties(attributes.slice(0, 2000));
  const element = toElement(tag, fontInside(tag, properties, parent.font), properties);
  parent.children.push(element);
  if (!/^(?:br|hr|img|col|wbr|meta)$/.test(tag) && open.length < maxDepth) open.push(element);
}

/** Also closes the elements in it that have no end tag. */
function closeElement(open: LabelElement[], tag: string): void {
  const index = open.findLastIndex((element) => element.tag === tag);
  if (index >= 0) open.length = index;
}

function parseProperties(attributes: string): Properties {
  const properties = new Map<string, string>();
  for (const [, name = "", quoted, other, bare] of attributes.matchAll(/\s([\w-]+)=(?:"([^"]*)"|'([^']*)'|(\S+))/g))
    properties.set(name.toLowerCase(), decodeHTMLStrict(quoted ?? other ?? bare ?? ""));
  for (const declaration of properties.get("style")?.split(";") ?? []) {
    const [name = "", value = ""] = declaration.split(":", 2).map((half) => half.trim());
    if (value !== "" && value !== "inherit") properties.set(name.toLowerCase(), value);
  }
  return properties;
}

export function backgroundOf(properties: Properties): string | undefined {
  const value = properties.get("background-color") ?? properties.get("background") ?? properties.get("bgcolor");
  // In "light-dark(transparent, #000)", only the dark theme has a color.
  const color = value?.includes("(transparent") ? undefined : toExactColor(value);
  return color === "none" ? undefined : color;
}

function sizeInside(tag: string, properties: Properties, outerSize: number): number {
  const size = properties.get("font-size");
  const index =
    tag === "font" && size === undefined ? Number(properties.get("size")) - 1 : sizeKeywords.indexOf(size ?? "");
  return toFontSize(toPixels(size, outerSize) || (legacySizes[index] ?? outerSize * (tagScales.get(tag) ?? 1)));
}

function lineHeightOf(value: string | undefined, size: number): number | undefined {
  if (value === "normal") return 1.15;
  const height = Number(value) * size || toPixels(value, size);
  return height === undefined ? undefined : clamp(height / size, 0, 10);
}

function fontInside(tag: string, properties: Properties, outer: Font): Font {
  const size = sizeInside(tag, properties, outer.size);
  const weight = properties.get("font-weight");
  const slant = properties.get("font-style");
  const whiteSpace = properties.get("white-space") ?? (tag === "pre" ? "pre" : undefined);
  const isLink = tag === "a" && properties.has("href");
  const decoration = properties.get("text-decoration") ?? properties.get("text-decoration-line");
  const ownAlign = properties.get("text-align") ?? (tag === "table" ? undefined : properties.get("align"));
  // Alignment has no effect on an inline element.
  const align = isBlock(tag) ? (ownAlign ?? (/^(?:th|center)$/.test(tag) ? "center" : undefined)) : undefined;
  const codeFamily = /^(?:pre|code|tt)$/.test(tag) ? "monospace" : undefined;
  return {
    ...outer,
    size,
    color: toExactColor(properties.get("color")) ?? (isLink ? linkColor : outer.color),
    isBold: weight ? /bold|[6-9]00/.test(weight) : outer.isBold || /^(?:b|strong|th|h\d)$/.test(tag),
    isItalic: slant ? slant !== "normal" : outer.isItalic || /^(?:i|em)$/.test(tag),
    isUnderlined: outer.isUnderlined || (decoration?.includes("underline") ?? (tag === "u" || isLink)),
    isStruck: outer.isStruck || (decoration?.includes("line-through") ?? /^(?:s|strike|del)$/.test(tag)),
    family: properties.get("font-family") ?? properties.get("face") ?? codeFamily ?? outer.family,
    lineHeight: lineHeightOf(properties.get("line-height"), size) ?? outer.lineHeight,
    background: isBlock(tag) ? undefined : (backgroundOf(properties) ?? outer.background),
    ...(whiteSpace && { canWrap: !/^(?:pre|nowrap)$/.test(whiteSpace), keepsSpaces: whiteSpace.startsWith("pre") }),
    ...definedFields({ align }),
  };
}

/** @param whole the length that an em or 100% stands for */
export function toPixels(length: string | undefined, whole: number): number | undefined {
  const [, number, unit = "px"] = /^(\d{1,5}(?:\.\d+)?)(px|pt|em|%)?(?![\w.])/.exec(length ?? "") ?? [];
  const scales: Record<string, number> = { px: 1, pt: 4 / 3, em: whole, "%": whole / 100 };
  return number === undefined ? undefined : Number(number) * (scales[unit] ?? 1);
}

const isDecorated = (font: Font | undefined): boolean =>
  Boolean(font?.isItalic || font?.isUnderlined || font?.isStruck);

const isSameFont = (first: Font | undefined, second: Font | undefined): boolean =>
  first?.size === second?.size && first?.isBold === second?.isBold && first?.color === second?.color;

/**
 * Joins lines into paragraphs. A line that has another font than the one before starts one, because that's how people
 * set a description off from a name.
 */
export function toParagraphs(lines: readonly LabelLine[]): string {
  const pieces = lines.map(({ text, gap, fonts: [font] }, index) => {
    const before = lines[index - 1]?.fonts[0];
    const isAlike = isSameFont(font, before) && isDecorated(font) === isDecorated(before);
    const isContinued = gap === 0 && (isAlike || lines[index - 1]?.isHeader === true);
    return (isContinued ? "\n" : "\n\n") + text;
  });
  return pieces.join("").trim();
}

export const htmlToText = (html: string): string => toParagraphs(readHtmlLabel(html, defaultFont).lines);
