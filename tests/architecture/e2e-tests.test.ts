import { expect, test } from "vitest";
import { e2eFiles, findE2eTests } from "./e2e-tests.ts";
import { readProjectFile } from "./project-files.ts";

test("every accessibility scan runs in CI", () => {
  const scans = e2eFiles.flatMap((file) => findE2eTests(file)).filter(({ scansAccessibility }) => scansAccessibility);
  expect(scans.length).toBeGreaterThan(20);
  expect(scans.filter(({ isExcludedFromCi }) => isExcludedFromCi)).toEqual([]);
});

test("@prove is only used directly on a test, where these checks find it", () => {
  for (const file of e2eFiles) {
    const listed = findE2eTests(file).filter(({ isExcludedFromCi }) => isExcludedFromCi);
    expect(readProjectFile(file).match(/@prove/g) ?? [], file).toHaveLength(listed.length);
  }
});

test("finds titles and tags, including those of nested tests", () => {
  const text = `test("plain", () => {});\ntest.describe(() => { test("tagged", { tag: "@prove" }, () => {}); });`;
  expect(findE2eTests("a.spec.ts", text)).toMatchObject([
    { title: "plain", isExcludedFromCi: false },
    { title: "tagged", isExcludedFromCi: true },
  ]);
});
