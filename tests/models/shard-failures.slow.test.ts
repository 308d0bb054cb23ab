import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { computeInstancePlan } from "#src/analysis/planning/instances/plan-instances.ts";
import { describeResponse } from "#src/analysis/what-if/drill/describe-response.ts";
import { outageFacts } from "#src/analysis/what-if/drill/outage-facts.ts";
import { failsRequests } from "#src/analysis/what-if/format-what-if.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import { client, type DesignText, designOf, type EdgeText, reportOf, serves } from "./design-reports.ts";
import { expectNear, simulated } from "./simulation-helpers.ts";

/** Instances fail independently of each other. */
const independent = { ...serves(1, 4), mtbfHours: 1500, mttrMinutes: 120, commonCauseShare: 0 };
const up = 1500 / 1502;

function design(kind: string, settings: object, overrides: Partial<DesignText> = {}, down = 1): DesignText {
  return {
    nodes: [client, ["db", kind, { ...independent, ...settings }]],
    edges: [["client", "db"]],
    ratePerSecond: 1000,
    scenarios: [{ id: "outage", effects: [{ type: "down", target: "db", amount: down }] }],
    ...overrides,
  };
}

function instanceFailure(text: DesignText, target = "db") {
  const { analysis, report } = reportOf(text);
  const { consequences } = whatIf(analysis, catalog, { load: 1 });
  const consequence = consequences.find(({ loss }) => loss.isLeast && loss.target === target);
  if (consequence === undefined) throw new Error(`No failure of ${target}`);
  return { consequence, facts: outageFacts({ design: designOf(text), catalog, report }, consequence) };
}

/** Asserts the error rate in both solvers. The run has 20,000 requests, so 0.015 is over four standard errors. */
function expectErrorRate(text: DesignText, expected: number): void {
  expect(reportOf(text, { scenario: "outage" }).journey().errorRate).toBeCloseTo(expected, 9);
  const measured = simulated(text, 20, { scenario: "outage" }).journey().errorRate;
  expect(Math.abs(measured - expected), `simulated ${measured}`).toBeLessThanOrEqual(expected % 1 === 0 ? 0 : 0.015);
}

const unreplicated: readonly (readonly [kind: string, settings: (count: number) => object])[] = [
  ["shard", (instances) => ({ instances })],
  ["relational-database", (shards) => ({ shards })],
  ["relational-database", (instances) => ({ instances })],
  ["document-store", (shards) => ({ shards })],
  ["document-store", (instances) => ({ instances })],
  ["key-value-store", (instances) => ({ instances })],
  ["wide-column-store", (instances) => ({ instances, replicas: 1 })],
  ["search-index", (instances) => ({ instances, shardsAsked: instances })],
  ["graph-database", (instances) => ({ instances })],
  ["time-series-database", (instances) => ({ instances })],
  ["cache", (instances) => ({ instances })],
  ["stream", (instances) => ({ instances, messageCopies: 1 })],
  ["queue", (instances) => ({ instances, messageCopies: 1 })],
  ["pub-sub", (instances) => ({ instances, messageCopies: 1 })],
];

describe.each(unreplicated.map(([kind, settings]) => [kind, settings(8), settings] as const))(
  "%s with %j",
  (kind, settings, settingsFor) => {
    const text = design(kind, settings, { operation: "write" });

    it("has an impact if any partition is down, but fails a write only if its own is", () => {
      for (const count of [1, 2, 8]) {
        const { report, journey } = reportOf(design(kind, settingsFor(count), { operation: "write" }));
        expectNear(1 - report.outages.availability, 1 - up ** count);
        expectNear(1 - journey().availability, 1 - up);
      }
    });

    it("fails one partition's requests if an instance is down, in both solvers", () => expectErrorRate(text, 1 / 8));

    it("is a single point of failure in the what-if list and in the risks", () => {
      const { consequence, facts } = instanceFailure(text);
      expectNear(consequence.after.failedPerSecond, 125);
      expect(failsRequests(consequence)).toBe(true);
      expect(facts === null ? "no facts" : describeResponse(facts)).toMatch(/^db has no automatic failover/);
      const { report } = reportOf(text);
      expect(report.outages.singlePoints).toEqual(["db"]);
      expect(report.risks.filter(({ rule }) => /single-point|down$/.test(rule))).not.toEqual([]);
    });
  },
);

