import { renameProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { isSameProposalName } from "#src/core/design/proposals/proposal.ts";
import { succeed } from "#src/core/util/result.ts";
import { findProposalBlocks } from "./find-blocks.ts";

/** Also renames the proposal's block in the stored text, which matches by name and has the user's comments. */
export const renameProposalWithBlock: typeof renameProposal = (stored, args) => {
  const renamed = renameProposal(stored, args);
  const formerName = stored.proposals.get(args.id)?.name ?? "";
  const text = stored.text?.lines?.join("\n") ?? "";
  const block = findProposalBlocks(text).find(({ name }) => isSameProposalName(name, formerName));
  if (!renamed.ok || block === undefined) return renamed;
  const header = `proposal ${JSON.stringify(args.name.trim())} {`;
  const edited = text.slice(0, block.at.from) + header + text.slice(block.at.from + block.bodyStart);
  return succeed({ ...renamed.value, text: { ...stored.text, lines: edited.split("\n") } });
};
