import type { Design } from "#src/core/design/document.ts";
import { findProposalBlocks } from "./find-blocks.ts";

interface CommentedProposal {
  readonly name: string;
  /** Zero-based line numbers, both inclusive. */
  readonly first: number;
  readonly last: number;
}

const leadingMarks = /^\s*(?:(?:#|\/\/)[ \t]*)+/;

/** Finds the proposal blocks that whole-line comments contain. */
function findCommentedProposals(lines: readonly string[]): readonly CommentedProposal[] {
  const comments = lines.map((line) => (leadingMarks.test(line) ? line.replace(leadingMarks, "") : "")).join("\n");
  const lineAt = (offset: number): number => comments.slice(0, offset).split("\n").length - 1;
  return findProposalBlocks(comments).map(({ name, at }) => ({
    name,
    first: lineAt(at.from),
    last: lineAt(at.to - 1),
  }));
}

/** Returns the names of the proposals that are commented out. The design no longer has them, but its text does. */
export function listCommentedProposals({ text }: Design): readonly string[] {
  return findCommentedProposals(text?.lines ?? []).map(({ name }) => name);
}

export function withoutCommentedProposals(design: Design): Design {
  const lines = design.text?.lines ?? [];
  const blocks = findCommentedProposals(lines);
  if (blocks.length === 0) return design;
  const isInBlock = (index: number): boolean => blocks.some(({ first, last }) => first <= index && index <= last);
  const kept = lines.filter((line, index) => !(isInBlock(index) && leadingMarks.test(line)));
  return { ...design, text: { ...design.text, lines: kept } };
}
