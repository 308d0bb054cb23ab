import { type FindingDiff, mergeDuplicateChanges, summarizeFindingDiff } from "#src/core/comparison/finding-diff.ts";
import type { ComparedValue, MetricComparison } from "#src/core/comparison/metric-comparison.ts";
import { type Blocks, list, type RichCell, strong, text } from "../document.ts";
import { changeCell, dataTable } from "./data-table.ts";

/** Compares the key metrics of two versions of a design. */
export function metricComparisonTable(metrics: readonly MetricComparison[], afterTitle = "After"): Blocks {
  return dataTable(
    "Metrics for both versions",
    metrics.map(({ name, note, metric, before, after, difference, verdict }) => {
      const side = ({ text, value, unavailableReason }: ComparedValue, title: string): RichCell => ({
        text: unavailableReason ?? text,
        value,
        metric: value === null ? undefined : metric,
        metricTitle: `${name}, ${title.toLowerCase()}`,
      });
      return {
        Metric: note === null ? name : { text: name, note, inlineNote: note },
        Before: side(before, "Before"),
        [afterTitle]: side(after, afterTitle),
        Difference: changeCell(difference, verdict === "better" || verdict === "worse" ? verdict : undefined),
      };
    }),
  );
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
