import { unique } from "#src/core/util/collections.ts";
import type { RecordChange } from "../change.ts";
import { mapRecords, omit } from "../commands/command-result.ts";
import type { Decision, Design } from "../document.ts";
import type { Proposal } from "./proposal.ts";

/** The IDs that accepting a proposal gives out, such as "decision", "decision-2", and a guest's "decision.g1". */
const generatedId = /^decision(?:-(?!1\b)[1-9]\d*)*(?:\.g\d+)?$/;
const isoDate = /^\d{4}-\d{2}-\d{2}$/;

/**
 * Release 1.1 copied the other proposals' names and notes into the decision that accepted one. Any other alternative was
 * written in a design file. The copies have no marker, so a written decision with the same form of ID and date counts.
 */
function hasCopies({ id, date = "", alternatives = [] }: Decision): boolean {
  return alternatives.length > 0 && generatedId.test(id) && isoDate.test(date);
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
  return hasCopies(decision) ? omit(decision, "alternatives") : decision;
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
