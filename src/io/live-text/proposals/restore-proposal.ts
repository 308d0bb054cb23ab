import { setRecord } from "#src/core/design/commands/edit-record.ts";
import type { Design } from "#src/core/design/document.ts";
import { nextId } from "#src/core/design/ids.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";

interface RestoredProposal {
  readonly design: Design;
  readonly proposal: Proposal;
}

/**
 * Adds a removed proposal again. Returns null if the design has reached a limit since it left.
 * @param base the design before the edit. With the ID of a proposal that the edit deletes, it would pass for that one.
 */
export function restoreProposal(base: Design, stored: Design, removed: Proposal): RestoredProposal | null {
  const { id, name } = removed;
  const usedIds = new Set([...base.proposals.keys(), ...stored.proposals.keys()]);
  const proposal: Proposal = { ...removed, id: usedIds.has(id) ? nextId(stored, name, usedIds) : id };
  const added = setRecord(stored, "proposals", proposal);
  return added.ok ? { design: added.value, proposal } : null;
}
