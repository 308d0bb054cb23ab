import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { idOf } from "#src/core/component-api/rules/rule-helpers.ts";
import type { StructuralFinding } from "./structural-rule.ts";

/** Applies a finding's defaults, and replaces its references with IDs. */
export function completeFinding(finding: StructuralFinding, subject: NodeFacts | null) {
  const { nodes = [], edges = [], assumes = [], budgetImpact = { minutesPerYear: 0 } } = finding;
  return {
    response: "No immediate action is needed.",
    ...finding,
    budgetImpact,
    nodes: nodes.map(idOf),
    edges: edges.map(idOf),
    at: finding.at?.map(idOf),
    cause: finding.cause && idOf(finding.cause),
    overloads: finding.overloads && idOf(finding.overloads),
    assumes: assumes.filter((setting) => !subject?.isSet(setting)),
  };
}

export type CompleteFinding = ReturnType<typeof completeFinding>;
