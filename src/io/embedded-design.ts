import { fromBase64 } from "#src/core/util/base64.ts";
import { decodeFileText } from "./decode-file-text.ts";

/**
 * An exported SVG stores the design file as base64 in `<metadata>`, which viewers and screen readers ignore. A PNG uses
 * an iTXt chunk instead. Import never inserts the SVG into the DOM.
 */
const openingTags = '<metadata><plimsoll xmlns="https://plimsoll.example/design" encoding="base64">';
const closingTags = "</plimsoll></metadata>";

/** Marks an exported image, in an SVG attribute or in a PNG's "Software" text. */
export const generator = "Plimsoll";

/** The number of bytes at the start of an image that have the mark. */
export const generatorBytes = 200;

export function isExportedImage(start: Uint8Array): boolean {
  const text = new TextDecoder().decode(start);
  return text.includes(`data-generator="${generator}"`) || text.includes(`tEXtSoftware\0${generator}`);
}

/** Completes "Expected …" or "Ask for …", for an image or a report that has no design. */
export const editableFiles =
  'the design file, or an export with "Include editable design" turned on in Share (--embed-design on the command line)';

/** Embeds the design file in an SVG, directly after its title element. */
export function embedInSvg(svg: string, designFile: string): string {
  const titleEnd = svg.indexOf("</title>");
  if (titleEnd < 0) throw new Error("The SVG has no title element");
  const at = titleEnd + "</title>".length;
  return `${svg.slice(0, at)}\n${openingTags}${new TextEncoder().encode(designFile).toBase64()}${closingTags}${svg.slice(at)}`;
}

/** Extracts the design file from an SVG. Returns null if it's missing or corrupt. */
export function readFromSvg(svg: string): string | null {
  const start = svg.indexOf(openingTags);
  if (start < 0) return null;
  const end = svg.indexOf(closingTags, start);
  if (end < 0) return null;
  const bytes = fromBase64(svg.slice(start + openingTags.length, end));
  return bytes && decodeFileText(bytes);
}
