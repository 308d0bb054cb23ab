import { diffArrays } from "diff";
import { sumBy } from "#src/core/util/collections.ts";
import type { ParseWarning, ProposalBlock, TextRange } from "../../text-syntax/parsed-text.ts";
import { findProposalBlocks } from "../../text-syntax/proposals/find-blocks.ts";
import type { TextView } from "../text-view.ts";

/** A proposal's block, with the spacing and the comments that go with it. */
export interface Piece {
  /** The offset in the current design's text where the piece goes. */
  readonly anchor: number;
  readonly lead: string;
  readonly source: string;
  readonly trail: string;
  /** The ranges refer to `source`. */
  readonly problems?: readonly ParseWarning[];
}

export interface SplitText {
  /** The current design's text. */
  readonly rest: string;
  readonly pieces: readonly Piece[];
}

/** Its ranges refer to its own source. */
export const blockOf = (source: string): ProposalBlock => findProposalBlocks(source)[0] as ProposalBlock;

const isComment = (line: string): boolean => /^\s*(?:#|\/\/)/.test(line);

/** Returns the length of the text before a block, without the blank lines and the comments directly above it. */
function lengthBeforeLead(gap: string, startsText: boolean): number {
  const lines = gap.split("\n");
  if (lines.pop()?.trim() !== "") return gap.trimEnd().length;
  // A comment on the first line is the design's title.
  while (lines.length > Number(startsText) && isComment(lines.at(-1) ?? "")) lines.pop();
  return lines.join("\n").trimEnd().length;
}

export function splitText(text: string): SplitText {
  const pieces: Piece[] = [];
  let rest = "";
  let offset = 0;
  for (const { at, source } of findProposalBlocks(text)) {
    const gap = text.slice(Math.min(offset, at.from), at.from);
    const ending = /^[ \t]*(?:(?:#|\/\/).*)?(?=\r?\n|$)/.exec(text.slice(at.to))?.[0];
    // A statement after the closing brace needs the line break before the block.
    const kept = ending === undefined ? gap.length : lengthBeforeLead(gap, offset === 0);
    rest += gap.slice(0, kept);
    pieces.push({ anchor: rest.length, lead: gap.slice(kept), source, trail: ending ?? "" });
    offset = at.to + (ending?.length ?? 0);
  }
  return { rest: rest + text.slice(offset), pieces };
}

/** Keeps each block after the same line, in another version of the current design's text. */
export function withRest({ rest: old, pieces }: SplitText, rest: string): SplitText {
  if (rest === old || pieces.length === 0) return { rest, pieces };
  const oldEnd = old.trimEnd().length;
  const lineEnds = pieces.some(({ anchor }) => anchor < oldEnd) ? mapLineEnds(old, rest) : [];
  const moved = pieces.map((piece): Piece => {
    const line = old.slice(0, piece.anchor).split("\n").length - 1;
    const end = rest.trimEnd().length;
    const anchor = piece.anchor >= oldEnd ? end : piece.anchor && Math.min(end, lineEnds[line] ?? end);
    // A comment directly above a block would become a part of it.
    const isBelowComment = isComment(rest.slice(0, anchor).split("\n").slice(1).at(-1) ?? "");
    const needsBreak = anchor > 0 && !(isBelowComment ? /\n\s*\n/ : /\n/).test(piece.lead);
    return { ...piece, anchor, lead: needsBreak ? `\n\n${piece.lead.trimStart()}` : piece.lead };
  });
  const last = moved.findLast(({ anchor }) => anchor === 0);
  const separate = (piece: Piece): Piece =>
    piece === last && /^./.test(rest) ? { ...piece, trail: `${piece.trail}\n` } : piece;
  return { rest, pieces: moved.map(separate) };
}

/** Returns, for each old line, the end of the matching line in the new text. */
function mapLineEnds(old: string, text: string): readonly number[] {
  const ends: number[] = [];
  let length = 0;
  let replacedCount = 0;
  for (const { value, added, removed } of diffArrays(old.split("\n"), text.split("\n"))) {
    for (const line of value) {
      if (!removed) length += line.length + 1;
      if (!added) ends.push(Math.max(0, length - 1));
    }
    if (added) ends.fill(length - 1, ends.length - replacedCount);
    replacedCount = removed ? value.length : 0;
  }
  return ends;
}

export function joinText({ rest, pieces }: SplitText): string {
  let text = "";
  let offset = 0;
  for (const { anchor, lead, source, trail } of pieces) {
    text += rest.slice(offset, anchor) + lead + source + trail;
    offset = anchor;
  }
  return text + rest.slice(offset);
}

const lengthOf = ({ lead, source, trail }: Piece): number => lead.length + source.length + trail.length;

function moveProblem({ at, quickFix, ...problem }: ParseWarning, move: (offset: number) => number): ParseWarning {
  const moveRange = ({ from, to }: TextRange): TextRange => ({ from: move(from), to: move(to) });
  return { ...problem, at: moveRange(at), ...(quickFix && { quickFix: { ...quickFix, at: moveRange(quickFix.at) } }) };
}

/** Puts the blocks back into a view of the current design. */
export function joinView(view: TextView, pieces: readonly Piece[]): TextView {
  const move = (offset: number): number =>
    offset + sumBy(pieces, (piece) => (piece.anchor < offset || piece.anchor === 0 ? lengthOf(piece) : 0));
  const ownProblems = pieces.flatMap(({ anchor, lead, problems = [] }, index) => {
    const start = anchor + sumBy(pieces.slice(0, index), lengthOf) + lead.length;
    return problems.map((problem) => moveProblem(problem, (offset) => start + offset));
  });
  return {
    text: joinText({ rest: view.text, pieces }),
    items: view.items.map((item) => ({ ...item, at: { from: move(item.at.from), to: move(item.at.to) } })),
    hints: view.hints.map((hint) => ({ ...hint, offset: move(hint.offset) })),
    problems: [...ownProblems, ...view.problems.map((problem) => moveProblem(problem, move))],
  };
}
