import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { KindRule, MissingSettingsResult } from "#src/core/component-api/rules/failure-rule.ts";
import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { edgeSettingFields } from "#src/core/design/edge-settings.ts";
import type { MissingSetting, Risk } from "#src/core/results/risk.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatCount, inSentence } from "#src/core/util/format.ts";

type SkippedCheck = MissingSettingsResult & { readonly rule: KindRule; readonly node: NodeFacts };

/** ID of the missing-settings finding. It isn't a failure mode, so no rule list includes it. */
const missingSettingsRuleId = "design.not-stated";

/** Combines all checks that were skipped for missing settings into one finding. Returns null if there are none. */
export function missingSettingsRisk(skippedChecks: readonly SkippedCheck[], catalog: Catalog): Risk | null {
  if (skippedChecks.length === 0) return null;
  const missing = new Map<string, MissingSetting>();
  for (const { needs, edge, node } of skippedChecks) {
    for (const setting of needs) missing.set(`${edge ?? node.id} ${setting}`, { of: edge ?? node.id, setting });
  }
  const modes = new Map(skippedChecks.map(({ rule }) => [rule.id, rule.title]));
  const settings = new Set(skippedChecks.flatMap((check) => missingSettingTitles(check, catalog)));
  return {
    rule: missingSettingsRuleId,
    at: unique(skippedChecks.map(({ edge, node }) => edge ?? node.id)),
    severity: "low",
    category: "note",
    waitsForReview: true,
    budgetShare: 0,
    budget: "errors",
    nodes: unique(skippedChecks.map(({ node }) => node.id)),
    edges: unique(skippedChecks.flatMap(({ edge }) => edge ?? [])),
    title: `${formatCount(modes.size)} ${modes.size === 1 ? "failure mode wasn't" : "failure modes weren't"} checked`,
    evidence: { failuresNotJudged: modes.size, settingsMissing: settings.size },
    impact: `Set these first: ${[...settings].slice(0, 3).map(inSentence).join("; ")}. Skipped checks: ${[...modes.values()].map(inSentence).join("; ")}.`,
    detection: `Missing settings: ${[...settings].join("; ")}.`,
    response: "No immediate action is needed.",
    prevention: "Enter the values that you know under advanced settings.",
    source: "This design's settings.",
    missing: [...missing.values()],
    fix: null,
  };
}

/** Titles of fields that every component has in addition to its settings. */
export const commonFieldTitles: Readonly<Record<string, string>> = { monthlyCost: "Monthly cost" };

/** Returns the inspector labels of the missing settings. */
function missingSettingTitles({ needs, edge, node }: SkippedCheck, catalog: Catalog): readonly string[] {
  const form = edge === undefined ? (catalog.get(node.kind)?.form ?? []) : edgeSettingFields;
  return needs.map(
    (setting) => form.find(({ name }) => name === setting)?.title ?? commonFieldTitles[setting] ?? setting,
  );
}
