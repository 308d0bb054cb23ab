import { newProposalName } from "#src/analysis/proposals/proposal-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { renameProposalWithBlock } from "#src/io/text-syntax/proposals/rename-proposal-with-block.ts";

const deletedComponent = "a deleted component";

/**
 * Updates the components that proposals are named after, as in "Add 2 replicas to Orders DB". Only a component that the
 * proposal changes counts, because a name such as "Cache" is also an ordinary word.
 */
export function renameProposals(before: Design, after: Design): Design {
  if (before.nodes === after.nodes) return after;
  let design = after;
  for (const proposal of after.proposals.values()) {
    const wanted = withCurrentNames(before, after, proposal);
    if (wanted === proposal.name) continue;
    const name = newProposalName(design, wanted, proposal.id);
    design = valueOrNull(renameProposalWithBlock(design, { id: proposal.id, name })) ?? design;
  }
  return design;
}

function withCurrentNames(before: Design, after: Design, proposal: Proposal): string {
  const changed = changedNodeIds(proposal);
  const nodes = [...before.nodes.values()];
  const replacements = new Map<string, string>();
  for (const node of nodes.filter(({ id }) => changed.has(id))) {
    const current = after.nodes.get(node.id);
    const name = current === undefined ? deletedComponent : recordName(current);
    if (name !== recordName(node)) replacements.set(recordName(node), name);
  }
  if (replacements.size === 0) return proposal.name;
  // All names are matched, so that renaming "API" leaves "Billing API" as it is.
  const mentions = mentionsOf(nodes.map(recordName));
  return proposal.name.replace(mentions, (name) => replacements.get(name) ?? name);
}

/** Includes the ends of the connections that the proposal changes. */
function changedNodeIds({ change }: Proposal): ReadonlySet<string> {
  const nodeIds = (change.nodes?.records ?? []).map(({ id }) => id);
  const edges = (change.edges?.records ?? []).flatMap(({ before, after }) => after ?? before ?? []);
  return new Set([...nodeIds, ...edges.flatMap(({ source, target }) => [source, target])]);
}

/** Matches any of the names as whole words, longest first. */
function mentionsOf(names: readonly string[]): RegExp {
  const longestFirst = names.filter((name) => name !== "").toSorted((a, b) => b.length - a.length);
  const anyName = longestFirst.map((name) => RegExp.escape(name)).join("|");
  return new RegExp(`(?<![\\p{L}\\p{N}])(?:${anyName})(?![\\p{L}\\p{N}])`, "gu");
}
