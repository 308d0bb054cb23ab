import { definedFields } from "#src/core/util/collections.ts";
import type { Decision } from "../document.ts";
import type { Proposal } from "./proposal.ts";

const acceptedStatus = "accepted";

/** Returns the decision that records accepting a proposal. It has nothing of the other proposals, which can be private. */
export function createAcceptance(id: string, { name, note }: Proposal, date: string): Decision {
  return { id, title: name, status: acceptedStatus, date, ...definedFields({ because: note }) };
}

/** Also true if the decision accepted an earlier proposal with the same name. */
export function isAcceptanceOf({ title, status }: Decision, { name }: Proposal): boolean {
  return status === acceptedStatus && title === name;
}
