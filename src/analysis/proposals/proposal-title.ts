import type { Design } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";

/** Names a proposal's design outside the editor, so that readers can't mistake it for the current design. */
export function proposalTitle(stored: Design, proposal: Proposal): string {
  const title = `${proposal.name} (proposal for ${stored.name})`;
  return title.length <= limits.labelLength ? title : proposal.name;
}
