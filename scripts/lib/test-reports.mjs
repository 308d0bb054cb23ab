// Reads the JSON reports of Vitest and Playwright. A skipped test counts as failed.
import { join, relative } from "node:path";
import { root } from "./processes.mjs";

/** @typedef {import("./steps.mjs").StepResult} StepResult */
/** @typedef {import("@playwright/test/reporter").JSONReportSuite} PlaywrightSuite */
/** @typedef {import("@playwright/test/reporter").JSONReportTest} PlaywrightTest */

/** Playwright's JSON report has no field that says that the run reached `--global-timeout`. */
const timeLimitError = /Timed out waiting [\d.]+s for the .+ to run/;

/**
 * @param {string} json
 * @returns {StepResult}
 */
export function parseVitestReport(json) {
  /** @type {import("./vitest-reporter.mjs").VitestReport} */
  const { passed, failed, skipped, secondsByFile } = JSON.parse(json);
  return { passed, failed: failed + skipped, secondsByFile, warnings: skipWarnings(skipped) };
}

/**
 * @param {string} json
 * @param {readonly string[]} [timedFiles] the files of a run that may stop at a time limit
 * @returns {StepResult} has `unfinishedFiles` only if the run stopped at that limit
 */
export function parsePlaywrightReport(json, timedFiles) {
  /** @type {import("@playwright/test/reporter").JSONReport} */
  const { config, suites, errors } = JSON.parse(json);
  const otherErrors = errors.filter(({ message = "" }) => !timeLimitError.test(message));
  const isOutOfTime = timedFiles !== undefined && otherErrors.length < errors.length;
  const counts = { expected: 0, flaky: 0, unexpected: 0, skipped: 0 };
  // The report has no suites if the time ran out during startup.
  const unfinished = new Set(suites.length === 0 ? timedFiles : []);
  /** @type {Record<string, number>} */
  const secondsByFile = {};
  const retryWarnings = [];
  for (const { file, title, tests } of suites.flatMap(specsOf)) {
    const path = relative(root, join(config.rootDir, file));
    for (const test of tests) {
      const { status, results } = test;
      for (const { duration } of results) secondsByFile[path] = (secondsByFile[path] ?? 0) + duration / 1000;
      if (status === "flaky") retryWarnings.push(`${path}: "${title}" passed only on retry. Look for a race.`);
      if (isOutOfTime && isUnfinished(test)) {
        unfinished.add(path);
        if (status === "unexpected") retryWarnings.push(`${path}: "${title}" failed, and its retry ran out of time.`);
      } else counts[status] += 1;
    }
  }
  const result = {
    passed: counts.expected + counts.flaky,
    failed: counts.unexpected + counts.skipped,
    secondsByFile,
    warnings: [...retryWarnings, ...skipWarnings(counts.skipped)],
  };
  if (!isOutOfTime) return result;
  return { ...result, failed: result.failed + otherErrors.length, unfinishedFiles: [...unfinished] };
}

/**
 * Returns true if the test never started, or its last attempt didn't end. A test that skips itself is finished.
 *
 * @param {PlaywrightTest} test
 * @returns {boolean}
 */
function isUnfinished({ expectedStatus, results }) {
  const status = results.at(-1)?.status ?? "skipped";
  return status === "interrupted" || (status === "skipped" && expectedStatus !== "skipped");
}

/**
 * @param {PlaywrightSuite} suite
 * @returns {PlaywrightSuite["specs"]}
 */
function specsOf({ specs, suites = [] }) {
  return [...specs, ...suites.flatMap(specsOf)];
}

/** @param {number} skipped */
function skipWarnings(skipped) {
  return skipped === 0 ? [] : [`Skipped tests count as failed: ${skipped}.`];
}
