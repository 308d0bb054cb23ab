import type { Design, DesignEdge, DesignNode, Journey, Table } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { clearBrokenLinks } from "#src/core/design/optional-links.ts";
import { type ItemRef, withoutItems } from "#src/core/design/removed/removed-items.ts";
import { replaceIds } from "#src/core/design/removed/replace-ids.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { diagramFacts } from "../../text-syntax/declarations/plan-declarations.ts";

type MatchedItem = DesignNode | DesignEdge | Journey;

/** These aren't declared as facts, but a block does decide them. */
const typedFields: readonly string[] = ["kind", "name", "source", "target", "rateScale"];
const placedFields: readonly string[] = ["position", "size"];

/**
 * Gives the design of an edited block what its proposal had and no text shows, such as positions, styles, and notes.
 * @param earlier the proposal's design before the edit, from `matchTyped`
 */
export function keepDrawing(current: Design, earlier: Design, typed: Design): Design {
  function withDrawing<Item extends { readonly id: string; readonly parent?: string }>(
    table: "nodes" | "edges",
    tableOf: (design: Design) => Table<Item>,
  ): Table<Item> {
    return mapValues(tableOf(typed), (item) => {
      const old = tableOf(earlier).get(item.id);
      const skipped = old?.parent === item.parent ? typedFields : [...typedFields, ...placedFields];
      const facts = [...diagramFacts(old ?? {}, table)].filter(([path]) => !skipped.includes(path));
      return { ...item, ...Object.fromEntries(facts) };
    });
  }
  const withAdded = <Item>(tableOf: (design: Design) => Table<Item>): Table<Item> =>
    new Map([...tableOf(typed), ...[...tableOf(earlier)].filter(([id]) => !tableOf(current).has(id))]);
  return clearBrokenLinks({
    ...typed,
    nodes: withDrawing("nodes", (each) => each.nodes),
    edges: withDrawing<DesignEdge>("edges", (each) => each.edges),
    annotations: withAdded((each) => each.annotations),
    scenarios: withAdded((each) => each.scenarios),
    decisions: withAdded((each) => each.decisions),
    endpoints: withAdded((each) => each.endpoints),
    views: withAdded((each) => each.views),
    images: withAdded((each) => each.images),
  });
}

/** Removes the items that `typed` lacks, and gives the others their IDs in it. */
export function matchTyped(current: Design, earlier: Design, typed: Design): Design {
  let design = earlier;
  for (const table of ["nodes", "edges", "journeys"] as const) {
    // A new item's ID depends on how it was added.
    const keyOf = (item: MatchedItem): string =>
      table === "journeys" || current[table].has(item.id) ? item.id : identityOf(item);
    const unmatched = Map.groupBy<string, MatchedItem>(typed[table].values(), keyOf);
    const newIds = new Map<string, string>();
    const missing: ItemRef[] = [];
    for (const item of design[table].values()) {
      const match = unmatched.get(keyOf(item))?.shift();
      if (match === undefined) missing.push({ table, id: item.id });
      else if (match.id !== item.id) newIds.set(item.id, match.id);
    }
    design = withoutItems(design, missing);
    if (newIds.size > 0) design = replaceIds(design, [table], newIds);
  }
  return design;
}

function identityOf(item: MatchedItem): string {
  return "target" in item ? `${item.source} ${item.target}` : recordName(item);
}
