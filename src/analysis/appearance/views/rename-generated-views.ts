import type { RecordChange } from "#src/core/design/change.ts";
import { mapRecords } from "#src/core/design/commands/command-result.ts";
import type { Design } from "#src/core/design/document.ts";
import { toIdSlug } from "#src/core/design/ids.ts";
import { limits } from "#src/core/design/limits.ts";
import { journeyLabel, namesIn, nodeNames, recordName, unusedName } from "#src/core/design/names.ts";
import type { Proposal } from "#src/core/design/proposals/proposal.ts";
import type { View } from "#src/core/design/views/view.ts";
import { parseViewName, viewNameFor } from "./generated-name.ts";

/** Makes a view's generated name follow its components or its journey, so that it doesn't keep a former name. */
export function renameGeneratedViews(before: Design, after: Design): Design {
  if (before.nodes === after.nodes && before.journeys === after.journeys) return after;
  const taken = namesIn(after.views);

  function rename(view: View, earlier = view): View {
    const name = view.name === earlier.name ? currentNameOf(before, after, earlier, view) : null;
    if (name === null) return view;
    const unused = unusedName(name.slice(0, limits.labelLength - 4), taken);
    taken.add(unused);
    return { ...view, name: unused };
  }

  const views = mapRecords(after.views, (view, id) => rename(view, before.views.get(id)));
  const proposals = mapRecords(after.proposals, (proposal) => mapAddedViews(proposal, rename));
  return views === after.views && proposals === after.proposals ? after : { ...after, views, proposals };
}

function mapAddedViews(proposal: Proposal, change: (view: View) => View): Proposal {
  const { views } = proposal.change;
  if (views === undefined) return proposal;
  const records = views.records.map((record): RecordChange<View> => {
    if (record.before !== undefined || record.after === undefined) return record;
    const after = change(record.after);
    return after === record.after ? record : { ...record, after };
  });
  if (records.every((record, index) => record === views.records[index])) return proposal;
  return { ...proposal, change: { ...proposal.change, views: { ...views, records } } };
}

/** Returns null if the view's name isn't generated, or is still right. */
function currentNameOf(before: Design, after: Design, earlier: View, view: View): string | null {
  const { name = "", journey = "" } = earlier;
  if (isTyped(before, earlier)) return null;
  const members = (view.members ?? []).filter((id) => after.nodes.has(id));
  const fallback = viewNameFor(nodeNames(after, members));

  const formerLabel = before.journeys.has(journey) ? journeyLabel(before, journey) : null;
  if (formerLabel !== null && parseViewName(name, [formerLabel]) !== null) {
    const label = after.journeys.has(journey) ? journeyLabel(after, journey) : fallback;
    return label === formerLabel ? null : label;
  }

  const formerNodes = [...before.nodes.values()];
  const listed = parseViewName(name, formerNodes.map(recordName));
  if (listed === null) return null;
  const currentNames = listed.names.flatMap((former) => {
    const candidates = formerNodes.filter((node) => recordName(node) === former);
    const { id = "" } = candidates.find((node) => earlier.members?.includes(node.id)) ?? candidates[0] ?? {};
    const node = after.nodes.get(id);
    return node === undefined ? [] : recordName(node);
  });
  if (currentNames.length < listed.names.length) return fallback;
  const list = currentNames.join(" and ");
  return list === listed.names.join(" and ") ? null : listed.prefix + list + listed.rest;
}

/** The text syntax makes a view's ID from the name that the user typed. */
function isTyped({ text }: Design, { id, name = "" }: View): boolean {
  return text !== undefined && id === toIdSlug(`view ${name}`);
}
