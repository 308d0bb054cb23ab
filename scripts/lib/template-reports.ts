// template-reports FILE [TEMPLATE …]: writes the full analysis report of the given templates, or of all templates, to
// FILE. Each checkout runs its own version of this script.
import { writeFileSync } from "node:fs";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { templates } from "#src/io/templates/templates.ts";

/** Load multipliers: peak load, and a load that saturates many components. */
const loads = [1, 3];

const [file = "", ...names] = process.argv.slice(2);
const reports: Record<string, object> = {};
for (const { id, load } of templates) {
  if (names.length > 0 && !names.includes(id)) continue;
  const parsed = readDesignFile(await load(), kindDirectory);
  if (!parsed.ok) throw new Error(`${id}: ${JSON.stringify(parsed.problem)}`);
  const prepared = prepareAnalysis(parsed.value, catalog);
  if (!prepared.ok) throw new Error(`${id}: ${JSON.stringify(prepared.problem)}`);
  reports[id] = Object.fromEntries(
    loads.map((multiplier) => [`${multiplier}×`, fullReportAt(prepared.value, catalog, multiplier)]),
  );
}
writeFileSync(file, JSON.stringify(reports));
