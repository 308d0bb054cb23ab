import { appendFileSync } from "node:fs";

/**
 * @typedef {object} StepResult
 * @property {number} passed
 * @property {number} failed
 * @property {Record<string, number>} [secondsByFile] time spent in each test file
 * @property {readonly string[]} [warnings] repeated at the end of the run
 * @property {readonly string[]} [unfinishedFiles] files with a test that the deadline stopped or kept from starting
 */

/** @typedef {{ name: string, run: () => Promise<StepResult> }} Step */

/** @typedef {StepResult & { name: string, seconds: number }} StepRecord */

/**
 * Runs every step in order, even after a failure, and ends with the line `N passed, N failed`. If PLIMSOLL_STEP_LOG names a
 * file, appends one JSON line per step to it for the CI summary.
 *
 * @param {readonly Step[]} steps
 * @returns {Promise<number>} the exit status: 1 if anything failed or nothing ran
 */
export async function runSteps(steps) {
  /** @type {StepRecord[]} */
  const records = [];
  for (const { name, run } of steps) {
    const start = performance.now();
    console.log(`\n── ${name} ──`);
    const record = { name, ...(await attempt(run)), seconds: (performance.now() - start) / 1000 };
    console.log(`${record.failed === 0 ? "ok" : "FAILED"}: ${name} (${record.seconds.toFixed(1)} s)`);
    records.push(record);
    const log = process.env["PLIMSOLL_STEP_LOG"];
    if (log !== undefined) appendFileSync(log, `${JSON.stringify(record)}\n`);
  }
  const { text, exitStatus } = formatOutcome(records);
  console.log(`\n${text}`);
  return exitStatus;
}

/**
 * Returns the closing lines of a run. The last line is always `N passed, N failed`.
 *
 * @param {readonly StepRecord[]} records
 * @returns {{ text: string, exitStatus: number }}
 */
export function formatOutcome(records) {
  const passed = records.reduce((sum, record) => sum + record.passed, 0);
  const failed = records.reduce((sum, record) => sum + record.failed, 0);
  if (passed + failed === 0) return { text: "Failed: nothing ran.\n0 passed, 1 failed", exitStatus: 1 };
  const failedSteps = records.filter((record) => record.failed > 0).map(({ name }) => name);
  const unfinished = records.flatMap(({ unfinishedFiles = [] }) => unfinishedFiles);
  const lines = [
    ...(unfinished.length > 0
      ? [`Files that didn't run, or didn't finish, by the deadline: ${unfinished.length}`]
      : []),
    ...unfinished.map((file) => `  ${file}`),
    ...records.flatMap(({ warnings = [] }) => warnings.map((warning) => `Warning: ${warning}`)),
    failed === 0 ? "Every step passed." : `Failed: ${failedSteps.join("; ")}.`,
    `${passed} passed, ${failed} failed`,
  ];
  return { text: lines.join("\n"), exitStatus: failed === 0 ? 0 : 1 };
}

/**
 * @param {() => Promise<StepResult>} run
 * @returns {Promise<StepResult>}
 */
async function attempt(run) {
  try {
    return await run();
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    return { passed: 0, failed: 1 };
  }
}
