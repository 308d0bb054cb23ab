import { cleanInput } from "#src/io/clean-input.ts";
import { decodeFileText } from "#src/io/decode-file-text.ts";

/** Returns a file's text with "\n" line endings. Throws if it isn't UTF-8 text. */
export function decodeLines(bytes: Buffer, subject = "The file"): string {
  const text = decodeFileText(bytes);
  if (text === null) throw new Error(`${subject} isn't UTF-8 text. Save it as UTF-8.`);
  return cleanInput(text).replace(/\r\n?/g, "\n");
}

/** Encodes text with the byte order mark, line endings, and final newline of a UTF-8 file. */
export function encodeLike(original: Buffer, text: string): Buffer {
  const old = original.toString();
  const mark = old.startsWith("\ufeff") ? "\ufeff" : "";
  const [newline = "\n"] = /\r\n?|\n/.exec(old) ?? [];
  const ending = /[^\r\n\ufeff]$/.test(old) ? "" : "\n";
  return Buffer.from(mark + text.replace(/\n?$/, ending).replaceAll("\n", newline));
}
