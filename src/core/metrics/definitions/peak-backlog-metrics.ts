import type { PeakBacklogReport } from "#src/core/results/traffic-control-reports.ts";
import { formatCount, formatDurationMs, formatRate } from "#src/core/util/format.ts";
import { findReportedNode } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { approximate, buildExplanation, type MetricDefinition } from "./metric-definition.ts";

const capacityOf = ({ maxBacklog, maxDelayMs }: PeakBacklogReport): string =>
  formatRate((1000 * maxBacklog) / maxDelayMs);

export const peakBacklogMetrics = {
  overloadMs: {
    title: "time above capacity",
    unit: "time",
    read: ({ overloadMs }) => overloadMs,
    formula: "T, the time during which λ(t) > c",
  },
  maxBacklog: {
    title: "max backlog",
    unit: "rounded",
    read: ({ maxBacklog }) => maxBacklog,
    formula: "Q = ∫ (λ(t) − c) dt, over the time above capacity",
    substituted: ({ maxBacklog, overloadMs }) =>
      `Arrivals exceed capacity by ${formatRate((1000 * maxBacklog) / overloadMs)} on average for ${formatDurationMs(overloadMs)}`,
  },
  maxDelayMs: {
    title: "max queueing delay",
    unit: "time",
    read: ({ maxDelayMs }) => maxDelayMs,
    formula: "Q / c",
    substituted: (row) =>
      `${formatDurationMs(row.maxDelayMs)} = ${formatCount(Math.round(row.maxBacklog))} / ${capacityOf(row)}`,
  },
  drainMs: {
    title: "time to drain",
    unit: "time",
    nullText: "never",
    read: ({ drainMs }) => drainMs,
    formula: "The time after the overload until ∫ (c − λ(t)) dt = Q",
    substituted: ({ maxBacklog, drainMs }) =>
      drainMs === null
        ? "The mean arrival rate exceeds capacity, so each peak adds to the backlog."
        : `Capacity exceeds arrivals by ${formatRate((1000 * maxBacklog) / drainMs)} on average`,
  },
  cycleMs: {
    title: "time between peaks",
    unit: "time",
    read: ({ cycleMs }) => cycleMs,
    formula: "The period of a daily cycle, or the mean burst length divided by the fraction of time in bursts",
  },
} as const satisfies Readonly<Record<string, MetricDefinition<PeakBacklogReport>>>;

/** Explains a metric of the backlog that peaks build at a node. Returns null if they build none. */
export function explainPeakBacklog(
  context: ExplanationContext,
  id: string,
  name: keyof typeof peakBacklogMetrics,
): Explanation | null {
  const component = findReportedNode(context, id);
  const row = component?.report.peakBacklog;
  if (component === null || row === undefined) return null;
  const arrivals = row.pattern === "daily" ? "a daily cycle" : "a burst of average length";
  return buildExplanation<PeakBacklogReport>(context, peakBacklogMetrics[name], {
    ...component,
    row,
    values: [
      { symbol: "λ(t)", meaning: "arrival rate over time", value: arrivals },
      { symbol: "c", meaning: "capacity", value: capacityOf(row) },
    ],
    settings: ["instances", "concurrency", "capacityPerSecond", "maxInstances"],
    exactness: approximate("Fluid limit of a backlog", "Newell 1982, ch. 2; exact for means of a large backlog"),
  });
}
