import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { computeEstimates } from "#src/analysis/planning/estimates/compute-estimates.ts";
import { type DesignCapacity, summarizeDesignCapacity } from "#src/analysis/planning/estimates/design-capacity.ts";
import { meanPrice } from "#src/core/component-api/prices/price.ts";
import { priceLists } from "#src/core/component-api/prices/price-lists.ts";
import { secondsPerMonth } from "#src/core/component-api/prices/resources.ts";
import type { Requirements } from "#src/core/design/document.ts";
import { client, type DesignText, designOf, present, reportOf } from "../design-reports.ts";
import { directDesign, sharded } from "../rules/structure-designs.ts";

const rowOf = (id: string, requirements: Requirements, capacity: DesignCapacity | null = null) =>
  computeEstimates(requirements, capacity)
    .flatMap(({ rows }) => rows)
    .find((row) => row.id === id);

describe("volume-tiered prices", () => {
  // Totals of bill line items in Infracost's records from July and September 2024.
  it.each([
    ["aws", "delivery-traffic", 12_340_000, 287_524.48],
    ["aws", "internet-traffic", 157_000, 11_741.2],
    ["aws", "api-request", 21_000, 49_763.1],
    ["aws", "dns-query", 1100, 420],
    ["aws", "function-time", 61.44e9, 854_203.3],
    ["azure", "delivery-traffic", 10e6, 243_360],
    ["google-cloud", "internet-traffic", 12_500, 1317.44],
  ] as const)("match a published bill for %s %s at a quantity of %d", (list, resource, quantity, dollars) => {
    expect(quantity * present(meanPrice(priceLists[list].prices[resource], quantity))).toBeCloseTo(dollars, 1);
  });

  /** Two CDNs that deliver 6,170 TB each. */
  const twoCdns = (prices: object): DesignText => ({
    nodes: [client, ["a", "cdn"], ["b", "cdn"]],
    edges: ["a", "b"].map((id) => ["client", id, { payloadBytes: 1e7 }]),
    ratePerSecond: 617e6 / secondsPerMonth,
    prices,
  });

  it("apply to the design's total usage, including at 2× load", () => {
    const text = twoCdns({ list: "aws" });
    const { edge, report } = reportOf(text);
    expect(edge("client-a").monthlyCost).toBeCloseTo(287_524.48 / 2, 1);
    expect(report.cost.doubledMonthlyTotal).toBeCloseTo(
      present(reportOf(text, { load: 2 }).report.cost.monthlyTotal),
      1,
    );
  });

  it("don't affect a custom price", () => {
    expect(reportOf(twoCdns({ own: { "delivery-traffic": 0.1 } })).edge("client-a").monthlyCost).toBeCloseTo(
      617_000,
      1,
    );
  });

  it.each(["neutral", "aws"])(
    "give the same estimate and cost for 1 TB/day through a CDN with the %s price list",
    (list) => {
      const requirements = { dailyActiveUsers: 1e6, requestsPerUserPerDay: 1, responseBytes: 1e6, peakFactor: 1 };
      const text = directDesign([["cdn", "cdn"]], { requirements, prices: { list }, ratePerSecond: 1e6 / 86_400 });
      const { report } = reportOf(text);
      const row = rowOf("delivery-cost", requirements, summarizeDesignCapacity(designOf(text), catalog, report));
      expect(row?.value).toBeCloseTo(present(report.cost.monthlyTotal), 6);
    },
  );
});

it.each([
  ["infrequent", 1000, 0.01, 0],
  ["archive", 288, 0.01, 4],
  ["deep-archive", 79.2, 0.02, 12],
])(
  "80 of 100 TB in the %s storage class use that class's prices and retrieval time",
  (oldClass, storageCost, pricePerGigabyte, hours) => {
    const { report, journey } = reportOf({
      nodes: [client, ["s3", "object-storage", { oldClass, storedBytes: 100e12, oldReadRatio: 0.1 }]],
      edges: [["client", "s3", { payloadBytes: 1e6 }]],
      prices: { list: "aws" },
      ratePerSecond: 1,
    });
    const costOf = (name: string) => report.cost.lines.find(({ resource }) => resource === name)?.monthlyCost;
    expect(costOf("object-storage")).toBeCloseTo(460, 6);
    expect(costOf(`${oldClass}-objects`)).toBeCloseTo(storageCost, 6);
    expect(costOf(`${oldClass}-retrieval`)).toBeCloseTo(262.8 * pricePerGigabyte, 6);
    expect(journey().latencyMs.mean).toBeCloseTo(100 + 0.1 * hours * 3_600_000, 3);
  },
);

describe("estimates", () => {
  const limit = { limitRequests: 100, limitWindowMs: 60_000 };

  it("a fixed window of 100 req/min allows 200 requests at a window boundary", () => {
    expect(rowOf("window-edge", limit)?.value).toBe(200);
  });

  it("a sliding counter counts 45 + 80 × 50% = 85", () => {
    const counts = { ...limit, windowRequests: 45, lastWindowRequests: 80 };
    expect(rowOf("sliding-half", counts)?.substituted).toContain("current count: 85");
    expect(rowOf("sliding-half", { ...counts, windowPassedRatio: 0.75 })?.value).toBe(35);
  });

  it("IDs of 41 + 13 + 10 bits support 8,192 machines at 1,024 IDs/ms each", () => {
    const row = rowOf("snowflake-machines", { recordsPerDay: 3e6 * 86_400, idMachineBits: 13, idCounterBits: 10 });
    expect(row?.value).toBe(3);
    expect(row?.substituted).toMatch(/41 \+ 13 \+ 10 bits support up to 8,192/);
  });

  it("a million users who poll every 2 s send 500,000 req/s", () => {
    expect(rowOf("polling-rate", { connectedUsers: 1e6, pollEveryMs: 2000 })?.value).toBe(500_000);
  });

  it("the shard count excludes an unrelated data store", () => {
    const text = sharded(1, 1);
    const design = designOf({ ...text, nodes: [...text.nodes, ["other", "key-value-store"]] });
    expect(summarizeDesignCapacity(design, catalog, null).storeInstances).toBe(4);
  });
});

it("a CDN's latency can be set to 5 ms", () => {
  expect(reportOf(directDesign([["cdn", "cdn", { latencyMs: 5 }]])).journey().latencyMs.mean).toBeCloseTo(5, 6);
});
