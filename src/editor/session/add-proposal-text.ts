import { findProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { succeed } from "#src/core/util/result.ts";
import { formatTextError, type ProposalBlock, type TextRange } from "#src/io/text-syntax/parsed-text.ts";
import { addProposalBlocks } from "#src/io/text-syntax/proposals/apply-block.ts";
import type { Session } from "./session.ts";

type Host = Pick<Session, "getStored" | "runOnStored" | "openProposal" | "notify">;

/** Adds or extends the proposals of typed or pasted blocks, as one undo step. Shows an error and returns false. */
export function addProposalText(session: Host, blocks: readonly ProposalBlock[]): boolean {
  const added = addProposalBlocks(session.getStored(), blocks);
  const error = added.ok
    ? session.runOnStored("Edit proposal", () => succeed(added.value.design), null)
    : `${describeLine(blocks, added.problem.at)}: ${formatTextError(added.problem)}`;
  if (error !== null) session.notify("problem", error);
  if (error !== null || !added.ok) return false;
  const [warning] = added.value.warnings;
  const saved = `Saved ${joinWithAnd(blocks.map(({ name }) => `proposal “${name}”`))}.`;
  const first = findProposal(added.value.design, blocks[0]?.name ?? "");
  const open = { label: "Open", run: () => session.openProposal(first.ok ? first.value.id : null) };
  session.notify("info", joinNonEmpty([saved, warning?.text], " "), open);
  return true;
}

function describeLine(blocks: readonly ProposalBlock[], { from }: TextRange): string {
  const { name = "", source = "", at } = blocks.findLast((block) => block.at.from <= from) ?? {};
  return `Line ${source.slice(0, from - (at?.from ?? 0)).split("\n").length} of “${name}”`;
}
