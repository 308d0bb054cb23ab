import { expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { findRegressions } from "#src/analysis/risks/exceeded-limit.ts";
import { isSinglePoint, topFindings } from "#src/analysis/risks/listed-risks.ts";
import { summarizeRisk } from "#src/analysis/risks/risk-summary.ts";
import type { Design } from "#src/core/design/document.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import {
  client,
  type DesignText,
  designOf,
  type EdgeText,
  type NodeText,
  reportAfter,
  reportOf,
  serves,
} from "../design-reports.ts";
import { findRisk } from "../documents/helpers.ts";
import { chain, directDesign, neverFails, twoNines } from "./structure-designs.ts";

const withTarget = (ms: number, overrides: object = {}) => [
  { id: "j", source: "client", ratePerSecond: 100, latencyTargets: [{ percentile: 50, ms }], ...overrides },
];

it("groups five single points of failure into one risk and keeps all five in the report", () => {
  const { risks } = reportOf(chain(5)).report;
  expect(risks.filter(({ rule }) => rule === "structure.single-point-of-failure")).toHaveLength(5);
  expect(
    topFindings(risks)
      .filter(isSinglePoint)
      .map(({ similar }) => similar?.length),
  ).toEqual([4]);
});

it("ranks a single point of failure above the availability SLO miss that it causes, despite its lower weight", () => {
  const { risks } = reportOf({
    nodes: [client, ["a", "service", twoNines], ["b", "service", twoNines]],
    edges: [
      ["client", "a"],
      ["a", "b"],
    ],
    journeys: withTarget(1000, { availabilityTarget: 0.999 }),
  }).report;
  expect(maxBy(risks, ({ budgetShare }) => budgetShare)?.rule).toBe("target.availability-missed");
  expect(topFindings(risks)[0]?.members?.map(({ rule, severity }) => `${severity} ${rule}`)).toEqual([
    "critical structure.single-point-of-failure",
    "critical structure.single-point-of-failure",
    "critical target.availability-missed",
  ]);
});

it("reports a missing circuit breaker even if the dependency has 50 instances", () => {
  const text = directDesign(
    [
      ["a", "service", neverFails],
      ["b", "service", { ...twoNines, instances: 50 }],
    ],
    {
      edges: [
        ["client", "a"],
        ["a", "b"],
      ],
    },
  );
  expect(findRisk(text, "structure.no-circuit-breaker")?.evidence["worstAvailability"]).toBe(1);
});

const calling = (server: object, call: object): DesignText =>
  directDesign(
    [
      ["a", "service", server],
      ["b", "service", { instances: 50 }],
    ],
    {
      edges: [
        ["client", "a"],
        ["a", "b", call],
      ],
    },
  );
const triggeredRules = (text: DesignText) =>
  topFindings(reportOf(text).report.risks).flatMap(({ rule, waitsForReview }) => (waitsForReview ? rule : []));

it("reports cascading thread exhaustion even with 10,000 threads or a 30 s timeout", () => {
  const blocking = (workers: number) => serves(10, workers, { holdsWorkerWhileWaiting: true });
  expect(findRisk(calling(blocking(10_000), {}), "gateway.cascade")?.evidence["workers"]).toBe(10_000);
  expect(triggeredRules(calling(blocking(10_000), {}))).toContain("gateway.cascade");
  expect(triggeredRules(calling(blocking(200), { timeoutMs: 30_000 }))).toEqual(["gateway.cascade"]);
  expect(triggeredRules(calling({}, { timeoutMs: 30_000 }))).toEqual(["structure.long-timeout"]);
  expect(triggeredRules(calling(blocking(200), { timeoutMs: 500 }))).toEqual([]);
});

it("rates missing timeouts as hygiene, whether or not another call has one", () => {
  const text = (timeout: object): DesignText =>
    directDesign(
      ["a", "b", "c"].map((id) => [id, "service"]),
      {
        edges: [
          ["client", "a"],
          ["a", "b", timeout],
          ["a", "c"],
        ],
      },
    );
  for (const timeout of [{}, { timeoutMs: 500 }])
    expect(findRisk(text(timeout), "structure.no-circuit-breaker")?.severity).toBe("low");
});

it("merges single points of failure of different types, and lists the merged titles", () => {
  const { risks } = reportOf(
    directDesign(
      [
        ["a", "service"],
        ["db", "relational-database", twoNines],
      ],
      {
        edges: [
          ["client", "a"],
          ["a", "db"],
        ],
      },
    ),
  ).report;
  expect(topFindings(risks)).toMatchObject([
    {
      title: "db outage fails all requests",
      similar: [{ title: "a outage fails all requests" }],
    },
  ]);
});

it.each([
  ["a cache with no database", "cache", {}, "only-in-cache"],
  ["a cache with a TTL", "cache", { ttlMs: 60_000 }, undefined],
  ["one server's local disk", "web-server", { localFileRatio: 1 }, "local-files"],
])("evaluates data loss for writes that end in %s: %s %o", (_, kind, settings, reason) => {
  const text = directDesign(
    [
      ["a", "service"],
      ["kept", kind, settings],
    ],
    {
      operation: "write",
      edges: [
        ["client", "a"],
        ["a", "kept"],
      ],
    },
  );
  expect(findRisk(text, "structure.data-dies-with-instance")?.evidence["reason"]).toBe(reason);
});

it("reports a day of data at risk with daily backups even if no RPO is set", () => {
  const text = (settings: object) => directDesign([["db", "relational-database", settings]], { operation: "write" });
  expect(findRisk(text({ backupEveryHours: 24 }), "database.corruption")?.evidence["dataAtRiskMs"]).toBe(86_400_000);
  expect(findRisk(text({ backupEveryHours: 24, archiveEveryMinutes: 5 }), "database.corruption")).toBeUndefined();
});

