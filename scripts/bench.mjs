// npm run bench [-- NAME … --baseline COMMIT --rounds N]: runs the benchmarks in tests/bench whose file name contains a
// NAME. *.bench.ts files run in Node, and *.browser.ts files run in a browser against the production build.
import "./lib/node-version.mjs";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { exitWithParent } from "#src/server/startup.mjs";
import { ensureInstalled } from "./install.mjs";
import { findMergeBase } from "./lib/merge-base.mjs";
import { root, run } from "./lib/processes.mjs";
import { testWithPlaywright, testWithVitest } from "./lib/runners.mjs";
import { runSteps } from "./lib/steps.mjs";

exitWithParent();
const { values, positionals: names } = parseArgs({
  allowPositionals: true,
  options: { baseline: { type: "string" }, rounds: { type: "string" } },
});
const { baseline = findMergeBase(), rounds = "1" } = values;

const allFiles = readdirSync(join(root, "tests", "bench")).filter((file) => /\.(?:bench|browser)\.ts$/.test(file));
const unmatched = names.find((name) => !allFiles.some((file) => file.includes(name)));
if (unmatched !== undefined) fail(`No benchmark has "${unmatched}" in its name. Choose from ${allFiles.join(", ")}.`);
if (!/^[1-9]\d*$/.test(rounds)) fail(`--rounds is "${rounds}". Pass an integer of at least 1.`);
const hash = await run("git", ["rev-parse", "--quiet", "--short=8", `${baseline}^{commit}`], { capture: true });
if (hash.code !== 0) fail(`This repository has no commit "${baseline}". Fetch it, or pass another to --baseline.`);
await ensureInstalled();

const env = { PLIMSOLL_TESTS: "bench", PLIMSOLL_BASELINE: hash.output.trim(), PLIMSOLL_ROUNDS: rounds };
const files = allFiles.filter((file) => names.length === 0 || names.some((name) => file.includes(name)));
const nodeFiles = files.filter((file) => file.endsWith(".bench.ts"));
const nodeStep = {
  name: nodeFiles.join(", "),
  run: () => testWithVitest(["--maxWorkers=1", "--testTimeout=0", "--disableConsoleIntercept", ...nodeFiles], { env }),
};
const browserFiles = files.filter((file) => file.endsWith(".browser.ts"));
const browserStep = {
  name: browserFiles.join(", "),
  run: () => testWithPlaywright(["-c", "tests/bench", ...browserFiles], env),
};

process.exitCode = await runSteps([
  ...(nodeFiles.length > 0 ? [nodeStep] : []),
  ...(browserFiles.length > 0 ? [browserStep] : []),
]);

/** @param {string} message */
function fail(message) {
  console.error(message);
  process.exit(2);
}
