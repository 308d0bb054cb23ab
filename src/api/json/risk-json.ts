import type { OutageImpact as ImpactReport } from "#src/core/results/finding.ts";
import type { Risk as RiskReport } from "#src/core/results/risk.ts";
import { definedFields } from "#src/core/util/collections.ts";
import type { OutageImpact, Risk } from "../types.ts";
import { outcomeJson } from "./outcome-json.ts";

export function riskJson(risk: RiskReport): Risk {
  const { fix, set, assumption, acknowledged, hasUncheckedFix, singlePointOfFailure, outageUnderLoad } = risk;
  return {
    rule: risk.rule,
    at: risk.at,
    severity: risk.severity,
    category: risk.category,
    budgetShare: risk.budgetShare,
    nodes: risk.nodes,
    edges: risk.edges,
    title: risk.title,
    evidence: risk.evidence,
    impact: risk.impact,
    detection: risk.detection,
    response: risk.response,
    prevention: risk.prevention,
    fix: fix && { title: fix.title, edit: fix.edit, ...definedFields({ mitigation: fix.mitigation }) },
    ...definedFields({ assumption, acknowledged, hasUncheckedFix }),
    ...(singlePointOfFailure && { singlePointOfFailure: impactJson(singlePointOfFailure) }),
    ...(outageUnderLoad && { outageUnderLoad: impactJson(outageUnderLoad) }),
    ...(set && { set: { key: set.key, name: set.name, riskCount: set.riskCount, text: { title: set.text.title } } }),
  };
}

function impactJson({ journeys }: ImpactReport): OutageImpact {
  return {
    journeys: journeys.map(({ id, errorRate, outcome }) => ({
      id,
      errorRate,
      ...(outcome && { outcome: outcomeJson(outcome) }),
    })),
  };
}
