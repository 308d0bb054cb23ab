import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { costHeadline, formatBudgetStatus } from "#src/analysis/metrics/cost-text.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { templates } from "#src/io/templates/templates.ts";
import { client, type DesignText, present, reportOf, serves } from "../models/design-reports.ts";
import { sampleOf } from "../support/sample-size.ts";
import { sketchFrom } from "../support/sketches.ts";
import { solve } from "../support/solved-state.ts";

/** Seconds in a 730-hour month. */
const month = 2_628_000;

describe("monthly cost matches a manual calculation", () => {
  it("for internet-facing instances on AWS", () => {
    const design: DesignText = {
      nodes: [client, ["api", "service", { instances: 2 }]],
      edges: [["client", "api", { payloadBytes: 2000 }]],
      ratePerSecond: 1000,
      requirements: { peakFactor: 2 },
      prices: { list: "aws" },
    };
    const { report, node, edge, journey } = reportOf(design);
    // Two m5.xlarge instances (4 vCPUs, 16 GB) cost $0.192/hour each.
    expect(node("api").monthlyCost).toBeCloseTo(2 * 730 * 0.192, 6);
    // An average of 500 responses/s at 2 kB is 2,628 GB/month, at $0.09/GB.
    expect(edge("client-api").monthlyCost).toBeCloseTo(2628 * 0.09, 6);
    expect(report.cost.monthlyTotal).toBeCloseTo(280.32 + 236.52, 6);
    expect(report.cost.monthlyByUse).toBeCloseTo(236.52, 6);
    // At 2,000 req/s, the two instances are 50% utilized, so only the data transfer cost grows.
    expect(report.cost.doubledMonthlyTotal).toBeCloseTo(280.32 + 2 * 236.52, 6);
    // The single journey accounts for the whole cost, with 1,314 million requests.
    expect(journey().monthlyCost).toBeCloseTo(516.84, 6);
    expect(journey().costPerMillionRequests).toBeCloseTo(516.84 / 1314, 9);
    // At 2× load, the monthly average rate also doubles. At 4× load, `doubledMonthlyTotal` covers 8×, which requires 12
    // instances.
    expect(reportOf(design, { load: 2 }).report.cost.monthlyTotal).toBeCloseTo(753.36, 6);
    // Above 10,240 GB, the price is $0.085/GB.
    expect(reportOf(design, { load: 4 }).report.cost.doubledMonthlyTotal).toBeCloseTo(
      (6 * 280.32) / 2 + 10_240 * 0.09 + (8 * 2628 - 10_240) * 0.085,
      6,
    );
  });

  it("for a function and a table with usage-based pricing", () => {
    const { report, node, journey } = reportOf({
      nodes: [
        client,
        ["work", "serverless-function", serves(50, 1000, { coldRatio: 0 })],
        ["table", "key-value-store", serves(4, 1000, { writeWork: 1 })],
      ],
      edges: [
        ["client", "work"],
        ["work", "table"],
      ],
      journeys: [
        { id: "get", source: "client", ratePerSecond: 100 },
        { id: "put", source: "client", operation: "write", ratePerSecond: 10 },
      ],
      prices: { list: "aws" },
    });
    // A call runs for 50 ms and waits 4 ms for the table, using 512 MB. No peak factor is set, so the average is 110
    // calls/s.
    const gigabyteSeconds = 110 * 0.054 * month * 0.512;
    const calls = (110 * month) / 1e6;
    expect(node("work").monthlyCost).toBeCloseTo(gigabyteSeconds * 0.0000166667 + calls * 0.2, 3);
    // 262.8 million reads cost $0.125/million, and 26.28 million writes cost $0.625/million. The storage size isn't
    // set.
    expect(node("table").monthlyCost).toBeCloseTo(32.85 + 16.425, 6);
    expect(report.cost.lines.filter(({ monthlyCost }) => monthlyCost === null).map(({ resource }) => resource)).toEqual(
      ["table-storage", "internet-traffic"],
    );
    // The function's cost is split by request count. The table's cost is attributed by operation.
    const functionCost = present(node("work").monthlyCost);
    expect(journey("get").monthlyCost).toBeCloseTo((functionCost * 100) / 110 + 32.85, 6);
    expect(journey("put").monthlyCost).toBeCloseTo((functionCost * 10) / 110 + 16.425, 6);
  });

  it("for two zones and a standby on Google Cloud, with a custom price", () => {
    const { report, node, edge } = reportOf({
      nodes: [
        client,
        ["region", "region"],
        ["a", "availability-zone", {}, "region"],
        ["b", "availability-zone", {}, "region"],
        ["lb", "load-balancer", { billing: "managed" }, "region"],
        ["api", "service", {}, "a"],
        ["db", "relational-database", { concurrency: 4, standbys: 1, diskBytes: 500e9 }, "b"],
        ["mail", "external-api"],
      ],
      edges: [
        ["client", "lb", { payloadBytes: 10_000 }],
        ["lb", "api"],
        ["api", "db", { payloadBytes: 1000 }],
        ["api", "mail", { payloadBytes: 0 }],
      ],
      ratePerSecond: 200,
      requirements: { peakFactor: 4 },
      prices: { list: "google-cloud", own: { "machine-cpu": 0.02 } },
    });
    // An average of 50 req/s transfers 1,314 GB to users and 131.4 GB between zones.
    expect(node("lb").monthlyCost).toBeCloseTo(730 * 0.025 + 1314 * 0.008, 6);
    expect(edge("client-lb").monthlyCost).toBeCloseTo(1024 * 0.12 + 290 * 0.11, 6);
    expect(edge("lb-api").monthlyCost).toBe(0);
    expect(edge("api-db").monthlyCost).toBeCloseTo(131.4 * 0.01, 6);
    expect(node("api").monthlyCost).toBeCloseTo(730 * (4 * 0.02 + 16 * 0.004237), 6);
    expect(node("db").monthlyCost).toBeCloseTo(2 * (4 * 730 * 0.0693 + 500 * 0.17), 6);
    // No price list covers calls to a third-party service.
    expect(node("mail").monthlyCost).toBeNull();
    expect(node("region").monthlyCost).toBe(0);
    expect(report.cost.monthlyTotal).toBeCloseTo(18.25 + 10.512 + 154.78 + 1.314 + 107.88816 + 574.712, 4);
    // An extra standby costs one server and its disk.
    const more = report.outages.improvements.find((improvement) => improvement.node === "db");
    expect(more?.setting).toBe("standbys");
    expect(more?.monthlyCost).toBeCloseTo(4 * 730 * 0.0693 + 500 * 0.17, 6);
  });
});

