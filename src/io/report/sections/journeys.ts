import { limitSubject } from "#src/analysis/metrics/equal-components.ts";
import { limitsOf } from "#src/analysis/metrics/headline-metrics.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { type Blocks, table, text } from "../document.ts";
import { groupIdenticalNodes } from "../group-identical-nodes.ts";
import type { ReportContext } from "../report-context.ts";
import { dataTable } from "../tables/data-table.ts";
import { journeyColumns } from "../tables/latency-tables.ts";
import { buildSloRows } from "./verdict.ts";

/** Lists every SLO with its error budget, and every journey with its bottleneck. */
export function journeyAppendix(context: ReportContext): Blocks {
  const { design, report } = context;
  const targets = buildSloRows(context);

  return [
    ...(targets.length === 0
      ? text("The design has no SLOs. Set a latency SLO to check whether a journey is fast enough.")
      : table(
          ["Journey", "Metric", "Objective", "Result", "Status", "Outlook", "Error budget used"],
          targets.map(({ journey, measured, objective, result, status, outlook, budget }) => [
            journey,
            measured,
            objective,
            result,
            status,
            outlook,
            budget,
          ]),
        )),
    ...dataTable(
      "Journeys",
      report.journeys.map((journey) => ({
        ...journeyColumns(design, report, journey, "offeredPerSecond", "p50", "p99", "availability"),
        Bottleneck: formatBottleneck(context, journey),
      })),
    ),
  ];
}

/** Names a journey's bottleneck, grouped with the other components on its path that saturate at the same load. */
function formatBottleneck({ design, report }: ReportContext, journey: JourneyReport): string {
  const visited = new Set(journey.breakdown.map(({ node }) => node));
  const limits = limitsOf(report);
  const rows = limits.breakingLoads.flatMap(({ node: id, load }) =>
    visited.has(id) ? [{ id, name: nodeName(design, id), load }] : [],
  );
  const isFixed = limits.breakingLoads.some(({ node }) => node === journey.bottleneck);
  const bottleneck = isFixed ? journey.bottleneck : (rows[0]?.id ?? null);
  if (bottleneck === null) return "–";
  const set = limitSubject(design, report, bottleneck);
  if (set.count > 1) return set.capitalized;
  const group = groupIdenticalNodes(rows).find(({ all }) => all.some(({ id }) => id === bottleneck));
  return group?.name ?? nodeName(design, bottleneck);
}
