import { shownNodeIds, withMembers } from "#src/analysis/appearance/views/view-members.ts";
import type { Design } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { pruneViews, withViewFields } from "#src/core/design/prune-views.ts";
import { lookUpAll, sameMembers } from "#src/core/util/collections.ts";
import type { BuiltNode, Layer } from "./build-nodes.ts";

/**
 * Adds the source's views. One that the design already has gains its new components, and otherwise changes only if the
 * user turns that on, because the difference can be the user's edit.
 */
export function mergeViews(
  design: Design,
  built: ReadonlyMap<string, BuiltNode>,
  { graph, current, rows }: Layer,
): Design {
  const views = new Map(design.views);
  const toIds = (keys: readonly string[]): readonly string[] =>
    lookUpAll(built, keys)
      .map(({ node }) => node.id)
      .filter((id) => design.nodes.has(id));
  for (const view of graph.views ?? []) {
    const { id, name } = view;
    const members = toIds(view.members);
    if (members.length === 0) {
      rows.warn({ message: `The view “${name}” was skipped because it lists none of the imported components.` });
      continue;
    }
    const known = views.get(id) ?? [...views.values()].find((each) => each.name === name);
    const nodes = toIds(view.collapsed).map((group) => ({ id: group, collapsed: true }));
    const mine = withMembers(
      known ?? { id, name, nodes },
      members.filter((member) => !current.nodes.has(member)),
    );
    const theirs = withViewFields(mine, { members, journey: "", group: "", excluded: [] });
    if (known) views.set(mine.id, mine);
    if (known && sameMembers(shownNodeIds(design, mine), shownNodeIds(design, theirs))) continue;
    const reason = known ? "The source's view has different components" : "View";
    if (rows.change({ id: `view:${id}`, title: name, change: known ? "changed" : "added", reason }, !known))
      views.set(mine.id, theirs);
  }
  return pruneViews({ ...design, views: new Map(rows.limit([...views], limits.views, "views")) });
}
