import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { limitsOf } from "#src/analysis/metrics/headline-metrics.ts";
import { essentialLimits, formatLimitLoad, type LimitRow, limitRows } from "#src/analysis/metrics/limit-rows.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import type { RichCell, TableBlock } from "../document.ts";
import type { ReportContext } from "../report-context.ts";
import { dataTable, type TableRow } from "./data-table.ts";

/** Lists the first `count` limits, followed by today's lowest one and those that the journeys' charts mark. */
export function limitTable(
  { design, report }: Pick<ReportContext, "design" | "report">,
  count: number,
  charted: readonly JourneyReport[] = [],
): readonly TableBlock[] {
  const all = limitRows(design, report);
  const essential = essentialLimits(all, charted);
  const rows = all.filter((row, index) => index < count || essential.includes(row));
  const loadColumns = loadColumnsOf(report, rows);
  // Otherwise, the first limit would read as the lowest rate in the column of today's instances.
  const [lowest] = essential;
  const needsScaling = lowest !== undefined && !lowest.isFirst && lowest.scaled !== null && limitsOf(report) !== report;
  const firstLabel = needsScaling ? "First limit with scaling" : undefined;
  return dataTable(
    "Total traffic at each limit",
    rows.map((row) => ({ Limit: limitCell(row, firstLabel), ...loadColumns(row) })),
  );
}

/** Names a limit. In the editor, its row selects its components. */
export function limitCell({ members, isFirst, waitsFor, name }: LimitRow, firstLabel = "First limit"): RichCell {
  const notes = [isFirst && firstLabel, waitsFor !== null && `Waits for ${waitsFor}`];
  return { text: name, nodes: members, isStrong: isFirst, note: joinNonEmpty(notes, ". ") };
}

/** Returns a function that formats a row's loads. There are two columns only if scaling changes one of the rows. */
export function loadColumnsOf(report: HeadlineReport, rows: readonly LimitRow[]): (row: LimitRow) => TableRow {
  const hasScaling = rows.some(({ scaled }) => scaled !== null);
  return (row) => {
    const { today, scaled, isFirst } = row;
    const explained = { isStrong: isFirst, metric: metricOf(row), metricTitle: "total traffic at the limit" };
    const todayCell = { text: formatLimitLoad(report, today), value: today?.load ?? null };
    if (!hasScaling) return { "Total traffic": { ...todayCell, ...explained } };
    if (scaled === null || scaled === "scales") {
      const text = scaled === null ? "Same" : "Scales";
      return { [todayTitle]: { ...todayCell, ...explained }, [scaledTitle]: { text, value: null } };
    }
    const scaledCell = { text: formatLimitLoad(report, scaled), value: scaled.load };
    const isTodayDeciding = limitsOf(report) === report;
    return {
      [todayTitle]: { ...todayCell, ...(isTodayDeciding && explained) },
      [scaledTitle]: { ...scaledCell, ...(!isTodayDeciding && explained) },
    };
  };
}

const todayTitle = "With today's instances";
const scaledTitle = "With scaling";

function metricOf({ id, cause, isFirst, today, scaled }: LimitRow): MetricReference | undefined {
  const isBeyondSearch = scaled !== null && scaled !== "scales" && scaled.bound === "over";
  if (cause !== "saturation" || isBeyondSearch) return isFirst ? { of: "design", figure: "maxThroughput" } : undefined;
  return today?.bound === undefined ? { of: "breaking-load", id, figure: "load" } : undefined;
}
