import { describe, expect, test } from "vitest";
import { analyzeFile, clientApiStore } from "#tests/support/editor/report.ts";
import { journeyPoint, seriesPoint } from "#tests/support/series-points.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { formatMetric } from "./definitions/metric-definition.ts";
import { nodeMetrics } from "./definitions/node-metrics.ts";
import { bottleneckOf, maxThroughputOf } from "./headline-metrics.ts";
import { headlineTiles } from "./headline-tiles.ts";
import { describeRejections, formatLimitLoad, limitRows } from "./limit-rows.ts";
import { liveTiles } from "./live-tiles.ts";
import type { MetricTile, TileId } from "./metric-tile.ts";
import { type LiveJourney, trafficAt } from "./simulation/live-traffic.ts";
import { formatLead } from "./text/lead-sentence.ts";
import { formatResultRange, withLikelyRanges } from "./text/likely-text.ts";

type File = Readonly<Record<string, unknown>>;

function format({ value, unit, status, subject = "", detail }: MetricTile): string {
  return `${`${value} ${unit}`.trimEnd()} | ${status} | ${subject}${detail}`.replaceAll("\u00a0", " ");
}

function tileOf(id: TileId, file: File, load = 1, journeyId: string | null = null): string {
  const { design, report } = analyzeFile(file, load);
  return format(headlineTiles(design, report, journeyId)[id]);
}

/** A client and one service, whose capacity is therefore exactly the design's. */
function singleService(capacityPerSecond: number, journeys: readonly File[], service: File = {}): File {
  const settings = { instances: 1, concurrency: 4, capacityPerSecond, latencyMs: 4000 / capacityPerSecond };
  return {
    nodes: [
      { id: "users", kind: "client" },
      { id: "api", kind: "service", name: "API", settings, ...service },
    ],
    edges: [{ id: "users-api", source: "users", target: "api" }],
    journeys: journeys.map((journey) => ({ id: "order", source: "users", ...journey })),
  };
}

const withRate = (capacity: number, ratePerSecond: number): File => singleService(capacity, [{ ratePerSecond }]);
const p99 = (ms: number): File => ({ latencyTargets: [{ percentile: 99, ms }] });
const twoJourneys = singleService(400, [
  { id: "browse", ratePerSecond: 90, ...p99(500) },
  { id: "buy", ratePerSecond: 10, ...p99(5) },
]);

describe("max throughput", () => {
  test.each([
    [145, 1, "145 req/s | info | 1.45× this load"],
    [105, 1, "105 req/s | near | 1.05× this load"],
    [80, 1, "80 req/s | missed | 80% of this load"],
    [400, 2, "400 req/s | info | 2× this load"],
    [400, 5, "400 req/s | missed | 80% of this load"],
    [2500, 1, "2,500 req/s | info | 25× this load"],
  ])("is the capacity of %d req/s, compared with %d× of a 100 req/s peak", (capacity, load, expected) => {
    expect(tileOf("throughput", withRate(capacity, 100), load)).toBe(expected);
  });

  test("is the highest load that meets the latency SLO", () => {
    const file = singleService(400, [{ ratePerSecond: 100, ...p99(60) }]);
    const maxLoad = (maxThroughputOf(analyzeFile(file).report) ?? 0) / 100;
    expect(maxLoad).toBeLessThan(3.9);
    expect(analyzeFile(file, maxLoad).report.verdict.passed).toBe(true);
    expect(analyzeFile(file, maxLoad * 1.02).report.verdict.passed).toBe(false);
    expect(tileOf("throughput", file, 3.95)).toMatch(/missed \| 75\.5% of this load$/);
  });

  test("is the saturation point if no load meets an SLO, and unlimited if nothing has a capacity", () => {
    expect(tileOf("throughput", twoJourneys)).toBe("400 req/s | missed | No load meets the SLO");
    expect(tileOf("throughput", { ...withRate(400, 100), edges: [] })).toBe("Unlimited | info | No capacity limits");
  });

  test("doesn't depend on the load for a fixed number of users", () => {
    const file = singleService(400, [{ users: 100, thinkTimeMs: 1000 }]);
    for (const load of [1, 10]) expect(maxThroughputOf(analyzeFile(file, load).report)).toBeCloseTo(400, 3);
  });

  test("has no value while the load limit is being computed, or without traffic", () => {
    const { design, report } = analyzeFile(withRate(400, 100));
    const pending = { ...report, loadLimit: null, isMaxLoadWithinTargetsPending: true } as const;
    expect(format(headlineTiles(design, pending, null).throughput)).toBe("– | info | Computing");
    expect(tileOf("throughput", clientApiStore(400, undefined))).toBe("– | info | No traffic yet");
  });
});

