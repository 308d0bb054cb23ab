import { recognizeName } from "#src/analysis/inference/names/recognize-name.ts";
import { startsAsJson } from "#src/core/design/file/starts-as-json.ts";
import { designHeader, parseDeclarations } from "./declarations/parse-declarations.ts";
import { typeInParentheses } from "./name-qualifiers.ts";
import { arrow, fence, isSentence, listsEntities, maxWordsInName } from "./parse-pasted-text.ts";
import { parseStatements } from "./parse-statements.ts";
import type { ParsedNode } from "./parsed-text.ts";
import { withoutProposalBlocks } from "./proposals/find-blocks.ts";
import { beforeComment } from "./tokens.ts";

const sampleLength = 50_000;
const sampleLines = 200;
const sampleLineLength = 5_000;

/** Matches JSON, markup, and Graphviz, all of which can have an arrow on most lines. */
const otherLanguage = /^\s*(?:\{|\[\s*[{"]|<[?!])|<\/\w+>\s*$|(?:^|\n)[ \t]*(?:strict )?digraph\b[^\n{]{0,99}\s{0,9}\{/;
/** Matches the punctuation of source code, as in "$row->id" and "next->value = 1". */
const code = /[=$\\]|\w\(|::/;

/**
 * Returns true if the text is in the text syntax. Any text parses, so this requires at least as many statements as lines
 * that a sketch wouldn't have. Rule out the other formats first.
 */
export function isSketch(text: string): boolean {
  const sample = withoutProposalBlocks(text.slice(0, sampleLength));
  if (designHeader.test(sample)) return true;
  if (startsAsJson(text) || otherLanguage.test(sample)) return false;
  const lines = contentLines(sample)
    .slice(0, sampleLines)
    .map((line) => line.slice(0, sampleLineLength));
  const { nodes } = parseStatements(lines.filter((line) => arrow.test(line)).join("\n"));
  const connected = new Set(nodes.map(({ name }) => name.toLowerCase()));
  const types = lines.map((line) => classifyLine(line, connected));
  const count = (wanted: LineType): number => types.filter((type) => type === wanted).length;
  return count("statement") >= Math.max(1, count("other"));
}

/** Returns true if a component has a request rate, which no other diagram language can express. */
export function hasRate(text: string): boolean {
  return parseStatements(text.slice(0, sampleLength)).nodes.some(({ rates }) => rates !== undefined);
}

export function hasJourneyBlock(text: string): boolean {
  return parseStatements(text.slice(0, sampleLength)).journeys !== undefined;
}

export function isProse(text: string): boolean {
  const lines = contentLines(text.slice(0, sampleLength));
  return lines.length > 0 && lines.every((line) => isSentence(line) && classifyLine(line) === "other");
}

/** Blanks the code fences and sentences around a sketch, which keeps the line numbers. */
export function withoutProse(text: string): { readonly text: string; readonly proseLines: readonly number[] } {
  const proseLines: number[] = [];
  const undeclared = parseDeclarations(withoutProposalBlocks(text)).rest.split("\n");
  const lines = text.split("\n").map((line, index) => {
    if (undeclared[index] !== line) return line;
    if (!isProse(line)) return fence.test(line) ? "" : line;
    proseLines.push(index + 1);
    return "";
  });
  return { text: lines.join("\n"), proseLines };
}

function contentLines(text: string): readonly string[] {
  return text.split("\n").filter((line) => beforeComment(line).trim() !== "" && !fence.test(line));
}

/** A neutral line, such as "redis" or "}", fits in a sketch but is also common in other files. */
type LineType = "statement" | "neutral" | "other";

/** @param connected the lowercase names on the lines that have an arrow */
function classifyLine(line: string, connected?: ReadonlySet<string>): LineType {
  const { nodes, arrows, notes, journeys } = parseStatements(line);
  if (journeys !== undefined) return "statement";
  if (listsEntities(line)) return "neutral";
  const components = nodes.filter(({ isGroup }) => !isGroup);
  if (!components.every(isPlausible)) return "other";
  if (arrows.length > 0 && components.length > 0 && arrow.test(line)) return "statement";
  if (components.some(isDeclared)) return "statement";
  // Prose has the same verbs, so a line without an arrow must name known components.
  const known = components.filter(
    ({ name }) => connected?.has(name.toLowerCase()) || recognizeName(name).kind !== null,
  );
  if (known.length < components.length) return notes.length + known.length > 0 ? "neutral" : "other";
  return arrows.length > 0 && known.length > 1 ? "statement" : "neutral";
}

function isPlausible(node: ParsedNode): boolean {
  const { name, isQuoted } = node;
  return isQuoted || hasType(node) || (name.split(" ").length <= maxWordsInName && !code.test(name));
}

function isDeclared(node: ParsedNode): boolean {
  return node.rates !== undefined || hasType(node);
}

/** A function call such as "connect(db)" has no space before its parenthesis. */
function hasType({ name, at, typeText }: ParsedNode): boolean {
  return typeText !== undefined && typeText.at.from > at.to + 1 && typeInParentheses(name, typeText.text) !== null;
}
