// Chooses the e2e files that .ci/run has time for. See docs/testing.md.
import { spawnSync } from "node:child_process";
import { root } from "./processes.mjs";

/** @typedef {import("./steps.mjs").StepResult} StepResult */

/** These files run whatever the time, because they cover drawing, the answers, and stored data. */
export const essentialFiles = [
  "analysis",
  "backup",
  "connections",
  "content-security-policy",
  "design-persistence",
  "draw",
  "durability",
  "export",
  "first-design",
  "fix-overload",
  "home-page",
  "import-files",
  "load-slider",
  "paths",
  "quick-add",
  "random-gestures",
  "storage-failures",
  "text-editing",
  "top-risks",
  "what-if",
].map((name) => `tests/e2e/${name}.spec.ts`);

/** With less time than this, Playwright would spend most of it starting the server and the browsers. */
const minBatchMs = 30_000;

/**
 * Orders the files that aren't essential: from an offset to the end, and then from the start. These are two batches,
 * because Playwright sorts the files of one run.
 *
 * @param {readonly string[]} files every e2e file
 * @param {string} commitHash selects the offset, so that a slow host skips different files for each commit
 * @returns {string[][]}
 */
export function planBatches(files, commitHash) {
  const others = files.filter((file) => !essentialFiles.includes(file)).sort();
  const offset = Number.parseInt(commitHash.slice(0, 8), 16) % others.length;
  return [others.slice(offset), others.slice(0, offset)].filter((batch) => batch.length > 0);
}

/** @returns {string} the hash of HEAD, or "0" outside a Git repository */
export function readCommitHash() {
  const { status, stdout } = spawnSync("git", ["rev-parse", "HEAD"], { cwd: root, encoding: "utf8" });
  return status === 0 ? stdout.trim() : "0";
}

/**
 * Runs the batches in order, and gives each the time that remains.
 *
 * @param {readonly (readonly string[])[]} batches
 * @param {number} deadlineMs
 * @param {(files: readonly string[], timeLimitMs: number) => Promise<StepResult>} runBatch
 * @param {() => number} nowMs
 * @returns {Promise<StepResult>}
 */
export async function runUntilDeadline(batches, deadlineMs, runBatch, nowMs = Date.now) {
  /** @type {StepResult[]} */
  const results = [];
  for (const files of batches) {
    const remainingMs = deadlineMs - nowMs();
    const notStarted = { passed: 0, failed: 0, unfinishedFiles: files };
    results.push(remainingMs < minBatchMs ? notStarted : await runBatch(files, remainingMs));
  }
  return {
    passed: results.reduce((sum, { passed }) => sum + passed, 0),
    failed: results.reduce((sum, { failed }) => sum + failed, 0),
    secondsByFile: Object.assign({}, ...results.map(({ secondsByFile }) => secondsByFile)),
    warnings: results.flatMap(({ warnings = [] }) => warnings),
    unfinishedFiles: results.flatMap(({ unfinishedFiles = [] }) => unfinishedFiles),
  };
}
