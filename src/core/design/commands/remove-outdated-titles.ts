import type { Design } from "../document.ts";
import { mapRecords, omit } from "./command-result.ts";

/** An accepted risk stores its title only to make the file readable. Drops the titles with a name that an edit removed. */
export function removeOutdatedTitles(before: Design, after: Design): Design {
  if (after.decisions.size === 0) return after;
  const formerNames = (["nodes", "edges", "journeys"] as const).flatMap((table) =>
    [...before[table].values()].flatMap(({ id, name }) => {
      const current = after[table].get(id);
      return name && current?.name !== name ? { id, name: name.toLowerCase(), isDeleted: !current } : [];
    }),
  );
  const decisions = mapRecords(after.decisions, (decision) => {
    const { accepts, title = "" } = decision;
    if (accepts === undefined) return decision;
    // The risk of a deleted item is never sent, and applies again if the item returns.
    if (formerNames.some(({ id, isDeleted }) => isDeleted && accepts.at.includes(id))) return decision;
    return formerNames.some(({ name }) => title.toLowerCase().includes(name)) ? omit(decision, "title") : decision;
  });
  return decisions === after.decisions ? after : { ...after, decisions };
}
