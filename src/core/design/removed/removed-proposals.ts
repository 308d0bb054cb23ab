import { sameJson } from "#src/core/util/same-json.ts";
import type { Change, RecordChange } from "../change.ts";
import { isAcceptanceOf } from "../proposals/acceptance.ts";
import { isSameProposalName, type Proposal } from "../proposals/proposal.ts";

/**
 * Remembers the proposals that a change removes, latest first, and forgets those whose name is in use again. An accepted
 * proposal isn't removed: it lives on as the current design.
 */
export function trackRemovedProposals(earlier: readonly Proposal[], change: Change): readonly Proposal[] {
  if (change.proposals === undefined) return earlier;
  const { records } = change.proposals;
  const newDecisions = (change.decisions?.records ?? []).flatMap((record) =>
    record.before ? [] : (record.after ?? []),
  );
  const leaving = records
    .flatMap((record) => leavingProposal(record) ?? [])
    .filter((proposal) => !newDecisions.some((decision) => isAcceptanceOf(decision, proposal)));
  const usedNames = records.flatMap(({ after }) => after?.name ?? []);
  const isUnused = (proposal: Proposal): boolean => !usedNames.some((name) => isSameProposalName(name, proposal.name));
  if (leaving.length === 0 && earlier.every(isUnused)) return earlier;
  return [...leaving, ...earlier].filter(isUnused);
}

/** A record with another name and other changes can be another branch's proposal that took the ID. */
function leavingProposal({ before, after }: RecordChange<Proposal>): Proposal | undefined {
  if (before === undefined || after === undefined) return before;
  const isReplaced = before.name !== after.name && !sameJson(before.change, after.change);
  return isReplaced ? before : undefined;
}

/** Keeps the latest proposals that fit in `maxLength` characters of JSON. */
export function keepFitting(removed: readonly Proposal[], maxLength: number): readonly Proposal[] {
  const kept: Proposal[] = [];
  let length = 0;
  for (const proposal of removed) {
    const nextLength = length + JSON.stringify(proposal).length + 1;
    if (nextLength > maxLength) continue;
    kept.push(proposal);
    length = nextLength;
  }
  return kept;
}
