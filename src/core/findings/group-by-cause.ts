import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { missingSettingsRuleId } from "./evaluation/missing-settings-risk.ts";
import { structuralRules } from "./rules/structural-rules.ts";

export interface CauseGroup {
  readonly key: string;
  /** The rule or component that the findings share. Null for a group of one. */
  readonly common:
    | { readonly type: "rule"; readonly rule: string }
    | { readonly type: "part"; readonly id: string }
    | null;
  /** Sorted by descending severity. */
  readonly findings: readonly Risk[];
}

/** These rules apply to the whole design, so their findings are never grouped under a component. */
const designWideRules: ReadonlySet<string> = new Set([
  missingSettingsRuleId,
  ...structuralRules.flatMap(({ id, isDesignWide }) => (isDesignWide === true ? [id] : [])),
]);

/** Groups findings by rule or by component, whichever gives the larger group. The most severe group is first. */
export function groupByCause(risks: readonly Risk[]): readonly CauseGroup[] {
  const ungrouped = new Set(risks);
  const causes: CauseGroup[] = [];
  for (const risk of risks) {
    if (!ungrouped.has(risk)) continue;
    const nodeId = subjectNodeId(risk);
    const sameRule = [...ungrouped].filter(({ rule }) => rule === risk.rule);
    const sameNode = nodeId === null ? [] : [...ungrouped].filter((other) => subjectNodeId(other) === nodeId);
    const cause: CauseGroup =
      nodeId !== null && sameNode.length > sameRule.length
        ? { key: `part ${nodeId}`, common: { type: "part", id: nodeId }, findings: sameNode }
        : sameRule.length > 1
          ? { key: risk.rule, common: { type: "rule", rule: risk.rule }, findings: sameRule }
          : { key: findingKey(risk), common: null, findings: [risk] };
    causes.push(cause);
    for (const found of cause.findings) ungrouped.delete(found);
  }
  return causes;
}

/** Returns null for a finding about a journey, a connection, or the whole design. */
function subjectNodeId({ rule, nodes, at }: Risk): string | null {
  const [nodeId] = nodes;
  return nodeId === undefined || nodeId !== at[0] || designWideRules.has(rule) ? null : nodeId;
}
