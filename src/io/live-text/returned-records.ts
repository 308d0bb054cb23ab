import type { Design, Table } from "#src/core/design/document.ts";
import type { ItemRef } from "#src/core/design/removed/removed-items.ts";
import { filterKeys } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { findDifferences } from "./compare-text.ts";
import { explicitFacts } from "./explicit-facts.ts";

/** The fields that a reading decides, even if the text doesn't spell them out. */
const readFields = ["parent", "settings", "traits", "ranges", "guessed"];

/**
 * Adds the restored records to the reading from before an edit, as if their lines had never left. The merge then changes
 * only what a line now says differently.
 */
export function withReturnedRecords(
  before: Design,
  restored: Design,
  after: Design,
  returned: readonly ItemRef[],
): Design {
  if (returned.length === 0) return before;
  // One direction would miss a type that was a guess, and that the text now states.
  const differing = new Set([...findDifferences(after, restored), ...findDifferences(restored, after)]);

  function extend<Item extends { readonly id: string; readonly name?: string; readonly source?: string }>(
    table: "nodes" | "edges" | "journeys",
    tableOf: (design: Design) => Table<Item>,
  ): Table<Item> {
    const records = new Map(tableOf(before));
    for (const { id } of returned.filter((item) => item.table === table)) {
      const old = tableOf(restored).get(id);
      const written = tableOf(after).get(id);
      if (old === undefined || written === undefined) continue;
      // A journey that's only a rate counts as a fact of its source.
      const isEdited = differing.has(id) || (table === "journeys" && differing.has(old.source ?? ""));
      // The parser capitalizes names, which isn't an edit.
      const isCapitalized = table === "nodes" && capitalize(old.name ?? "") === written.name;
      const asRead = isCapitalized ? { ...old, name: written.name } : { ...old };
      const isRespelled = table === "nodes" && old.name !== undefined && asRead.name !== written.name;
      const facts = explicitFacts(restored)[table].get(id);
      const isShown = (key: string): boolean =>
        key in written || readFields.includes(key) || (facts?.has(key) ?? /Target/.test(key));
      records.set(id, isEdited || isRespelled ? (filterKeys(asRead, isShown) as Item) : written);
    }
    return records;
  }

  return {
    ...before,
    nodes: extend("nodes", ({ nodes }) => nodes),
    edges: extend("edges", ({ edges }) => edges),
    journeys: extend("journeys", ({ journeys }) => journeys),
  };
}
