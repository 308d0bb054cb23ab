// node scripts/compare-metrics.mjs [COMMIT] [--brief] [--template ID …]: lists every template metric that differs from a commit,
// by default the merge base with main. Exits with 1 if any differ. --brief lists only the field names.
import "./lib/node-version.mjs";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { exitWithParent } from "#src/server/startup.mjs";
import { ensureInstalled } from "./install.mjs";
import { checkOutInto } from "./lib/check-out.mjs";
import { diffJson, formatDifferences } from "./lib/json-diff.mjs";
import { findMergeBase } from "./lib/merge-base.mjs";
import { root, runNode } from "./lib/processes.mjs";

/** @typedef {Record<string, object>} Reports keyed by template ID */

/** Exit status if the comparison couldn't run. */
const EXIT_COMPARISON_FAILED = 2;

exitWithParent();
await ensureInstalled();
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { brief: { type: "boolean" }, template: { type: "string", multiple: true } },
});
const { brief: isBrief = false, template: names = [] } = values;
const [commit = findMergeBase()] = positionals;
const baselineName = positionals[0] ?? "the merge base with main";

const folder = mkdtempSync(join(tmpdir(), "plimsoll-figures-"));
process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM"])) process.on(signal, () => process.exit(143));

try {
  process.exitCode = (await compare()) === 0 ? 0 : 1;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = EXIT_COMPARISON_FAILED;
}

/** Prints the metrics that differ and returns their count. */
async function compare() {
  const baselineRoot = join(folder, "checkout");
  checkOutInto(commit, baselineRoot);
  const [before, after] = await Promise.all([generateReports(baselineRoot), generateReports(root)]);
  const ids = [...new Set([...Object.keys(before), ...Object.keys(after)])];
  if (ids.length === 0) throw new Error(`Template not found: ${names.join(", ")}.`);
  const byTemplate = new Map(ids.map((id) => [id, diffJson(before[id], after[id])]));
  const count = [...byTemplate.values()].flat().length;
  const templates = ids.length === 1 ? ids[0] : `${ids.length} templates`;
  console.log(
    count === 0
      ? `No metrics of ${templates} differ from ${baselineName}.`
      : [
          `${count} metrics of ${templates} differ from ${baselineName}:`,
          "",
          ...formatDifferences(byTemplate, { isBrief }),
        ].join("\n"),
  );
  return count;
}

/**
 * @param {string} checkout
 * @returns {Promise<Reports>}
 */
async function generateReports(checkout) {
  const { bundleForNode } = await import(pathToFileURL(join(checkout, "scripts/lib/bundle.mjs")).href);
  /** @type {string} */
  const bundle = await bundleForNode("scripts/lib/template-reports.ts");
  const file = join(folder, checkout === root ? "after.json" : "before.json");
  try {
    const { code } = await runNode(bundle, [file, ...names], { quiet: true });
    if (code !== 0)
      throw new Error(`Failed to generate the reports for ${checkout === root ? "this checkout" : baselineName}.`);
    return JSON.parse(readFileSync(file, "utf8"));
  } finally {
    if (checkout !== root) rmSync(dirname(bundle), { recursive: true, force: true });
  }
}
