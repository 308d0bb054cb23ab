import { fromBase64 } from "#src/core/util/base64.ts";
import { decodeFileText } from "./decode-file-text.ts";

const attribute = "data-plimsoll";

/**
 * Builds clipboard HTML for copied components. Other apps show the text syntax, and the component data is in an
 * attribute. Pasting finds that attribute with a regular expression, so untrusted HTML is never parsed.
 */
export function toClipboardHtml(nodeData: string, text: string): string {
  const escapedText = text.replace(/[&<>]/g, (char) => `&#${char.charCodeAt(0)};`);
  return `<pre ${attribute}="${new TextEncoder().encode(nodeData).toBase64()}">${escapedText}</pre>`;
}

/** Extracts the component data that `toClipboardHtml` embedded. Returns null if it's missing or corrupt. */
export function readClipboardHtml(html: string): string | null {
  const found = new RegExp(`\\b${attribute}="([A-Za-z0-9+/=]+)"`).exec(html)?.[1];
  const bytes = found === undefined ? null : fromBase64(found);
  return bytes && decodeFileText(bytes);
}
