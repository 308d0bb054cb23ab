import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { cardAppearance } from "#src/analysis/appearance/card-appearance.ts";
import { designFactsOf } from "#src/analysis/appearance/card-facts.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { costsByElement } from "#src/analysis/metrics/cost-text.ts";
import { explainMetric } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { journeySteps } from "#src/analysis/metrics/steps/journey-steps.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { summarizeRisk } from "#src/analysis/risks/risk-summary.ts";
import { failsRequests } from "#src/analysis/what-if/format-what-if.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { formatMoney } from "#src/core/util/format.ts";
import { sketchFrom } from "../support/sketches.ts";
import { client, type DesignText, named, present, reportAfter, reportOf, serves } from "./design-reports.ts";
import { simulated } from "./simulation-helpers.ts";

function analyzeSketch(text: string) {
  const design = sketchFrom(text);
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const report = fullReportAt(prepared.value, catalog, 1);
  const nodeOf = (kind: string) => present([...design.nodes.values()].find((node) => node.kind === kind));
  const cardOf = (kind: string) => {
    const node = nodeOf(kind);
    const inputs = { facts: designFactsOf(design, catalog, node.id), metrics: named(report.nodes, node.id) };
    return cardAppearance(node, present(catalog.get(kind)), inputs);
  };
  const outages = () => whatIf(prepared.value, catalog, { load: 1 }).consequences;
  const steps = () => journeySteps(present(reportAt(prepared.value, 1, { withFlows: true }).journeys[0]?.flow)).steps;
  return { design, report, steps, journey: present(report.journeys.at(-1)), nodeOf, cardOf, outages };
}

describe("change streams", () => {
  it.each([
    ["dynamodb", "dynamodb streams"],
    ["s3", "eventbridge"],
    ["mysql with a standby", "kafka x1"],
  ])("keeps the feed of %s out of the request", (store, feed) => {
    const text = `users writes 100/s 99.95% availability -> api -> ${store}`;
    const [before, after] = [analyzeSketch(text), analyzeSketch(`${text} -> ${feed} -> lambda`)];
    const isAdded = (id: string) => !before.design.nodes.has(id);
    expect(after.journey.latencyMs.p50).toBeCloseTo(present(before.journey.latencyMs.p50), 6);
    expect(after.journey.availability).toBeCloseTo(before.journey.availability, 12);
    expect(after.steps()).toHaveLength(before.steps().length);
    expect(named(after.report.nodes, after.nodeOf("serverless-function").id).arrivalsPerSecond).toBeCloseTo(100);
    const added = after.outages().filter(({ loss }) => after.design.nodes.has(loss.target) && isAdded(loss.target));
    expect(added.filter(failsRequests)).toEqual([]);
    const critical = after.report.risks.filter(({ severity }) => severity === "critical");
    expect(critical.filter(({ nodes }) => nodes.some(isAdded))).toEqual([]);
  });

  it.each([
    ["relational-database", {}, 0],
    ["relational-database", { mode: "synchronous" }, 1],
    ["service", {}, 1],
  ])("gives a %s with %j to a failed stream the error rate %d in both solvers", (kind, settings, errorRate) => {
    const text: DesignText = {
      nodes: [client, ["producer", kind], ["feed", "stream"]],
      edges: [
        ["client", "producer"],
        ["producer", "feed", settings],
      ],
      operation: "write",
      ratePerSecond: 100,
      scenarios: [{ id: "outage", effects: [{ type: "down", target: "feed" }] }],
    };
    expect(reportOf(text, { scenario: "outage" }).journey().errorRate).toBe(errorRate);
    expect(simulated(text, 1, { scenario: "outage" }).journey().errorRate).toBe(errorRate);
  });
});

