import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { planTask } from "./plan-task.mjs";
import { root } from "./processes.mjs";

const stepNames = (task: string, filters: string[] = [], shard?: string) =>
  planTask(task, { filters, shard }).map(({ name }) => name);

test("npm test builds the app, and then runs the fast tests", () => {
  expect(stepNames("test")).toEqual(["production build", "fast unit and model tests", "fast e2e tests"]);
});

test.each([
  ["plan-task", "unit and model tests"],
  [join(root, "tests/e2e/draw.spec.ts"), "e2e tests"],
])("npm test with a file runs only that file's runner (%#)", (file, step) => {
  expect(stepNames("test", [file])).toEqual([step]);
});

test("only a whole run of prove includes other browsers", () => {
  expect(stepNames("prove")).toContain("core flow in Firefox");
  expect(stepNames("prove", [], "1/6")).toEqual(["unit and model tests at full size", "e2e tests at full size"]);
});

test("CI runs the slow Vitest files, the essential e2e files, and then the others, and requires a deadline", () => {
  onTestFinished(() => void vi.unstubAllEnvs());
  vi.stubEnv("PLIMSOLL_E2E_DEADLINE", "1");
  expect(stepNames("test:ci")).toEqual([
    "slow unit and model tests",
    "slow e2e tests in the essential files",
    "slow e2e tests in the other files",
  ]);
  vi.stubEnv("PLIMSOLL_E2E_DEADLINE", undefined);
  expect(() => stepNames("test:ci")).toThrow("needs a deadline");
});

test("rejects arguments that would be ignored", () => {
  expect(() => stepNames("lint", ["src"])).toThrow("takes no arguments");
  expect(() => stepNames("test:e2e", ["plan-task"])).toThrow('No e2e file has "plan-task"');
  expect(() => stepNames("test:slow", [], "5/4")).toThrow('--shard is "5/4"');
});
