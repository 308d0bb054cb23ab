import { readFileSync, rmSync } from "node:fs";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { metaPolicy } from "#src/server/security-headers.mjs";
import { hasChangesIn } from "./merge-base.mjs";
import { resolveBin, root, runNode } from "./processes.mjs";
import { checkWith } from "./runners.mjs";

/** @typedef {import("./steps.mjs").Step} Step */
/** @typedef {import("./steps.mjs").StepResult} StepResult */

/** @type {Step[]} */
export const typeSteps = [
  { name: "types", run: () => checkTypes("tsconfig.json") },
  { name: "types of platform-independent code (no DOM or Node APIs)", run: () => checkTypes("src/tsconfig.pure.json") },
];

/** @type {Step} */
export const lintStep = {
  name: "lint and format",
  run: () => checkWith("@biomejs/biome", ["check", "--error-on-warnings", "--max-diagnostics=50", "."]),
};

/** @type {Step} */
export const unusedCodeStep = {
  name: "unused files, exports, and packages",
  run: () => checkWith("knip", ["--no-progress"]),
};

/** @type {Step} */
export const buildStep = { name: "production build", run: build };

const metricSources = [
  "src/core/engine",
  "src/analysis/compile",
  "src/core/results",
  "src/core/design",
  "component-library",
];

/** @type {Step} */
const changedMetrics = {
  name: "changed template metrics (informational)",
  run: async () => {
    const { code } = await runNode(join(root, "scripts/compare-metrics.mjs"), ["--brief"]);
    return { passed: 0, failed: code > 1 ? 1 : 0 };
  },
};

/** @returns {Step[]} one step, or none if the current change can't affect a metric */
export function changedMetricsSteps() {
  return hasChangesIn(metricSources) ? [changedMetrics] : [];
}

/**
 * Parallel checkers repeat some work, so there's at most one per core. `GOGC` trades memory for less garbage collection.
 *
 * @param {string} project
 * @returns {Promise<StepResult>}
 */
function checkTypes(project) {
  const checkers = Math.min(4, availableParallelism());
  return checkWith("typescript", ["-p", project, "--checkers", String(checkers)], { GOGC: "300" });
}

/** Passes if the build prints no warnings, and its page has the content security policy and no inline script. */
async function build() {
  rmSync(join(root, "dist"), { recursive: true, force: true });
  const { code, output } = await runNode(resolveBin("vite"), ["build", "--logLevel", "warn"], { capture: true });
  if (code !== 0 || output.trim() !== "") throw new Error(`${output}\nThe build failed or printed a warning.`);
  const page = readFileSync(join(root, "dist", "index.html"), "utf8").replaceAll("&#39;", "'");
  const hasInlineScript = /<script(?![^>]*\ssrc=)[^>]*>/.test(page);
  if (!page.includes(metaPolicy)) throw new Error("dist/index.html has no content security policy.");
  if (hasInlineScript) throw new Error("dist/index.html has an inline script, which the policy blocks.");
  return { passed: 1, failed: 0 };
}
