import { unique } from "#src/core/util/collections.ts";
import type { RecordChange } from "../change.ts";
import { mapRecords, omit } from "../commands/command-result.ts";
import type { Decision, Design } from "../document.ts";
import type { Proposal } from "./proposal.ts";

function hasCopies({ listsProposals }: Decision): boolean {
  return listsProposals === true;
}

/** Returns the names of the proposals that a design's decisions have copies of. */
export function listCopiedProposals({ decisions, proposals }: Design): readonly string[] {
  const changed = [...proposals.values()].flatMap(changedDecisions);
  const copies = [...decisions.values(), ...changed].filter(hasCopies).flatMap(({ alternatives = [] }) => alternatives);
  return unique(copies.map(({ title }) => title));
}

/** Returns the same object if the design has no copies. */
export function withoutCopiedProposals(design: Design): Design {
  if (listCopiedProposals(design).length === 0) return design;
  return {
    ...design,
    decisions: mapRecords(design.decisions, withoutCopies),
    proposals: mapRecords(design.proposals, withoutChangedCopies),
  };
}

function withoutCopies(decision: Decision): Decision {
  return hasCopies(decision) ? omit(omit(decision, "alternatives"), "listsProposals") : decision;
}

function changedDecisions({ change }: Proposal): readonly Decision[] {
  const records = change.decisions?.records ?? [];
  return records.flatMap(({ after }) => after ?? []);
}

function withoutChangedCopies(proposal: Proposal): Proposal {
  const { decisions } = proposal.change;
  if (decisions === undefined) return proposal;
  const records = decisions.records.map(
    ({ id, before, after }): RecordChange<Decision> => ({
      id,
      ...(before && { before: withoutCopies(before) }),
      ...(after && { after: withoutCopies(after) }),
    }),
  );
  return { ...proposal, change: { ...proposal.change, decisions: { ...decisions, records } } };
}
