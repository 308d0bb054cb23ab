import {
  describeChange,
  describeLostGuarantee,
  describeMaskedRisks,
  formatChangeCost,
  formatSeverityChange,
  lostGuaranteesTitle,
} from "#src/analysis/comparison/comparison-text.ts";
import {
  type FindingDiff,
  mergeDuplicateChanges,
  summarizeFindingDiff,
} from "#src/analysis/comparison/finding-diff.ts";
import type {
  ComparedOption,
  ComparisonCell,
  OptionComparison,
  RiskSummary,
} from "#src/analysis/comparison/option-comparison.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { type Blocks, caption, heading, list, type RichCell, slugify, strong, table, text } from "../document.ts";

/** Shows a comparison's table, and then each option's headline, reasons, changes, and risks. */
export function comparisonBlocks(comparison: OptionComparison): Blocks {
  return [
    ...comparisonTable(comparison),
    ...caption(...comparison.notes, describeOmittedRows(comparison)),
    ...comparison.options.flatMap((option) => [
      heading(2, option.name, slugify(`option ${option.name}`)),
      ...optionVerdict(option),
      ...optionDetails(option),
    ]),
  ];
}

export function optionVerdict({ headline }: ComparedOption): Blocks {
  return text(strong(`${headline.summary}.`), headline.detail && ` ${headline.detail}`);
}

export function optionDetails(option: ComparedOption): Blocks {
  return [
    ...(option.note ? text(strong("Why:"), ` ${option.note}`) : []),
    ...changeBlocks(option),
    ...guaranteeBlocks(option),
    ...riskBlocks(option),
    // The sentences name deleted items, which no export has.
    ...(option.skipped.length === 0
      ? []
      : text(strong("No longer applies:"), " Some changes conflict with later edits to the current design.")),
  ];
}

/** @param hasAllRows adds every journey that differs */
export function comparisonTable(
  { loadLabel, baselineName, options, rows }: OptionComparison,
  hasAllRows = false,
): Blocks {
  const body = rows
    .filter(({ isSecondary }) => hasAllRows || !isSecondary)
    .map(({ label, subject, cells }) => [withNote({ text: label }, subject), ...cells.map(toCell)]);
  const head = [loadLabel, baselineName, ...options.map(({ name }) => name)];
  return table(head, body).map((block) => ({ ...block, label: "Comparison", isUnbroken: true }));
}

export function describeOmittedRows({ rows }: OptionComparison): string {
  const count = rows.filter(({ isSecondary }) => isSecondary).length;
  return count === 0 ? "" : `The table omits ${formatQuantity(count, "more row")} of latency or availability.`;
}

const withNote = (cell: RichCell, note: string | undefined): RichCell =>
  note ? { ...cell, note, inlineNote: note } : cell;

const tones = { good: "met", warning: "near", bad: "missed" } as const;

function toCell({ text, note, status }: ComparisonCell): RichCell {
  return withNote({ text, value: null, tone: status ? tones[status] : "info", isStrong: status === "bad" }, note);
}

export function changeBlocks({ changes }: ComparedOption): Blocks {
  const rows = changes.map(({ monthlyCost, ...change }) => [
    describeChange(change),
    monthlyCost === null ? "" : { text: formatChangeCost(monthlyCost), value: monthlyCost },
  ]);
  return table(["Change", "Monthly cost"], rows).map((block) => ({ ...block, label: "Changes" }));
}

export function guaranteeBlocks({ lostGuarantees }: ComparedOption): Blocks {
  const items = lostGuarantees.map((lost) => [strong("Lost guarantee:"), ` ${describeLostGuarantee(lost)}`]);
  return list(items).map((block) => ({ ...block, label: lostGuaranteesTitle }));
}

export function riskBlocks({ risks }: ComparedOption, hasReasons = false): Blocks {
  if (risks === null) return [];
  const toItem = (label: string, { title, reason }: RiskSummary) => [
    strong(`${label}:`),
    ` ${title}. ${hasReasons ? reason : ""}`.trimEnd(),
  ];
  const items = [
    ...risks.resolved.map((risk) => toItem(`Resolved risk (${risk.severity})`, risk)),
    ...risks.changed.map((risk) => toItem(`Changed risk (${formatSeverityChange(risk).toLowerCase()})`, risk)),
    ...risks.added.map((risk) => toItem(`New risk (${risk.severity})`, risk)),
  ];
  return [...list(items), ...caption(describeMaskedRisks(risks))];
}

/** Lists the new and resolved risks, each with its cause. Empty if no risk changed. */
export function riskChangeBlocks(diff: FindingDiff | null, maxPerGroup = Number.POSITIVE_INFINITY): Blocks {
  if (diff === null || diff.came.length + diff.went.length + diff.masked.length === 0) return [];
  const items = Object.entries({ New: diff.came, Resolved: diff.went }).flatMap(([label, all]) => {
    const changes = mergeDuplicateChanges(all);
    const shown = changes
      .slice(0, maxPerGroup)
      .map(({ risk, reason }) => [strong(`${label} (${risk.severity}):`), ` ${risk.title}. ${reason}`.trimEnd()]);
    const hiddenCount = changes.length - shown.length;
    return hiddenCount === 0 ? shown : [...shown, [`And ${hiddenCount} more.`]];
  });
  return [...text(summarizeFindingDiff(diff)), ...list(items)];
}
