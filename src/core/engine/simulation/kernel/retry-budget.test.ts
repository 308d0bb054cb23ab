import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { RetryBudget } from "./retry-budget.ts";

describe("RetryBudget", () => {
  it("allows one retry per ten calls at a ratio of 0.1", () => {
    const budget = new RetryBudget(0.1);
    expect(budget.admitsRetry()).toBe(false);
    for (let call = 0; call < 9; call++) budget.recordFirstAttempt();
    expect(budget.admitsRetry()).toBe(false);
    budget.recordFirstAttempt();
    expect(budget.admitsRetry()).toBe(true);
    expect(budget.admitsRetry()).toBe(false);
  });

  it("never exceeds its retry ratio, and reaches it under steady demand", async () => {
    await fc.assert(
      fc.property(
        fc.constantFrom(0, 0.1, 0.2, 1 / 3, 1, 2.5),
        fc.array(fc.boolean(), { maxLength: 2000 }),
        (ratio, steps) => {
          const budget = new RetryBudget(ratio);
          let calls = 0;
          let retries = 0;
          for (const isCall of steps) {
            if (isCall) {
              budget.recordFirstAttempt();
              calls++;
            } else if (budget.admitsRetry()) retries++;
            expect(retries).toBeLessThanOrEqual(ratio * calls + 1e-6);
          }
        },
      ),
      { seed: 2, numRuns: 100 },
    );
    const budget = new RetryBudget(0.1);
    let retries = 0;
    for (let call = 0; call < 100_000; call++) {
      budget.recordFirstAttempt();
      if (budget.admitsRetry()) retries++;
    }
    expect(retries).toBe(10_000);
  });

  it("accumulates at most 100 retries", () => {
    const budget = new RetryBudget(0.5);
    for (let call = 0; call < 10_000; call++) budget.recordFirstAttempt();
    let retries = 0;
    while (budget.admitsRetry()) retries++;
    expect(retries).toBe(100);
  });
});