describe("p99 latency", () => {
  test("follows the selected journey, or else the one that does worst against its SLO", () => {
    expect(tileOf("latency", twoJourneys)).toMatch(/ ms \| missed \| buy, SLO 5 ms$/);
    expect(tileOf("latency", twoJourneys, 1, "browse")).toMatch(/ ms \| met \| browse, SLO 500 ms$/);
    expect(tileOf("latency", twoJourneys, 1, "deleted")).toMatch(/buy, SLO 5 ms$/);
  });

  test("names the percentile of an SLO that isn't for p99", () => {
    const file = singleService(400, [{ ratePerSecond: 100, latencyTargets: [{ percentile: 50, ms: 100 }] }]);
    expect(tileOf("latency", file)).toMatch(/met \| order, p50 SLO 100 ms$/);
  });

  test("has no status without an SLO, and is unbounded in an overload", () => {
    expect(tileOf("latency", withRate(400, 100))).toMatch(/ ms \| info \| order, no SLO$/);
    expect(tileOf("latency", withRate(80, 100))).toBe("Overloaded | missed | order, growing queue");
  });
});

test.each([
  [0.9, /% \| met \| Meets the 90% SLO$/],
  [0.999999, /% \| missed \| Misses the 99\.9999% SLO$/],
  [undefined, /% \| info \| Down [\d.]+ \w+\/year$/],
])("compares availability with an SLO of %s", (availabilityTarget, expected) => {
  const requirements = availabilityTarget === undefined ? {} : { availabilityTarget };
  expect(tileOf("availability", { ...withRate(400, 100), requirements })).toMatch(expected);
});

test("names the journey with an availability SLO if another is less available", () => {
  const design = sketchFrom("buyers reads 9/s 99% availability -> shop api x2; cameras writes 9/s -> upload api x1");
  const { availability } = headlineTiles(design, solve(design).report, null);
  expect(availability).toMatchObject({ subject: "Reads from Buyers", detail: ", SLO 99%" });
});

test.each([
  [{}, /order, no SLO$/, /order, down [\d.]+ \w+\/yr$/],
  [{ availabilityTarget: 0.9, ...p99(60_000) }, /order, no SLO$/, /order, down /],
  [{ availabilityTarget: 0.99999 }, /order, no SLO$/, /missed \| export, SLO 99\.999%$/],
])("shows a scheduled job with the SLOs %j only if it misses them", (slos, latency, availability) => {
  const file = {
    nodes: [
      { id: "users", kind: "client" },
      { id: "api", kind: "service", settings: { instances: 3 } },
      { id: "cron", kind: "task-scheduler" },
      { id: "partner", kind: "external-api" },
    ],
    edges: [
      { id: "users-api", source: "users", target: "api" },
      { id: "cron-partner", source: "cron", target: "partner" },
    ],
    journeys: [
      { id: "order", source: "users", ratePerSecond: 10 },
      { id: "export", source: "cron", ratePerSecond: 0.001, ...slos },
    ],
  };
  expect(tileOf("latency", file)).toMatch(latency);
  expect(tileOf("availability", file)).toMatch(availability);
  expect(tileOf("latency", file, 1, "export")).toContain("export");
});

