import { basename } from "node:path";
import { essentialFiles, planBatches, readCommitHash, runUntilDeadline } from "./e2e-schedule.mjs";
import { hasRedis } from "./has-redis.mjs";
import { findMergeBase } from "./merge-base.mjs";
import { testWithPlaywright, testWithPlaywrightFor, testWithVitest } from "./runners.mjs";
import { isE2eTest, listTestFiles } from "./test-files.mjs";

/** @typedef {import("./steps.mjs").Step} Step */

/**
 * @typedef {object} Selection
 * @property {"fast" | "slow" | "all"} tier
 * @property {readonly string[]} filters parts of test file paths; with none, the whole tier runs
 * @property {boolean} [isFullSize]
 * @property {string | undefined} [shard] such as "2/4"
 * @property {string} [builtFolder] an existing build for the e2e tests
 */

const tagArgs = { fast: ["--grep", "@quick"], slow: ["--grep-invert", "@quick"], all: [] };
const twoRelays = "tests/slow/two-relays.test.ts";
const redisTests = [twoRelays, "tests/slow/collaboration-soak.test.ts"];

/** @type {Step} */
export const affectedTestsStep = {
  name: "tests affected by changes since the main branch",
  run: () => testWithVitest([`--changed=${findMergeBase()}`], { mayBeEmpty: true }),
};

/**
 * @param {Selection} selection
 * @returns {Step[]} one step, or none if no Vitest file is selected
 */
export function vitestSteps(selection) {
  const files = listTestFiles(selection.filters).filter((file) => !isE2eTest(file));
  if (files.length === 0) return [];
  return [{ name: stepName("unit and model tests", selection), run: () => runVitest(files, selection) }];
}

/**
 * @param {Selection} selection
 * @returns {Step[]} one step, or none if no e2e file is selected
 */
export function e2eSteps(selection) {
  const files = listTestFiles(selection.filters).filter(isE2eTest);
  if (files.length === 0) return [];
  const args = ["-c", "tests/e2e", ...tagArgs[selection.tier], ...runnerArgs(files, selection)];
  return [{ name: stepName("e2e tests", selection), run: () => testWithPlaywright(args, runnerEnv(selection)) }];
}

/**
 * @param {Selection} selection
 * @param {number} deadlineMs
 * @returns {Step[]} the essential e2e files, and then the others until the deadline
 */
export function ciE2eSteps(selection, deadlineMs) {
  const essentialSteps = e2eSteps({ ...selection, filters: essentialFiles });
  const batches = planBatches(listTestFiles().filter(isE2eTest), readCommitHash());
  return [
    ...essentialSteps.map((step) => ({ ...step, name: `${step.name} in the essential files` })),
    {
      name: `${stepName("e2e tests", selection)} in the other files`,
      run: () => runUntilDeadline(batches, deadlineMs, (files, limitMs) => runE2eBatch(files, limitMs, selection)),
    },
  ];
}

/**
 * @param {readonly string[]} files
 * @param {number} timeLimitMs
 * @param {Selection} selection
 * @returns {Promise<import("./steps.mjs").StepResult>}
 */
function runE2eBatch(files, timeLimitMs, selection) {
  // Playwright empties its output folder, which would delete the screenshots of earlier failures.
  const output = `--output=test-results/from-${basename(files[0] ?? "", ".spec.ts")}`;
  const args = ["-c", "tests/e2e", ...tagArgs[selection.tier], output];
  return testWithPlaywrightFor(timeLimitMs, files, args, runnerEnv(selection));
}

/**
 * @param {readonly string[]} files
 * @param {Selection} selection
 * @returns {Promise<import("./steps.mjs").StepResult>}
 */
async function runVitest(files, selection) {
  const args = runnerArgs(files, selection);
  const env = runnerEnv(selection);
  const usesRedis = selection.tier !== "fast" && redisTests.some((file) => files.includes(file));
  if (!usesRedis || hasRedis()) return testWithVitest(args, { env });

  const result = await testWithVitest([...args, `--exclude=${twoRelays}`], { env });
  const warning = "The tests of multiple relays did not run, because redis-server is not installed.";
  return { ...result, warnings: [...(result.warnings ?? []), warning] };
}

/**
 * @param {readonly string[]} files
 * @param {Selection} selection
 * @returns {string[]}
 */
function runnerArgs(files, { filters, shard }) {
  const shardArgs = shard === undefined ? [] : [`--shard=${shard}`];
  return filters.length === 0 ? shardArgs : [...shardArgs, ...files];
}

/**
 * @param {Selection} selection
 * @returns {NodeJS.ProcessEnv}
 */
function runnerEnv({ tier, isFullSize, builtFolder }) {
  return {
    PLIMSOLL_TESTS: tier,
    PLIMSOLL_PROVE: isFullSize ? "full" : "",
    ...(builtFolder !== undefined && { PLIMSOLL_E2E_FOLDER: builtFolder }),
  };
}

/**
 * @param {string} tests
 * @param {Selection} selection
 * @returns {string}
 */
function stepName(tests, { tier, isFullSize }) {
  if (isFullSize) return `${tests} at full size`;
  return tier === "all" ? tests : `${tier} ${tests}`;
}
