import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { MetricNameOf, MetricReference } from "#src/core/metrics/definitions/explain-metric.ts";
import { explainMetric } from "#src/core/metrics/definitions/explain-metric.ts";
import type { Explanation } from "#src/core/metrics/definitions/explanation.ts";
import {
  formatBandwidth,
  formatBytes,
  formatCount,
  formatDurationMs,
  formatPercent,
  formatRate,
} from "#src/core/util/format.ts";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";

const design: DesignText = {
  nodes: [
    client,
    ["api", "service", serves(5, 8, { maxInstances: 6 })],
    ["db", "relational-database", serves(2, 8)],
    ["copy", "read-replica", serves(4, 2)],
    ["kv", "key-value-store", serves(4, 8, { replicas: 3 })],
    ["log", "stream", { partitions: 2, partitionSkew: 1, retentionHours: 24 }],
    ["worker", "worker", serves(20, 1, { instances: 3 })],
  ],
  edges: [
    ["client", "api"],
    ["api", "db", { condition: "write" }],
    ["db", "copy", { networkMs: 1 }],
    ["api", "copy", { condition: "read" }],
    ["api", "kv", { condition: "read" }],
    ["api", "log", { condition: "write" }],
    ["log", "worker"],
  ],
  journeys: [
    { id: "get", source: "client", ratePerSecond: 200 },
    { id: "put", source: "client", operation: "write", ratePerSecond: 30 },
  ],
  requirements: { recordsPerDay: 1_000_000, recordBytes: 1000 },
};

const result = reportOf(design);
const { report } = result;

function explain(figure: MetricReference): Explanation {
  const resolved = result.analysis.compiled.resolved.design;
  const explanation = explainMetric({ design: resolved, report, catalog }, figure);
  if (explanation === null) throw new Error(`No explanation for ${JSON.stringify(figure)}`);
  return explanation;
}

const [replica] = report.data.replicas;
const [quorum] = report.data.quorums;
const [scaling] = report.data.autoscaling;
const { volume } = report.data;
const { backlog } = result.node("worker");
if (replica === undefined || quorum === undefined || scaling === undefined || volume === null || backlog === null) {
  throw new Error("The report is missing a data section");
}

describe("data metric explanations", () => {
  const cases: readonly (readonly [MetricReference, string])[] = [
    [{ of: "copy", id: replica.edge, figure: "lag.mean" }, formatDurationMs(replica.lagMs.mean)],
    [{ of: "copy", id: replica.edge, figure: "lag.p99" }, formatDurationMs(replica.lagMs.p99)],
    [{ of: "copy", id: replica.edge, figure: "lag.p999" }, formatDurationMs(replica.lagMs.p999)],
    [{ of: "copy", id: replica.edge, figure: "appliesPerSecond" }, formatRate(30)],
    ...[replica, quorum].flatMap((source) =>
      (source.staleAfter ?? []).map(({ afterMs, probability }): [MetricReference, string] => [
        { of: "stale-read", id: "edge" in source ? source.edge : source.node, figure: "probability", afterMs },
        formatPercent(probability),
      ]),
    ),
    ...(
      [
        ["growthPerSecond", formatRate(backlog.growthPerSecond)],
        ["outageMinute.backlog", formatCount(1800)],
        ["outageMinute.drainMs", formatDurationMs(backlog.outageMinute.drainMs)],
        ["outageMinute.longestWaitMs", formatDurationMs(backlog.outageMinute.longestWaitMs)],
        ["rebalance.drainMs", formatDurationMs(backlog.rebalance?.drainMs)],
        ["deadLettersPerSecond", formatRate(0)],
        ["losesAfterMs", "never"],
        ["losesAfterOutageMs", formatDurationMs(24 * 3_600_000)],
      ] satisfies readonly (readonly [MetricNameOf<"backlog">, string])[]
    ).map(([figure, value]): [MetricReference, string] => [{ of: "backlog", id: "worker", figure }, value]),
    [{ of: "autoscaling", id: "api", figure: "instances" }, formatCount(scaling.instances)],
    [{ of: "autoscaling", id: "api", figure: "reactionMs" }, formatDurationMs(60_000)],
    [{ of: "autoscaling", id: "api", figure: "backlog" }, formatCount(Math.round(scaling.doubling.backlog))],
    [{ of: "autoscaling", id: "api", figure: "drainMs" }, formatDurationMs(scaling.doubling.drainMs)],
    [{ of: "volume", figure: "bytesPerDay" }, formatBytes(1e9)],
    [{ of: "volume", figure: "ingestBitsPerSecond" }, formatBandwidth(volume.ingestBitsPerSecond)],
    [{ of: "volume", figure: "bytesKept" }, formatBytes(365e9)],
  ];

  it.each(cases)("match the report's value for %j", (figure, value) => {
    const { title, value: shown, formula, substituted, exactness } = explain(figure);
    expect(shown).toBe(value);
    for (const text of [title, formula, substituted, exactness.model, exactness.source]) {
      expect(text).not.toBe("");
      expect(text).not.toMatch(/NaN|undefined|Infinity/);
    }
  });

  it("are null for a metric that doesn't exist", () => {
    const resolved = result.analysis.compiled.resolved.design;
    const context = { design: resolved, report, catalog };
    expect(explainMetric(context, { of: "copy", id: "none", figure: "lag.p99" })).toBeNull();
    expect(explainMetric(context, { of: "stale-read", id: "db", figure: "probability", afterMs: 1 })).toBeNull();
    expect(explainMetric(context, { of: "backlog", id: "api", figure: "growthPerSecond" })).toBeNull();
    expect(explainMetric(context, { of: "autoscaling", id: "db", figure: "instances" })).toBeNull();
  });

  it("format bandwidth with an SI prefix", () => {
    expect([8, 8e3, 8e6, 4.63e9].map((bits) => formatBandwidth(bits).replace("\u00a0", " "))).toEqual([
      "8 bit/s",
      "8 kbit/s",
      "8 Mbit/s",
      "4.63 Gbit/s",
    ]);
  });
});
