import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { saveProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { reject } from "#src/core/design/commands/command-result.ts";
import { metadataField } from "#src/core/design/design-metadata.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { currentDesignName } from "#src/core/design/proposals/proposal.ts";
import { succeed } from "#src/core/util/result.ts";
import type { SessionState } from "./session.ts";

export type ProposalState = Pick<SessionState, "stored" | "design" | "proposalId" | "skipped">;

const noSkippedChanges: readonly string[] = [];

/** Returns the state that has a proposal open. If that proposal is gone, the current design is open. */
export function proposalState(stored: Design, proposalId: string | null = null): ProposalState {
  const proposal = stored.proposals.get(proposalId ?? "");
  if (proposal === undefined) return { stored, design: stored, proposalId: null, skipped: noSkippedChanges };
  return { stored, proposalId, ...applyProposal(stored, proposal) };
}

/** Stores an edited design as the open proposal, or else as the current design. */
export const storeOpenDesign: Command<Pick<ProposalState, "design" | "proposalId">> = (stored, open) => {
  const { design, proposalId } = open;
  const proposal = stored.proposals.get(proposalId ?? "");
  if (proposal === undefined) return succeed(design);
  if (design.proposals.size > 0) {
    const message = `A proposal can't contain other proposals. Open ${currentDesignName} first.`;
    return reject({ code: "not-allowed", path: ["proposals"], message, expected: "only changes to the design" });
  }
  const { about: _about, ...rest } = stored;
  const isSharedUnchanged = design.name === stored.name && design.about === stored.about;
  const shared = isSharedUnchanged ? stored : { ...rest, name: design.name, ...metadataField(design.about) };
  return saveProposal(shared, { ...proposal, proposed: design });
};
