import type { Cursor } from "./cursor.ts";

/** Maps each opening quote to its closing quote. Includes the smart quotes that autocorrect inserts. */
const closingQuotes: Readonly<Record<string, string>> = { '"': '"', "“": "”", "„": "“" };

/** Represents a line break in quoted text and notes, which must fit on one line. */
const lineBreakMarker = "⏎";

/**
 * Consumes quoted text at the cursor, or returns null if there's none. A doubled quote is a literal quote. An unclosed
 * quote runs to the end of the line.
 */
export function takeQuoted(cursor: Cursor): string | null {
  const { text } = cursor;
  const close = closingQuotes[text.charAt(cursor.offset)];
  if (close === undefined) return null;
  const end = cursor.endOfLine();
  let content = "";
  let from = cursor.offset + 1;
  while (true) {
    const closeIndex = cursor.next(close, from);
    if (closeIndex >= end) {
      cursor.offset = end;
      return decodeLineBreaks(content + text.slice(from, end));
    }
    content += text.slice(from, closeIndex);
    if (text.charAt(closeIndex + 1) !== close) {
      cursor.offset = closeIndex + 1;
      return decodeLineBreaks(content);
    }
    content += close;
    from = closeIndex + 2;
  }
}

/** Quotes text. The inverse of `takeQuoted`. */
export function quoteText(content: string): string {
  return `"${encodeLineBreaks(content).replaceAll('"', '""')}"`;
}

export function decodeLineBreaks(content: string): string {
  return content.replaceAll(lineBreakMarker, "\n");
}

export function encodeLineBreaks(content: string): string {
  return content.replace(/\r\n|[\n\r]/g, lineBreakMarker);
}
