import { expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { formatBudgetUse } from "./format-findings.ts";

/** Replaces no-break spaces with plain ones. */
const normalizeSpaces = (text: string) => text.replace(/\s/g, " ");

test("formatBudgetUse shows error budget use, and assumes a budget if no SLO is set", () => {
  const design = { ...emptyDesign(), requirements: { availabilityTarget: 0.99 } };
  const formatUse = (budgetShare: number, budget: Risk["budget"] = "errors", forDesign = design) =>
    normalizeSpaces(formatBudgetUse({ budgetShare, budget }, forDesign));
  expect(formatUse(0.144)).toBe("Uses 14% of the error budget");
  expect(formatUse(2.5)).toBe("Uses 2.5× the error budget");
  expect(formatUse(0.25, "money")).toBe("Exceeds the monthly budget by 25%");
  expect(formatUse(0.0001)).toBe("Uses less than 0.1% of the error budget");
  expect(normalizeSpaces(formatBudgetUse({ budgetShare: 0.144, budget: "errors" }, emptyDesign()))).toBe(
    "Uses 14% of an assumed 0.1% error budget (no SLO is set)",
  );
});
