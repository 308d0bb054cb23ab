import { journeyMetrics } from "#src/analysis/metrics/definitions/journey-metrics.ts";
import { formatAmount } from "#src/analysis/metrics/definitions/metric-definition.ts";
import { cutSetMetrics, designOutageMetrics, outageMetrics } from "#src/analysis/metrics/definitions/outage-metrics.ts";
import { availabilityCaveat, describeCutSet } from "#src/analysis/metrics/text/availability-text.ts";
import { formatOutcome } from "#src/analysis/metrics/text/outcome-text.ts";
import { journeyLabel, journeyPhrase, nodeNames } from "#src/core/design/names.ts";
import { availabilityTargetOf } from "#src/core/design/slo-targets.ts";
import { periodDays } from "#src/core/engine/sizing/availability-estimates.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { rowsAndSloTotals } from "#src/core/results/journey-rows.ts";
import { formatCount, formatPercent } from "#src/core/util/format.ts";
import { groupSimilarRows } from "#src/core/util/group-similar-rows.ts";
import { dayMs } from "#src/core/util/time-units.ts";
import { type Blocks, caption } from "../document.ts";
import { formatNameList } from "../group-identical-nodes.ts";
import type { ReportContext } from "../report-context.ts";
import { factTable, metricCells, type TableRow, titledTable } from "./data-table.ts";

/** Causes with a smaller fraction of the downtime are omitted. */
const minDowntimeFraction = 0.0001;

type Context = Pick<ReportContext, "design" | "report">;

/** Shows downtime per journey, and its causes. The causes are those of `journey`, or else of the whole design. */
export function downtimeTables(context: Context, journey?: JourneyReport): Blocks {
  const { report } = context;
  if (report.journeys.length === 0) return [];
  const { columns } = metricCells(designOutageMetrics, report.outages, { of: "outages", id: null });
  return [
    ...factTable(
      "Availability of the design",
      columns("requestAvailability", "downtimeMinutesPerYear", "outagesPerYear", "meanOutageMinutes"),
    ),
    ...titledTable(
      "Availability by journey",
      rowsAndSloTotals(report).map((each) => journeyRow(context, each)),
      "Downtime weights each outage by the requests that it fails.",
      availabilityCaveat,
    ),
    ...cutSetTable(context, journey),
  ];
}

function journeyRow({ design, report }: Context, journey: JourneyReport): TableRow {
  const { id } = journey;
  // An SLO applies to a journey's total, and not to its rows.
  const isChecked = design.journeys.has(id) && journey.meetsAvailabilityTarget !== null;
  const target = isChecked ? availabilityTargetOf(design, design.journeys.get(id)) : undefined;
  const isMissed = target !== undefined && journey.meetsAvailabilityTarget === false;
  const { cell, columns } = metricCells(outageMetrics, journey, { of: "outages", id });
  return {
    Journey: {
      text: journeyLabel(design, id),
      note: target === undefined ? "" : `${isMissed ? "Misses" : "Meets"} the ${formatPercent(target)} SLO`,
    },
    Availability: metricCells(journeyMetrics, journey, { of: "journey", id }, report).cell("availability", {
      tone: isMissed ? "missed" : "info",
      note: isMissed && journey.availability >= (target ?? 1) ? `At this load: ${formatOutcome(journey.outcome)}` : "",
    }),
    "Downtime per year": cell("downtimeMinutesPerYear"),
    ...columns("outagesPerYear", "meanOutageMinutes"),
  };
}

/** Lists the smallest combinations of component failures that cause an outage (minimal cut sets). */
function cutSetTable({ design, report }: Context, journey: JourneyReport | undefined): Blocks {
  const outages = journey ?? report.outages;
  const { cutSets, cutSetCount, downtimeRangeMinutesPerYear: range } = outages;
  if (range !== null) {
    const [least, most] = range.map((minutes) => formatAmount("minutes", minutes, 2));
    return caption(`The design is too large for an exact result. Yearly downtime is between ${least} and ${most}.`);
  }
  if (cutSetCount === null) return caption("There are too many failure combinations to list.");
  const rows = cutSets
    .map((cutSet, index) => ({ ...cutSet, index, kinds: cutSet.nodes.map((id) => design.nodes.get(id)?.kind) }))
    .filter(({ shareOfDowntime }) => shareOfDowntime >= minDowntimeFraction);
  return titledTable(
    `Causes of downtime${journey === undefined ? "" : ` of ${journeyPhrase(design, journey.id)}`}`,
    groupSimilarRows(rows, ["index", "nodes", "awaitingCopy"]).map(({ row, all }) => {
      const { cell } = metricCells(cutSetMetrics, row, { of: "cut-set", id: journey?.id ?? null, cutSet: row.index });
      const description = describeCutSet(design, report.nodes, row) || "Down even with no failures";
      const names = all.map(({ nodes }) => nodeNames(design, nodes).join(" + "));
      return {
        Failure: {
          text: all.length === 1 ? description : `${formatNameList(names)} (each)`,
          note: all.length === 1 || description === names[0] ? "" : `For example: ${description}`,
          nodes: all.flatMap(({ nodes }) => nodes),
        },
        "Percent of downtime": cell("shareOfDowntime", { meter: row.shareOfDowntime }),
        "Time per year": formatAmount("time", row.probability * periodDays.year * dayMs, 2),
        "Failed requests": journey === undefined ? "" : cell("failedFraction"),
      };
    }),
    `Failure combinations that cause an outage: ${formatCount(cutSetCount)}.`,
  );
}
