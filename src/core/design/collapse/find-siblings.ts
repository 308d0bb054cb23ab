import { appendTo, unique } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { Design, DesignNode } from "../document.ts";
import { collapsedViewOf } from "../geometry/collapsed-view.ts";

export type SiblingSet = readonly DesignNode[];

/** A card for fewer components saves little space. */
export const minCardMembers = 3;

/** Returns the sets of visible components that have the same type, group, callers, and dependencies. */
export const findSiblings = memoize((design: Design): readonly SiblingSet[] => {
  const links = new Map<string, string[]>();
  for (const { source, target, drawnOnly = false } of design.edges.values()) {
    appendTo(links, source, `to ${target} ${drawnOnly}`);
    appendTo(links, target, `from ${source} ${drawnOnly}`);
  }
  // Scaling plans look for the components of a shared machine directly inside it.
  const sharesMachine = ({ parent = "" }: DesignNode): boolean => design.nodes.get(parent)?.settings?.["cores"] != null;
  const candidates = [...collapsedViewOf(design).design.nodes.values()].filter(
    (node) => links.has(node.id) && node.locked !== true && !sharesMachine(node),
  );
  const keyOf = ({ id, kind, parent }: DesignNode): string =>
    [kind, parent, ...unique(links.get(id) ?? []).sort()].join();
  return [...Map.groupBy(candidates, keyOf).values()].filter(({ length }) => length >= minCardMembers);
});
