import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { edgeSettingFields } from "#src/core/design/edge-settings.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { formatSetting } from "#src/core/metrics/format-setting.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import {
  formatAvailability,
  formatDurationMs,
  formatNumber,
  formatPercent,
  inSentence,
} from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { edgeName } from "#src/core/what-if/format-effect.ts";
import type { AssumedValue } from "./assumption-candidates.ts";
import type { KeyAssumption } from "./key-assumptions.ts";
import { allowanceUsedBy, refinedValueOf, type VerdictMetric } from "./verdict-metrics.ts";

export const keyAssumptionsTitle = "Key assumptions";

type Field = Pick<SettingField, "title" | "unit" | "input" | "defaultValue" | "minimum" | "maximum" | "choices">;

const peakField: Field = {
  title: "Peak-to-average ratio",
  unit: "factor",
  input: "number",
  defaultValue: null,
  minimum: 0,
};

export interface KeyAssumptionText {
  readonly field: Field;
  /** Display name: the component or connection, followed by the setting. */
  readonly title: string;
  /** The title as a noun phrase that can start a sentence, such as "Redis hit ratio". */
  readonly name: string;
  readonly value: string;
  /** For example, "At 1,000/s, the design saturates at 0.65×, not 1.3×." */
  readonly outcome: string;
}

/**
 * Trials use the formulas on both sides. If the user sees a refined metric, the comparison must start from that value:
 * a latency keeps its ratio, and an error rate its difference.
 */
function alignWithReport(assumption: KeyAssumption, shown: AnalysisReport | null): KeyAssumption {
  const { before, after } = assumption;
  const refined = shown && refinedValueOf(before, shown);
  if (refined === null || after === null) return assumption;
  if (!Number.isFinite(refined)) return { ...assumption, after: null };
  const value =
    before.type === "wait" ? (after.value * refined) / before.value : clamp(after.value + refined - before.value, 0, 1);
  return { ...assumption, before: { ...before, value: refined }, after: { ...after, value } };
}

/**
 * Returns null if the assumption's component or connection no longer exists.
 * @param shown the report that the user sees, if it's for the load at which the assumption was tested
 */
export function describeKeyAssumption(
  design: Design,
  catalog: Catalog,
  assumption: KeyAssumption,
  shown: AnalysisReport | null = null,
): KeyAssumptionText | null {
  const field = assumptionField(design, catalog, assumption);
  if (field === undefined) return null;
  const { of, id, value, tried, before, after } = alignWithReport(assumption, shown);
  const outcome = (condition: string) =>
    after === null
      ? describeAffectedMetric(design, before)
      : `${condition}, ${describeOutcome(design, before, after)}.`;
  if (typeof tried === "string") {
    return {
      field,
      title: `Calls from ${edgeName(design, id)}`,
      name: `${edgeName(design, id)} condition`,
      value: "only on a cache miss",
      outcome: outcome("If every request makes the call"),
    };
  }
  const owner = of === "node" ? nodeName(design, id) : edgeName(design, id);
  return {
    field,
    title: of === "requirements" ? field.title : `${owner}: ${inSentence(field.title)}`,
    name: of === "requirements" ? field.title : `${owner} ${inSentence(field.title)}`,
    value: formatSetting(value, field.unit),
    outcome: outcome(`At ${formatSetting(tried, field.unit)}`),
  };
}

export function assumptionField(
  design: Design,
  catalog: Catalog,
  { of, id, setting }: AssumedValue,
): Field | undefined {
  if (of === "requirements") return peakField;
  if (of === "edge") return design.edges.has(id) ? edgeSettingFields.find(({ name }) => name === setting) : undefined;
  return kindOfNode(design, catalog, id)?.form.find(({ name }) => name === setting);
}

function describeAffectedMetric(design: Design, metric: VerdictMetric): string {
  if (metric.type === "limit") return "It affects the bottleneck.";
  return `It affects the ${metric.type === "wait" ? "latency" : "availability"} of ${journeyName(design, metric.journey)}.`;
}

function describeOutcome(design: Design, before: VerdictMetric, after: VerdictMetric): string {
  const [failedBefore, failsAfter] = [allowanceUsedBy(before) > 1, allowanceUsedBy(after) > 1];
  if (after.type === "limit") {
    if (!Number.isFinite(after.value)) return "the design never saturates";
    const verdictChange =
      failedBefore === failsAfter ? "" : failsAfter ? ", so it's overloaded" : ", so it handles the load";
    return `the design saturates at ${formatLimit(after.value)}, not ${formatLimit(before.value)}${verdictChange}`;
  }
  const verdictChange = failedBefore === failsAfter ? "" : `, so the SLO is ${failsAfter ? "missed" : "met"}`;
  const journey = journeyName(design, after.journey);
  if (after.type === "wait") {
    const [afterText, beforeText] = [formatDurationMs(after.value), formatDurationMs(before.value)];
    return `p${formatNumber(after.percentile)} latency of ${journey} is ${afterText}, not ${beforeText}${verdictChange}`;
  }
  const differsWhenRounded = formatAvailability(1 - after.value) !== formatAvailability(1 - before.value);
  const [afterText, beforeText] = [after, before].map(({ value }) =>
    (differsWhenRounded ? formatAvailability : formatPercent)(1 - value),
  );
  return `availability of ${journey} is ${afterText}, not ${beforeText}${verdictChange}`;
}
