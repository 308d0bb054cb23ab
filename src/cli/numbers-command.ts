import { catalog } from "#library/catalog.ts";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import { computeEstimates } from "#src/analysis/planning/estimates/compute-estimates.ts";
import { summarizeDesignCapacity } from "#src/analysis/planning/estimates/design-capacity.ts";
import type { EstimateGroup } from "#src/analysis/planning/estimates/estimate-row.ts";
import { prepareWithScenario } from "#src/api/prepare.ts";
import type { Estimates } from "#src/api/types.ts";
import { formatActualValue } from "#src/io/report/sections/estimates.ts";
import { dataTable } from "#src/io/report/tables/data-table.ts";
import { writeText } from "#src/io/report/write-text.ts";
import { readDesign } from "./read-design.ts";
import { formatJson, type OutputFlags, print } from "./standard-streams.ts";

/**
 * Prints capacity estimates from the requirements, next to the design's values. Omits the design's metrics if it can't
 * be analyzed.
 */
export async function printEstimates(file: string, { json }: OutputFlags): Promise<void> {
  const design = await readDesign(file);
  const analysis = prepareWithScenario(design);
  const report = analysis.ok ? reportAt(analysis.value, 1) : null;
  const groups = computeEstimates(design.requirements, summarizeDesignCapacity(design, catalog, report));
  print(
    json
      ? formatJson({ format: "plimsoll-numbers", version: 1, groups } satisfies Estimates)
      : `${design.name}\n${groups.map(formatGroup).join("\n")}`,
  );
}

function formatGroup({ title, rows, missing }: EstimateGroup): string {
  const cells = rows.map((row) => ({
    [title]: `  ${row.title}`,
    Estimate: row.text,
    "In this design": formatActualValue(row.drawn),
  }));
  const lines = rows.length === 0 ? [title] : writeText(dataTable(title, cells));
  return [...lines, ...(missing === null ? [] : [`  ${missing}`])].join("\n");
}
