import { mapRecords, omit, withField } from "#src/core/design/commands/command-result.ts";
import type { Design, Provenance } from "#src/core/design/document.ts";
import { filterKeys, nonEmpty } from "#src/core/util/collections.ts";

/** Replaces an item's file and key. Inference treats imported items differently, so the field stays. */
const unknownSource = "import";

/** Removes the file names, keys, and URLs that only a later import or a text editor reads. */
export function withoutSources(design: Design): Design {
  return {
    ...omit(design, "$schema"),
    nodes: mapRecords(design.nodes, withoutSource),
    edges: mapRecords(design.edges, withoutSource),
    journeys: mapRecords(design.journeys, (journey) => omit(journey, "imported")),
  };
}

/** Inference reads imported amounts, such as a batch size. */
function withoutSource<Item extends Provenance>(item: Item): Item {
  const { from, imported = {} } = item;
  const amounts = filterKeys(imported, (key) => typeof imported[key] === "number");
  const bare = withField<Provenance, "imported">(item, "imported", nonEmpty(amounts)) as Item;
  return from === undefined ? bare : { ...bare, from: unknownSource };
}
