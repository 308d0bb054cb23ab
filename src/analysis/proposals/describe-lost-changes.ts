import type { Change, TableChange } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import type { ProposedChange } from "#src/core/design/proposals/proposal.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { recordsIn } from "./proposed-records.ts";
import { isUserEdit } from "./rebase-records.ts";

interface DeletedIds {
  readonly nodes: ReadonlySet<string>;
  readonly edges: ReadonlySet<string>;
}

const maxNamedProposals = 3;

/**
 * Returns a warning if an edit deleted components or connections that proposals change. It runs on every edit, so it
 * compares only IDs and applies no proposal.
 */
export function describeLostChanges({ proposals }: Design, edit: Change): string | null {
  if (proposals.size === 0) return null;
  const nodes = deletedRecords(edit.nodes);
  const edges = deletedRecords(edit.edges);
  if (nodes.length + edges.length === 0) return null;
  const deleted = { nodes: new Set(idsOf(nodes)), edges: new Set(idsOf(edges)) };
  const names = [...proposals.values()].flatMap(({ name, change }) => (dependsOn(change, deleted) ? `"${name}"` : []));
  if (names.length === 0) return null;
  const [node] = nodes;
  const subject = node !== undefined && nodes.length === 1 ? recordName(node) : "what you deleted";
  return `Without ${subject}, some changes in ${formatProposals(names)} no longer apply.`;
}

function formatProposals(names: readonly string[]): string {
  if (names.length > maxNamedProposals) return `${names.length} proposals`;
  return `${names.length === 1 ? "proposal" : "proposals"} ${joinWithAnd(names)}`;
}

function deletedRecords<Item>(table: TableChange<Item> | undefined): readonly Item[] {
  return (table?.records ?? []).flatMap(({ before, after }) => (before && after === undefined ? [before] : []));
}

function dependsOn(change: ProposedChange, deleted: DeletedIds): boolean {
  const editsDeleted = (table: keyof DeletedIds): boolean =>
    recordsIn(change, table).some(
      ({ id, before, after }) => deleted[table].has(id) && before && after && isUserEdit(before, after),
    );
  // A proposal that adds the component itself can still connect to it.
  const isMissing = (nodeId: string): boolean =>
    deleted.nodes.has(nodeId) && !recordsIn(change, "nodes").some(({ id, before }) => id === nodeId && !before);
  const connectsToDeleted = (change.edges?.records ?? []).some(
    ({ id, after }) => after && !deleted.edges.has(id) && (isMissing(after.source) || isMissing(after.target)),
  );
  return editsDeleted("nodes") || editsDeleted("edges") || connectsToDeleted;
}