it("prices one more replica on every shard", () => {
  const reportWith = (replicas: number) =>
    solve(
      sketchFrom(`users reads 90/s writes 9/s -> api x3
        Orders (postgres, 4 shards, 1 standby)
        Copy x${replicas} (read replica)
        api -> Orders: writes
        api -> Copy: reads
        Orders => Copy`),
    ).report;
  const before = reportWith(2);
  const added = Number(reportWith(3).cost.monthlyTotal) - Number(before.cost.monthlyTotal);
  expect(added).toBeGreaterThan(100);
  expect(before.outages.improvements.find(({ node }) => node === "copy")?.monthlyCost).toBeCloseTo(added);
});

describe("the budget", () => {
  const shop = (monthlyBudget: number): DesignText => ({
    nodes: [client, ["api", "service", { instances: 2 }]],
    edges: [["client", "api", { payloadBytes: 0 }]],
    requirements: { monthlyBudget },
    prices: { list: "aws" },
  });
  const missed = (monthlyBudget: number) =>
    reportOf(shop(monthlyBudget)).report.risks.filter(({ rule }) => rule === "target.budget-missed");

  it("is reported if exceeded by $1, but not if met by one cent", () => {
    const [risk, ...others] = missed(279.32);
    expect(others).toEqual([]);
    expect(risk?.nodes).toEqual(["api"]);
    expect(risk?.title).toBe("Monthly cost is $1 over budget");
    expect(risk?.evidence).toMatchObject({ monthlyBudget: 279.32, monthlyCostOfUse: 0 });
    expect(missed(280.33)).toEqual([]);
    expect(missed(0)).toEqual([]);
  });

  it("appears in the cost summary", () => {
    const { report, analysis } = reportOf(shop(1000));
    const { design } = analysis.compiled.resolved;
    expect(costHeadline(design, report)).toBe("Costs about $280/month, 100% from api");
    expect(formatBudgetStatus(design, report)).toBe("Within the $1,000 budget, with $720 left.");
  });
});

function totalOf(design: Design, load: number): number {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return present(reportAt(prepared.value, load, { mayBePending: true }).cost.monthlyTotal);
}

const maxVariants = 4;

/**
 * Yields the design with one extra instance of one component, starting from the last, where the data stores usually
 * are.
 */
function* withExtraInstance(design: Design): Generator<Design> {
  let changed = 0;
  for (const node of [...design.nodes.values()].reverse()) {
    const instances = kindDirectory.numberOf(node.kind, node.settings ?? {}, "instances");
    if (typeof instances !== "number") continue;
    if (changed++ === maxVariants) return;
    const more = { ...node, settings: { ...node.settings, instances: instances + 1 } };
    yield { ...design, nodes: new Map(design.nodes).set(node.id, more) };
  }
}

describe("monthly cost never decreases", () => {
  it.each(sampleOf(templates, 3))("with more load or more instances: $title", async ({ load }) => {
    const read = readDesignFile(await load(), kindDirectory);
    if (!read.ok) throw new Error(JSON.stringify(read.problem));
    const totals = [0.2, 1, 4].map((times) => totalOf(read.value, times));
    expect(totals).toEqual([...totals].sort((first, second) => first - second));
    const now = (totals[1] ?? 0) * (1 - 1e-9);
    for (const more of withExtraInstance(read.value)) expect(totalOf(more, 1)).toBeGreaterThanOrEqual(now);
  });
});
