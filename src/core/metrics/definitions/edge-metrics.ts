import { maxCallBytes } from "#src/core/design/call-bytes.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { nodeName } from "#src/core/design/names.ts";
import { listedCallCounts } from "#src/core/design/route.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import {
  formatBytes,
  formatDurationMs,
  formatNumber,
  formatPercent,
  formatRate,
  formatRateOf,
} from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatEdgeCondition } from "../text/format-condition.ts";
import { explainCache } from "./cache-metrics.ts";
import { findReportedEdge, type ReportedEdge } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { buildExplanation, byDefinition, type MetricDefinition, trafficEquations } from "./metric-definition.ts";

const settingsOf = (
  { id, followsRoutes }: EdgeReport,
  { design }: Pick<ExplanationContext, "design">,
): ReturnType<typeof edgeSettingsOf> => {
  const edge = design.edges.get(id);
  if (edge === undefined) return {};
  const counts = listedCallCounts(design.journeys, edge);
  if (counts.size === 0) return edgeSettingsOf(edge);
  const [first = 1, second] = new Set([
    ...counts.values(),
    ...(followsRoutes ? [] : [edgeSettingsOf(edge).calls ?? 1]),
  ]);
  const isUniform = second === undefined && (!followsRoutes || counts.size === design.journeys.size);
  return { ...edgeSettingsOf(edge), calls: isUniform ? first : Object.fromEntries(counts) };
};
const formatCalls = ({ calls, callsPerTrip = 1, batch = 1 }: ReturnType<typeof edgeSettingsOf>): string =>
  `${typeof calls === "object" ? "per journey" : formatNumber(calls ?? 1)}${callsPerTrip > 1 ? `, up to ${callsPerTrip} per round trip` : ""}${batch > 1 ? `, writes in batches of ${formatNumber(batch)}` : ""}`;
const callerThroughput = (edge: EdgeReport, { design, report }: ExplanationContext): number => {
  const source = design.edges.get(edge.id)?.source;
  return itemById(report.nodes, source)?.completedPerSecond ?? 0;
};

const payloadPerCall = (edge: EdgeReport, context: ExplanationContext): number =>
  edge.callsPerSecond > 0 ? edge.bytesPerSecond / edge.callsPerSecond : maxCallBytes(settingsOf(edge, context));

export const edgeMetrics = {
  callsPerSecond: {
    title: "calls",
    unit: "rate",
    read: ({ callsPerSecond }) => callsPerSecond,
    formula: "caller throughput × calls per request × probability of the condition, including retries",
    substituted: (edge, context) =>
      `${formatRateOf(edge.callsPerSecond, "calls")} from ${formatRateOf(callerThroughput(edge, context))} (${formatEdgeCondition(context.design, edge)}; calls per request: ${formatCalls(settingsOf(edge, context))})`,
    exactness: ({ exactness }) => exactness ?? trafficEquations,
  },
  bytesPerSecond: {
    title: "data rate",
    unit: "bytesPerSecond",
    read: ({ bytesPerSecond }) => bytesPerSecond,
    formula: "call rate × payload size",
    substituted: (edge, context) =>
      `${formatBytes(edge.bytesPerSecond)}/s = ${formatRate(edge.callsPerSecond)} × ${formatBytes(payloadPerCall(edge, context))}`,
  },
  unansweredPerSecond: {
    title: "failed optional calls",
    shortTitle: "Failed (optional)",
    unit: "rate",
    read: ({ unansweredPerSecond }) => unansweredPerSecond ?? null,
    formula: "call rate × P(every attempt is rejected, fails, or times out)",
    substituted: ({ unansweredPerSecond = 0 }) =>
      `${formatRateOf(unansweredPerSecond, "calls")}. The caller continues, so no request fails.`,
    exactness: ({ exactness }) => exactness ?? trafficEquations,
  },
  networkMs: {
    title: "network round trip",
    shortTitle: "Network",
    unit: "time",
    read: ({ networkMs }) => networkMs,
    formula: (edge, context) =>
      `${settingsOf(edge, context).networkMs === undefined ? "Derived from the zones that the call crosses" : "Configured value"}, split equally between request and response`,
    substituted: ({ networkMs }) => `${formatDurationMs(networkMs)} per call`,
    exactness: byDefinition,
  },
  hitRatio: {
    title: "cache hit ratio",
    shortTitle: "Hit ratio",
    unit: "share",
    read: ({ hitRatio }) => hitRatio ?? null,
    formula: "A call on a hit has probability h, and a call on a miss has probability 1 − h",
    substituted: (edge, { design }) =>
      `${formatPercent(edge.hitRatio)} of reads (condition: ${formatEdgeCondition(design, edge)})`,
  },
} as const satisfies Readonly<Record<string, MetricDefinition<EdgeReport>>>;

export function explainEdge(
  context: ExplanationContext,
  id: string,
  name: keyof typeof edgeMetrics,
): Explanation | null {
  const connection = findReportedEdge(context, id);
  if (connection === null) return null;
  const { report, edge } = connection;
  const metric: MetricDefinition<EdgeReport> = edgeMetrics[name];
  const explanation = buildExplanation(context, metric, {
    row: report,
    name: connection.name,
    values: [
      {
        symbol: "X",
        meaning: `throughput of ${nodeName(context.design, edge.source)}`,
        value: formatRate(callerThroughput(report, context)),
      },
    ],
    assume: () => callAssumptions(connection, context),
    exactness: trafficEquations,
  });
  if (name === "unansweredPerSecond" && report.unansweredPerSecond === undefined) return null;
  if (name !== "hitRatio") return explanation;
  if (report.hitRatio === undefined) return null;
  // An edge's hit ratio comes from the cache in its condition, such as "miss of redis".
  const [, cacheId] = report.condition.split(" of ", 2);
  const cache = cacheId === undefined ? null : explainCache(context, cacheId, "hitRatio");
  if (cache === null) return { ...explanation, exactness: byDefinition };
  const { values, assumptions, exactness } = cache;
  return { ...explanation, values, assumptions, exactness };
}

function callAssumptions({ edge, report }: ReportedEdge, { design }: ExplanationContext): Explanation["assumptions"] {
  const settings = { ...edgeSettingsOf(edge), ...settingsOf(report, { design }) };
  const row = (setting: string, value: string, name: keyof typeof settings) => {
    if (report.followsRoutes && name !== "networkMs")
      return { setting, value, source: "set in a route", isDefault: false };
    const isDefault = settings[name] === undefined;
    return { setting, value, source: isDefault ? "default or inferred" : "set in this design", isDefault };
  };
  return [
    row("Calls per request", formatCalls(settings), "calls"),
    row("Condition", formatEdgeCondition(design, report), "condition"),
    row("Network round trip", formatDurationMs(report.networkMs), "networkMs"),
  ];
}
