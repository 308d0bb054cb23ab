import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { explainMetric, type MetricReference } from "#src/core/metrics/definitions/explain-metric.ts";
import type { Explanation } from "#src/core/metrics/definitions/explanation.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import {
  formatAvailability,
  formatBytes,
  formatCount,
  formatDurationMs,
  formatMoney,
  formatNumber,
  formatPercent,
  formatQueueDelay,
  formatRate,
  formatRateOf,
  formatUtilization,
  minQueueDelayMs,
} from "#src/core/util/format.ts";
import { formatLimit, formatMaxRate } from "#src/core/util/format-limit.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import { client, type DesignText, present, reportOf, serves, type TestReport } from "./design-reports.ts";

const design: DesignText = {
  nodes: [
    client,
    ["api", "service", serves(5, 8, { instances: 3, queueLimit: 40, dispatch: "shared-queue" })],
    ["cache", "cache", { ...serves(0.2, 4), hitRatio: 0.8 }],
    ["db", "relational-database", serves(10, 8, { holdsWorkerWhileWaiting: true })],
    ["log", "service", serves(1, 2, { latencyMs: 4 })],
  ],
  edges: [
    ["client", "api", { networkMs: 20 }],
    ["api", "cache", { payloadBytes: 2000 }],
    ["api", "db", { payloadBytes: 500 }],
    ["db", "log", { calls: 2 }],
  ],
  journeys: [
    { id: "get", source: "client", ratePerSecond: 1000, latencyTargets: [{ percentile: 99, ms: 100 }] },
    { id: "put", source: "client", operation: "write", ratePerSecond: 60, availabilityTarget: 0.99 },
  ],
};

function explain(result: TestReport, reference: MetricReference): Explanation {
  const { report, analysis } = result;
  const explanation = explainMetric({ design: analysis.compiled.resolved.design, report, catalog }, reference);
  if (explanation === null) throw new Error(`No explanation for ${JSON.stringify(reference)}`);
  return explanation;
}

function nodeMetricValues(
  node: NodeReport,
): readonly (readonly [Extract<MetricReference, { of: "node" }>["figure"], string])[] {
  return [
    ["arrivalsPerSecond", formatRate(node.arrivalsPerSecond)],
    ["utilization", node.blockedBy === undefined ? formatUtilization(node.demandUtilization) : "Blocked"],
    ["capacityPerSecond", formatRate(node.capacityPerSecond)],
    ["headroom", node.demandUtilization >= 1 ? "None" : formatLimit(node.headroom)],
    ["queueLength", formatNumber(node.queueLength)],
    ["waitMs.mean", formatQueueDelay(node.waitMs.mean)],
    ["waitMs.p99", formatQueueDelay(node.waitMs.p99)],
    ["residenceMs.mean", formatDurationMs(node.residenceMs.mean)],
    ["residenceMs.p99", formatDurationMs(node.residenceMs.p99)],
    ["rejectedPerSecond", formatRate(node.rejectedPerSecond)],
    ["instancesNeeded", formatCount(node.instancesNeeded)],
    ["availability", formatAvailability(node.availability)],
    ["monthlyCost", formatMoney(node.monthlyCost)],
  ];
}

/** Parses the numbers in text such as "a = b × c / d" and converts them to base units. */
function numbersIn(text: string): readonly number[] {
  const scales: Readonly<Record<string, number>> = {
    "%": 0.01,
    s: 1,
    ms: 1e-3,
    µs: 1e-6,
    ns: 1e-9,
    "M/s": 1e6,
    "G/s": 1e9,
  };
  return [...text.matchAll(/(\d+(?:,\d{3})*(?:\.\d+)?)(?:(\/s)|(?:\u00a0|(?=[%MG]))(%|s|ms|µs|ns|M\/s|G\/s))?/g)].map(
    ([, digits = "", , unit]) =>
      Number(digits.replaceAll(",", "")) * (unit === undefined ? 1 : (scales[unit] ?? Number.NaN)),
  );
}