describe("managed databases", () => {
  const writes = "users writes 100/s -> api ->";

  it.each(["with 1 read replica", "-> replica"])("keeps the replica async in rds %s", (replica) => {
    const { report, journey, outages } = analyzeSketch(`${writes} rds (multi-AZ) ${replica}`);
    expect(journey.latencyMs.p50).toBeCloseTo(
      present(analyzeSketch(`${writes} rds (multi-AZ)`).journey.latencyMs.p50),
      6,
    );
    expect(report.data.replicas).toMatchObject([{ mode: "asynchronous" }]);
    expect(report.data.stores).toMatchObject([{ copies: 3, oneLost: { lostWrites: 0 } }]);
    const outage = outages().find(({ loss }) => loss.target === report.data.replicas[0]?.node);
    expect(failsRequests(present(outage))).toBe(false);
  });

  it("keeps the sync replicas of a saved design", () => {
    const settings = { standbys: 1, replication: "synchronous", promisedAvailability: 0.9995, replicasPerShard: 1 };
    const text: DesignText = {
      nodes: [client, ["db", "relational-database", settings]],
      edges: [["client", "db"]],
      operation: "write",
    };
    expect(reportOf(text).report.data.replicas).toMatchObject([{ mode: "synchronous" }]);
  });

  it.each([
    ["aurora (multi-AZ)", 2, 2],
    ["aurora with 1 read replica", 2, 2],
    ["aurora with 2 read replicas", 3, 3],
    ["aurora -> aurora reader", 2, 1],
  ])("bills %s as %d machines, and loses no writes in a failover", (database, machines, onCard) => {
    const { report, cardOf, outages } = analyzeSketch(`${writes} ${database}`);
    const lines = report.cost.lines.filter(({ resource }) => resource === "database-cpu");
    expect(lines.reduce((sum, { quantity }) => sum + present(quantity), 0)).toBe(machines * 730);
    expect(cardOf("relational-database").machineCount).toBe(onCard);
    expect(report.data.stores).toMatchObject([{ copies: machines, oneLost: { downMs: 30_000, lostWrites: 0 } }]);
    expect(outages().flatMap(({ dataLosses }) => dataLosses)).toEqual([]);
  });

  it("keeps the standby if the only reader is in another region", () => {
    const { report } = reportOf({
      nodes: [
        client,
        ["east", "region"],
        ["west", "region"],
        ["db", "relational-database", { standbys: 1, replication: "shared-storage" }, "east"],
        ["reader", "read-replica", {}, "west"],
      ],
      edges: [
        ["client", "db"],
        ["db", "reader"],
      ],
    });
    expect(report.data.stores).toMatchObject([{ copies: 3 }]);
  });
});

