import type { Box } from "#src/core/design/geometry/box.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";

/** Escapes text for XML content or an attribute value. Drops characters that XML forbids. */
export function escapeXml(text: string): string {
  let safe = "";
  for (const character of text) {
    const code = character.codePointAt(0) ?? 0;
    const allowed =
      code === 9 ||
      code === 10 ||
      code === 13 ||
      (code >= 32 && code < 0xd800) ||
      (code > 0xdfff && code < 0xfffe) ||
      code > 0xffff;
    if (!allowed) continue;
    safe += escapes.get(character) ?? character;
  }
  return safe;
}

const escapes: ReadonlyMap<string, string> = new Map([
  ["&", "&amp;"],
  ["<", "&lt;"],
  [">", "&gt;"],
  ['"', "&quot;"],
  ["'", "&apos;"],
]);

export interface TextStyle {
  readonly size: number;
  readonly ink: string;
  readonly isStrong?: boolean;
  /** The horizontal alignment relative to `x`. */
  readonly align?: "left" | "middle" | "right";
  /** Detected from the text by default. */
  readonly isRightToLeft?: boolean;
}

const anchors = {
  leftToRight: { left: "start", middle: "middle", right: "end" },
  rightToLeft: { left: "end", middle: "middle", right: "start" },
} as const;

/** Renders one line of text with its baseline at `y`. Returns an empty string for blank text. */
export function svgText(x: number, y: number, content: string, style: TextStyle): string {
  if (content.trim() === "") return "";
  const { size, ink, isStrong = false, align = "left" } = style;
  const isRtl = style.isRightToLeft ?? isRightToLeft(content);
  const anchor = anchors[isRtl ? "rightToLeft" : "leftToRight"][align];
  return [
    `<text x="${num(x)}" y="${num(y)}" font-size="${num(size)}"`,
    isStrong ? ' font-weight="600"' : "",
    anchor === "start" ? "" : ` text-anchor="${anchor}"`,
    isRtl ? ' direction="rtl"' : "",
    ` fill="${ink}">${escapeXml(content)}</text>`,
  ].join("");
}

/** Returns the baseline of a line of Inter whose vertical center is at `y`. */
export function baselineAt(y: number, fontSize: number): number {
  return y + 0.364 * fontSize;
}

/** `paint` is the rectangle's fill and stroke attributes. */
export function svgRect({ x, y, width, height }: Box, radius: number, paint: string): string {
  return `<rect x="${num(x)}" y="${num(y)}" width="${num(width)}" height="${num(height)}" rx="${num(radius)}" ${paint}/>`;
}

/** Formats a number for an SVG attribute, with at most two decimals. Canvas coordinates never produce an exponent. */
export function num(value: number): string {
  const rounded = Math.round(value * 100) / 100;
  return String(rounded === 0 ? 0 : rounded);
}
