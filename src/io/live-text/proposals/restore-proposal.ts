import { setRecord } from "#src/core/design/commands/edit-record.ts";
import type { Design } from "#src/core/design/document.ts";
import { isImageRef } from "#src/core/design/file/image-refs.ts";
import { nextId } from "#src/core/design/ids.ts";
import { mergeImages } from "#src/core/design/images.ts";
import type { Proposal, ProposedChange } from "#src/core/design/proposals/proposal.ts";
import type { RemovedProposal } from "#src/core/design/removed/removed-proposals.ts";

interface RestoredProposal {
  readonly design: Design;
  readonly proposal: Proposal;
}

/**
 * Adds a removed proposal and its images again. Returns null if the design has reached a limit since it left.
 * @param base the design before the edit. With the ID of a proposal that the edit deletes, it would pass for that one.
 */
export function restoreProposal(base: Design, stored: Design, removed: RemovedProposal): RestoredProposal | null {
  // A reference is left if storage lost the image's data.
  const loadedImages = removed.images.filter(({ data }) => !isImageRef(data));
  const merged = mergeImages(stored, loadedImages);
  if (!merged.ok) return null;
  const { id, name, change } = removed.proposal;
  const usedIds = new Set([...base.proposals.keys(), ...stored.proposals.keys()]);
  const proposal: Proposal = {
    ...removed.proposal,
    id: usedIds.has(id) ? nextId(stored, name, usedIds) : id,
    change: withImageIds(change, merged.ids),
  };
  const added = setRecord({ ...stored, images: merged.images }, "proposals", proposal);
  return added.ok ? { design: added.value, proposal } : null;
}

/** Another image can have taken the ID of one that left. */
function withImageIds(change: ProposedChange, newIds: ReadonlyMap<string, string>): ProposedChange {
  const replace = (key: string, value: unknown): unknown =>
    key === "image" && typeof value === "string" ? (newIds.get(value) ?? value) : value;
  return JSON.parse(JSON.stringify(change), replace);
}
