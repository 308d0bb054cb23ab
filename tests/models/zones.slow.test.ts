import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import { planDesignRun, reportDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { planInstances } from "#src/analysis/planning/instances/plan-instances.ts";
import { describeConsequence } from "#src/analysis/what-if/format-what-if.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import type { Design } from "#src/core/design/document.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { recommendInstances } from "#src/core/engine/sizing/sizing-policy.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { sketchFrom } from "../support/sketches.ts";
import {
  client,
  type DesignText,
  designOf,
  type EdgeText,
  type NodeText,
  named,
  present,
  reportAfter,
  reportOf,
  serves,
} from "./design-reports.ts";

/** One two-hour outage every four years. */
const zoneMinutesPerYear = 30;

function analyze(design: Design) {
  const { analysis } = present(evaluateVariant({ design, catalog }));
  const report = reportAt(analysis, 1);
  return {
    report,
    journey: present(report.journeys[0]),
    outage: (id = "zone:1") =>
      present(whatIf(analysis, catalog, { load: 1, report, among: ({ target }) => target === id }).consequences[0]),
  };
}

function single(kind: string, settings: object, zones?: number): DesignText {
  return {
    nodes: [client, ["a", kind, settings]],
    edges: [["client", "a"]],
    operation: "write",
    requirements: { zones },
  };
}

const downtimeOf = (text: DesignText): number => analyze(designOf(text)).journey.downtimeMinutesPerYear;

function expectClose(actual: number | null | undefined, expected: number | null | undefined, tolerance: number): void {
  expect(Math.abs(present(actual) - present(expected))).toBeLessThanOrEqual(tolerance * present(expected) + 1e-9);
}

describe("a zone count of 3", () => {
  const tiers = fc.record({
    instances: fc.integer({ min: 2, max: 8 }),
    utilization: fc.integer({ min: 5, max: 45 }),
    hasReplica: fc.boolean(),
    hasCommonCauses: fc.boolean(),
    operation: fc.constantFrom("read" as const, "write" as const),
    payloadBytes: fc.integer({ min: 100, max: 20_000 }),
  });

  it("equals the same design drawn zone by zone", async () => {
    await fc.assert(
      fc.property(tiers, ({ instances, utilization, hasReplica, hasCommonCauses, operation, payloadBytes }) => {
        const failures = { commonCauseShare: hasCommonCauses ? 0.1 : 0 };
        const build = (counts: readonly number[], zones: readonly string[]) =>
          analyze(
            designOf({
              nodes: [
                client,
                ["lb", "load-balancer", { promisedAvailability: 0.999_999_999, billing: "managed", policy: "random" }],
                ...zones.map((id): NodeText => [id, "availability-zone"]),
                ...counts.map(
                  (count, zone): NodeText => [
                    `api${zone}`,
                    "service",
                    serves(10, 1, { ...failures, instances: count }),
                    zones[zone] ?? "",
                  ],
                ),
                ["db", "relational-database", failures, zones[0] ?? ""],
                ...(hasReplica ? [["replica", "read-replica", failures, zones[1] ?? ""] as const] : []),
              ],
              edges: [
                ["client", "lb"],
                ...counts.flatMap((weight, zone): EdgeText[] => [
                  ["lb", `api${zone}`, { weight }],
                  [`api${zone}`, "db", { payloadBytes }],
                ]),
                ...(hasReplica ? [["db", "replica", { payloadBytes }] as const] : []),
              ],
              ratePerSecond: instances * utilization,
              operation,
              inferNetwork: true,
              requirements: zones.length === 0 ? { zones: 3 } : {},
            }),
          );
        const counts = [0, 1, 2].map((zone) => Math.ceil((instances - zone) / 3)).filter((count) => count > 0);
        const [spread, drawn] = [build([instances], []), build(counts, ["z1", "z2", "z3"])];
        // Only the probabilities of three simultaneous failures differ.
        expectClose(spread.journey.downtimeMinutesPerYear, drawn.journey.downtimeMinutesPerYear, 1e-3);
        expectClose(spread.journey.latencyMs.mean, drawn.journey.latencyMs.mean, 1e-6);
        // A zone count gives each call the mean round trip, instead of 0.5 ms or 1 ms.
        expectClose(spread.journey.latencyMs.p99, drawn.journey.latencyMs.p99, 1e-3);
        expectClose(spread.report.cost.monthlyTotal, drawn.report.cost.monthlyTotal, 1e-9);
        for (let zone = 1; zone <= counts.length; zone++) {
          const [actual, expected] = [spread.outage(`zone:${zone}`), drawn.outage(`z${zone}`)];
          expect([actual.verdict, actual.recoveryMs, actual.dataLosses.length]).toEqual([
            expected.verdict,
            expected.recoveryMs,
            expected.dataLosses.length,
          ]);
          expectClose(actual.after.failedPerSecond, expected.after.failedPerSecond, 1e-6);
          expectClose(
            actual.interruption?.after.failedPerSecond ?? 0,
            expected.interruption?.after.failedPerSecond ?? 0,
            1e-6,
          );
          expectClose(actual.fullestNext?.utilization, expected.fullestNext?.utilization, 1e-6);
        }
      }),
      { seed: 49, numRuns: bySize({ small: 4, full: 16 }) },
    );
  });

  it("bills a self-hosted cluster for two cross-zone copies of each write", () => {
    const text = single("stream", { instances: 6 }, 3);
    const { lines } = analyze(designOf({ ...text, edges: [["client", "a", { requestBytes: 1000 }]] })).report.cost;
    expectClose(
      lines.find(({ resource }) => resource === "zone-traffic")?.quantity,
      (2 * 100 * 1000 * 730 * 3600) / 1e9,
      1e-9,
    );
  });
});

describe("a zone outage", () => {
  const quorum = { replicas: 3, writeQuorum: 2, readQuorum: 2 };
  const fast = { failureDetectionMs: 100, promotionMs: 100 };

  // The last two columns are the fraction of writes that fail in Zone 1's outage, and its sum over all zones.
  it.each([
    ["service", { instances: 1 }, 3, 1, 1],
    ["service", { instances: 4 }, 1, 1, 1],
    ["service", { instances: 4 }, 3, 0, 0],
    ["service", { instances: 2, maxInstances: 9 }, 3, 0, 0],
    ["relational-database", { ...fast, standbys: 1 }, 1, 1, 1],
    ["relational-database", { ...fast, standbys: 1 }, 2, 0, 0],
    ["relational-database", { shards: 4 }, 3, 0.5, 1],
    ["relational-database", { ...fast, shards: 4, standbys: 1 }, 3, 0, 0],
    ["relational-database", { ...fast, shards: 4, replicasPerShard: 1 }, 3, 0, 0],
    ["consensus-store", { ...fast, members: 3 }, 2, 1, 1],
    ["consensus-store", { ...fast, members: 5 }, 3, 0, 0],
    ["wide-column-store", { ...quorum, instances: 9 }, 3, 0, 0],
    ["wide-column-store", { ...quorum, instances: 6 }, 2, 0.5, 1],
  ])("of %s with %j in %d zones fails %d of the writes in every model", (kind, settings, zones, failed, total) => {
    const design = designOf(single(kind, settings, zones));
    const { outage, journey } = analyze(design);
    expectClose(outage().after.failedPerSecond, 100 * failed, 1e-6);
    // Overlaps with instance failures add seconds per year.
    expect(journey.downtimeMinutesPerYear - downtimeOf(single(kind, settings))).toBeCloseTo(
      total * zoneMinutesPerYear,
      0,
    );
    const options = { load: 1, seed: 1, seconds: 10, warmUpSeconds: 1, scenario: null, tracedRequests: 0 };
    const planned = planDesignRun(design, catalog, { ...options, whatIf: outage().loss.effects });
    if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
    const run = new SimulationRun(planned.value.plan, 1);
    while (!run.advance(1_000_000));
    const { errorRate } = named(reportDesignRun(planned.value, run.result).report.journeys, "j");
    // Four standard errors of 1,000 requests.
    expect(Math.abs(errorRate - failed)).toBeLessThanOrEqual(4 * Math.sqrt((failed * (1 - failed)) / 1000));
  });

  it("spares regional services and third parties, and spreads drawn copies", () => {
    const design = sketchFrom("users 100/s -> alb -> web a x1, web b x1 -> dynamodb, s3, stripe");
    const { verdict, loss } = analyze({ ...design, requirements: { zones: 2 } }).outage();
    expect([verdict, loss.zoneLosses?.length, loss.withoutZones]).toEqual(["fine", 1, []]);
  });

  it("takes down a single machine even if the user gave it an SLA", () => {
    expect(analyze(designOf(single("service", { promisedAvailability: 0.9999 }, 3))).outage().verdict).toBe("lost");
  });

  it("sends the reads of a shard's only replica to that shard's primary", () => {
    const settings = serves(10, 1, { shards: 2, replicasPerShard: 1, readFrom: "replicas" });
    const design = designOf({ ...single("relational-database", settings, 2), operation: "read" });
    const { moreLoaded, interruption } = analyze(design).outage();
    expectClose(moreLoaded.find(({ node }) => node === "a")?.utilizationAfter, 0.5, 1e-9);
    expect(interruption).toBeNull();
  });

  it("names the components that no zone count covers", () => {
    const design = designOf({
      nodes: [client, ["api", "service"], ["db", "relational-database", { standbys: 1, zones: 2 }]],
      edges: [
        ["client", "api"],
        ["api", "db"],
      ],
    });
    expect(describeConsequence(design, analyze(design).outage())).toContain(
      "Assumed to stay up, because no zone count applies: api.",
    );
  });

  it("uses a region's drawn zones first, and can be saved as a scenario", () => {
    const text: DesignText = {
      nodes: [
        client,
        ["eu", "region", { zones: 3 }],
        ["az", "availability-zone", {}, "eu"],
        ["a", "service", serves(10, 1, { instances: 4 }), "eu"],
      ],
      edges: [["client", "a"]],
      scenarios: [{ id: "s", effects: [{ type: "down", target: "eu:zone:2" }] }],
    };
    expectClose(analyze(designOf(text)).outage("az").fullestNext?.utilization, 1 / 2, 1e-9);
    expectClose(reportOf(text, { scenario: "s" }).node("a").offeredUtilization, 1 / 3, 1e-9);
    const scenarios = [{ id: "s", effects: [{ type: "down", target: "eu:zone:4" }] }];
    expect(() => reportOf({ ...text, scenarios }, { scenario: "s" })).toThrow(/Zone .* doesn't exist/);
  });

  it.each([
    ["relational-database", { zones: 1 }, { standbys: 1, zones: 3 }],
    ["consensus-store", { zones: 2 }, { zones: 3 }],
    ["service", serves(25, 1, { instances: 4, zones: 2 }), { instances: 6 }],
  ])("of %s with %j is a risk that %j fixes", (kind, settings, fixed) => {
    const text = single(kind, settings);
    const { edit } = present(reportOf(text).report.risks.find(({ rule }) => rule === "structure.zone-outage")?.fix);
    expect(edit.nodeSettings).toEqual({ a: fixed });
    expect(reportAfter(text, edit).risks.map(({ rule }) => rule)).not.toContain("structure.zone-outage");
  });

  it("leaves the fewest recommended instances below 100% utilization", () => {
    for (const zones of [2, 3, 6])
      for (let busy = 0.25; busy < 30; busy += 0.25) {
        let count = 1;
        while (busy > 0.7 * count + 1e-9 || busy >= count - Math.ceil(count / zones)) count++;
        expect(recommendInstances(busy, { zones })).toBe(count);
      }
  });

  it.each([
    // Two nodes run at 64%. The standby replaces one of them, unless it shares a zone with it.
    [{ standbys: 1, zones: 3 }, 2],
    [{ standbys: 1, zones: 2 }, 3],
    [{ standbys: 0, zones: 3 }, 3],
  ])("counts a standby as spare capacity in a plan: %j needs %d nodes", (settings, instances) => {
    const speed = { instances: 1, concurrency: 8, capacityPerSecond: 100, latencyMs: 80, queryWork: 1 };
    const design = designOf({
      ...single("time-series-database", { ...speed, ...settings }),
      operation: "read",
      ratePerSecond: 128,
    });
    expect(runToEnd(planInstances(design, catalog))).toMatchObject({ value: { changes: [{ to: instances }] } });
  });

  it("doesn't overload an auto-sized service", () => {
    const design = { ...sketchFrom("users 40k/s -> api"), requirements: { zones: 2 } };
    expect(analyze(design).outage()).toMatchObject({ verdict: "fine", saturated: [] });
  });
});

it.each([
  [{ replication: "synchronous-standby" }, 1],
  [{ hosting: "rds" }, 1],
  [{ hosting: "rds", zones: 1 }, 0],
  [{ hosting: "rds", commitWaitMs: 0 }, 0],
  [{ hosting: "rds", commitWaitMs: 3 }, 3],
])("delays a write with a standby and %j by %d ms", (settings, delayMs) => {
  const meanMs = (more: object): number => {
    const nodes: NodeText[] = [client, ["db", "relational-database", { zones: 2, standbys: 1, ...more }]];
    const { report } = reportOf({ nodes, edges: [["client", "db"]], operation: "write", ratePerSecond: 1 });
    return present(report.journeys[0]?.latencyMs.mean);
  };
  expect(meanMs(settings) - meanMs({})).toBeCloseTo(delayMs, 6);
});
