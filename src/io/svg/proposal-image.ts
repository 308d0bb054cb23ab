import { type MarkedChanges, markChanges } from "#src/analysis/comparison/marks/marked-changes.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { applyProposal, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import type { Design } from "#src/core/design/document.ts";

interface ProposalImage {
  /** The design to draw and analyze. */
  readonly design: Design;
  readonly changes?: MarkedChanges;
  /** Keeps readers from taking a proposal for the current design. */
  readonly caption?: string;
}

/** Returns what an image of a proposal shows. Without that proposal, it shows the current design. */
export function proposalImage(stored: Design, proposalId: string | null, catalog: Catalog): ProposalImage {
  const proposal = stored.proposals.get(proposalId ?? "");
  if (proposal === undefined) return { design: stored };
  const { design } = applyProposal(stored, proposal);
  const changes = markChanges(withoutProposals(stored), design, catalog);
  return { design, changes, caption: `Proposal: ${proposal.name}` };
}
