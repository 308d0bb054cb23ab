import { newProposalName } from "#src/analysis/proposals/proposal-commands.ts";
import type { RecordChange } from "#src/core/design/change.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { recordName } from "#src/core/design/names.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { renameProposalWithBlock } from "./rename-proposal-with-block.ts";

const deletedComponent = "a deleted component";

/**
 * Updates the names that a proposal took from a component, such as "Add a cache to Orders DB" and "Orders DB cache".
 * Only a component that the proposal changes counts, because a name such as "Cache" is also an ordinary word.
 */
export function renameProposals(
  before: Design,
  after: Design,
  proposals: Iterable<Proposal> = after.proposals.values(),
): Design {
  if (before.nodes === after.nodes) return after;
  let design = after;
  for (const proposal of proposals) {
    const newNames = findNewNames(before, after, proposal);
    if (newNames.size === 0) continue;
    // All names are matched, so that renaming "API" leaves "Billing API" as it is.
    const mentions = mentionsOf([...before.nodes.values()].map(recordName));
    const update = (text: string, ifDeleted: string): string =>
      text.replace(mentions, (name) => (newNames.has(name) ? (newNames.get(name) ?? ifDeleted) : name));

    // A replacement can have the same name as the component that it replaces, and then the name is its own.
    const updated = renameAddedNodes(proposal, (name) => (newNames.has(name) ? name : update(name, "").trim() || name));
    design = { ...design, proposals: new Map(design.proposals).set(proposal.id, updated) };
    const wanted = update(proposal.name, deletedComponent);
    if (wanted === proposal.name) continue;
    const name = newProposalName(design, wanted, proposal.id);
    design = valueOrNull(renameProposalWithBlock(design, { id: proposal.id, name })) ?? design;
  }
  return design;
}

/** Maps each former name to the current one, or to null if the component was deleted. */
function findNewNames(before: Design, after: Design, proposal: Proposal): ReadonlyMap<string, string | null> {
  const newNames = new Map<string, string | null>();
  for (const node of lookUpAll(before.nodes, changedNodeIds(proposal))) {
    const current = after.nodes.get(node.id);
    const name = current === undefined ? null : recordName(current);
    if (name !== recordName(node)) newNames.set(recordName(node), name);
  }
  return newNames;
}

function renameAddedNodes(proposal: Proposal, update: (name: string) => string): Proposal {
  const { nodes } = proposal.change;
  if (nodes === undefined) return proposal;
  const records = nodes.records.map((record): RecordChange<DesignNode> => {
    const { before, after } = record;
    if (before !== undefined || after?.name === undefined) return record;
    const name = update(after.name).slice(0, limits.labelLength);
    return name === after.name ? record : { ...record, after: { ...after, name } };
  });
  return { ...proposal, change: { ...proposal.change, nodes: { ...nodes, records } } };
}

/** Includes the ends of the connections that the proposal changes. */
function changedNodeIds({ change }: Proposal): readonly string[] {
  const nodeIds = (change.nodes?.records ?? []).map(({ id }) => id);
  const edges = (change.edges?.records ?? []).flatMap(({ before, after }) => after ?? before ?? []);
  return [...nodeIds, ...edges.flatMap(({ source, target }) => [source, target])];
}

/** Matches any of the names as whole words, longest first. */
function mentionsOf(names: readonly string[]): RegExp {
  const longestFirst = names.filter((name) => name !== "").toSorted((a, b) => b.length - a.length);
  const anyName = longestFirst.map((name) => RegExp.escape(name)).join("|");
  return new RegExp(`(?<![\\p{L}\\p{N}])(?:${anyName})(?![\\p{L}\\p{N}])`, "gu");
}
