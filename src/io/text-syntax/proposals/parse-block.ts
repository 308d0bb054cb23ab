import type { ProposalBlock, TextRange } from "../parsed-text.ts";
import { blankOut, inert, quoted, unquote } from "./find-blocks.ts";

export const changeKeywords = ["remove", "rename", "change", "reset"] as const;
export type ChangeKeyword = (typeof changeKeywords)[number];

/** Starts the declarations that no inference follows. */
export const exactKeyword = "exactly";

/** Ranges refer to the block's source. */
export interface BlockStep {
  /** "lines" is a run of ordinary statements. */
  readonly type: ChangeKeyword | typeof exactKeyword | "lines";
  readonly at: TextRange;
  /** Without comments. */
  readonly text: string;
}

interface ParsedBlock {
  readonly note: string | undefined;
  readonly steps: readonly BlockStep[];
  readonly comments: readonly { readonly text: string; readonly at: TextRange }[];
  /** The source with spaces in place of its header and comments. */
  readonly code: string;
  readonly keywords: readonly TextRange[];
}

const bodyToken = new RegExp(String.raw`${inert}|[{};\n]`, "g");
const noteStatement = new RegExp(`^note:? +(${quoted})$`);

/** "remove -> api" and "reset" alone name a component. */
const keyword = new RegExp(String.raw`^(?:(?:${changeKeywords.join("|")})(?= +[^\s<=~.,(:→-])|${exactKeyword}(?= \{))`);

/** Splits a closed block into the steps that apply in order. Only here do the keywords have a meaning. */
export function parseBlock({ source, bodyStart }: ProposalBlock): ParsedBlock {
  const body = blankOut(source.slice(0, -1), [{ at: { from: 0, to: bodyStart } }]);
  const tokens = [...`${body}\n`.matchAll(bodyToken)];
  const comments = tokens.flatMap(({ 1: text, index }) =>
    text === undefined ? [] : { text: text.trimEnd(), at: { from: index, to: index + text.length } },
  );
  const code = blankOut(body, comments);
  const notes: string[] = [];
  const ranges: Omit<BlockStep, "text">[] = [];
  const keywords: TextRange[] = [];
  let isInLines = false;
  for (const at of findStatements(code, tokens)) {
    const text = code.slice(at.from, at.to);
    const note = noteStatement.exec(text)?.[1];
    const type = (keyword.exec(text)?.[0] ?? "lines") as BlockStep["type"];
    const earlier = isInLines && type === "lines" && note === undefined ? ranges.pop() : undefined;
    if (note === undefined) ranges.push({ type, at: { from: (earlier?.at ?? at).from, to: at.to } });
    else notes.push(unquote(note));
    isInLines = type === "lines" && note === undefined;
    if (!isInLines) keywords.push({ from: at.from, to: at.from + text.search(/[: ]/) });
  }
  return {
    note: notes.length === 0 ? undefined : notes.join("\n"),
    steps: ranges.map((step) => ({ ...step, text: code.slice(step.at.from, step.at.to) })),
    comments,
    code,
    keywords,
  };
}

/** Returns the trimmed range of each statement that's outside all braces. */
function findStatements(code: string, tokens: readonly RegExpExecArray[]): readonly TextRange[] {
  const ranges: TextRange[] = [];
  let start = 0;
  let depth = 0;
  for (const { 0: token, index } of tokens) {
    if (token === "{") depth += 1;
    if (token === "}") depth -= 1;
    const isEnd = index === code.length || (depth <= 0 && (token === ";" || token === "\n"));
    if (!isEnd) continue;
    const text = code.slice(start, index);
    if (text.trim() !== "") ranges.push({ from: start + text.search(/\S/), to: start + text.trimEnd().length });
    start = index + 1;
  }
  return ranges;
}
