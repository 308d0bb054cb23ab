// Reads the JSON reports of Vitest and Playwright. A skipped test counts as failed.
import { join, relative } from "node:path";
import { root } from "./processes.mjs";

/** @typedef {import("./steps.mjs").StepResult} StepResult */
/** @typedef {import("@playwright/test/reporter").JSONReportSuite} PlaywrightSuite */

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
 * @returns {StepResult}
 */
export function parsePlaywrightReport(json) {
  /** @type {import("@playwright/test/reporter").JSONReport} */
  const { config, suites, stats } = JSON.parse(json);
  /** @type {Record<string, number>} */
  const secondsByFile = {};
  const flakyWarnings = [];
  for (const { file, title, tests } of suites.flatMap(specsOf)) {
    const path = relative(root, join(config.rootDir, file));
    for (const { status, results } of tests) {
      for (const { duration } of results) secondsByFile[path] = (secondsByFile[path] ?? 0) + duration / 1000;
      if (status === "flaky") flakyWarnings.push(`${path}: "${title}" passed only on retry. Look for a race.`);
    }
  }
  return {
    passed: stats.expected + stats.flaky,
    failed: stats.unexpected + stats.skipped,
    secondsByFile,
    warnings: [...flakyWarnings, ...skipWarnings(stats.skipped)],
  };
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
