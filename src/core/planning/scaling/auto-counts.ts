import { isAutoSized, withAutoSizes } from "#src/core/compile/auto-size.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { definedFields, indexById } from "#src/core/util/collections.ts";
import { updateNode } from "./moves/graph-edits.ts";

/**
 * Makes the counts that are automatic in `today` automatic again in a planned design. Each gets the planned count as
 * its minimum if auto-sizing for `sizingLoad` gives fewer.
 */
export function withAutoCounts(planned: Design, today: Design, catalog: Catalog, sizingLoad: number): Design {
  const counts = new Map<string, number>();
  const nodes = [...planned.nodes.values()].map((node): DesignNode => {
    const [kind, original] = [catalog.get(node.kind), today.nodes.get(node.id)];
    if (!kind || !original || !isAutoSized(original, kind)) return node;
    const { instances, minInstances } = original.settings ?? {};
    const { settings: current = {}, ...bare } = node;
    const settings = {
      ...omit(omit(current, "instances"), "minInstances"),
      ...definedFields({ instances, minInstances }),
    };
    const guessed = { ...node.guessed, ...definedFields({ instances: original.guessed?.["instances"] }) };
    counts.set(node.id, Math.max(Number(current["instances"] ?? 1), Number(current["minInstances"] ?? 1)));
    return { ...bare, ...(Object.keys(settings).length > 0 && { settings }), guessed };
  });
  let design: Design = { ...planned, nodes: indexById(nodes) };
  const sized = withAutoSizes({ ...design, sizingLoad }, catalog);
  for (const [id, minInstances] of counts)
    if (minInstances > Number(sized.nodes.get(id)?.settings?.["instances"]))
      design = updateNode(design, id, { minInstances });
  return design;
}
