import type { PatternTable } from "../../import/collections.ts";
import { matchRow } from "../../import/collections.ts";
import type { ReadInput } from "../../import/graph-reader.ts";
import type { SourceLocation } from "../../import/imported-graph.ts";
import { folderOf, joinPath } from "../../import/paths.ts";
import { type Chart, checkDepth } from "../chart/chart.ts";
import { removeQuotes } from "../chart/label.ts";
import { describeMissingFile, type SourceLine, splitLines } from "../chart/source-lines.ts";
import { withoutCreole } from "./statements.ts";

/** The first and last lines of the blocks that have no components. */
const ignoredBlocks: PatternTable<RegExp> = [
  [
    /^!(?:unquoted |final )*(?:procedure|function|definelong)\b(?!.*!?return)/i,
    /^!end ?(?:procedure|function|definelong)/i,
  ],
  [/^(?:skinparam|sprite)\b.*\{$/i, /^\}$/],
  [/^sprite\b.*<svg(?!.*<\/svg>)/, /<\/svg>/],
  [/^<style>(?!.*<\/style>)/, /<\/style>$/],
  [/^legend(?: (?:top|bottom|left|right|center))*$/i, /^end ?legend$/i],
  [/^(?:(?:left|right|center) )?(?:title|header|footer|caption)$/i, /^end ?(?:title|header|footer|caption)$/i],
  [/^(?:\/ ?)?(?:[hr]?note|ref over)\b(?! ?[-.<="])(?:[^:]|::)*$/i, /^end ?(?:[hr]?note|ref)\b/i],
];

/** Matches the files of the standard library and of icon sets, which only define macros. */
const libraryPath = /^<|:\/\/|\$|C4|^\w*(?:puml|icon|url|font|sprite)\w*\//i;
/** Matches the text in `note "Text" as N` and `note left of A : Text`. */
const oneLineNote = /(?<=^note ")[^"]*|(?<=(?<!:):)(?!:).*/i;
const maxLineLength = 4000;

/**
 * Returns a diagram's statements, with single spaces and without comments or styles. Inlines each included file
 * once and substitutes plain variables. Procedures aren't run.
 */
export function preprocess(
  chart: Chart,
  lines: readonly SourceLine[],
  findFile: ReadInput["findFile"],
): readonly SourceLine[] {
  const statements: SourceLine[] = [];
  const included = new Set(lines.slice(0, 1).map(({ at }) => at.file));
  const variables = new Map<string, string>();

  const include = (path: string, at: SourceLocation, depth: number): void => {
    const file = /^<|:\/\/|C4/.test(path) ? undefined : findFile(joinPath(folderOf(at.file), path));
    if (file === undefined && !libraryPath.test(path)) chart.warn(describeMissingFile(path), at);
    if (file === undefined || included.has(file.path)) return;
    included.add(file.path);
    checkDepth(depth, at);
    read(splitLines(file), depth + 1);
  };

  const read = (source: readonly SourceLine[], depth: number): void => {
    let blockEnd: RegExp | undefined;
    let noteLines: string[] | undefined;
    for (const { text, at } of withoutComments(source)) {
      if (blockEnd !== undefined) {
        if (blockEnd.test(text)) {
          chart.addNote(withoutCreole(noteLines?.join("\n") ?? ""));
          blockEnd = undefined;
        } else noteLines?.push(text);
        continue;
      }
      blockEnd = matchRow(ignoredBlocks, text);
      const isNote = /^[hr]?note /i.test(text);
      noteLines = isNote ? [] : undefined;
      if (isNote && blockEnd === undefined) chart.addNote(withoutCreole(oneLineNote.exec(text)?.[0] ?? ""));
      const [, path] = /^!include(?:url|_once|_many)? ([^!]+)/.exec(text) ?? [];
      const [, name, value = ""] =
        /^!(?:define (?=\w+ )|(?:global |local )?(?=\$?\w+ ?\??=))(\$?\w+) ?(?:\??=)?(.*)/.exec(text) ?? [];
      if (path !== undefined) include(removeQuotes(path), at, depth);
      else if (name !== undefined) variables.set(name, removeQuotes(value).slice(0, 200));
      // A note's first line is kept, because arrows can refer to its alias.
      else if ((blockEnd === undefined || /^note /i.test(text)) && !/^[!@]/.test(text)) {
        const expanded = text.replace(/\$?\w+\b(?! ?=)/g, (word) => variables.get(word) ?? word);
        statements.push({ text: expanded.slice(0, maxLineLength), at });
      }
    }
  };

  read(lines, 0);
  return statements;
}

/** Also joins a line that ends with a backslash to the next one. */
function* withoutComments(lines: readonly SourceLine[]): Generator<SourceLine, void, undefined> {
  let isInComment = false;
  let pending = "";
  for (const { text: line, at } of lines) {
    let code = "";
    if (line.startsWith("'") && !isInComment) continue;
    for (const segment of line.split(/((?:^| )\/'|'\/)/)) {
      if (segment.trim() === "/'") isInComment = true;
      else if (isInComment) isInComment = segment !== "'/";
      else code += segment;
    }
    const text = (pending + code).slice(0, maxLineLength).replace(/\s+/g, " ").trim();
    pending = text.endsWith("\\") ? text.slice(0, -1) : "";
    if (text !== "" && pending === "") yield { text, at };
  }
}
