// npm run prove [-- FILTER …]: runs every test at full size.
// npm run test:slow [-- FILTER …]: runs the slow tests that npm test leaves out, at small size.
// A filter selects the test files whose path contains it.
import "./lib/node-version.mjs";
import { parseArgs } from "node:util";
import { exitWithParent } from "#src/server/startup.mjs";
import { ensureInstalled } from "./install.mjs";
import { crossBrowserSteps } from "./lib/cross-browser-steps.mjs";
import { hasRedis } from "./lib/has-redis.mjs";
import { testWithPlaywright, testWithVitest } from "./lib/runners.mjs";
import { runSteps } from "./lib/steps.mjs";
import { isE2eTest, listTestFiles } from "./lib/test-files.mjs";

exitWithParent();
const { values, positionals: filters } = parseArgs({ allowPositionals: true, options: { small: { type: "boolean" } } });

const allFiles = listTestFiles();
const unmatched = filters.find((filter) => !allFiles.some((file) => file.includes(filter)));
if (unmatched !== undefined) {
  console.error(`No test file has "${unmatched}" in its path. Pass part of a file name, such as "two-solvers".`);
  process.exit(2);
}
await ensureInstalled();

const files = allFiles.filter((file) => filters.length === 0 || filters.some((filter) => file.includes(filter)));
const e2eFiles = files.filter(isE2eTest);
const vitestFiles = files.filter((file) => !isE2eTest(file));
const isFiltered = filters.length > 0;

// With a filter, `test:slow` also runs the fast tests in the selected files, as `prove` does.
const isSlowOnly = values.small === true && !isFiltered;
const env = { PLIMSOLL_PROVE: values.small ? "" : "full", PLIMSOLL_TESTS: isSlowOnly ? "slow" : "" };
const label = (/** @type {string} */ tests) => (values.small ? `slow ${tests}` : `${tests} at full size`);

async function runVitest() {
  const twoRelays = "tests/slow/two-relays.test.ts";
  const usesRedis = [twoRelays, "tests/slow/collaboration-soak.test.ts"].some((file) => vitestFiles.includes(file));
  const lacksRedis = usesRedis && !hasRedis();
  const args = [...(isFiltered ? vitestFiles : []), ...(lacksRedis ? [`--exclude=${twoRelays}`] : [])];
  const result = await testWithVitest(args, { env });
  const warning = "The tests of multiple relays did not run, because redis-server is not installed.";
  return lacksRedis ? { ...result, warnings: [...(result.warnings ?? []), warning] } : result;
}

function runE2e() {
  const tags = isSlowOnly ? ["--grep-invert", "@quick"] : [];
  return testWithPlaywright(["-c", "tests/e2e", ...tags, ...(isFiltered ? e2eFiles : [])], env);
}

process.exitCode = await runSteps([
  ...(vitestFiles.length > 0 ? [{ name: label("unit and model tests"), run: runVitest }] : []),
  ...(e2eFiles.length > 0 ? [{ name: label("e2e tests"), run: runE2e }] : []),
  ...(values.small || isFiltered ? [] : crossBrowserSteps()),
]);
