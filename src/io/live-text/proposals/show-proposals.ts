import { applyProposal, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { applyBlock, headerOf } from "../../text-syntax/proposals/apply-block.ts";
import { quoted, unquote } from "../../text-syntax/proposals/find-blocks.ts";
import type { TextView } from "../text-view.ts";
import { moveComments } from "./move-comments.ts";
import { blockOf, joinView, type Piece, type SplitText, splitText, withRest } from "./split-text.ts";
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

/** Returns the stored text with the blocks of the remaining proposals, as they read now. */
export function updateTypedBlocks(stored: Design): SplitText {
  const { rest, pieces } = splitText(storedTextOf(stored));
  const unmatched = new Set(stored.proposals.values());
  const kept = pieces.flatMap((piece) => {
    const proposal = [...unmatched].find(({ name }) => hasName(piece, name));
    return proposal && unmatched.delete(proposal) ? updatePiece(stored, proposal, piece) : [];
  });
  return { rest, pieces: kept };
}

/** Adds each proposal's block to a view of the current design: where it was typed, or else at the end. */
export function showProposals(stored: Design, view: TextView): TextView {
  if (stored.proposals.size === 0) return view;
  const { rest, pieces: kept } = updateTypedBlocks(stored);
  const untyped = [...stored.proposals.values()].filter(({ name }) => !kept.some((piece) => hasName(piece, name)));
  const anchor = rest.trimEnd().length;
  const added = untyped.map((proposal, index) => {
    const lead = anchor + kept.length + index === 0 ? "" : "\n\n";
    return updatePiece(stored, proposal, { anchor, lead, source: "", trail: "" });
  });
  const pieces = [...kept, ...added].sort((first, second) => first.anchor - second.anchor);
  return joinView(view, withRest({ rest, pieces }, view.text).pieces);
}

const nameBeforeId = new RegExp(`${quoted}(?=@)`, "g");

/** Checks what `readsTheSame` ignores: the notes and views that a block adds, and the name in `"API"@api-2`. */
function hasDeletedText({ source }: Piece, typed: Design, designs: readonly Design[]): boolean {
  const textsOf = ({ annotations, views }: Design): readonly string[] => [
    ...Array.from(annotations.values(), ({ text = "" }) => text),
    ...Array.from(views.values(), ({ name = "" }) => name),
  ];
  const items = designs.flatMap(({ nodes, journeys, entities }) => [
    ...nodes.values(),
    ...journeys.values(),
    ...entities.values(),
  ]);
  const remaining = new Set([...designs.flatMap(textsOf), ...items.map(recordName)].map(normalizeForSearch));
  const names = (source.match(nameBeforeId) ?? []).map(unquote);
  return [...textsOf(typed), ...names].some((text) => !remaining.has(normalizeForSearch(text)));
}

/**
 * Keeps the user's wording if it still gives the proposal. Otherwise, only its comments about remaining items stay.
 * @param before the design whose names the piece uses
 */
export function updatePiece(stored: Design, proposal: Proposal, piece: Piece, before: Design = stored): Piece {
  const current = withoutProposals(stored);
  const { design, skipped } = applyProposal(stored, proposal);
  const block = piece.source === "" ? null : blockOf(piece.source);
  const typed = block && valueOrNull(applyBlock(current, block));
  const isCurrent =
    typed !== null &&
    block?.name === proposal.name &&
    (typed.note?.trim() ?? "") === (proposal.note?.trim() ?? "") &&
    readsTheSame(typed.design, design, true) &&
    !hasDeletedText(piece, typed.design, [current, design]);
  let source = isCurrent ? piece.source : writeProposal(current, design, proposal);
  if (block && !isCurrent)
    source = moveComments(proposal, { source: piece.source, stored: before }, { source, stored });
  const notes = skipped.map((text) => ({ at: headerOf(blockOf(source)), text, isNote: true }));
  return { ...piece, source, problems: [...(isCurrent ? typed.warnings : []), ...notes] };
}
