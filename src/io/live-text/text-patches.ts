import type { TextRange } from "../text-syntax/parsed-text.ts";

export interface Patch extends TextRange {
  readonly text: string;
}

/** Marks where a patch removed something, so that the punctuation around it can go too. It's a Unicode noncharacter. */
export const gap = "\ufdd0";

export const sliceOf = (text: string, { from, to }: TextRange): string => text.slice(from, to);
export const insert = (offset: number, text: string): Patch => ({ from: offset, to: offset, text });
export const remove = (range: TextRange): Patch => ({ ...range, text: gap });
export const contains = ({ from, to }: TextRange, offset: number): boolean => from <= offset && offset <= to;

export function lineAt(text: string, offset: number): TextRange {
  const end = text.indexOf("\n", offset);
  return { from: offset === 0 ? 0 : text.lastIndexOf("\n", offset - 1) + 1, to: end < 0 ? text.length : end };
}

export function indentAt(text: string, offset: number): string {
  return sliceOf(text, lineAt(text, offset)).replace(/\S.*/s, "");
}

/** The steps that close the gaps in a line. "¦" stands for a gap with the spaces around it. */
const cleanups = Object.entries({
  "\\+¦|¦(?:[,;]?¦)+": gap,
  "(?:,|\\|\\|)¦(?![\\p{L}\\d])|¦(?:,|\\|\\|)": gap,
  "[([]¦[)\\]]|[:;]¦$|^(?:[-*•]|\\d+[.)])¦$": gap,
  "^¦+;? *|(?<=[([])¦|¦+(?=[)\\],:;]|$)": "",
  "¦+": " ",
}).map(([pattern, text]) => [new RegExp(pattern.replaceAll("¦", `(?: *${gap} *)`), "gu"), text] as const);

/** Applies patches, except those that overlap an earlier one. A line that removals leave empty disappears. */
export function applyPatches(text: string, patches: readonly Patch[]): string {
  let [result, offset] = ["", 0];
  for (const patch of patches.toSorted((first, second) => first.from - second.from || first.to - second.to)) {
    if (patch.from < offset) continue;
    result += text.slice(offset, patch.from) + patch.text;
    offset = patch.to;
  }
  const lines = (result + text.slice(offset)).split("\n").flatMap((line) => {
    if (!line.includes(gap)) return line;
    const closed = cleanups.reduce((rest, [pattern, other]) => rest.replace(pattern, other), line.trim());
    return closed === "" ? [] : indentAt(line, 0) + closed;
  });
  return lines.join("\n");
}
