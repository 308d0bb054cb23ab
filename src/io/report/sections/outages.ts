import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { periodDays } from "#src/core/engine/sizing/availability-estimates.ts";
import { importanceMetrics, improvementMetrics } from "#src/core/metrics/definitions/importance-metrics.ts";
import { buildMetricTable } from "#src/core/metrics/definitions/metric-definition.ts";
import { outageMetrics } from "#src/core/metrics/definitions/outage-metrics.ts";
import {
  availabilitySourceLabels,
  describeCutSet,
  formatImprovementUnits,
  rankByCriticality,
  sortByCostEffectiveness,
  worthwhileImprovements,
} from "#src/core/metrics/text/availability-text.ts";
import { formatJourneyAvailability } from "#src/core/metrics/text/format-verdict.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import type { ImprovementReport } from "#src/core/results/outage-report.ts";
import { formatCount, formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { groupSimilarRows } from "#src/core/util/group-similar-rows.ts";
import { type Blocks, table } from "../document.ts";
import { formatNameList, groupIdenticalNodes } from "../group-identical-nodes.ts";
import type { ReportContext } from "../report-context.ts";

const maxRows = 10;
/** Causes with a smaller fraction of the downtime are omitted. */
const minDowntimeFraction = 0.0001;
const minutesPerYear = periodDays.year * 24 * 60;

/**
 * Shows downtime per journey, the combinations of failures that cause it (minimal cut sets), each component's
 * contribution, and the most cost-effective improvements.
 */
export function outageAppendix({ design, report }: Pick<ReportContext, "design" | "report">): Blocks {
  const { downtimeMinutesPerYear, impactMinutesPerYear, outagesPerYear, meanOutageMinutes } = outageMetrics;
  return [
    ...table(
      ...buildMetricTable<JourneyReport>(
        report.journeys,
        [
          ["Journey", ({ id }) => journeyName(design, id)],
          ["Availability (outages only)", (row) => formatJourneyAvailability(report.verdict, row, row.availability)],
        ],
        [downtimeMinutesPerYear, impactMinutesPerYear, outagesPerYear, meanOutageMinutes],
      ),
    ),
    ...cutSetTable(design, report),
    ...importanceTable(design, report),
    ...improvementTable(design, report),
  ];
}

/**
 * Lists the smallest combinations of component failures that cause an outage (minimal cut sets), most probable first.
 */
function cutSetTable(design: Design, { outages, nodes }: AnalysisReport): Blocks {
  const rows = outages.cutSets
    .filter(({ shareOfDowntime }) => shareOfDowntime >= minDowntimeFraction)
    .map((cutSet) => {
      const { nodes: ids, shareOfDowntime: share, probability } = cutSet;
      const description = describeCutSet(design, nodes, cutSet) || "Down even with no failures";
      const [id = ""] = ids;
      const name = nodeName(design, id);
      const kind = design.nodes.get(id)?.kind;
      return {
        id,
        name,
        kind,
        words: description.startsWith(name) ? description.slice(name.length) : description,
        whole: description,
        share,
        probability,
      };
    });
  return table(
    [
      `Failed components (${formatCount(outages.cutSetCount)} cut sets in total)`,
      "Percent of total",
      "Time with any impact per year",
    ],
    groupSimilarRows(rows, ["id", "name", "whole"]).map(
      ({ row: { words: description, whole: fullDescription, share, probability }, all }) => [
        all.length === 1 ? fullDescription : `One of ${formatNameList(all.map(({ name }) => name))}${description}`,
        formatPercent(all.length * share, { digits: 2 }),
        formatDurationMs(all.length * probability * minutesPerYear * 60_000, { digits: 2 }),
      ],
    ),
  );
}

function importanceTable(design: Design, { nodes }: AnalysisReport): Blocks {
  const { criticality, riskAchievementWorth, riskReductionWorth } = importanceMetrics;
  const groups = groupIdenticalNodes(
    rankByCriticality(nodes, minDowntimeFraction).map((node) => ({ ...node, name: nodeName(design, node.id) })),
  );
  return table(
    ...buildMetricTable(
      groups.slice(0, maxRows).map(({ name, count, row }) => ({ ...row, name: count === 1 ? name : `${name} (each)` })),
      [
        ["Component", ({ name }) => name],
        ["Availability basis", ({ availabilityFrom }) => availabilitySourceLabels[availabilityFrom]],
      ],
      [criticality, riskAchievementWorth, riskReductionWorth],
    ),
  );
}

/** Ranks the options for adding redundancy by downtime saved per dollar. */
function improvementTable(design: Design, report: AnalysisReport): Blocks {
  return table(
    ...buildMetricTable<ImprovementReport>(
      sortByCostEffectiveness(worthwhileImprovements(report)).slice(0, maxRows),
      [["Improvement (best value first)", (row) => `${nodeName(design, row.node)}: ${formatImprovementUnits(row)}`]],
      [improvementMetrics.downtimeSavedMinutesPerYear, improvementMetrics.monthlyCost],
    ),
  );
}
