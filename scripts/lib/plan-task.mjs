import { buildStep, changedMetricsSteps, lintStep, typeSteps, unusedCodeStep } from "./check-steps.mjs";
import { crossBrowserSteps } from "./cross-browser-steps.mjs";
import { isE2eTest, listTestFiles } from "./test-files.mjs";
import { affectedTestsStep, ciE2eSteps, e2eSteps, vitestSteps } from "./test-steps.mjs";

/** @typedef {import("./steps.mjs").Step} Step */
/** @typedef {import("./test-steps.mjs").Selection} Selection */
/** @typedef {Pick<Selection, "filters" | "shard">} Subset */

/** @type {Selection} */
const fastTests = { tier: "fast", filters: [], builtFolder: "dist" };
/** @type {Selection} */
const slowTests = { ...fastTests, tier: "slow" };

/** @type {Record<string, () => Step[]>} */
const wholeProjectTasks = {
  build: () => [buildStep],
  lint: () => [lintStep, unusedCodeStep],
  typecheck: () => typeSteps,
  "test:ci": () => [...vitestSteps(slowTests), ...ciE2eSteps(slowTests, readDeadlineMs())],
  check: () => [...typeSteps, lintStep, affectedTestsStep, ...changedMetricsSteps(), buildStep, ...e2eSteps(fastTests)],
};

/** @type {Record<string, (subset: Subset) => Step[]>} */
const testTasks = {
  test(subset) {
    if (subset.filters.length > 0) return testSteps({ ...subset, tier: "all" });
    // The build precedes the tests because it caches the compiled kernel, which parallel tests would each compile.
    return [buildStep, ...testSteps({ ...fastTests, ...subset })];
  },
  "test:slow": (subset) => testSteps({ ...subset, tier: subset.filters.length > 0 ? "all" : "slow" }),
  "test:e2e": (subset) => e2eSteps({ ...subset, tier: "all" }),
  prove(subset) {
    const steps = testSteps({ ...subset, tier: "all", isFullSize: true });
    return isEverything(subset) ? [...steps, ...crossBrowserSteps()] : steps;
  },
};

/**
 * Returns the steps of an npm script. Throws a message for the user if the arguments are invalid.
 *
 * @param {string} task
 * @param {Subset} subset
 * @returns {Step[]}
 */
export function planTask(task, subset) {
  const planTests = testTasks[task];
  if (planTests !== undefined) {
    for (const filter of subset.filters) checkFilter(task, filter);
    if (subset.shard !== undefined) checkShard(subset.shard);
    return planTests(subset);
  }
  const plan = wholeProjectTasks[task];
  if (plan === undefined) throw new Error(`There's no task named "${task}". To list the tasks, use "npm run".`);
  if (!isEverything(subset)) throw new Error(`"npm run ${task}" takes no arguments.`);
  return plan();
}

/**
 * @param {Selection} selection
 * @returns {Step[]}
 */
function testSteps(selection) {
  return [...vitestSteps(selection), ...e2eSteps(selection)];
}

/**
 * @param {Subset} subset
 * @returns {boolean}
 */
function isEverything({ filters, shard }) {
  return filters.length === 0 && shard === undefined;
}

/**
 * @param {string} task
 * @param {string} filter
 */
function checkFilter(task, filter) {
  const files = listTestFiles([filter]);
  if (files.length === 0)
    throw new Error(`No test file has "${filter}" in its path. Pass part of a file name, such as "what-if".`);
  if (task === "test:e2e" && !files.some(isE2eTest))
    throw new Error(`No e2e file has "${filter}" in its path. Run other tests with "npm test -- ${filter}".`);
}

/** @returns {number} */
function readDeadlineMs() {
  const seconds = Number(process.env["PLIMSOLL_E2E_DEADLINE"]);
  if (seconds > 0) return seconds * 1000;
  throw new Error('"test:ci" needs a deadline. Set PLIMSOLL_E2E_DEADLINE to a Unix time in seconds, or run .ci/run.');
}

/** @param {string} shard */
function checkShard(shard) {
  const match = /^([1-9]\d*)\/(\d+)$/.exec(shard);
  if (match === null || Number(match[1]) > Number(match[2]))
    throw new Error(`--shard is "${shard}". Pass a shard's number and the number of shards, such as 2/4.`);
}
