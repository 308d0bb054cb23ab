import { journeyName, nodeName } from "#src/core/design/names.ts";
import { journeyMetrics } from "#src/core/metrics/definitions/journey-metrics.ts";
import { buildMetricTable } from "#src/core/metrics/definitions/metric-table.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { formatDurationMs, formatPercent, formatRate } from "#src/core/util/format.ts";
import { formatCompactAvailability } from "#src/core/util/format-compact.ts";
import { type Bar, type Blocks, heading, table, text } from "../document.ts";
import { groupIdenticalNodes } from "../group-identical-nodes.ts";
import type { ReportContext } from "../report-context.ts";
import { buildSloRows } from "./verdict.ts";

/** Shows each journey's SLO results, latency, and latency breakdown. */
export function latencySection(context: ReportContext): Blocks {
  const { design, report } = context;
  const targets = buildSloRows(context);
  const { p50, p99 } = journeyMetrics;
  const bars = report.journeys.flatMap((journey) => latencyBar(context, journey));
  return [
    heading(2, "Latency and SLOs"),
    ...(targets.length === 0
      ? text("The design has no SLOs. Set a latency SLO to check whether a journey is fast enough.")
      : table(
          ["Journey", "Metric", "Objective", "Result", "Status", "Error budget used"],
          targets.map(({ journey, measured, objective, result, status, budget }) => [
            journey,
            measured,
            objective,
            result,
            status,
            budget,
          ]),
        )),
    ...table(
      ...buildMetricTable<JourneyReport>(
        report.journeys,
        [
          ["Journey", ({ id }) => journeyName(design, id)],
          ["Request rate", ({ offeredPerSecond }) => formatRate(offeredPerSecond)],
        ],
        [p50, p99],
        [
          ["Availability", ({ answeredRatio }) => formatCompactAvailability(answeredRatio)],
          ["Bottleneck", (journey) => formatBottleneck(context, journey)],
        ],
      ),
    ),
    ...(bars.length === 0 ? [] : [{ type: "bars", title: "Mean latency breakdown", items: bars } as const]),
  ];
}

/** Names a journey's bottleneck, grouped with the other components on its path that saturate at the same load. */
function formatBottleneck({ design, report }: ReportContext, { bottleneck, breakdown }: JourneyReport): string {
  if (bottleneck === null) return "–";
  const visited = new Set(breakdown.map(({ node }) => node));
  const rows = report.breakingLoads.flatMap(({ node: id, load }) =>
    visited.has(id) ? [{ id, name: nodeName(design, id), load }] : [],
  );
  const limits = groupIdenticalNodes(rows).find(({ all }) => all.some(({ id }) => id === bottleneck));
  return limits?.name ?? nodeName(design, bottleneck);
}

const maxSegments = 3;

/**
 * Builds a bar that splits a journey's mean latency into component time and network time. Returns no bar if a queue
 * grows without bound.
 */
function latencyBar({ design }: ReportContext, { id, breakdown, latencyMs }: JourneyReport): readonly Bar[] {
  const nodeTimes = breakdown.map(({ node, serviceMs, waitMs }) => ({
    id: node,
    name: nodeName(design, node),
    ms: serviceMs + (waitMs ?? 0),
  }));
  const times = [
    ...groupIdenticalNodes(nodeTimes).map(({ name, count, row }) => ({ name, ms: count * row.ms })),
    { name: "network", ms: breakdown.reduce((sum, { networkMs }) => sum + networkMs, 0) },
  ].sort((one, other) => other.ms - one.ms);
  const sum = times.reduce((total, { ms }) => total + ms, 0);
  if (sum === 0 || latencyMs.mean === null || breakdown.some(({ waitMs }) => waitMs === null)) return [];
  const named = times.slice(0, maxSegments).filter(({ ms }) => ms / sum >= 0.01);
  const rest = { name: "other", ms: named.reduce((remaining, { ms }) => remaining - ms, sum) };
  const segments = [...named, ...(rest.ms / sum >= 0.01 ? [rest] : [])].map(({ name, ms }) => ({
    share: ms / sum,
    label: `${name} ${formatPercent(ms / sum, { digits: 2 })}`,
  }));
  return [{ label: journeyName(design, id), value: latencyMs.mean, text: formatDurationMs(latencyMs.mean), segments }];
}
