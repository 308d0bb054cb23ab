import { readSync } from "node:fs";
import { InvalidInputError } from "./cli-errors.ts";

/** The file name that means standard input or output. */
export const STDIO_PATH = "-";

const CHUNK = 65_536;
const PAUSE_MS = 10;

export function readStandardInput(): Uint8Array {
  const chunks: Uint8Array[] = [];
  const pause = new Int32Array(new SharedArrayBuffer(4));
  for (;;) {
    const chunk = new Uint8Array(CHUNK);
    try {
      const length = readSync(0, chunk);
      if (length === 0) return Buffer.concat(chunks);
      chunks.push(chunk.subarray(0, length));
    } catch (error) {
      const code = error instanceof Error && "code" in error ? error.code : "";
      // On Windows, reading at the end of a pipe throws an EOF error.
      if (code === "EOF") return Buffer.concat(chunks);
      // EAGAIN means that the stream is non-blocking and has no data yet, so wait and retry.
      if (code !== "EAGAIN") throw error;
      Atomics.wait(pause, 0, 0, PAUSE_MS);
    }
  }
}

/** Escapes control characters as `\uXXXX` so that names in a file can't inject terminal escape sequences. */
export function escapeControlChars(text: string): string {
  return text.replace(/(?![\n\t])\p{Cc}/gu, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

export function print(text: string): void {
  // Write in chunks, because each copy of a large report takes 10 MB.
  for (let from = 0; from <= text.length; ) {
    const lineEnd = text.indexOf("\n", from + CHUNK);
    const to = lineEnd < 0 ? text.length : lineEnd;
    process.stdout.write(`${escapeControlChars(text.slice(from, to))}\n`);
    from = to + 1;
  }
}

export function printToStderr(text: string): void {
  process.stderr.write(`${escapeControlChars(text)}\n`);
}

/** Writes file content to standard output. On a terminal, escapes control characters and rejects binary content. */
export function writeStandardOutput(content: string | Uint8Array): void {
  if (!process.stdout.isTTY) process.stdout.write(content);
  else if (typeof content === "string") process.stdout.write(escapeControlChars(content));
  else throw new InvalidInputError(["-: $: can't write binary output to a terminal; expected a file or a pipe"]);
}