test("compares the cost with the budget, or else names the largest cost", () => {
  const file = withRate(400, 100);
  expect(tileOf("cost", { ...file, requirements: { monthlyBudget: 1 } })).toMatch(/missed \| Over \$1 budget$/);
  expect(tileOf("cost", { ...file, requirements: { monthlyBudget: 9000 } })).toMatch(/met \| Within \$9,000 budget$/);
  expect(tileOf("cost", file)).toMatch(/^\$[\d.,]+ \| info \| API is 100%$/);
  const { design, report } = analyzeFile(file);
  const unpriced = { ...report, cost: { ...report.cost, monthlyTotal: null } };
  expect(format(headlineTiles(design, unpriced, null).cost)).toBe("– | info | No prices yet");
});

test("replaces availability with the requests above capacity in an overload", () => {
  const { design, report } = analyzeFile(withRate(5600, 12_000));
  const { availability } = headlineTiles(design, report, null);
  expect(availability).toMatchObject({ label: "Failed requests", value: "53%", unit: "" });
});

test("replaces availability with the requests that an estimated limit rejects, although the design passes", () => {
  const settings = { rateLimitPerSecond: 30, burst: 30, latencyMs: 250 };
  const file = singleService(1000, [{ ratePerSecond: 750 }], { kind: "notification-provider", settings });
  expect(analyzeFile(file).report.verdict.passed).toBe(true);
  expect(tileOf("availability", file)).toBe("96% | near | order, 96% fail");
});

test("shows no latency or availability for an unsolved design, and gives the reason", () => {
  const { design, report } = analyzeFile(withRate(400, 100));
  const unsolved = { ...report, isUnsolved: true } as const;
  expect(format(headlineTiles(design, unsolved, null).availability)).toBe("– | info | Not computed");
  expect(formatLead(design, unsolved)).toMatch(/^No reliable result at this load\./);
});

test("shows a simulation's backlog as a failure, even without errors", () => {
  const { design, report } = analyzeFile(singleService(400, [{ ratePerSecond: 100, ...p99(200) }]));
  const total: LiveJourney = {
    offeredPerSecond: 100,
    successfulPerSecond: 27,
    outcome: { okPerSecond: 0, slowPerSecond: 27, failedPerSecond: 73 },
    status: "falling-behind",
    p99Ms: 2000,
    sustainedP99Ms: 2000,
  };
  const tiles = liveTiles(design, report, null, { total, journeys: new Map([["order", total]]) });
  expect(Object.values(tiles).map(format)).toEqual([
    "27 req/s | missed | 100 req/s offered",
    "2 s | missed | order, SLO 200 ms",
    "27% | missed | Requests are queueing",
  ]);
  const outcome = { okPerSecond: 100, slowPerSecond: 0, failedPerSecond: 0 };
  const journeys = new Map([["order", { ...total, outcome, status: "ok" as const }]]);
  expect(liveTiles(design, report, "order", { total, journeys }).availability).toEqual(tiles.availability);
});

test("a simulation's tiles name a journey that's down, and don't fail an SLO for one slow request", () => {
  const { design, report } = analyzeFile(twoJourneys);
  const buy = journeyPoint("buy", {
    offeredPerSecond: 10,
    completedPerSecond: 10,
    latencyMs: { mean: 3, p50: 2, p99: 9 },
  });
  const tilesWith = (overrides: Parameters<typeof journeyPoint>[1]) => {
    const points = [seriesPoint(0, { journeys: [journeyPoint("browse", overrides), buy] })];
    return Object.values(liveTiles(design, report, null, trafficAt(points, 0)))
      .map(format)
      .slice(1);
  };
  expect(tilesWith({})).toEqual(["9 ms | info | buy, few requests", "100% | met | No errors"]);
  expect(
    tilesWith({ completedPerSecond: 0, failedPerSecond: 1000, latencyMs: { mean: null, p50: null, p99: null } }),
  ).toEqual(["Failing | missed | browse, no responses", "0.99% | missed | browse, down"]);
});

