import { readSync } from "node:fs";
import { clamp } from "#src/core/util/numbers.ts";
import { errorCodeOf } from "#src/core/util/result.ts";
import { InvalidInputError } from "./cli-errors.ts";

/** The file name that means standard input or output. */
export const STDIO_PATH = "-";

const CHUNK = 65_536;
const PAUSE_MS = 10;

/** Reads to the end, or stops as soon as it has more than `maxBytes`, because a pipe or a device may never end. */
export function readStream(fd: number, maxBytes: number): Uint8Array {
  const chunks: Uint8Array[] = [];
  const buffer = new Uint8Array(CHUNK);
  const pause = new Int32Array(new SharedArrayBuffer(4));
  for (let total = 0; total <= maxBytes;) {
    try {
      const length = readSync(fd, buffer);
      if (length === 0) break;
      chunks.push(buffer.slice(0, length));
      total += length;
    } catch (error) {
      const code = errorCodeOf(error);
      // On Windows, reading at the end of a pipe throws an EOF error.
      if (code === "EOF") break;
      // EAGAIN means that the stream is non-blocking and has no data yet, so wait and retry.
      if (code !== "EAGAIN") throw error;
      Atomics.wait(pause, 0, 0, PAUSE_MS);
    }
  }
  return Buffer.concat(chunks);
}

/** Control characters except tabs and line ends, and the Unicode controls that reorder the text after them. */
const controlChars = /(?!\r?\n|\t)[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu;

/** Escapes control characters as `\uXXXX` so that names in a file can't inject terminal escape sequences. */
export function escapeControlChars(text: string): string {
  return text.replace(controlChars, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

export type Print = typeof print;

export interface OutputFlags {
  readonly json?: boolean;
  readonly check?: boolean;
}

/** An indented array or object with nothing nested in it. JSON strings have no line breaks, so none can match. */
const flatCollection = /[[{]\n(?:[^\n]*[^[{\n]\n)+? *[\]}]/g;

/** Indents JSON, but keeps each innermost array or object on one line, like a row of a table. */
export function formatJson(value: unknown): string {
  const onOneLine = (text: string): string => text.replace(/,\n */g, ", ").replace(/\n */g, "");
  return JSON.stringify(value, null, 2).replace(flatCollection, onOneLine);
}

export function print(text: string): void {
  // Write in chunks, because each copy of a large report takes 10 MB.
  for (let from = 0; from <= text.length;) {
    const lineEnd = text.indexOf("\n", from + CHUNK);
    const to = lineEnd < 0 ? text.length : lineEnd;
    process.stdout.write(`${escapeControlChars(text.slice(from, to))}\n`);
    from = to + 1;
  }
}

export function printToStderr(text: string): void {
  process.stderr.write(`${escapeControlChars(text)}\n`);
}

/** Prepares file content for a terminal: escapes control characters, and rejects binary content. */
export function toTerminalText(file: string, content: string | Uint8Array): string {
  if (typeof content === "string") return escapeControlChars(content);
  throw new InvalidInputError([`${file}: $: can't write binary output to a terminal; expected a file or a pipe`]);
}

export function writeStandardOutput(content: string | Uint8Array): void {
  process.stdout.write(process.stdout.isTTY ? toTerminalText(STDIO_PATH, content) : content);
}

/** The column at which to wrap sentences. */
export const textWidth = (): number => clamp(process.stdout.columns || 80, 50, 100);
