import type { Problem } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { type DesignReadResult, readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { limits } from "#src/core/design/limits.ts";
import { fail } from "#src/core/util/result.ts";
import { decodeFileText } from "./decode-file-text.ts";
import type { FormatReader } from "./formats/format-reader.ts";
import { readerEntries } from "./formats/formats.ts";

const readersByPath = import.meta.glob<FormatReader>("./formats/*/reader.ts", { eager: true, import: "reader" });

const readers: readonly FormatReader[] = readerEntries.map(({ folder }) => {
  const reader = readersByPath[`./formats/${folder}/reader.ts`];
  if (reader === undefined) throw new Error(`The format "${folder}" has no reader. Add reader.ts to its folder.`);
  return reader;
});

const maxFileBytes = 50_000_000;
/** Input shorter than this can't exceed the length limit when saved, because saving expands a design by at most 40×. */
const alwaysSafeLength = limits.textLength / 40;

/**
 * Opens a design file, an image with an embedded design, a text syntax file, or another tool's diagram. The format is
 * detected from the content, except for text syntax, which is detected by file name because any text could match it.
 */
export function openFile(name: string, bytes: Uint8Array, kinds: KindDirectory): DesignReadResult {
  if (bytes.length > maxFileBytes) {
    return reject("too-large", `"${name}" is too large (${bytes.length} bytes).`, "a file of at most 50 MB");
  }
  for (const reader of readers) {
    const read = reader.readBytes?.(name, bytes, kinds);
    if (read) return read;
  }
  const decoded = decodeFileText(bytes);
  if (!decoded.ok) return reject("syntax", `"${name}" ${decoded.problem.message}`, decoded.problem.expected);
  const { text, note } = decoded.value;
  const read = readText(name, text, kinds);
  if (read.ok && text.length > alwaysSafeLength && printDesignFile(read.value).length > limits.textLength) {
    return reject("too-large", `"${name}" would be too large to reopen after saving.`, "a smaller design");
  }
  return read.ok && note !== null ? { ...read, notes: [{ path: "$", message: note }, ...(read.notes ?? [])] } : read;
}

function readText(name: string, text: string, kinds: KindDirectory): DesignReadResult {
  for (const reader of readers) {
    const read = reader.readText?.(name, text, kinds);
    if (read) return read;
  }
  return readDesignFile(text, kinds);
}

function reject(code: Problem["code"], message: string, expected: string): DesignReadResult {
  return fail([{ code, path: "$", message, expected }]);
}
