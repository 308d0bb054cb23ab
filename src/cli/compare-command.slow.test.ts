import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { runCli } from "#tests/support/run-cli.ts";
import { runInProcess } from "#tests/support/run-in-process.ts";

const folder = mkdtempSync(join(tmpdir(), "plimsoll-compare-"));
afterAll(() => rmSync(folder, { recursive: true }));

function writeDesign(...proposals: readonly string[]): string {
  const path = join(folder, `shop-${proposals.length}.line.txt`);
  writeFileSync(path, ["users reads 1k/s -> api -> postgres (capacityPerSecond=2000)", ...proposals].join("\n"));
  return path;
}

test("compares every proposal of one file, and fails the check for the one that overloads it", async () => {
  const resized = [3, 4, 5].map((count) => `proposal "Run ${count}" { api x${count} }`);
  const path = writeDesign(...resized, 'proposal "Downsize" { postgres (capacityPerSecond=500) }');
  const { status, stdout, stderr } = await runInProcess(["compare", path, "--check"]);
  expect(stdout).toMatch(/\| Current \| Run 3 \| Run 4 \| Run 5 \|.*\| Current \| Downsize \|.*Downsize can't handle/s);
  expect(stderr.match(/"[^"]+" fails the check/g)).toEqual(['"Downsize" fails the check']);
  expect(status).toBe(1);
});

test("rejects one file that has no proposals", async () => {
  const result = await runInProcess(["compare", writeDesign()]);
  expect(result).toMatchObject({ status: 2, stderr: expect.stringContaining("has no proposals") });
});

test("reports no rename if the old version comes from standard input", () => {
  const path = writeDesign();
  const { status, stdout } = runCli(["compare", "-", path], { input: readFileSync(path, "utf8") });
  expect(status).toBe(0);
  expect(stdout).not.toContain("Untitled design");
});
