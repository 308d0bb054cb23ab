import type { SourceFile } from "../../import/graph-reader.ts";
import type { SourceLocation } from "../../import/imported-graph.ts";

/** A line without its indentation. */
export interface SourceLine {
  readonly text: string;
  readonly at: SourceLocation;
}

export function splitLines({ path, text }: SourceFile): readonly SourceLine[] {
  return text.split(/\r\n?|\n/).map((line, index) => ({ text: line.trim(), at: { file: path, line: index + 1 } }));
}

/** Returns the warning for an included file that the user didn't provide. A URL isn't shown: it can contain a token. */
export function describeMissingFile(path: string): string {
  return path.includes("://")
    ? "A file that's included by URL wasn't read. Download it and include it by its path."
    : `The included file “${path.slice(0, 100)}” is missing. Import it together with this file.`;
}
