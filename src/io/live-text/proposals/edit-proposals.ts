import { applyProposal, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import {
  newProposalId,
  removeProposal,
  renameProposal,
  saveProposal,
} from "#src/analysis/proposals/proposal-commands.ts";
import { diffDesigns, isEmpty } from "#src/core/design/change.ts";
import { applyEach, omit } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { succeed, valueOrNull } from "#src/core/util/result.ts";
import { formatTextError } from "../../text-syntax/plan-text.ts";
import { type Applied, applyBlock, failAt, headerOf, type Outcome } from "../../text-syntax/proposals/apply-block.ts";
import { exactKeyword } from "../../text-syntax/proposals/parse-block.ts";
import type { TextEdit, TextEditOptions } from "../text-view.ts";
import { keepDrawing } from "./keep-drawing.ts";
import { hasName, updatePiece } from "./show-proposals.ts";
import { blockOf, joinText, joinView, type Piece, type SplitText, splitText, withRest } from "./split-text.ts";

interface BlockEdit extends Pick<TextEditOptions, "isLiteral" | "isProposal"> {
  readonly base: Design;
  /** The text of `base`, as the user saw it. */
  readonly shownText: string;
  readonly typed: SplitText;
  /** The edit of the current design's lines, with the text that it stores. */
  readonly current: TextEdit & { readonly storedText: string };
}

/** Applies the blocks that the user added, changed, or deleted. An untouched block isn't read. */
export function editProposals({ base, shownText, typed, current, isLiteral, isProposal }: BlockEdit): TextEdit {
  const shown = splitText(shownText).pieces;
  const earlier = pairWithShown(typed.pieces, shown);
  const proposalOf = (piece: Piece | undefined): Proposal | undefined =>
    piece && [...base.proposals.values()].find(({ name }) => hasName(piece, name));
  const deleted = shown.filter((piece) => !earlier.includes(piece)).flatMap((piece) => proposalOf(piece) ?? []);
  const edited: Design = { ...current.design, proposals: base.proposals };
  let design = valueOrNull(applyEach(edited, deleted, removeProposal)) ?? edited;
  const { nodes, edges, journeys, entities, requirements, prices } = diffDesigns(base, edited);
  // A file must read the same without its history.
  const readsAll = isLiteral && (nodes ?? edges ?? journeys ?? entities ?? requirements ?? prices) !== undefined;
  const storedPieces: Piece[] = [];
  const pieces = typed.pieces.map((piece, index): Piece => {
    const old = earlier[index];
    const proposal = proposalOf(old);
    if (proposal && old?.source === piece.source && !readsAll) {
      const updated = isOutdated(piece, proposal, base, edited) ? updatePiece(design, proposal, piece) : piece;
      storedPieces.push(updated);
      return updated;
    }
    const applied = isProposal ? refuseNested(piece) : applyPiece(design, piece, proposal, old);
    if (applied.ok) {
      design = applied.value.design;
      storedPieces.push(piece);
      return { ...piece, problems: applied.value.warnings };
    }
    // A file whose block is invalid must not count as stored.
    if (old && !isLiteral) storedPieces.push({ ...piece, source: old.source });
    return { ...piece, problems: [{ at: applied.problem.at, text: formatTextError(applied.problem) }] };
  });
  const text = joinText(withRest({ ...typed, pieces: storedPieces }, current.storedText));
  const view = joinView(current.view, withRest({ ...typed, pieces }, current.view.text).pieces);
  const worded = text === "" ? omit(design, "text") : { ...design, text: { ...design.text, lines: text.split("\n") } };
  const { text: _wording, ...change } = diffDesigns(base, worded);
  return { design: text === shownText && isEmpty(change) ? base : worded, view };
}

/** Returns the shown block that each typed block replaces. One with a new name replaces one whose name is gone. */
function pairWithShown(typed: readonly Piece[], shown: readonly Piece[]): readonly (Piece | undefined)[] {
  const free = new Set(shown);
  const take = (matches: (piece: Piece) => boolean): Piece | undefined => {
    const found = [...free].find(matches);
    if (found) free.delete(found);
    return found;
  };
  return typed
    .map(({ source }) => take((piece) => piece.source === source))
    .map((found, index) => found ?? take((piece) => hasName(piece, blockOf(typed[index]?.source ?? "").name)))
    .map((found) => found ?? (typed.length === shown.length ? take(() => true) : undefined));
}

/** A block can be wrong after an item that it changes or names is added, renamed, or removed. */
function isOutdated({ source }: Piece, { change }: Proposal, before: Design, after: Design): boolean {
  // A declaration repeats all of an item's values.
  const repeatsValues = source.includes(`${exactKeyword} {`);
  const { nodes, edges, journeys, entities } = diffDesigns(before, after);
  const ids = [nodes, edges, journeys, entities]
    .flatMap((table) => [...(table?.records ?? [])])
    .filter((record) => repeatsValues || !record.before || !record.after || record.before.name !== record.after.name)
    .map(({ id }) => `"${id}"`);
  const json = ids.length === 0 ? "" : JSON.stringify(change, (key, value) => (key === "order" ? undefined : value));
  return ids.some((id) => json.includes(id));
}

function refuseNested({ source }: Piece): Outcome<never> {
  const message = "A proposal can't contain another.";
  return failAt(headerOf(blockOf(source)), { code: "not-allowed", message, expected: "this block in Current" });
}

function applyPiece(stored: Design, piece: Piece, proposal: Proposal | undefined, old: Piece | undefined): Outcome {
  const block = blockOf(piece.source);
  const toOutcome = (saved: ReturnType<typeof saveProposal>, warnings: Applied["warnings"] = []): Outcome =>
    saved.ok ? succeed({ design: saved.value, warnings }) : failAt(headerOf(block), saved.problem);
  const { name } = block;
  const oldBlock = old && blockOf(old.source);
  const isRename =
    oldBlock?.name !== name && oldBlock?.source.slice(oldBlock.bodyStart) === block.source.slice(block.bodyStart);
  if (proposal && isRename) return toOutcome(renameProposal(stored, { id: proposal.id, name }));
  const current = withoutProposals(stored);
  const applied = applyBlock(current, block);
  if (!applied.ok) return applied;
  const { design, note, warnings } = applied.value;
  const proposed = proposal ? keepDrawing(current, applyProposal(stored, proposal).design, design) : design;
  const id = proposal?.id ?? newProposalId(stored, name);
  return toOutcome(saveProposal(stored, { id, name, note, proposed }), warnings);
}
