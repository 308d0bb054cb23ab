import { cleanInput } from "#src/io/clean-input.ts";
import { decodeFileText } from "#src/io/decode-file-text.ts";

const encoders: readonly ((text: string) => Buffer)[] = [
  (text) => Buffer.from(text),
  (text) => Buffer.from(text, "utf16le"),
  (text) => Buffer.from(text, "utf16le").swap16(),
  (text) => Buffer.from(text, "latin1"),
];

/** Returns a file's text with "\n" line endings. Throws if it isn't text. */
export const decodeLines = (bytes: Buffer): string => cleanInput(decode(bytes)).replace(/\r\n?/g, "\n");

function decode(bytes: Buffer): string {
  const decoded = decodeFileText(bytes);
  if (!decoded.ok) throw new Error(`The file ${decoded.problem.message}`);
  return decoded.value.text;
}

/** Encodes text with the original's encoding, byte order mark, line endings, and final newline, or else throws. */
export function encodeLike(original: Buffer, text: string): Buffer {
  const old = decode(original);
  const [newline = "\n"] = /\r\n?|\n/.exec(old) ?? [];
  const styled = text.replace(/\n?$/, /[^\r\n]$/.test(old) ? "" : "\n").replaceAll("\n", newline);
  for (const encode of encoders) {
    const mark = ["", "\ufeff"].find((each) => original.equals(encode(each + old)));
    if (mark === undefined) continue;
    const bytes = encode(mark + styled);
    const decoded = decodeFileText(bytes);
    if (decoded.ok && decoded.value.text === styled) return bytes;
  }
  throw new Error("Plimsoll can't write this text in the file's encoding. Save the file as UTF-8.");
}
