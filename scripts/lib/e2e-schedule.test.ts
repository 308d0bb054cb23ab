import { expect, test } from "vitest";
import { essentialFiles, planBatches, runUntilDeadline } from "./e2e-schedule.mjs";
import { isE2eTest, listTestFiles } from "./test-files.mjs";

const files = listTestFiles().filter(isE2eTest);
const minuteMs = 60_000;

test("every essential file exists", () => {
  expect(files).toEqual(expect.arrayContaining(essentialFiles));
});

test.each([
  ["00000000ffff", ["abcde"]],
  ["00000002ffff", ["cde", "ab"]],
  ["0000000effff", ["e", "abcd"]],
  ["0", ["abcde"]],
])("orders the other files from the offset that commit %s selects", (hash, expected) => {
  const batches = planBatches([..."ebd", ...essentialFiles, ..."ac"], hash);
  expect(batches.map((batch) => batch.join(""))).toEqual(expected);
});

/** Runs two batches with a deadline at minute 65. Each file takes 5 minutes, and "b" fails. */
async function runFrom(startMinute: number) {
  let nowMs = startMinute * minuteMs;
  const limits: number[] = [];
  async function runBatch(batch: readonly string[], timeLimitMs: number) {
    limits.push(timeLimitMs / minuteMs);
    const finished = batch.slice(0, Math.floor(timeLimitMs / (5 * minuteMs)));
    nowMs += Math.min(timeLimitMs, batch.length * 5 * minuteMs);
    const failed = finished.includes("b") ? 1 : 0;
    return { passed: finished.length - failed, failed, unfinishedFiles: batch.slice(finished.length) };
  }
  const result = await runUntilDeadline([[..."bcd"], ["a"]], 65 * minuteMs, runBatch, () => nowMs);
  return { ...result, limits };
}

test("runs every batch on a fast host, each with the time that remains", async () => {
  expect(await runFrom(20)).toMatchObject({ limits: [45, 30], passed: 3, failed: 1, unfinishedFiles: [] });
});

test("keeps a failure from before the deadline, and starts no batch after it", async () => {
  expect(await runFrom(53)).toMatchObject({ limits: [12], passed: 1, failed: 1, unfinishedFiles: ["d", "a"] });
});

test.each([64.9, 65, 80])("starts nothing at minute %d", async (minute) => {
  expect(await runFrom(minute)).toMatchObject({ limits: [], passed: 0, failed: 0, unfinishedFiles: [..."bcda"] });
});
