import { withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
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
import { ascending, indexById } from "#src/core/util/collections.ts";
import { succeed, valueOrNull } from "#src/core/util/result.ts";
import { formatTextError } from "../../text-syntax/parsed-text.ts";
import { type Applied, applyBlock, failAt, headerOf, type Outcome } from "../../text-syntax/proposals/apply-block.ts";
import { exactKeyword } from "../../text-syntax/proposals/parse-block.ts";
import { renameProposals } from "../../text-syntax/proposals/rename-proposals.ts";
import { restoredNote } from "../restore-items.ts";
import type { TextEdit, TextEditOptions } from "../text-view.ts";
import { restoreLines } from "./restore-lines.ts";
import { restoreProposal } from "./restore-proposal.ts";
import { hasName, storedTextOf, updatePiece } from "./show-proposals.ts";
import { blockOf, joinText, joinView, type Piece, type SplitText, splitText, withRest } from "./split-text.ts";

interface BlockEdit extends Pick<TextEditOptions, "isLiteral" | "isProposal" | "removed"> {
  readonly base: Design;
  /** The text of `base`, as the user saw it. */
  readonly shownText: string;
  readonly typed: SplitText;
  /** The edit of the current design's lines, with the text that it stores. */
  readonly current: TextEdit & { readonly storedText: string };
}

/** Applies the blocks that the user added, changed, or deleted. An untouched block isn't read. */
export function editProposals(edit: BlockEdit): TextEdit {
  const { base, shownText, typed, current, isLiteral, isProposal, removed } = edit;
  const shown = splitText(shownText).pieces;
  const proposalOf = (piece: Piece | undefined): Proposal | undefined =>
    piece && [...base.proposals.values()].find(({ name }) => hasName(piece, name));
  const removedFor = (piece: Piece): Proposal | undefined =>
    proposalOf(piece) ? undefined : removed?.proposals?.find(({ name }) => hasName(piece, name));
  // A file can change all at once, so there a new name and nothing in common make another proposal.
  const canRename = (old: Piece, piece: Piece): boolean =>
    bodyOf(old) === bodyOf(piece) || (!removedFor(piece) && (!isLiteral || shareStatement(old, piece)));
  const earlier = pairWithShown(typed.pieces, shown, canRename);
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
      if (!isLiteral) design = followRenames(base, design, proposal);
      const renamed = design.proposals.get(proposal.id) ?? proposal;
      const updated = isOutdated(piece, proposal, base, edited) ? updatePiece(design, renamed, piece, base) : piece;
      storedPieces.push(updated);
      return updated;
    }
    const returning = proposal ? undefined : removedFor(piece);
    const returned = returning && applyReturning(edit, design, piece, returning);
    const applied = isProposal ? refuseNested(piece) : (returned ?? applyPiece(edit, design, piece, proposal, old));
    if (applied.ok) {
      design = applied.value.design;
      storedPieces.push(piece);
      return { ...piece, problems: applied.value.warnings };
    }
    // A file whose block is invalid must not count as stored.
    if (old && !isLiteral) storedPieces.push({ ...piece, source: old.source });
    return { ...piece, problems: [{ at: applied.problem.at, text: formatTextError(applied.problem) }] };
  });
  // An open proposal hides the blocks. If its wording removed them, it would show the lines that they gain later.
  const blocks = isProposal ? splitText(storedTextOf(base)) : { ...typed, pieces: storedPieces };
  const text = joinText(withRest(blocks, current.storedText));
  const view = joinView(current.view, withRest({ ...typed, pieces }, current.view.text).pieces);
  const worded = text === "" ? omit(design, "text") : { ...design, text: { ...design.text, lines: text.split("\n") } };
  const { text: _wording, ...change } = diffDesigns(base, worded);
  const visibleText = isProposal ? current.storedText : text;
  return { design: visibleText === shownText && isEmpty(change) ? base : worded, view };
}

/** Ignores deleted components, because a line that's cut often returns. */
function followRenames(base: Design, design: Design, proposal: Proposal): Design {
  const withDeleted: Design = { ...design, nodes: new Map([...base.nodes, ...design.nodes]) };
  return { ...design, proposals: renameProposals(base, withDeleted, [proposal]).proposals };
}

