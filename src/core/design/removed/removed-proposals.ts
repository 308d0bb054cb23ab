import { lookUpAll, unique } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Change, RecordChange } from "../change.ts";
import type { Design } from "../document.ts";
import { toImageRef } from "../file/image-refs.ts";
import type { DesignImage } from "../image-header.ts";
import { checkTotalImageLimits, proposedImageIds } from "../images.ts";
import { isAcceptanceOf } from "../proposals/acceptance.ts";
import { isSameProposalName, type Proposal } from "../proposals/proposal.ts";

/** A proposal that left a design. Nothing refers to a proposal, so it needs no diff to return. */
export interface RemovedProposal {
  readonly proposal: Proposal;
  /** The images that it shows, which the design drops with their last use. */
  readonly images: readonly DesignImage[];
}

/**
 * Remembers the proposals that a change removes, latest first, and forgets those whose name is in use again. An accepted
 * proposal isn't removed: it lives on as the current design.
 */
export function trackRemovedProposals(
  earlier: readonly RemovedProposal[],
  before: Design,
  change: Change,
): readonly RemovedProposal[] {
  if (change.proposals === undefined) return earlier;
  const { records } = change.proposals;
  const newDecisions = (change.decisions?.records ?? []).flatMap((record) =>
    record.before ? [] : (record.after ?? []),
  );
  const leaving = records
    .flatMap((record) => leavingProposal(record) ?? [])
    .filter((proposal) => !newDecisions.some((decision) => isAcceptanceOf(decision, proposal)))
    .map((proposal) => ({ proposal, images: lookUpAll(before.images, unique(proposedImageIds(proposal))) }));
  const usedNames = records.flatMap(({ after }) => after?.name ?? []);
  const isUnused = ({ proposal }: RemovedProposal): boolean =>
    !usedNames.some((name) => isSameProposalName(name, proposal.name));
  if (leaving.length === 0 && earlier.every(isUnused)) return earlier;
  return [...leaving, ...earlier].filter(isUnused);
}

/** A record with another name and other changes can be another branch's proposal that took the ID. */
function leavingProposal({ before, after }: RecordChange<Proposal>): Proposal | undefined {
  if (before === undefined || after === undefined) return before;
  const isReplaced = before.name !== after.name && !sameJson(before.change, after.change);
  return isReplaced ? before : undefined;
}

/** Returns the form to save, in which each image is a reference to data that's stored separately. */
export function withImagesAsRefs({ proposal, images }: RemovedProposal): RemovedProposal {
  return { proposal, images: images.map(toImageRef) };
}

/** Keeps the latest proposals that fit in `maxLength` characters of JSON, with at most one design's worth of images. */
export function keepFitting(removed: readonly RemovedProposal[], maxLength: number): readonly RemovedProposal[] {
  const kept: RemovedProposal[] = [];
  let length = 0;
  for (const entry of removed) {
    const nextLength = length + JSON.stringify(withImagesAsRefs(entry)).length + 1;
    const images = [...kept, entry].flatMap((each) => each.images);
    if (nextLength > maxLength || checkTotalImageLimits(images) !== null) continue;
    kept.push(entry);
    length = nextLength;
  }
  return kept;
}