describe("a failed shard", () => {
  const router = ["router", "shard-router", { ...serves(0.01, 8), scatterRatio: 1 }] as const;
  const behindRouter = (settings: object): DesignText => ({
    ...design("shard", {}),
    nodes: [client, router, ["db", "shard", { ...independent, ...settings }]],
    edges: [
      ["client", "router"],
      ["router", "db"],
    ],
  });

  it("fails every scatter-gather read", () => {
    expectErrorRate(behindRouter({ instances: 8 }), 1);
    expectErrorRate(design("document-store", { shards: 8, shardsAsked: 8 }), 1);
    expectErrorRate(design("document-store", { shards: 8, shardsAsked: 2 }), 2 / 8);
  });

  it("loads every shard with each scatter-gather read, even if one is hot", () => {
    const text = behindRouter({ instances: 8, hotShardShare: 0.4 });
    expectNear(reportOf(text).node("db").arrivalsPerSecond, 8000);
    expectNear(reportOf(text).node("db").offeredUtilization, 0.25);
  });

  it("fails the hot shard's percentage of requests", () =>
    expectErrorRate(design("relational-database", { shards: 8, hotShardShare: 0.4 }), 0.4));

  it("fails again on a retry", () => {
    const edges: readonly EdgeText[] = [["client", "db", { retries: 2 }]];
    expectErrorRate(design("shard", { instances: 8 }, { edges }), 1 / 8);
  });

  it("doesn't move its load to the other shards", () => {
    const text = design("shard", { instances: 8 });
    expectNear(reportOf(text, { scenario: "outage" }).node("db").utilization, reportOf(text).node("db").utilization);
  });

  it("isn't replaced by another shard behind a load balancer", () => {
    const text: DesignText = {
      nodes: [client, ["lb", "load-balancer"], ["db", "shard"], ["other", "shard"]],
      edges: [
        ["client", "lb"],
        ["lb", "db"],
        ["lb", "other"],
      ],
      ratePerSecond: 1000,
      scenarios: [{ id: "outage", effects: [{ type: "down", target: "db" }] }],
    };
    expectErrorRate(text, 1 / 2);
  });

  it.each([
    ["shard", { instances: 8, standbys: 1 }],
    ["relational-database", { shards: 8, standbys: 1 }],
    ["relational-database", { shards: 8, replicasPerShard: 1 }],
  ])("fails over automatically in a %s with %j", (kind, settings) => {
    const text = design(kind, { ...settings, failureDetectionMs: 4000, promotionMs: 1000 }, { operation: "write" });
    const { consequence } = instanceFailure(text);
    expect(failsRequests(consequence)).toBe(false);
    expect(consequence.interruption?.lastsMs).toBeCloseTo(5000);
    expectNear(consequence.interruption?.after.failedPerSecond, 125);
    // One-eighth of the requests fail for 5 s of the 20 s run. That's 625 requests, so 16% is four standard errors.
    expectNear(simulated(text, 20, { scenario: "outage" }).journey().errorRate, 1 / 32, 0.16);
  });
});

describe("a replicated partition", () => {
  const quorum = { instances: 6, replicas: 3, writeQuorum: 2, readQuorum: 2 };

  it.each(["read", "write"] as const)("serves every %s with one of three replicas down", (operation) => {
    expectErrorRate(design("wide-column-store", quorum, { operation }), 0);
    expectErrorRate(design("key-value-store", quorum, { operation }), 0);
    expectErrorRate(design("stream", { instances: 6 }, { operation }), 0);
  });

  it("fails the key ranges that lose their quorum", () => {
    // On a ring of six instances, two failed neighbors are both replicas for two of the six key ranges.
    expectErrorRate(design("wide-column-store", quorum, { operation: "write" }, 2), 2 / 6);
    const writeAll = { ...quorum, writeQuorum: 3, readQuorum: 1 };
    expectErrorRate(design("wide-column-store", writeAll, { operation: "write" }), 3 / 6);
    expectErrorRate(design("wide-column-store", writeAll), 0);
    expectErrorRate(design("wide-column-store", { ...quorum, instances: 3 }, {}, 2), 1);
  });

  it("needs a quorum in each replica group", () => {
    const group = up ** 3 + 3 * up ** 2 * (1 - up);
    const { report, journey } = reportOf(design("wide-column-store", quorum));
    expectNear(1 - report.outages.availability, 1 - group ** 2);
    expectNear(1 - journey().availability, 1 - group);
  });
});

it.each([
  ["shard", (instances: number) => ({ instances, standbys: 1 })],
  ["relational-database", (shards: number) => ({ shards, replicasPerShard: 2, readFrom: "replicas" })],
  ["relational-database", (shards: number) => ({ shards, promisedAvailability: 0.9995 })],
  ["key-value-store", (instances: number) => ({ instances, standbys: 1 })],
  ["wide-column-store", (groups: number) => ({ instances: 3 * groups })],
  ["stream", (groups: number) => ({ instances: 3 * groups })],
  ["cache", (groups: number) => ({ instances: 2 * groups, copies: 2 })],
] as const)("more partitions of a replicated %s add time with any impact, but no downtime", (kind, settings) => {
  const journeys = [1, 2, 4, 16].map((count) =>
    reportOf(design(kind, { ...settings(count), commonCauseShare: 0.1 })).journey(),
  );
  for (const [index, journey] of journeys.slice(1).entries()) {
    expect(journey.impactMinutesPerYear).toBeGreaterThan(journeys[index]?.impactMinutesPerYear ?? 0);
    expectNear(journey.downtimeMinutesPerYear, journeys[0]?.downtimeMinutesPerYear);
  }
});

describe("a cache-aside cluster with a database behind it", () => {
  const text = (operation: "read" | "write", amount?: number): DesignText => ({
    nodes: [client, ["cache", "cache", { instances: 4, hitRatio: 0.8 }], ["db", "relational-database"]],
    edges: [
      ["client", "cache"],
      ["client", "db"],
    ],
    operation,
    ratePerSecond: 1000,
    scenarios: [{ id: "outage", effects: [{ type: "down", target: "cache", amount }] }],
  });

  it("turns a failed instance's keys into misses", () => {
    expectErrorRate(text("read", 1), 0);
    expectNear(reportOf(text("read", 1), { scenario: "outage" }).node("db").arrivalsPerSecond, 1000 * (1 - 0.8 * 0.75));
  });

  it("doesn't affect write errors in either solver or write availability", () => {
    expectErrorRate(text("write"), 0);
    const { journey, node } = reportOf(text("write"));
    expectNear(journey().availability, node("db").availability, 1e-12);
  });
});

it("plans no extra shards to reach an availability SLO", () => {
  const journeys = [{ id: "j", source: "client", ratePerSecond: 100, availabilityTarget: 0.9999 }];
  const plan = computeInstancePlan(designOf(design("shard", { instances: 2 }, { journeys })), catalog);
  expect(plan.ok && plan.value.changes).toEqual([]);
});
