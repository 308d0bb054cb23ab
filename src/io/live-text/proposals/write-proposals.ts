import { applyProposal, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { writeJson } from "../../text-syntax/declarations/record-facts.ts";
import { applyBlock, applyStep } from "../../text-syntax/proposals/apply-block.ts";
import { findProposalBlocks } from "../../text-syntax/proposals/find-blocks.ts";
import { type ChangeKeyword, exactKeyword } from "../../text-syntax/proposals/parse-block.ts";
import { writeDifferences, writeTextSyntax } from "../../text-syntax/write-text-syntax.ts";
import {
  type ChangeWriter,
  writeAdditions,
  writeRemovals,
  writeRenames,
  writeResets,
  writeSwaps,
  writeTypes,
} from "./write-changes.ts";

/** Writes the text export: the current design's declarations, and then a block for each proposal. */
export function writeDesignText(stored: Design, { isBrief = false } = {}): string {
  const current = withoutProposals(stored);
  const blocks = [...stored.proposals.values()].map((proposal) => {
    const { design, skipped } = applyProposal(stored, proposal);
    // The sentences can name a deleted item.
    const comments = skipped.length === 0 ? [] : [`# Skipped ${formatQuantity(skipped.length, "outdated change")}.`];
    return `${writeProposal(current, design, proposal, { comments, isBrief })}\n`;
  });
  return [writeTextSyntax(current, { isBrief }), ...blocks].join("\n");
}

interface BlockOptions {
  readonly comments?: readonly string[];
  /** If true, the block can give other guesses than the proposal has. */
  readonly isBrief?: boolean;
}

export function writeProposal(
  current: Design,
  proposed: Design,
  { name, note }: Pick<Proposal, "name" | "note">,
  { comments = [], isBrief = false }: BlockOptions = {},
): string {
  const noteLines = note === undefined ? [] : [`note ${writeJson(note)}`];
  return toBlock(name, [...comments, ...noteLines, ...writeBody(current, proposed, isBrief)]);
}

/** Returns true if two designs have the same text, in which items match by name. */
export function readsTheSame(first: Design, second: Design, isBrief: boolean): boolean {
  return writeDifferences(first, second, isBrief).length === 0 && writeDifferences(second, first, isBrief).length === 0;
}

const indent = (line: string): string => `  ${line}`;

function toBlock(name: string, lines: readonly string[]): string {
  return [`proposal ${writeJson(name)} {`, ...lines.map(indent), "}"].join("\n");
}

/** From the most readable to the most exact. Declarations make up for what the statements leave out. */
const attempts: readonly (readonly ChangeWriter[])[] = [
  [writeSwaps, writeRemovals, writeRenames, writeTypes, writeResets, writeAdditions],
  [writeRemovals, writeRenames, writeTypes, writeResets, writeAdditions],
  [writeRemovals, writeRenames, writeResets],
];

/** The parser decides whether the statements give the proposed design. */
function writeBody(current: Design, proposed: Design, isBrief: boolean): readonly string[] {
  const read = (lines: readonly string[]): Design | null => {
    const [block] = findProposalBlocks(toBlock("", lines));
    const applied = block && valueOrNull(applyBlock(current, block));
    return applied?.warnings.every(({ isNote }) => isNote) ? applied.design : null;
  };
  let body: readonly string[] = [];
  for (const writers of attempts) {
    const statements = writeStatements(current, proposed, writers);
    const typed = read(statements);
    if (typed === null) continue;
    const declarations = writeDifferences(typed, proposed, isBrief).length > 0 ? writeDifferences(typed, proposed) : [];
    body =
      declarations.length === 0 ? statements : [...statements, `${exactKeyword} {`, ...declarations.map(indent), "}"];
    const result = body === statements ? typed : read(body);
    if (result !== null && readsTheSame(result, proposed, isBrief)) break;
  }
  return body;
}

/** Each writer sees the design as the earlier statements leave it. A statement that fails is left out. */
function writeStatements(current: Design, proposed: Design, writers: readonly ChangeWriter[]): readonly string[] {
  let design = current;
  return writers.flatMap((write) =>
    write(design, proposed).filter((text) => {
      if (write === writeAdditions) return true;
      const applied = applyStep(design, { type: text.replace(/ .*/, "") as ChangeKeyword, text });
      if (applied.ok) design = applied.value.design;
      return applied.ok;
    }),
  );
}