/** Returns the shown block that each typed block replaces. One with a new name replaces one whose name is gone. */
function pairWithShown(
  typed: readonly Piece[],
  shown: readonly Piece[],
  canRename: (old: Piece, piece: Piece) => boolean,
): readonly (Piece | undefined)[] {
  const free = new Set(shown);
  const take = (matches: (piece: Piece) => boolean): Piece | undefined => {
    const found = [...free].find(matches);
    if (found) free.delete(found);
    return found;
  };
  const sameSource = typed.map(({ source }) => take((old) => old.source === source));
  const sameName = typed.map(
    ({ source }, index) => sameSource[index] ?? take((old) => hasName(old, blockOf(source).name)),
  );
  if (typed.length !== shown.length) return sameName;
  return typed.map((piece, index) => sameName[index] ?? take((old) => canRename(old, piece)));
}

function bodyOf({ source }: Piece): string {
  const block = blockOf(source);
  return block.source.slice(block.bodyStart);
}

function shareStatement(first: Piece, second: Piece): boolean {
  const statementsOf = (piece: Piece): readonly string[] =>
    bodyOf(piece)
      .split(/[\n;{}]/)
      .flatMap((statement) => statement.trim() || []);
  const known = new Set(statementsOf(first));
  return statementsOf(second).some((statement) => known.has(statement));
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

/** Applies a block that has a removed proposal's name. Returns null if that proposal can't be restored. */
function applyReturning(edit: BlockEdit, stored: Design, piece: Piece, removed: Proposal): Outcome | null {
  // A second block with the name is an error, which `applyPiece` reports.
  if ([...stored.proposals.values()].some(({ name }) => hasName(piece, name))) return null;
  const restored = restoreProposal(edit.base, stored, removed);
  if (restored === null) return null;
  const { proposal } = restored;
  const design = inTextOrder(restored.design, edit.typed.pieces);
  const updated = updatePiece(design, proposal, piece);
  // Reading the block again would lose the changes that no text shows, such as a moved note of the current design.
  const isUnchanged = updated.source === piece.source;
  const applied = isUnchanged
    ? succeed({ design, warnings: updated.problems ?? [] })
    : applyPiece(edit, design, piece, proposal, undefined);
  if (!applied.ok) return applied;
  return succeed({ ...applied.value, warnings: withRestoredNote(applied.value.warnings, piece) });
}

function withRestoredNote(warnings: Applied["warnings"], { source }: Piece): Applied["warnings"] {
  const note = { at: headerOf(blockOf(source)), text: restoredNote, isNote: true };
  return [...warnings.filter(({ text }) => text !== restoredNote), note];
}

/** Puts the tab of a proposal that returns where its block is. */
function inTextOrder(stored: Design, typed: readonly Piece[]): Design {
  const indexOf = ({ name }: Proposal): number => typed.findIndex((piece) => hasName(piece, name));
  return { ...stored, proposals: indexById([...stored.proposals.values()].sort(ascending(indexOf))) };
}

function applyPiece(
  { removed }: BlockEdit,
  stored: Design,
  piece: Piece,
  proposal: Proposal | undefined,
  old: Piece | undefined,
): Outcome {
  const block = blockOf(piece.source);
  const toOutcome = (saved: ReturnType<typeof saveProposal>, warnings: Applied["warnings"] = []): Outcome =>
    saved.ok ? succeed({ design: saved.value, warnings }) : failAt(headerOf(block), saved.problem);
  const { name } = block;
  const isRename = old !== undefined && blockOf(old.source).name !== name && bodyOf(old) === bodyOf(piece);
  if (proposal && isRename) return toOutcome(renameProposal(stored, { id: proposal.id, name }));
  const current = withoutProposals(stored);
  const applied = applyBlock(current, block);
  if (!applied.ok) return applied;
  const { design, note, warnings } = applied.value;
  const restored = proposal && restoreLines(stored, proposal, design, removed?.proposals ?? []);
  const proposed = restored?.design ?? design;
  const id = proposal?.id ?? newProposalId(stored, name);
  return toOutcome(
    saveProposal(stored, { id, name, note, proposed }),
    restored?.returned.length ? withRestoredNote(warnings, piece) : warnings,
  );
}
