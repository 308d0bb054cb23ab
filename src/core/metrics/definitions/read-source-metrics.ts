import { journeyName } from "#src/core/design/names.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { DataReport, ReadReport } from "#src/core/results/data-report.ts";
import { formatDurationMs, formatPercent, formatRate } from "#src/core/util/format.ts";
import { findReportedNode } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { buildExplanation, exact, type MetricDefinition, trafficEquations } from "./metric-definition.ts";

type ReadSource = ReadReport["sources"][number];

const byTtl = exact("Time to live", "Definition");
const notComputed = "Not computed for this component.";

const settledFormulas: Record<ReadSource["through"], string> = {
  replica: "p99.9 replication lag",
  quorum: "The earliest sampled time with P(stale) ≤ 0.1%",
  cache: "The TTL, after which all entries cached before the write have expired",
};

export const readSourceMetrics = {
  share: {
    title: "requests that read from this source",
    unit: "share",
    read: ({ share }) => share,
    formula: "min(1, visits per completed request)",
    substituted: ({ share }) => `${formatPercent(share)} of requests`,
    exactness: trafficEquations,
  },
  staleAfterTenMs: {
    title: "stale reads 10 ms after a write",
    unit: "share",
    read: ({ staleAfterTenMs }) => staleAfterTenMs,
    formula: ({ through }) =>
      through === "replica" ? "P(lag > 10 ms)" : "P(none of the responding replicas has the write)",
    substituted: ({ staleAfterTenMs }) =>
      staleAfterTenMs === null ? notComputed : `${formatPercent(staleAfterTenMs)} of reads from this source`,
  },
  staleReadsPerSecond: {
    title: "stale read rate",
    unit: "rate",
    read: ({ staleReadsPerSecond }) => staleReadsPerSecond,
    formula: ({ through }) =>
      through === "cache"
        ? "read rate × fraction of reads that return an entry written since it was cached"
        : "write rate × fraction of reads from this source × P(stale after 10 ms), if each write is read once after 10 ms",
    substituted: ({ staleReadsPerSecond }) =>
      staleReadsPerSecond === null ? notComputed : formatRate(staleReadsPerSecond),
  },
  settledAfterMs: {
    title: "time until 99.9% of reads see a write",
    unit: "time",
    read: ({ settledAfterMs }) => settledAfterMs,
    formula: ({ through }) => settledFormulas[through],
    substituted: ({ settledAfterMs }) =>
      settledAfterMs === null ? "The time is unbounded." : formatDurationMs(settledAfterMs),
  },
  oldestMs: {
    title: "max staleness",
    unit: "time",
    read: ({ oldestMs }) => oldestMs,
    formula: "The cache entry's TTL",
    substituted: ({ oldestMs }) =>
      oldestMs === null ? "Staleness is unbounded." : `${formatDurationMs(oldestMs)} after the entry was cached`,
    exactness: byTtl,
  },
} as const satisfies Readonly<Record<string, MetricDefinition<ReadSource>>>;

/** Explains a source of stale reads for a journey. Returns null if the journey doesn't read from the node. */
export function explainReadSource(
  context: ExplanationContext,
  id: string,
  node: string,
  name: keyof typeof readSourceMetrics,
): Explanation | null {
  const { design, report } = context;
  const source = report.data.journeys
    .find((journey) => journey.id === id)
    ?.sources.find((entry) => entry.node === node);
  const component = findReportedNode(context, node);
  if (source === undefined || component === null) return null;
  return buildExplanation<ReadSource>(context, readSourceMetrics[name], {
    row: source,
    name: `${journeyName(design, id)}, ${component.name}`,
    values: [
      { symbol: "v", meaning: "fraction of requests that read from this source", value: formatPercent(source.share) },
    ],
    settings: ["ttlMs", "strategy", "replicas", "writeQuorum", "readQuorum"],
    assume: component.assume,
    exactness: exactnessOf(source, report.data),
  });
}

function exactnessOf({ through, node }: ReadSource, { replicas, quorums }: DataReport): Accuracy {
  if (through === "cache") return byTtl;
  const reports = through === "replica" ? replicas : quorums;
  return reports.find((entry) => entry.node === node)?.exactness ?? byTtl;
}
