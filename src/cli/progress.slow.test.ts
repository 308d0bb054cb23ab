import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { runInProcess } from "#tests/support/run-in-process.ts";

const folder = mkdtempSync(join(tmpdir(), "plimsoll-progress-"));
const file = join(folder, "shop.line.txt");
writeFileSync(file, 'users 500/s -> api x2 -> postgres\nproposal "More" { api x4 }');

afterEach(() => vi.restoreAllMocks());
afterAll(() => rmSync(folder, { recursive: true }));

test.each([
  ["what-if", "--spike", "3"],
  ["what-if"],
  ["drill"],
  ["plan", "--steps", "--load", "2"],
  ["compare"],
  ["report", "--out", "-"],
  ["simulate", "--seconds", "60", "--replications", "1"],
])("%s prints no progress if its output is piped", async (command, ...flags) => {
  let nowMs = 0;
  vi.spyOn(Date, "now").mockImplementation(() => (nowMs += 2000));
  expect(await runInProcess([command, file, ...flags])).toMatchObject({ status: 0, stderr: "" });
});