describe("a drawn replica of a sharded database", () => {
  /** Returns the same deployment twice. The drawn replica comes before its primary, as it can in a file. */
  function pairOf(count: number, settings: object, reads = 600, writes = 200) {
    const database = { ...serves(2, 2), shards: 4, readFrom: "replicas", ...settings };
    const journeys = [
      { id: "read", source: "client", ratePerSecond: reads },
      { id: "write", source: "client", ratePerSecond: writes, operation: "write" },
    ];
    const common = {
      journeys,
      inferNetwork: true,
      requirements: { recordBytes: 100 },
      scenarios: [{ id: "outage", effects: [{ type: "down", target: "db", amount: 1 }] }],
    };
    const configured: DesignText = {
      ...common,
      nodes: [client, ["db", "relational-database", { ...database, replicasPerShard: count }]],
      edges: [["client", "db"]],
    };
    const drawn: DesignText = {
      ...common,
      nodes: [
        client,
        ["copy", "read-replica", { ...serves(2, 2), instances: count }],
        ["db", "relational-database", database],
      ],
      edges: [
        ["client", "db"],
        ["db", "copy"],
      ],
    };
    return { configured, drawn };
  }

  /** Rounds the numbers, and gives a configured replica the IDs of the drawn one. */
  const normalize = (value: unknown): unknown =>
    JSON.parse(
      JSON.stringify(value).replaceAll("db/replicas", "copy").replaceAll("db/replication", "db-copy"),
      (_, item) => (typeof item === "number" ? Number(item.toPrecision(8)) : item),
    );

  it.each([
    [1, {}],
    [2, { hotShardShare: 0.4, readFrom: "both" }],
    [2, { replication: "synchronous" }],
  ])("matches %d replicas per shard with %j", (count, settings) => {
    const resultsOf = (text: DesignText, id: string) => {
      const { report, analysis, node } = reportOf(text);
      const { consequences } = whatIf(analysis, catalog, { load: 1 });
      const outages = ["db", id].map((target) => {
        const { journeys, interruption, dataLosses } = present(
          consequences.find(({ loss }) => loss.isLeast && loss.target === target),
        );
        return { journeys, interruption, dataLosses };
      });
      const { sharding, replicas, stores } = report.data;
      const journeys = report.journeys.map(({ latencyMs, availability }) => ({ latencyMs, availability }));
      return normalize({
        nodes: [node("db"), node(id)],
        sharding,
        replicas,
        stores,
        journeys,
        outages,
        cost: report.cost.monthlyTotal,
      });
    };
    const { configured, drawn } = pairOf(count, settings);
    expect(resultsOf(drawn, "copy")).toEqual(resultsOf(configured, "db/replicas"));
  });

  it("simulates one replica for each shard", () => {
    const { configured, drawn } = pairOf(1, {});
    for (const [text, id] of [
      [configured, "db/replicas"],
      [drawn, "copy"],
    ] as const) {
      const run = simulated(text, 5, { scenario: "outage" });
      // 600 reads/s and the 150 writes/s of three shards, on four machines that serve 1,000 req/s each.
      expect(Math.abs(present(run.node(id).utilization) - 750 / 4000)).toBeLessThan(0.02);
      expect(run.journey("read").errorRate).toBe(0);
      expect(run.journey("write").errorRate).toBeCloseTo(0.25, 1);
    }
  });

  it.each([
    [5000, 200, /^Run 3 .* per shard of /],
    [2000, 2700, /^Move \w+(?:, with its replicas,)? to 4 vCPUs/],
  ])("fixes %d reads/s and %d writes/s with: %s", (reads, writes, title) => {
    for (const text of Object.values(pairOf(1, {}, reads, writes))) {
      const fix = present(reportOf(text).report.risks.find(({ rule }) => rule === "structure.saturated")?.fix);
      expect(fix.title).toMatch(title);
      expect(Math.max(...reportAfter(text, fix.edit).nodes.map((node) => node.offeredUtilization))).toBeLessThan(0.7);
    }
  });

  it("covers each shard of a Shard component, also through another replica", () => {
    const { node } = reportOf({
      nodes: [
        client,
        ["db", "shard", { instances: 3 }],
        ["first", "read-replica"],
        ["second", "read-replica", { instances: 2 }],
      ],
      edges: [
        ["client", "db"],
        ["db", "first"],
        ["first", "second"],
      ],
      operation: "write",
    });
    expect([node("first").instances, node("second").instances]).toEqual([3, 6]);
  });

  it("shows the count per shard on its card", () => {
    const { cardOf } = analyzeSketch("users 100/s -> api -> postgres (4 shards) -> replica");
    expect(cardOf("read-replica")).toMatchObject({ caption: "1 replica per shard", machineCount: 4 });
  });
});

it("includes a database's replicas in its cost and in the explanation", () => {
  const { design, report, nodeOf } = analyzeSketch("users 100/s -> api -> postgres (2 shards) with 1 read replica");
  const { id } = nodeOf("relational-database");
  const monthlyCost = 2 * present(named(report.nodes, id).monthlyCost);
  expect(costsByElement(design, report)).toMatchObject([{ id, monthlyCost }, { name: "API" }]);
  const explanation = explainMetric({ design, report, catalog }, { of: "component-cost", id, figure: "monthlyCost" });
  expect(explanation?.value).toBe(formatMoney(monthlyCost));
  expect(explanation?.breakdown.join()).toContain("replicas");
});

it.each([
  ["cassandra", false],
  ["galera (fencing: none)", true],
])("mentions primaries in the partition risk of %s: %s", (database, hasPrimaries) => {
  const { risks } = analyzeSketch(`users writes 100/s -> api -> ${database}`).report;
  const risk = present(risks.find(({ rule }) => rule === "database.split-brain"));
  for (const text of [summarizeRisk(risk), risk.detection, risk.prevention])
    expect(/primar/.test(text)).toBe(hasPrimaries);
});
