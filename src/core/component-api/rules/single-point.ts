import { downtimeMinutes, fails } from "./failure-impact.ts";
import type { FailureRule, Finding } from "./failure-rule.ts";
import type { NodeFacts } from "./rule-facts.ts";
import { countJourneys } from "./rule-helpers.ts";

type Advice = Partial<Finding> & Pick<Finding, "impact" | "detection" | "prevention">;

/**
 * A component type's own rule ID and text for `structure.single-point-of-failure`. The two merge into one risk, and only
 * the general rule says how many requests fail, and how bad that is.
 */
interface SinglePointRow extends Omit<FailureRule<object>, "check" | "category" | "harm"> {
  /** Returns null to leave the component to the general rule. */
  readonly advise: (node: NodeFacts) => Advice | null;
}

export function singlePointRule({ advise, ...rule }: SinglePointRow): FailureRule<object> {
  const check: FailureRule<object>["check"] = ({ node }) => {
    const { metrics, outageErrorRates } = node;
    const advice = outageErrorRates.size === 0 ? null : advise(node);
    return (
      advice && {
        title: rule.title,
        budgetImpact: fails(downtimeMinutes(metrics.availability), outageErrorRates),
        evidence: { availability: metrics.availability, journeysLost: countJourneys([...outageErrorRates.keys()]) },
        ...advice,
      }
    );
  };
  return {
    ...rule,
    category: "failure",
    harm: "degradation",
    metric: "downtime",
    explainsOutage: true,
    waitsForReview: false,
    check,
  };
}
