import { isSubset } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Change, TableChange } from "../change.ts";
import { recordName } from "../names.ts";
import { isAcceptanceOf } from "../proposals/acceptance.ts";
import { isSameProposalName, type Proposal, type ProposedChange } from "../proposals/proposal.ts";

/**
 * Remembers the last version of a proposal that leaves, and the last version with each item that left a proposal. An
 * accepted proposal isn't removed: it lives on as the current design.
 */
export function trackRemovedProposals(earlier: readonly Proposal[], change: Change): readonly Proposal[] {
  if (change.proposals === undefined) return earlier;
  const { records } = change.proposals;
  const newDecisions = (change.decisions?.records ?? []).flatMap((record) =>
    record.before ? [] : (record.after ?? []),
  );
  let versions = earlier;
  for (const { before, after } of records) {
    const isOwn = ({ name }: Proposal): boolean => isSameProposalName(name, (before ?? after)?.name ?? "");
    const isAccepted = before && !after && newDecisions.some((decision) => isAcceptanceOf(decision, before));
    const isAddedOnCanvas = !before && change.text === undefined;
    if (isAccepted || isAddedOnCanvas) versions = versions.filter((version) => !isOwn(version));
    else if (before) versions = [before, ...versions];
    if (before && after && before.name !== after.name && !isReplaced(before, after))
      versions = versions.map((version) => (isOwn(version) ? { ...version, name: after.name } : version));
  }
  const needed = withoutSuperseded(
    versions,
    records.flatMap(({ after }) => after ?? []),
  );
  return needed.length === earlier.length && isSubset(needed, earlier) ? earlier : needed;
}

/** Keeps a version only if no later one has its name and each of its items. */
function withoutSuperseded(versions: readonly Proposal[], present: readonly Proposal[]): readonly Proposal[] {
  const keysOf = ({ name, change }: Proposal): readonly string[] =>
    ["", ...addedItemKeys(change)].map((key) => `${name.trim().toLowerCase()}\n${key}`);
  const seen = new Set(present.flatMap(keysOf));
  return versions.filter((version) => {
    const unseen = keysOf(version).filter((key) => !seen.has(key));
    for (const key of unseen) seen.add(key);
    return unseen.length > 0;
  });
}

/** Identifies the components and connections that a change adds by name, because their IDs vary. */
export function addedItemKeys({ nodes, edges }: ProposedChange): readonly string[] {
  const addedIn = <Item>(table: TableChange<Item> | undefined): readonly Item[] =>
    (table?.records ?? []).flatMap(({ before, after }) => (before || !after ? [] : [after]));
  const names = new Map(addedIn(nodes).map((node) => [node.id, recordName(node)]));
  const nameOf = (id: string): string => names.get(id) ?? id;
  return [...names.values(), ...addedIn(edges).map(({ source, target }) => `${nameOf(source)}\n${nameOf(target)}`)];
}

/** A record with another name and other changes can be another branch's proposal that took the ID. */
function isReplaced(before: Proposal, after: Proposal): boolean {
  return before.name !== after.name && !sameJson(before.change, after.change);
}

/** Keeps the latest entries that fit in `maxLength` characters of JSON. */
export function keepFitting<Entry>(removed: readonly Entry[], maxLength: number): readonly Entry[] {
  const kept: Entry[] = [];
  let length = 0;
  for (const entry of removed) {
    const nextLength = length + JSON.stringify(entry).length + 1;
    if (nextLength > maxLength) continue;
    kept.push(entry);
    length = nextLength;
  }
  return kept;
}