describe("explanations", () => {
  it.each([0.5, 1, 2.5])("show the report's value for every metric at load %d", (load) => {
    const result = reportOf(design, { load });
    let explained = 0;
    const check = (figure: MetricReference, shown: string): void => {
      const explanation = explain(result, figure);
      expect(explanation.value, JSON.stringify(figure)).toBe(shown);
      for (const text of [explanation.title, explanation.formula, explanation.substituted]) {
        expect(text.length, JSON.stringify(figure)).toBeGreaterThan(0);
        expect(text).not.toMatch(/NaN|undefined|Infinity|\[object/);
      }
      expect(explanation.exactness.model.length).toBeGreaterThan(0);
      explained += 1;
    };
    for (const node of result.report.nodes)
      for (const [figure, shown] of nodeMetricValues(node)) check({ of: "node", id: node.id, figure }, shown);
    for (const journey of result.report.journeys) {
      const { id, latencyMs } = journey;
      check({ of: "journey", id, figure: "offeredPerSecond" }, formatRate(journey.offeredPerSecond));
      check({ of: "journey", id, figure: "completedPerSecond" }, formatRate(journey.completedPerSecond));
      check({ of: "journey", id, figure: "errorRate" }, formatPercent(journey.errorRate));
      check({ of: "journey", id, figure: "availability" }, formatAvailability(journey.availability));
      check({ of: "journey", id, figure: "maxPerSecond" }, formatMaxRate(journey.maxPerSecond, { digits: 3 }));
      for (const figure of ["mean", "p50", "p90", "p95", "p99", "p999"] as const)
        check(
          { of: "journey", id, figure },
          formatLatency(latencyMs[figure], journey.targets, figure === "mean" ? 3 : 2),
        );
    }
    for (const { id, callsPerSecond, bytesPerSecond } of result.report.edges) {
      check({ of: "edge", id, figure: "callsPerSecond" }, formatRate(callsPerSecond));
      check({ of: "edge", id, figure: "bytesPerSecond" }, `${formatBytes(bytesPerSecond)}/s`);
    }
    check({ of: "design", figure: "maxLoad" }, formatLimit(result.report.maxLoad, { digits: 3 }));
    check(
      { of: "design", figure: "maxLoadWithinTargets" },
      formatLimit(result.report.maxLoadWithinTargets, { digits: 3 }),
    );
    check(
      { of: "design", figure: "breaksFirst" },
      result.report.breaksFirst
        .map((id) => result.analysis.compiled.resolved.design.nodes.get(id)?.name ?? id)
        .join(", then "),
    );
    let hops = 0;
    let paths = 0;
    for (const { id: journey, paths: journeyPaths, breakdown } of result.report.journeys) {
      for (const [path, { share, latencyMs }] of journeyPaths.entries()) {
        check({ of: "path", journey, path, figure: "share" }, formatPercent(share));
        for (const figure of ["mean", "p50", "p90", "p95", "p99", "p999"] as const)
          check({ of: "path", journey, path, figure }, formatDurationMs(latencyMs[figure]));
        paths += 1;
      }
      for (const { node, visits, serviceMs, waitMs, networkMs } of breakdown) {
        check({ of: "hop", journey, node, figure: "visits" }, formatNumber(visits));
        check({ of: "hop", journey, node, figure: "serviceMs" }, formatDurationMs(serviceMs));
        check({ of: "hop", journey, node, figure: "waitMs" }, formatQueueDelay(waitMs));
        check({ of: "hop", journey, node, figure: "networkMs" }, formatDurationMs(networkMs));
        hops += 1;
      }
    }
    expect(paths).toBeGreaterThan(2);
    expect(hops).toBeGreaterThan(6);
    expect(explained).toBe(5 * 13 + 2 * 11 + 4 * 2 + 3 + 7 * paths + 4 * hops);
  });

  it.each([0.5, 1, 2.5])("show correct arithmetic for utilization, capacity, and queue length at load %d", (load) => {
    const result = reportOf(design, { load });
    for (const id of ["api", "cache", "db", "log"]) {
      const node = result.node(id);
      const shown = (figure: "utilization" | "capacityPerSecond" | "queueLength") =>
        numbersIn(explain(result, { of: "node", id, figure }).substituted);
      const utilization = node.demandUtilization;
      const [, demand = 0, total = 0, rate = 0, seconds = 0, servers = 0] = shown("utilization");
      // Each number has three significant digits.
      expect(Math.abs((rate * seconds) / servers / utilization - 1), `${id} utilization`).toBeLessThan(0.02);
      expect(Math.abs(demand / total / utilization - 1), `${id} demand`).toBeLessThan(0.02);
      const [capacity = 0, instances = 0, each = 0] = shown("capacityPerSecond");
      expect(Math.abs((instances * each) / capacity - 1), `${id} capacity`).toBeLessThan(0.02);
      // A negligible delay is shown as a bound.
      if (node.saturated || present(node.waitMs.mean) < minQueueDelayMs) continue;
      const [length = 0, accepted = 0, wait = 0] = shown("queueLength");
      expect(Math.abs(accepted * wait - length), `${id} queue`).toBeLessThan(0.02 * Math.max(length, 1e-12));
    }
  });

  it("break the mean latency into terms that add up to it", () => {
    const result = reportOf(design);
    const { mean } = result.journey("get").latencyMs;
    const terms = numbersIn(
      explain(result, { of: "journey", id: "get", figure: "mean" })
        .values.map(({ value }) => value)
        .join(" + "),
    );
    expect(terms.length).toBeGreaterThan(2);
    expect(Math.abs(terms.reduce((sum, term) => sum + term, 0) * 1000 - present(mean))).toBeLessThan(
      0.02 * present(mean),
    );
  });

  it("distinguish configured settings from defaults, and give each default's source", () => {
    const result = reportOf({ nodes: [client, ["a", "service", { concurrency: 4 }]], edges: [["client", "a"]] });
    const { assumptions } = explain(result, { of: "node", id: "a", figure: "utilization" });
    const findAssumption = (name: string) => assumptions.find(({ setting }) => setting.includes(name));
    expect(findAssumption("concurrency")).toMatchObject({ value: "4", isDefault: false, source: "set in this design" });
    expect(findAssumption("capacity")?.isDefault).toBe(true);
    expect(findAssumption("capacity")?.source).toMatch(/^default/);
  });

  it("are null for a deleted component, journey, or connection", () => {
    const { report, analysis } = reportOf(design);
    const context = { design: analysis.compiled.resolved.design, report, catalog };
    expect(explainMetric(context, { of: "node", id: "gone", figure: "utilization" })).toBeNull();
    expect(explainMetric(context, { of: "journey", id: "gone", figure: "mean" })).toBeNull();
    expect(explainMetric(context, { of: "edge", id: "gone", figure: "callsPerSecond" })).toBeNull();
  });
});

it("the arrival rate is broken down by journey only if the journeys add up to it", () => {
  const arrivalsAt = (ratePerSecond: number) =>
    explain(reportOf({ nodes: [client, ["api", "service", serves(1)]], edges: [["client", "api"]], ratePerSecond }), {
      of: "node",
      id: "api",
      figure: "arrivalsPerSecond",
    }).substituted;
  expect(arrivalsAt(500)).toContain("500/s × 1");
  expect(arrivalsAt(4000)).toContain(`${formatRateOf(4000)} over all incoming connections`);
});

it("explains an arrival rate that counts each replica's write", () => {
  const explainWith = (copies: number) =>
    explain(
      reportOf({
        nodes: [client, ["cache", "cache", { instances: 2, copies }]],
        edges: [["client", "cache"]],
        operation: "write",
        ratePerSecond: 100,
      }),
      { of: "node", id: "cache", figure: "arrivalsPerSecond" },
    ).substituted;
  expect(explainWith(2)).toMatch(/^Callers send 100\/s to cache\. The arrival rate of 200\/s counts .* each replica/);
  expect(explainWith(1)).not.toContain("replica");
});
