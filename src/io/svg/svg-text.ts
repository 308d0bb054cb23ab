import type { Box } from "#src/core/design/geometry/box.ts";
import { centerOf } from "#src/core/design/geometry/box.ts";
import { isRightToLeft } from "#src/core/design/geometry/wrap-text.ts";

/** Escapes text for XML content or an attribute value. Drops characters that XML forbids. */
export function escapeXml(text: string): string {
  return text.replace(
    /[&<>"']|[^\t\n\r -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu,
    (char) => escapes.get(char) ?? "",
  );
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

/** Renders one line of text with its baseline at `y`. Returns an empty string for blank text. */
export function svgText(x: number, y: number, content: string, style: TextStyle): string {
  if (content.trim() === "") return "";
  const { size, ink, isStrong = false, align = "left" } = style;
  const isRtl = style.isRightToLeft ?? isRightToLeft(content);
  const startSide = isRtl ? "right" : "left";
  const anchor = align === "middle" ? align : align === startSide ? "start" : "end";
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
export function svgRect(box: Box, radius: number, paint: string): string {
  return `<rect ${boxAttributes(box)} rx="${num(radius)}" ${paint}/>`;
}

export function boxAttributes({ x, y, width, height }: Box): string {
  return `x="${num(x)}" y="${num(y)}" width="${num(width)}" height="${num(height)}"`;
}

/** Draws a box with round ends, and text at its center. */
export function svgPill(box: Box, paint: string, text: string, style: TextStyle): string {
  const { x, y } = centerOf(box);
  return (
    svgRect(box, box.height / 2, paint) + svgText(x, baselineAt(y, style.size), text, { ...style, align: "middle" })
  );
}

/** Formats a number for an SVG attribute, with at most two decimals. Canvas coordinates never produce an exponent. */
export function num(value: number): string {
  const rounded = Math.round(value * 100) / 100;
  return String(rounded === 0 ? 0 : rounded);
}
