import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { findFreePort } from "../../tests/support/free-port.mjs";
import { root, run } from "./processes.mjs";
import type { StepResult } from "./steps.mjs";

function createProject(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-runner-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  symlinkSync(join(root, "node_modules"), join(folder, "node_modules"), "junction");
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

/** Uses a child process, so that the deliberate failures don't appear in the output of this run. */
async function callRunner(name: string, ...args: readonly unknown[]): Promise<StepResult> {
  const script = `import { ${name} } from "./scripts/lib/runners.mjs";
    console.log("\\nRESULT", JSON.stringify(await ${name}(...${JSON.stringify(args)})));`;
  const { output } = await run(process.execPath, ["--input-type=module", "--eval", script], { capture: true });
  return JSON.parse(/^RESULT (.*)$/m.exec(output)?.[1] ?? expect.fail(output));
}

const passFailSkip = `test("passes", () => {});
  test("fails", () => { throw new Error("planted"); });
  test.skip("is skipped", () => {});`;

test("counts skipped Vitest tests as failed, and includes import time in a file's time", async () => {
  const slowImport = "await new Promise((resolve) => setTimeout(resolve, 300));";
  const folder = createProject({ "a.test.mjs": `import { test } from "vitest"; ${slowImport} ${passFailSkip}` });
  const result = await callRunner("testWithVitest", ["--root", folder]);
  expect(result).toMatchObject({ passed: 1, failed: 2 });
  expect(result.secondsByFile?.["a.test.mjs"]).toBeGreaterThan(0.25);
});

test("fails if a Vitest file can't be imported and all other tests pass", async () => {
  const folder = createProject({
    "a.test.mjs": 'import { test } from "vitest"; test("passes", () => {});',
    "b.test.mjs": 'import "./missing.mjs";',
  });
  expect(await callRunner("testWithVitest", ["--root", folder])).toMatchObject({ passed: 1, failed: 1 });
});

test("counts skipped Playwright tests as failed, and warns about a test that needs a retry", async () => {
  const folder = createProject({
    "playwright.config.mjs": 'export default { retries: 1, outputDir: "results" };',
    "a.spec.mjs": `import { expect, test } from "@playwright/test"; ${passFailSkip}
      test("is flaky", () => expect(test.info().retry).toBe(1));`,
  });
  const result = await callRunner("testWithPlaywright", ["-c", folder]);
  expect(result).toMatchObject({ passed: 2, failed: 2 });
  expect(result.warnings).toContainEqual(expect.stringContaining('"is flaky" passed only on retry'));
  expect(Object.keys(result.secondsByFile ?? {}).map((file) => basename(file))).toEqual(["a.spec.mjs"]);
});

const importPlaywright = 'import { test } from "@playwright/test";';
const hang = "() => new Promise(() => {})";
const timedConfig = { retries: 1, workers: 1, timeout: 0, outputDir: "results" };

function runTimed(timeLimitMs: number, specs: Readonly<Record<string, string>>, config = {}): Promise<StepResult> {
  const files = Object.entries(specs).map(([name, text]) => [name, `${importPlaywright} ${text}`]);
  const folder = createProject({
    "playwright.config.mjs": `export default ${JSON.stringify({ ...timedConfig, ...config })};`,
    ...Object.fromEntries(files),
  });
  return callRunner("testWithPlaywrightFor", timeLimitMs, Object.keys(specs), ["-c", folder]);
}

test("counts only the Playwright tests that finish within the time limit, and lists the other files", async () => {
  const result = await runTimed(15_000, {
    "a.spec.mjs": passFailSkip,
    "b.spec.mjs": `test("passes", () => {}); test("is cut off", ${hang});`,
    "c.spec.mjs": 'test("never starts", () => {});',
  });
  expect(result).toMatchObject({ passed: 2, failed: 2 });
  expect(result.unfinishedFiles?.map((file) => basename(file))).toEqual(["b.spec.mjs", "c.spec.mjs"]);
}, 60_000);

test("warns, but doesn't fail, if the time limit stops a retry", async () => {
  const failThenHang = `test("is flaky", () => { if (test.info().retry === 0) throw new Error("planted"); return (${hang})(); });`;
  const result = await runTimed(15_000, { "a.spec.mjs": failThenHang });
  expect(result).toMatchObject({ passed: 0, failed: 0, warnings: [expect.stringContaining("retry ran out of time")] });
}, 60_000);

test("lists every file if the time limit ends during Playwright's startup", async () => {
  const webServer = { command: 'node --eval "setTimeout(() => {}, 30000)"', port: await findFreePort() };
  const result = await runTimed(1000, { "a.spec.mjs": passFailSkip }, { webServer });
  expect(result).toMatchObject({ passed: 0, failed: 0, unfinishedFiles: ["a.spec.mjs"] });
});

test("fails if a Playwright file with a time limit can't be imported", async () => {
  const result = await runTimed(60_000, { "a.spec.mjs": 'import "./missing.mjs";' });
  expect(result).toMatchObject({ passed: 0, failed: 1 });
});
