import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { resolveBin, root, run, runNode } from "./processes.mjs";
import { parsePlaywrightReport, parseVitestReport } from "./test-reports.mjs";

/** @typedef {import("./steps.mjs").StepResult} StepResult */

/**
 * Runs a tool as a single check, which passes if the tool exits with status 0.
 *
 * @param {string} packageName
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {Promise<StepResult>}
 */
export async function checkWith(packageName, args, env = {}) {
  const command = packageName === "typescript" ? "tsc" : packageName.replace(/^.*\//, "");
  const { code } = await runNode(resolveBin(packageName, command), args, { env });
  return code === 0 ? { passed: 1, failed: 0 } : { passed: 0, failed: 1 };
}

/** Most test code runs briefly, so V8 optimizes later and collects young objects less often. */
const v8Flags = [
  "--invocation-count-for-turbofan=30000",
  "--no-baseline-batch-compilation",
  "--no-parallel-scavenge",
  "--max-semi-space-size=64",
];

/**
 * @param {readonly string[]} args
 * @param {{ env?: NodeJS.ProcessEnv, mayBeEmpty?: boolean }} [options]
 * @returns {Promise<StepResult>}
 */
export function testWithVitest(args, { env = {}, mayBeEmpty = false } = {}) {
  return runTests(parseVitestReport, mayBeEmpty, (file) => {
    const reporters = ["--reporter=default", `--reporter=${join(root, "scripts/lib/vitest-reporter.mjs")}`];
    const command = [...v8Flags, resolveBin("vitest"), "run", ...args, ...reporters];
    return run(process.execPath, command, { env: { ...env, PLIMSOLL_REPORT: file } });
  });
}

/**
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {Promise<StepResult>}
 */
export function testWithPlaywright(args, env = {}) {
  return runTests(parsePlaywrightReport, false, (file) => runPlaywright(args, env, file));
}

/**
 * Runs Playwright files for a limited time. A test that doesn't finish in time neither passes nor fails.
 *
 * @param {number} timeLimitMs
 * @param {readonly string[]} files
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} [env]
 * @returns {Promise<StepResult>}
 */
export function testWithPlaywrightFor(timeLimitMs, files, args, env = {}) {
  // A tag filter can exclude every test of a small batch.
  const allArgs = [...args, `--global-timeout=${timeLimitMs}`, "--pass-with-no-tests", ...files];
  return runTests(
    (json) => parsePlaywrightReport(json, files),
    true,
    (file) => runPlaywright(allArgs, env, file),
  );
}

/**
 * @param {readonly string[]} args
 * @param {NodeJS.ProcessEnv} env
 * @param {string} reportFile
 * @returns {Promise<{ code: number }>}
 */
function runPlaywright(args, env, reportFile) {
  return runNode(resolveBin("@playwright/test", "playwright"), ["test", ...args, "--reporter=list,json"], {
    env: { ...env, PLAYWRIGHT_JSON_OUTPUT_NAME: reportFile },
  });
}

/**
 * Runs a test runner and reads its JSON report. A run fails if the runner exits with an error or runs no tests.
 *
 * @param {(json: string) => StepResult} parseReport
 * @param {boolean} mayBeEmpty
 * @param {(reportFile: string) => Promise<{ code: number }>} start
 * @returns {Promise<StepResult>}
 */
async function runTests(parseReport, mayBeEmpty, start) {
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-report-"));
  try {
    const file = join(folder, "report.json");
    const { code } = await start(file);
    const result = parseReport(readFileSync(file, "utf8"));
    const isEmpty = result.passed + result.failed === 0 && !mayBeEmpty;
    if (isEmpty) console.error("No test ran.");
    // Playwright also exits with an error if it stops at its time limit.
    const hasCrashed = code !== 0 && result.unfinishedFiles === undefined;
    return result.failed === 0 && (hasCrashed || isEmpty) ? { ...result, failed: 1 } : result;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