test("shows a negligible queueing delay as a bound", () => {
  const delayAt = (rate: number) =>
    analyzeFile(withRate(400, rate)).report.nodes.map((node) => formatMetric(nodeMetrics["waitMs.mean"], node))[1];
  expect(delayAt(5)).toMatch(/^<\s0\.01\sms$/);
  expect(delayAt(300)).toMatch(/^[\d.]+\sms$/);
});

describe("limits", () => {
  test("start with an SLO that is missed before the bottleneck saturates", () => {
    const { design, report } = analyzeFile(singleService(400, [{ ratePerSecond: 100, ...p99(60) }]), 2);
    const [slo, saturation] = limitRows(design, report);
    expect(slo).toMatchObject({
      cause: "latency",
      journey: "order",
      isFirst: true,
      name: expect.stringMatching(/^API: /),
    });
    expect(saturation).toMatchObject({ id: bottleneckOf(report), name: "API", isFirst: false });
    expect(saturation).toMatchObject({
      today: { load: expect.closeTo(4) },
      usage: { utilization: expect.closeTo(0.5) },
    });
  });

  test("keep a saturation point below a rejecting rate limit, and explain the utilization behind it", () => {
    const service = (id: string, capacityPerSecond: number): File => ({
      id,
      kind: "service",
      settings: { instances: 1, concurrency: 4, capacityPerSecond, latencyMs: 4000 / capacityPerSecond },
    });
    const { design, report } = analyzeFile({
      nodes: [
        { id: "users", kind: "client" },
        { id: "gateway", kind: "api-gateway", settings: { rateLimitPerSecond: 100 } },
        service("a", 20),
        service("b", 30),
        service("c", 200),
      ],
      edges: [
        { source: "users", target: "gateway" },
        ...["a", "b", "c"].map((target) => ({ source: "gateway", target })),
      ],
      journeys: [{ id: "j", source: "users", ratePerSecond: 1000 }],
    });
    const rows = limitRows(design, report);
    expect(rows.map(({ id, today }) => `${id}: ${formatLimitLoad(report, today)}`.replace(/\s/g, " "))).toEqual([
      "a: 60 req/s",
      "b: 90 req/s",
      "gateway: 100 req/s",
      "c: over 1,000 req/s",
    ]);
    expect(describeRejections(design, report, rows.slice(0, 1))).toBe(
      "Utilization excludes the requests that gateway rejects. With them, a would be at 1,670%.",
    );
  });

  test("explain a caller that saturates by blocking on the bottleneck", () => {
    const { design, report } = analyzeFile({
      ...clientApiStore(400, 100, null),
      nodes: [
        { id: "users", kind: "client" },
        { id: "api", kind: "service", settings: { concurrency: 200, latencyMs: 1, holdsWorkerWhileWaiting: true } },
        { id: "db", kind: "service", settings: { concurrency: 1, latencyMs: 5, capacityPerSecond: 200 } },
      ],
    });
    expect(limitRows(design, report).map(({ id, waitsFor }) => [id, waitsFor])).toEqual([
      ["db", null],
      ["api", "db"],
    ]);
  });
});

test.each([
  [{}, /^0\.98% overall \| missed \| Chat, 50% fail$/],
  [{ timeoutMs: 1 }, /^2% overall \| missed \| Chat, [\d.]+% fail$/],
])("failed requests cover all traffic, and name the one journey that fails, with %j", (settings, expected) => {
  const file = {
    nodes: [
      ...["users", "staff"].map((id) => ({ id, kind: "client" })),
      { id: "api", kind: "service" },
      { id: "bot", kind: "service", settings: { instances: 1, concurrency: 1, capacityPerSecond: 1, latencyMs: 1000 } },
    ],
    edges: [
      { id: "a", source: "users", target: "api" },
      { id: "b", source: "staff", target: "bot", settings },
    ],
    journeys: [
      { id: "browse", source: "users", ratePerSecond: 100 },
      { id: "chat", name: "Chat", source: "staff", ratePerSecond: 2 },
    ],
  };
  expect(tileOf("availability", file)).toMatch(expected);
});

