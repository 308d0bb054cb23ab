// node scripts/ci-summary.mjs STEP_LOG TOTAL_SECONDS EXIT_STATUS: prints the timings and the total test count of a CI run.
import { readFileSync } from "node:fs";
import { formatOutcome } from "./lib/steps.mjs";
import { formatTimings } from "./lib/timings.mjs";

const [log = "", totalSeconds, status] = process.argv.slice(2);

/** @type {import("./lib/steps.mjs").StepRecord[]} */
const records = readFileSync(log, "utf8")
  .split("\n")
  .filter((line) => line !== "")
  .map((line) => JSON.parse(line));

// A command that crashes logs no failed step, so add one.
if (status !== "0" && records.every(({ failed }) => failed === 0))
  records.push({ name: "a command exited with an error outside its steps", passed: 0, failed: 1, seconds: 0 });

const { text, exitStatus } = formatOutcome(records);
console.log(`\n── CI summary ──\n${formatTimings(records, Number(totalSeconds))}\n\n${text}`);
process.exitCode = exitStatus;
