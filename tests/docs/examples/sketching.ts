import { kindDirectory } from "#library/catalog.ts";
import { readDesign } from "#src/api/api.ts";
import { unwrapOrThrow } from "#src/api/design-error.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { formatRate } from "#src/core/util/format.ts";
import { solve } from "#tests/support/solved-state.ts";
import { formatCallRates, runExample, type WorkedExamples } from "../example-tables.ts";
import { formatTable, inlineCode } from "../pages.ts";

function formatImport(text: string): string {
  const design = unwrapOrThrow(readDesignValue(readDesign(text, { rate: 1000 }), kindDirectory));
  const rows = solve(design).report.nodes.flatMap(({ id, instances, demandPerSecond }) => {
    const callerIds = edgesTo(design, id).map(({ source }) => source);
    if (callerIds.length === 0) return [];
    const type = inlineCode(design.nodes.get(id)?.kind);
    return [
      [nodeName(design, id), type, instances, nodeNames(design, callerIds).join(", "), formatRate(demandPerSecond)],
    ];
  });
  return formatTable(["Component", "Type", "Instances", "Called by", "Traffic"], rows);
}

const formatRates = (text: string): string => formatCallRates({ Rate: runExample(text) });

export const sketchingExamples: WorkedExamples = {
  "route-rates": formatRates,
  "compose-import": formatImport,
};