describe("significant digits", () => {
  const journeys = [{ ratePerSecond: 5400 }];

  test("max throughput has three if the capacity is set, and two if it has a range or is a default", () => {
    expect(tileOf("throughput", singleService(7872, journeys))).toBe("7,870 req/s | info | 1.45× this load");
    const ranges = { capacityPerSecond: [6000, 9000] };
    expect(tileOf("throughput", singleService(7872, journeys, { ranges }))).toBe("7,800 req/s | info | 1.4× this load");
    expect(analyzeFile(singleService(7872, journeys, { settings: {} })).report.limitDigits).toBe(2);
  });

  test.each([
    [700, 1.69, 1.6],
    [1150, 1.03, 1.03],
  ])("1,185 req/s over %d req/s is %d×, or %d× with two digits", (ratePerSecond, exact, rounded) => {
    const tile = (service: File): string => tileOf("throughput", singleService(1185, [{ ratePerSecond }], service));
    expect(tile({})).toContain(`| ${exact}× this load`);
    expect(tile({ ranges: { capacityPerSecond: [900, 1500] } })).toContain(`| ${rounded}× this load`);
  });

  test("cost has three if it's entered, two at list prices, and more if it's close to the budget", () => {
    expect(tileOf("cost", singleService(7872, journeys, { monthlyCost: 1230 }))).toMatch(/^\$1,230 /);
    const file = singleService(7872, journeys);
    const { digits, monthlyTotal } = analyzeFile(file).report.cost;
    expect(digits).toBe(2);
    const tile = tileOf("cost", { ...file, requirements: { monthlyBudget: (monthlyTotal ?? 0) * 0.9999 } });
    const [cost = 0, budget = 0] =
      tile
        .replaceAll(",", "")
        .match(/[\d.]+/g)
        ?.map(Number) ?? [];
    expect(cost).toBeGreaterThan(budget);
  });
});

test("the cost tile has no high end without sizes, and rates the budget during an overload", () => {
  const file = singleService(100, [{ ratePerSecond: 200 }], { monthlyCost: 16_000 });
  const { design, report } = analyzeFile({ ...file, requirements: { monthlyBudget: 24_000 } });
  const partial = { ...report, cost: { ...report.cost, isLowerBound: true } };
  const none = { maxPerSecond: null, p99Ms: null, availability: null, overloadChance: 0, journeys: [], inputs: [] };
  const likely = { ...none, maxThroughputPerSecond: null, answeredRatio: null, monthlyCost: [13_000, 28_000] } as const;
  expect(withLikelyRanges(headlineTiles(design, partial, null), design, partial, likely).cost).toMatchObject({
    likely: "likely at least $13,000",
    likelyInFull: "likely at least $13,000",
    detail: "$24,000 budget likely met",
  });
  expect(report.verdict.slos.map((slo) => formatResultRange(slo, likely))).toEqual(["at least $13,000"]);
});

test("the availability tile gives the chance of overload that puts its SLO at risk", () => {
  const { design, report } = solve(sketchFrom("users -> api x3\njourney Browse: from users, 100/s, 99% availability"));
  const ranges = { p99Ms: null, availability: null, answeredRatio: null, overloadChance: 0.4 };
  const journeys = report.journeys.map(({ id }) => ({ ...ranges, id, targets: [] }));
  const totals = { maxPerSecond: null, maxThroughputPerSecond: null, monthlyCost: null, inputs: [] };
  const tiles = withLikelyRanges(headlineTiles(design, report, null), design, report, {
    ...ranges,
    ...totals,
    journeys,
  });
  expect(tiles.availability.description).toContain("is at risk (40% chance of overload).");
});
