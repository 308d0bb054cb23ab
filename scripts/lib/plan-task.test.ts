import { join } from "node:path";
import { expect, test } from "vitest";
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

test("rejects arguments that would be ignored", () => {
  expect(() => stepNames("lint", ["src"])).toThrow("takes no arguments");
  expect(() => stepNames("test:e2e", ["plan-task"])).toThrow('No e2e file has "plan-task"');
  expect(() => stepNames("test:slow", [], "5/4")).toThrow('--shard is "5/4"');
});
