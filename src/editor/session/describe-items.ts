import { annotationLabels } from "#src/core/design/annotations.ts";
import { without } from "#src/core/design/commands/command-result.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design } from "#src/core/design/document.ts";
import { expandSelection } from "#src/core/design/fragment.ts";
import { recordName } from "#src/core/design/names.ts";
import { ancestorsOf } from "#src/core/design/queries.ts";
import { addTo } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { valueOrNull } from "#src/core/util/result.ts";

/** Describes items and their contents for an undo label, such as "Region and 4 components" or "1 connection". */
export function describeItems(design: Design, ids: Iterable<string>): string {
  const requestedIds = [...ids];
  const all = expandSelection(design, requestedIds);
  const roots = requestedIds.filter((id) => all.has(id) && !ancestorsOf(design, id).some((group) => all.has(group)));
  const [firstRoot] = roots;
  const group = roots.length === 1 && all.size > 1 ? design.nodes.get(firstRoot ?? "") : undefined;
  const counts = new Map<string, number>();
  const count = (noun: string) => addTo(counts, noun, 1);
  for (const id of all) {
    if (id === group?.id) continue;
    const annotation = design.annotations.get(id);
    count(annotation === undefined ? "component" : annotationLabels[annotation.type]);
  }
  // Connections attached to an included node are implied, so they aren't counted.
  for (const id of requestedIds) {
    const edge = design.edges.get(id);
    if (edge !== undefined && !all.has(edge.source) && !all.has(edge.target)) count("connection");
  }
  const phrases = [...counts].map(([noun, total]) => formatQuantity(total, noun));
  return joinWithAnd(group === undefined ? phrases : [recordName(group), ...phrases]);
}

/** Like `describeItems`, but leaves out the notes and arrows that outlast the items. */
export function describeRemoval(design: Design, ids: readonly string[]): string {
  const remaining = valueOrNull(removeItems(design, { ids }))?.annotations.keys() ?? [];
  return describeItems({ ...design, annotations: without(design.annotations, new Set(remaining)) }, ids);
}