it.each([
  [1000, 200, null],
  [10, 200, "“j” would miss the p50 latency SLO of 10\u00a0ms"],
  [1000, 4, "more “j” requests would fail or be slow"],
])("checks the write-through fix against a %d ms SLO and %d database workers: %s", (ms, workers, exceededLimit) => {
  const text: DesignText = {
    nodes: [
      client,
      ["cache", "cache", { strategy: "write-behind", coalescedWrites: 10 }],
      ["db", "relational-database", serves(50, workers)],
    ],
    edges: [
      ["client", "cache"],
      ["cache", "db"],
    ],
    journeys: withTarget(ms, { operation: "write" }),
  };
  const after = reportAfter(text, findRisk(text, "structure.write-behind-loss")?.fix?.edit ?? {});
  expect(findRegressions(designOf(text), { before: reportOf(text).report, after })[0] ?? null).toBe(exceededLimit);
});

it("reports a database as overloaded even if caller timeouts keep it below 100%, including during a cache outage", () => {
  // Four queries for each of 60 req/s are 2.4× the database's capacity. A caller that times out skips its remaining
  // queries.
  const db: NodeText = ["db", "relational-database", serves(10)];
  const bare = directDesign([["a", "service"], db], {
    edges: [
      ["client", "a"],
      ["a", "db", { calls: 4, timeoutMs: 5000 }],
    ],
    ratePerSecond: 60,
  });
  const { report, node } = reportOf(bare);
  expect(node("db").saturated).toBe(false);
  expect(topFindings(report.risks)[0]).toMatchObject({ rule: "structure.saturated", nodes: ["db"] });
  expect(findRisk(bare, "database.slow-query")).toBeUndefined();

  const cached: DesignText = {
    ...bare,
    nodes: [...bare.nodes, ["cache", "cache", { hitRatio: 0.99, instances: 2 }]],
    edges: [["a", "cache"], ...bare.edges],
  };
  expect(findRisk(cached, "cache.down")?.nodes).toEqual(["cache", "db"]);
});

it("counts a broker that acknowledges a publish in a synchronous chain", () => {
  const text = chain(5);
  const publishes: DesignText = {
    ...text,
    nodes: [...text.nodes, ["jobs", "queue", { promisedAvailability: 0.998 }]],
    edges: [...text.edges, [text.edges[0]?.[1] ?? "", "jobs", { mode: "asynchronous" }]],
  };
  expect(findRisk(publishes, "structure.synchronous-chain")?.evidence).toMatchObject({
    partsWaitedFor: 6,
    availabilityOfWeakest: 0.998,
  });
});

it("excludes optional calls from a synchronous chain", () => {
  const text = chain(5);
  const edges = text.edges.map(([from, to], index): EdgeText => [from, to, index === 4 ? { optional: true } : {}]);
  expect(findRisk(text, "structure.synchronous-chain")).toBeDefined();
  expect(findRisk({ ...text, edges }, "structure.synchronous-chain")).toBeUndefined();
});

const reportOfSketch = (design: Design) => fullReportAt(solve(design).analysis, catalog, 1);

it("never blames a chain for more downtime than its journey has, if a replica takes over", () => {
  const report = reportOfSketch(
    sketchFrom(`design (3 zones)
users writes 10/s -> alb -> api x3 -> db (mysql) with 1 read replica
api -> maps (external) 99.9%, erp (external) 99.9%`),
  );
  const { evidence } = report.risks.find(({ rule }) => rule === "structure.synchronous-chain") ?? {};
  const best = Math.max(...report.journeys.map(({ availability }) => availability));
  expect(evidence?.["availabilityTogether"]).toBeCloseTo(best, 6);
});

it("says that a working set has outgrown the memory, and not that the database is full", () => {
  const report = reportOfSketch(sketchFrom("users 100/s -> api -> db (postgres, db.r6g.xlarge) with 300 GB of data"));
  const risk = report.risks.find(({ rule }) => rule === "structure.data-outgrows-memory") ?? expect.unreachable();
  expect(`${risk.title}. ${summarizeRisk(risk)}`).toMatch(/has outgrown its memory\. .* needs more memory/);
});

it.each([
  [["j"], "db shard outage fails 25% of requests"],
  [["j", "k"], "db shard outage fails 25% of all requests from client"],
])("doesn't say that a partial outage fails all requests if the journeys %j have no rates", (ids, title) => {
  const { risks } = reportOf({
    nodes: [client, ["api", "service", { instances: 1 }], ["db", "relational-database", { shards: 4 }]],
    edges: [
      ["client", "api"],
      ["api", "db"],
    ],
    journeys: ids.map((id) => ({ id, source: "client" })),
  }).report;
  const titles = risks.filter(isSinglePoint).map((risk) => risk.title);
  expect(titles.toSorted()).toEqual(["api outage fails all requests", title]);
});

it.each([
  [["j"], "api outage takes down “j”"],
  [["j", "k"], "api outage takes down all requests from client"],
])("names the journeys %j or their client instead of all requests if another client has no journey", (ids, title) => {
  const { risks } = reportOf({
    nodes: [client, ["api", "service", { instances: 1 }], ["admins", "client"], ["portal", "service"]],
    edges: [
      ["client", "api"],
      ["admins", "portal"],
    ],
    journeys: ids.map((id) => ({ id, source: "client", ratePerSecond: 100 })),
  }).report;
  expect(risks.filter(isSinglePoint).map((risk) => risk.title)).toEqual([title]);
});
