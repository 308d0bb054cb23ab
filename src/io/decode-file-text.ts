import type { Problem } from "#src/core/design/document.ts";

/** Returns a file's text without its byte order mark, or null if it isn't UTF-8 text. */
export function decodeFileText(bytes: Uint8Array): string | null {
  // UTF-16 without a byte order mark can be valid UTF-8, in which half of the characters are null.
  if (bytes.includes(0)) return null;
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** The error for a file that `decodeFileText` rejects. */
export function describeUndecodable(subject = "The file"): Problem {
  const expected = "that encoding. Open the file in a text editor, and save it as UTF-8";
  return { code: "syntax", path: "$", message: `${subject} isn't UTF-8 text.`, expected };
}
