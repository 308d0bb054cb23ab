import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runNode } from "./lib/processes.mjs";
import type { StepRecord } from "./lib/steps.mjs";

async function summarize(records: readonly StepRecord[], status = 0) {
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-summary-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const log = join(folder, "steps.jsonl");
  writeFileSync(log, records.map((record) => `${JSON.stringify(record)}\n`).join(""));
  const { code, output } = await runNode("scripts/ci-summary.mjs", [log, "90", String(status)], { capture: true });
  return {
    code,
    lines: output
      .trim()
      .split("\n")
      .map((line) => line.trim()),
  };
}

const twelveFiles = Object.fromEntries(Array.from({ length: 12 }, (_, index) => [`file-${index}`, index]));
const unit = { name: "unit", passed: 7, failed: 0, seconds: 60, secondsByFile: twelveFiles };

test("ci-summary prints the ten slowest files and every step before the total count", async () => {
  const e2e = {
    name: "e2e",
    passed: 2,
    failed: 0,
    seconds: 20.5,
    secondsByFile: { "file-1": 15 },
    warnings: ["Flaky."],
  };
  const { code, lines } = await summarize([unit, e2e]);
  expect(lines.slice(1)).toEqual([
    "Slowest test files",
    "16.0 s  file-1",
    ...[11, 10, 9, 8, 7, 6, 5, 4, 3].map((index) => `${index}.0 s  file-${index}`),
    "",
    "Steps",
    "60.0 s  unit",
    "20.5 s  e2e",
    "90.0 s  total (1.5 min)",
    "",
    "Warning: Flaky.",
    "Every step passed.",
    "9 passed, 0 failed",
  ]);
  expect(code).toBe(0);
});

test("ci-summary lists the files that missed the deadline, and still passes", async () => {
  const e2e = { name: "e2e", passed: 0, failed: 0, seconds: 0, unfinishedFiles: ["y.spec.ts", "a.spec.ts"] };
  const { code, lines } = await summarize([unit, e2e]);
  expect(lines.slice(-5)).toEqual([
    "Files that didn't run, or didn't finish, by the deadline: 2",
    "y.spec.ts",
    "a.spec.ts",
    "Every step passed.",
    "7 passed, 0 failed",
  ]);
  expect(code).toBe(0);
});

test("ci-summary fails and names the step if a test failed", async () => {
  const { code, lines } = await summarize([unit, { name: "e2e", passed: 1, failed: 2, seconds: 1 }], 1);
  expect([code, ...lines.slice(-2)]).toEqual([1, "Failed: e2e.", "8 passed, 2 failed"]);
});

test("ci-summary fails if a command crashed without logging a failure", async () => {
  const { code, lines } = await summarize([unit], 1);
  expect([code, lines.at(-1)]).toEqual([1, "7 passed, 1 failed"]);
});

test("ci-summary fails if no tests ran", async () => {
  const { code, lines } = await summarize([]);
  expect([code, lines.at(-1)]).toEqual([1, "0 passed, 1 failed"]);
});
