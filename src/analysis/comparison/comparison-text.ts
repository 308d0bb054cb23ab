import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { severityTitles } from "#src/core/results/finding.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { inSentence } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { formatExactMoney } from "#src/core/util/precision.ts";
import type { ChangeLine } from "./design-change.ts";
import type { LostGuarantee } from "./guarantees/lost-guarantees.ts";
import type { ChangedRisk, RiskChanges } from "./option-comparison.ts";

const changeLabels = { new: "Added: ", gone: "Removed: ", changed: "" } as const;

export const describeChange = ({ changeType, text }: ChangeLine): string => `${changeLabels[changeType]}${text}`;

export const formatChangeCost = (dollars: number): string => `${dollars > 0 ? "+" : ""}${formatExactMoney(dollars)}`;

export const lostGuaranteesTitle = "Guarantees lost";

export function describeLostGuarantee({ component, title, reason, neededBecause }: LostGuarantee): string {
  const need = neededBecause && `This matters here: ${neededBecause}.`;
  return joinNonEmpty([`${component} loses ${inSentence(title)}.`, reason, need], " ");
}

/** The list below a comparison has the others. */
const maxSummarizedComponents = 2;

/** Returns one sentence per component: "Orders loses SQL joins and ad hoc queries." */
export function summarizeLostGuarantees(lost: readonly LostGuarantee[]): string {
  const groups = [...Map.groupBy(lost, ({ component }) => component)].slice(0, maxSummarizedComponents);
  const sentences = groups.map(([component, own]) => {
    const titles = own.map(({ title }) => inSentence(title));
    return `${component} loses ${formatNameList(titles)}.`;
  });
  return sentences.join(" ");
}

export function formatSeverityChange({ previousSeverity, severity }: ChangedRisk): string {
  return `${severityTitles[previousSeverity]} → ${severityTitles[severity]}`;
}

export function describeMaskedRisks({ maskedCount }: RiskChanges): string {
  return maskedCount === 0 ? "" : `Failures at this load mask ${formatQuantity(maskedCount, "other risk")}.`;
}

export const riskListTitles = { added: "New risks", changed: "Changed risks", resolved: "Resolved risks" } as const;
