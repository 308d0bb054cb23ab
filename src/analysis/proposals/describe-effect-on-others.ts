import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import { recordsIn } from "./proposed-records.ts";
import { isUserEdit } from "./rebase-records.ts";

/** Says what accepting a proposal does to the others. Returns an empty string if there are none. */
export function describeEffectOnOthers(stored: Design, acceptedId: string): string {
  const accepted = stored.proposals.get(acceptedId);
  const others = [...stored.proposals.values()].filter(({ id }) => id !== acceptedId);
  if (accepted === undefined || others.length === 0) return "";
  const names = formatNameList(others.map(({ name }) => `“${name}”`));
  const inherits = `${names} now ${others.length === 1 ? "includes" : "include"} its changes.`;
  const editedByOthers = new Set(others.flatMap(editedNodeIds));
  const shared = editedNodeIds(accepted).filter((id) => editedByOthers.has(id));
  if (shared.length === 0) return inherits;
  return `${inherits} Check ${formatNameList(nodeNames(stored, shared))}, which more than one proposal changed.`;
}

function editedNodeIds({ change }: Proposal): readonly string[] {
  return recordsIn(change, "nodes").flatMap(({ id, before, after }) =>
    before !== undefined && (after === undefined || isUserEdit(before, after)) ? id : [],
  );
}
