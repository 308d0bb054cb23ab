import { applyProposal, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { applyBlock, headerOf } from "../../text-syntax/proposals/apply-block.ts";
import { parseBlock } from "../../text-syntax/proposals/parse-block.ts";
import type { TextView } from "../text-view.ts";
import { blockOf, joinView, type Piece, splitText, withRest } from "./split-text.ts";
import { readsTheSame, writeProposal } from "./write-proposals.ts";

export const storedTextOf = ({ text }: Design): string => text?.lines?.join("\n") ?? "";

export const hasName = ({ source }: Piece, name: string): boolean =>
  blockOf(source).name.toLowerCase() === name.toLowerCase();

/** Returns the design without its proposals, or their blocks in its wording. */
export function currentDesignOf(stored: Design): Design {
  const { rest, pieces } = splitText(storedTextOf(stored));
  const current = withoutProposals(stored);
  if (pieces.length === 0) return current;
  return rest === "" ? omit(current, "text") : { ...current, text: { ...stored.text, lines: rest.split("\n") } };
}

/** Adds each proposal's block to a view of the current design: where it was typed, or else at the end. */
export function showProposals(stored: Design, view: TextView): TextView {
  if (stored.proposals.size === 0) return view;
  const typed = splitText(storedTextOf(stored));
  const untyped = new Set(stored.proposals.values());
  const kept = typed.pieces.flatMap((piece) => {
    const proposal = [...untyped].find(({ name }) => hasName(piece, name));
    return proposal && untyped.delete(proposal) ? updatePiece(stored, proposal, piece) : [];
  });
  const anchor = typed.rest.trimEnd().length;
  const added = [...untyped].map((proposal, index) => {
    const lead = anchor + kept.length + index === 0 ? "" : "\n\n";
    return updatePiece(stored, proposal, { anchor, lead, source: "", trail: "" });
  });
  const pieces = [...kept, ...added].sort((first, second) => first.anchor - second.anchor);
  return joinView(view, withRest({ rest: typed.rest, pieces }, view.text).pieces);
}

/** Keeps the user's wording if it still gives the proposal. Otherwise, only its comments stay. */
export function updatePiece(stored: Design, proposal: Proposal, piece: Piece): Piece {
  const current = withoutProposals(stored);
  const { design, skipped } = applyProposal(stored, proposal);
  const block = piece.source === "" ? null : blockOf(piece.source);
  const typed = block && valueOrNull(applyBlock(current, block));
  const isCurrent =
    typed !== null &&
    block?.name === proposal.name &&
    (typed.note?.trim() ?? "") === (proposal.note?.trim() ?? "") &&
    readsTheSame(typed.design, design, true);
  const comments = block === null || isCurrent ? [] : parseBlock(block).comments;
  const source = isCurrent ? piece.source : writeProposal(current, design, proposal, { comments });
  const notes = skipped.map((text) => ({ at: headerOf(blockOf(source)), text, isNote: true }));
  return { ...piece, source, problems: [...(isCurrent ? typed.warnings : []), ...notes] };
}
