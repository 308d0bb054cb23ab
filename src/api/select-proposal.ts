import { withCurrentProducts } from "#src/analysis/inference/current-products.ts";
import { applyProposal, withoutProposals } from "#src/analysis/proposals/apply-proposal.ts";
import { findProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { proposalTitle } from "#src/analysis/proposals/proposal-title.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { definedFields, nonEmpty } from "#src/core/util/collections.ts";
import { DesignError, throwInvalidValue } from "./design-error.ts";
import type { Analysis } from "./types.ts";

interface Origin {
  /** The design that has the proposals. */
  readonly stored: Design;
  /** Absent for the current design. */
  readonly proposal?: Proposal;
  /** One for each of the proposal's changes that no longer applies. */
  readonly warnings: readonly string[];
}

/** A proposal's design is an ordinary design, so it has no field for its origin. */
const origins = new WeakMap<Design, Origin>();

/** Applies the `proposal` option of the CLI, the library, and the MCP server. Without it, returns `stored`. */
export function selectProposal(stored: Design, nameOrId: unknown): Design {
  const proposal = findSelected(stored, nameOrId);
  return proposal === undefined ? stored : openProposal(stored, proposal);
}

export function findSelected(stored: Design, nameOrId: unknown): Proposal | undefined {
  if (nameOrId === undefined) return undefined;
  if (typeof nameOrId !== "string")
    throwInvalidValue("proposal", `is ${String(nameOrId)}`, "the name or ID of a proposal");
  const found = findProposal(stored, nameOrId);
  if (!found.ok) throw new DesignError([found.problem]);
  return found.value;
}

function openProposal(stored: Design, proposal: Proposal): Design {
  const applied = applyProposal(stored, proposal);
  const design = withCurrentProducts({ ...applied.design, name: proposalTitle(stored, proposal) });
  const warnings = applied.skipped.map((sentence) => `Not applied from "${proposal.name}": ${sentence}`);
  origins.set(design, { stored, proposal, warnings });
  return design;
}

interface ComparedDesigns extends Pick<Origin, "warnings"> {
  readonly before: Design;
  readonly after: Design;
}

/** Returns the two sides of a comparison: the current design of `earlier`, and `later` or one of its proposals. */
export function selectCompared(earlier: Design, later: Design, proposal: Proposal | undefined): ComparedDesigns {
  if (proposal === undefined) return { before: earlier, after: later, warnings: [] };
  const proposed = openProposal(later, proposal);
  // A proposal's design has its own title and no proposals. Neither is a change.
  return {
    before: withoutProposals(earlier),
    after: { ...proposed, name: later.name },
    warnings: originOf(proposed).warnings,
  };
}

/** Returns the stored design and the proposal behind a result of `selectProposal`. */
export function originOf(design: Design): Origin {
  return origins.get(design) ?? { stored: design, warnings: [] };
}

export function proposalFields(design: Design): Pick<Analysis, "proposals" | "proposal"> {
  const { stored, proposal } = originOf(design);
  const listed = [...stored.proposals.values()].map(({ id, name, note }) => ({ id, name, ...definedFields({ note }) }));
  return definedFields({ proposals: nonEmpty(listed), proposal: proposal?.id });
}
