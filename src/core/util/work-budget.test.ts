import { describe, expect, test } from "vitest";
import { spend, WorkBudget } from "./work-budget.ts";

function taskWithCost(steps: number): () => string {
  return () => {
    spend(steps);
    return "done";
  };
}

describe("WorkBudget", () => {
  test("stops a task if the shared budget is exhausted", () => {
    const budget = new WorkBudget(100);
    expect([60, 40, 1].map((steps) => budget.run(taskWithCost(steps)))).toEqual(["done", "done", undefined]);
  });

  test("finishes a task within its reserved steps after another task exhausts the shared budget", () => {
    const budget = new WorkBudget(100);
    expect(budget.run(taskWithCost(1000), 10)).toBeUndefined();
    expect([10, 11].map((steps) => budget.run(taskWithCost(steps), 10))).toEqual(["done", undefined]);
  });

  test("charges an enclosing budget without interrupting the inner task", () => {
    let inner: string | undefined;
    const outer = new WorkBudget(10).run(() => {
      inner = new WorkBudget(100).run(taskWithCost(50));
      return taskWithCost(1)();
    });
    expect([inner, outer]).toEqual(["done", undefined]);
  });

  test("rethrows other errors and sets no limit afterward", () => {
    expect(() => new WorkBudget(1).run(() => JSON.parse("{"))).toThrow(SyntaxError);
    expect(taskWithCost(1e6)()).toBe("done");
  });
});
