import type { Design } from "../document.ts";
import { ancestorsOf } from "../queries.ts";
import { setCollapsed } from "./set-collapsed.ts";

/** With more components than this, names are unreadable when the whole diagram fits on a laptop screen. */
const maxOpenComponents = 40;
/** A card for fewer components saves little space. */
const minMembers = 3;
/** A group with more than this fraction of the components is the design itself, so a card would hide everything. */
const maxMemberFraction = 2 / 3;

/** Collapses the outermost groups of a large design, so that it opens as a readable overview. */
export function collapseLargeDesign(design: Design, isContainer: (kind: string) => boolean): Design {
  const components = [...design.nodes.values()].filter(({ kind }) => !isContainer(kind));
  if (components.length <= maxOpenComponents) return design;
  const counts = new Map<string, number>();
  for (const group of components.flatMap(({ id }) => ancestorsOf(design, id)))
    counts.set(group, (counts.get(group) ?? 0) + 1);
  const isCandidate = (id: string): boolean => {
    const count = counts.get(id) ?? 0;
    return count >= minMembers && count <= maxMemberFraction * components.length;
  };
  const ids = [...counts.keys()].filter((id) => isCandidate(id) && !ancestorsOf(design, id).some(isCandidate));
  return setCollapsed(design, { ids, isCollapsed: true, isContainer });
}
