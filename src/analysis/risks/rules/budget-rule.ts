import { costsByElement, overBudget } from "#src/analysis/metrics/cost-text.ts";
import { formatMoney } from "#src/core/util/format.ts";
import { formatExactMoney } from "#src/core/util/precision.ts";
import type { StructuralRule } from "../evaluation/structural-rule.ts";

/** The monthly cost at this load exceeds the budget in the requirements. */
export const budgetRule: StructuralRule = {
  id: "target.budget-missed",
  category: "objective",
  harm: "missed-objective",
  reads: "today",
  waitsForReview: false,
  source: "This design's price list and budget.",
  check: ({ resolved, report }) => {
    const { design } = resolved;
    const { monthlyByUse } = report.cost;
    const slo = report.verdict.slos.find((result) => result.type === "budget");
    if (slo === undefined || slo.met) return [];
    const { target: budget, actual: monthlyTotal } = slo;
    const costs = costsByElement(design, report);
    const [mostExpensive] = costs;
    return [
      {
        nodes: costs.filter(({ of }) => of === "node").slice(0, 1),
        at: [],
        budgetImpact: { journeys: new Map(), minutesPerYear: 0, overspent: (monthlyTotal - budget) / budget },
        title: `Monthly cost is ${formatExactMoney(overBudget(report))} over budget`,
        evidence: { monthlyCost: monthlyTotal, monthlyBudget: budget, monthlyCostOfUse: monthlyByUse },
        impact: `The design costs ${formatMoney(report.cost.monthlyTotal, report.cost)}/month at this load, and the budget is ${formatExactMoney(budget)}. Usage-based charges are ${formatMoney(monthlyByUse, report.cost)}.`,
        detection: "Forecast the monthly bill from the first few days.",
        response: "No requests are affected.",
        prevention:
          mostExpensive === undefined
            ? ""
            : `Start with the most expensive component, ${mostExpensive.name} (${formatMoney(mostExpensive.monthlyCost)}/month).`,
      },
    ];
  },
};
