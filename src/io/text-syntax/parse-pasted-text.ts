import { recognizeName } from "#src/core/inference/names/recognize-name.ts";
import { readMermaid } from "../formats/mermaid/read.ts";
import { parseTextSyntax } from "./parse-text-syntax.ts";
import type { ParsedText } from "./parsed-text.ts";

/** A line with more words than this is treated as a sentence, not a name. */
const maxWordsInName = 5;

/** Matches a text syntax arrow with a head. "--all" and "a - b" don't match. */
const arrow = /[-–—=~.]>|<-|[→⇢⇒⋯↔←]/;

/**
 * Parses pasted text as a diagram if it's a Mermaid chart, if at least half its lines have an arrow, or if each line
 * names a component. Otherwise, returns null.
 */
export function parsePastedText(text: string): ParsedText | null {
  const chart = readMermaid(text);
  if (chart !== null) return chart.nodes.length === 0 ? null : chart;
  const lines = text.split(/\r\n|[\n\r]/).filter((line) => line.trim() !== "");
  // Don't count "#" note lines, unless an arrow comes before the "#".
  const countedLines = lines.filter((line) => {
    const note = line.search(/^\s*#|\s#\s/);
    return note === -1 || arrow.test(line.slice(0, note));
  });
  const withArrows = countedLines.filter((line) => arrow.test(line)).length;
  const isDiagram = withArrows > 0 && withArrows * 2 >= countedLines.length;
  return isDiagram || isList(lines) ? parseTextSyntax(text) : null;
}

function isList(lines: readonly string[]): boolean {
  return lines.length > 1 && lines.every(isComponentName);
}

function isComponentName(line: string): boolean {
  if (line.length > 80) return false;
  const { nodes, arrows, notes, warnings } = parseTextSyntax(line);
  const [component, ...others] = nodes;
  const isName =
    component !== undefined &&
    !component.isGroup &&
    others.length + arrows.length + notes.length + warnings.length === 0;
  return isName && component.name.split(" ").length <= maxWordsInName && recognizeName(component.name).kind !== null;
}
