import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import { costHeadline } from "#src/analysis/metrics/cost-text.ts";
import { formatCostLine } from "#src/analysis/metrics/definitions/cost-metrics.ts";
import { analysisWithEffects } from "#src/analysis/what-if/scenario-analysis.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import type { Prices } from "#src/core/design/prices.ts";
import type { SolverReport } from "#src/core/results/solver-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatMoney } from "#src/core/util/format.ts";
import { sketchFrom } from "../support/sketches.ts";
import { client, reportOf } from "./design-reports.ts";

function analyze(design: Design, load = 1, effects: readonly ScenarioEffect[] = []): SolverReport {
  const analysis = analysisWithEffects(design, catalog, effects);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  return reportAt(analysis.value, load, { mayBePending: true, pathsOf: [] });
}

const billOf = (text: string, prices: Prices = {}) => analyze({ ...sketchFrom(text), prices }).cost;
const costOf = (text: string, resource: string, prices?: Prices): number =>
  sumBy(
    billOf(text, prices).lines.filter((line) => line.resource === resource),
    ({ monthlyCost }) => monthlyCost ?? Number.NaN,
  );

describe("the bill", () => {
  const table =
    "devices 4k writes/s -> kinesis (8 shards) -> lambda: batch 100; lambda -> dynamodb (1.5 KB items, 500 GB)";
  const seconds = 730 * 3600;

  it("bills the demand behind an overloaded caller", () => {
    const text = (rate: number) => `users 2/s -> api x1 (${rate} rps each) -> claude sonnet (3000 input tokens)`;
    expect(costOf(text(0.5), "external-call")).toBeGreaterThan(2 * seconds * 3000 * 3e-6);
    expect(costOf(text(0.5), "external-call")).toBeCloseTo(costOf(text(1000), "external-call"), 2);
  });

  it("bills growth only if it's planned or the size is unknown, and labels it", () => {
    expect(costOf(table, "table-storage")).toBeCloseTo(500 * 0.25, 6);
    for (const design of [
      { ...sketchFrom(table), requirements: { planningYears: 1 } },
      sketchFrom(table.replace(", 500 GB", "")),
    ]) {
      const line = analyze(design).cost.lines.find(({ resource }) => resource === "table-storage");
      expect(line?.label).toBe("Managed table storage after 1 year");
      expect(line?.quantity).toBeGreaterThan(189_000);
    }
  });

  it("bills 512 MiB of function memory as 0.5 GB", () => {
    const { cost } = analyze(sketchFrom("users 10/s -> lambda (512 MiB)"));
    expect(cost.lines.map(formatCostLine).join()).toContain("0.5 GB of memory");
  });

  it.each([4, 100])("splits a batch between %d calls", (calls) => {
    // 100 sequential calls per batch need 19 concurrent executions, and so as many shards.
    const { nodes, cost } = analyze(sketchFrom(`${table.replace("8 shards", "32 shards")}: x${calls}`));
    expect(nodes.at(-1)?.demandPerSecond).toBeCloseTo(40 * calls, 3);
    expect(nodes.at(-1)?.demandUtilization).toBeCloseTo(8000 / 40_000, 6);
    expect(cost.lines.map(formatCostLine)).toContain("21.02B writes × $0.625/million = $13,100 (AWS price, 2024-11)");
  });

  it("counts the calls that a quota's rejections cancel as its demand", () => {
    const { nodes, maxLoad } = analyze(sketchFrom("users 40 writes/s -> lambda -> dynamodb (200 WCU): x100"));
    expect(nodes.at(-1)?.demandUtilization).toBeCloseTo(20, 6);
    expect(maxLoad).toBeCloseTo(1 / 20, 4);
  });

  it.each(["msk kafka", "kafka"])("bills the retained log of %s", (name) => {
    const { lines } = billOf(`users 150 writes/s -> ${name} (7 days retention, rf=3): 2 KB messages`);
    expect(lines.find(({ resource }) => resource === "block-storage")?.quantity).toBeCloseTo(544.32, 2);
  });

  it.each([
    ["multi-AZ", 8],
    ["2 standbys", 12],
    ["4 standbys", 8],
  ])("bills standbys for each Redis shard with %s", (fact, machines) => {
    const { lines } = billOf(`users 1k/s -> redis store (4 shards, ${fact}, cache.r7g.large)`);
    expect(lines[0]?.quantity).toBe(machines * 730);
  });

  it("prices SES per email and Firehose per 5 kB", () => {
    const email = "users 1 writes/s -> ses";
    expect(costOf(email, "external-call")).toBeCloseTo(seconds * 0.0001, 2);
    expect(costOf(email, "external-call", { own: { "external-call": 1 } })).toBeCloseTo(seconds / 1e6, 4);
    expect(costOf("devices 100 writes/s -> firehose: 7 KB records", "log-data")).toBeCloseTo(
      (100 * seconds * 10 * 0.029) / 2 ** 20,
      2,
    );
  });

  it.each(["service", "client-side-cache"])("has no egress between an internal client and a %s", (kind) => {
    const { edge } = reportOf({
      nodes: [
        ["client", "client", { internal: true }],
        ["target", kind],
      ],
      edges: [["client", "target", { requestBytes: 1000, responseBytes: 1000 }]],
    });
    expect(edge("client-target").monthlyCost).toBe(0);
  });

  it("includes stored data that expires before the planning horizon", () => {
    const { report } = reportOf({
      nodes: [client, ["files", "object-storage", { storedBytes: 1e12 }]],
      edges: [["client", "files"]],
      requirements: { retentionDays: 30 },
    });
    expect(report.cost.lines.find(({ resource }) => resource === "object-storage")?.quantity).toBe(1000);
  });

  it.each([
    ["s3", 0.023, 0.09],
    ["gcs", 0.02, 0.12],
    ["azure blob", 0.018, 0.087],
    ["files (gcs)", 0.02, 0.12],
  ])("uses the vendor's storage and egress prices for %s", (name, storage, egress) => {
    const text = `users reads 1M/month -> ${name} with 1 TB of data: 1 MB responses`;
    expect(costOf(text, "object-storage")).toBeCloseTo(1000 * storage, 6);
    expect(costOf(text, "internet-traffic")).toBeCloseTo(1000 * egress, 6);
    expect(costOf(text, "object-storage", { list: "azure" })).toBeCloseTo(18, 6);
    expect(costOf(text, "object-storage", { own: { "object-storage": 0.01 } })).toBeCloseTo(10, 6);
  });

  it.each([
    ["users writes 1M/month -> s3: 1 MB requests", 0],
    ["users reads 1M/month -> cloudfront (hitRatio: 90%): 1 MB responses\ncloudfront -> s3", 0],
    ["users reads 1M/month -> fastly (hitRatio: 90%): 1 MB responses\nfastly -> s3", 100 * 0.09],
    ["users reads 1M/month -> api (m5.large): 0 B responses\napi -> gcs: 1 MB responses", 1000 * 0.12],
  ])("charges egress only for bytes that leave a vendor: %s", (text, expected) => {
    expect(costOf(text, "internet-traffic")).toBeCloseTo(expected, 6);
  });

  it("treats a payload as the request of a write and the response of a read", () => {
    const { edge } = reportOf({
      nodes: [client, ["api", "service"]],
      edges: [["client", "api", { payloadBytes: 1000 }]],
      journeys: [
        { id: "get", source: "client", ratePerSecond: 10 },
        { id: "put", source: "client", operation: "write", ratePerSecond: 90 },
      ],
    });
    expect(edge("client-api").bytesPerSecond).toBeCloseTo(100_000, 6);
    expect(edge("client-api").monthlyCost).toBeCloseTo(26.28 * 0.09, 6);
  });

  it.each([
    ["layer-7", 0, 0.36 * 0.008],
    ["layer-7", 1, 4 * 0.008],
    ["layer-4", 1, 0.36 * 0.006],
  ])(
    "charges a %s load balancer for its highest LCU dimension if %d of calls connect",
    (layer, newConnectionRatio, hourly) => {
      const { node } = reportOf({
        nodes: [client, ["lb", "load-balancer", { billing: "managed", vendor: "aws", layer }]],
        edges: [["client", "lb", { responseBytes: 1000, newConnectionRatio }]],
        ratePerSecond: 100,
      });
      const publicAddresses = 2 * 0.005;
      expect(node("lb").monthlyCost).toBeCloseTo(730 * (0.0225 + publicAddresses + hourly), 6);
    },
  );

  it("charges Cloud Run once for overlapping requests", () => {
    // About 20 requests are in progress, so one container is always active.
    expect(costOf("users 100/s -> cloud run (2 vCPU, 1 GB RAM, 200 ms)", "function-time")).toBeCloseTo(
      2_628_000 * (2 * 0.000024 + 0.0000025),
      3,
    );
  });

  it("discounts listed instance hours only, and shows the arithmetic", () => {
    const text = "users reads 1M/month -> api x2 (m5.large): 1 MB responses";
    const cost = billOf(text, { discount: 0.25 });
    expect(cost.lines.map((line) => formatCostLine(line).replace(/\s/g, " "))).toEqual([
      "2 × m5.large × $0.096/h × 730 h × (1 − 25%) = $105 (AWS price, 2026-07)",
      "1M responses × 1 MB × $0.09/GB = $90 (AWS price, 2024-09)",
    ]);
    expect(cost.monthlyTotal).toBeCloseTo(195, 0);
    expect(formatMoney(cost.monthlyTotal, cost)).toBe("$200");
    expect(costOf(text, "machine-cpu", { discount: 0.25, own: { "machine-cpu": 0.01 } })).toBeCloseTo(4 * 7.3, 6);
  });

  it("is a lower bound until every item has a price", () => {
    const text = "users reads 1k/month -> s3 with 0 GB of data: 0 B responses\nusers -> stripe";
    expect(billOf(text).isLowerBound).toBe(true);
    expect(billOf("users 1k/month -> stripe ($0.30 per call)")).toMatchObject({
      isLowerBound: false,
      monthlyTotal: expect.closeTo(300, 0),
    });
  });

  it.each(["", "design (peakFactor: 4)\n"])("stores and bills the volume typed per day after “%s”", (prefix) => {
    const { cost, data } = analyze(sketchFrom(`${prefix}users writes 24k/day -> s3`));
    expect(data.growth.stores[0]?.recordsPerDay).toBeCloseTo(24_000, 3);
    expect(cost.lines.find(({ resource }) => resource === "object-write")?.quantity).toBeCloseTo(0.73, 9);
  });
});

