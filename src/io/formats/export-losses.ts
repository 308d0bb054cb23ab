import { catalog } from "#library/catalog.ts";
import { holdingsOf } from "#src/analysis/appearance/data-line.ts";
import type { Design } from "#src/core/design/document.ts";
import type { StyledItem } from "#src/core/design/style/item-style.ts";
import { outlineOf } from "#src/core/design/style/shapes.ts";
import type { DrawnText } from "#src/core/design/style/style.ts";
import { describeLosses, type Loss } from "./drawing/losses.ts";

/** An item of the diagram that's exported. */
export interface ExportedItem {
  readonly item: StyledItem;
  readonly design: Design;
}

const sharedLosses: readonly Loss<ExportedItem>[] = [
  {
    noun: "collapsed group",
    outcome: "exported expanded",
    applies: ({ item }) => "kind" in item && item.collapsed === true,
  },
  {
    noun: "data store",
    outcome: "exported without a list of entities",
    applies: ({ item, design }) =>
      "kind" in item && outlineOf(item) === undefined && holdingsOf(design, catalog, item.id).length > 0,
  },
  {
    noun: "label",
    outcome: "exported without underlines, highlights, or table borders",
    applies: ({ item }) => "drawnText" in item && item.drawnText?.fills !== undefined,
  },
];

/** Returns true if an imported text has more than one plain font. */
export function hasFormatting({ runs }: DrawnText): boolean {
  const isBold = runs[0]?.bold;
  return runs.some(
    (run) => run.bold !== isBold || (run.size ?? run.color ?? run.italic ?? run.monospace) !== undefined,
  );
}

/** Returns one sentence for each kind of visible detail that a drawing tool's file doesn't show. */
export function describeExportLosses(design: Design, ownLosses: readonly Loss<ExportedItem>[]): string[] {
  const items = [...design.nodes.values(), ...design.edges.values(), ...design.annotations.values()];
  return describeLosses(
    [...sharedLosses, ...ownLosses],
    items.map((item) => ({ item, design })),
  );
}