describe("guessed machines", () => {
  const machinesOf = ({ nodes }: SolverReport) => nodes.flatMap(({ assumedMachine }) => assumedMachine ?? []);
  const shop = (rate: string, rest = "api -> postgres"): Design => sketchFrom(`users ${rate} -> lb -> ${rest}`);

  it("make a hobby project cost tens of dollars, and are named but not stored", () => {
    const design = shop("1/day");
    const report = analyze(design);
    expect(report.cost.monthlyTotal).toBeLessThan(100);
    expect(costHeadline(design, report)).toContain("assuming t3.micro and db.t3.micro");
    expect(JSON.stringify([...design.nodes])).not.toContain("micro");
  });

  it("grow with the rate, up to the default sizes at 100 req/s", () => {
    const reports = [9, 10, 20, 30, 60, 100].map((rate) => analyze(shop(`${rate}/s`)));
    const totals = reports.map(({ cost }) => cost.monthlyTotal ?? 0);
    expect(totals).toEqual([...new Set(totals)].sort((a, b) => a - b));
    expect(reports.map((report) => machinesOf(report).length > 0)).toEqual([true, true, true, true, true, false]);
  });

  it.each([
    ["5/s", 30],
    ["150/s", 0.01],
  ])("stay as they are at %s if the load is multiplied by %d", (rate, amount) => {
    const design = shop(rate, "api x2 -> postgres");
    const expected = machinesOf(analyze(design));
    expect(machinesOf(analyze(design, amount))).toEqual(expected);
    expect(machinesOf(analyze(design, 1, [{ type: "traffic", amount }]))).toEqual(expected);
  });

  it("carry slow work, whatever the instance count", () => {
    const [one, ten] = [1, 10].map(
      (count) => analyze(sketchFrom(`users 3/s -> rails app x${count} (workload: heavy)`)).nodes[1],
    );
    expect(one?.utilization).toBeLessThanOrEqual(0.35);
    expect(ten?.assumedMachine).toBe(one?.assumedMachine);
  });

  it.each(["api (m5.large)", "api (500 rps each)", "redis (20 GB memory)", "postgres with 1 TB of data"])(
    "don't apply to %s",
    (text) => {
      expect(machinesOf(analyze(sketchFrom(`users 1/s -> ${text}`)))).toEqual([]);
    },
  );
});
