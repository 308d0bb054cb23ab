import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { whatIfCaption } from "#src/analysis/appearance/what-if-caption.ts";
import {
  recentCompletion,
  reportCompletion,
  summarizeCompletion,
} from "#src/analysis/metrics/simulation/completion-rate.ts";
import {
  type DesignRunOptions,
  planDesignRun,
  reportDesignRun,
} from "#src/analysis/metrics/simulation/simulate-design.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import { client, type DesignText, designOf, named, serves } from "./design-reports.ts";
import { expectNear } from "./simulation-helpers.ts";

/** The database serves 500 req/s. It gets 200 req/s with the cache and 1,000 req/s without it. */
const shop: DesignText = {
  nodes: [
    client,
    ["api", "service", serves(1, 100, { instances: 3 })],
    ["cache", "cache", { hitRatio: 0.8 }],
    ["db", "relational-database", serves(2)],
  ],
  edges: [
    ["client", "api"],
    ["api", "cache"],
    ["api", "db"],
  ],
  ratePerSecond: 1000,
  scenarios: [{ id: "spike", effects: [{ type: "traffic", amount: 2, atMs: 5000 }] }],
};
const cacheOutage: readonly ScenarioEffect[] = [{ type: "down", target: "cache" }];

// Each rate check counts at least 10,000 Poisson arrivals, so 4% is four standard errors.
const tolerance = 0.04;

function simulate(text: DesignText, options: Partial<DesignRunOptions> = {}) {
  const defaults = { load: 1, seed: 1, seconds: 20, warmUpSeconds: 0, scenario: null, tracedRequests: 0 };
  const planned = planDesignRun(designOf(text), catalog, { ...defaults, ...options });
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const run = new SimulationRun(planned.value.plan, 1);
  while (!run.advance(1_000_000));
  return reportDesignRun(planned.value, run.result);
}

function oneService(settings: object, ratePerSecond: number): DesignText {
  return { nodes: [client, ["api", "service", settings]], edges: [["client", "api"]], ratePerSecond };
}

describe("a simulation with a what-if", () => {
  it("applies the what-if to the run and the analytic comparison", () => {
    const { report, comparison } = simulate(shop, { whatIf: cacheOutage, load: 0.4, seconds: 50 });
    expectNear(named(report.nodes, "db").arrivalsPerSecond, 400, tolerance);
    const utilization = comparison.rows.find(({ part, figure }) => part.id === "db" && figure === "utilization");
    expectNear(utilization?.theory, 0.8);
  });

  it("ignores the times of what-if effects, as the analysis does", () => {
    const { report } = simulate(shop, { whatIf: [{ type: "traffic", amount: 2, atMs: 10_000, forMs: 1000 }] });
    expectNear(report.journeys[0]?.offeredPerSecond, 2000, tolerance);
  });

  it("adds the what-if to the scenario", () => {
    const { report } = simulate(shop, { scenario: "spike", whatIf: [{ type: "traffic", amount: 0.5 }] });
    expectNear(report.journeys[0]?.offeredPerSecond, (5 * 500 + 15 * 1000) / 20, tolerance);
  });

  it("applies an effect once if the scenario and the what-if both have it", () => {
    const { report } = simulate(shop, { scenario: "spike", whatIf: [{ type: "traffic", amount: 2 }] });
    expectNear(report.journeys[0]?.offeredPerSecond, 2000, tolerance);
  });
});

describe("completed vs. offered requests", () => {
  it("marks an overload without errors as falling behind", () => {
    const { report } = simulate(shop, { whatIf: cacheOutage });
    expect(report.journeys[0]?.errorRate).toBe(0);
    for (const { total } of [reportCompletion(report), recentCompletion(report.series)]) {
      expect(total).toMatchObject({ status: "falling-behind", failedPerSecond: 0 });
    }
    expectNear(reportCompletion(report).total.fraction, 500 / 1000, tolerance);
    expect(summarizeCompletion(designOf(shop), report)).toMatch(/^Falling behind: .* backlog growth /);
  });

  it("marks errors as failing", () => {
    const { report } = simulate(shop, { whatIf: [{ type: "errors", target: "api", amount: 0.25 }] });
    const { total } = reportCompletion(report);
    expect(total.status).toBe("failing");
    expectNear(total.fraction, 0.75, tolerance);
  });

  it("marks the design as failing even if only a low-volume journey fails", () => {
    const text: DesignText = {
      nodes: [...shop.nodes, ["admin", "client"], ["reports", "service"]],
      edges: [...shop.edges, ["admin", "reports"]],
      journeys: [
        { id: "browse", source: "client", ratePerSecond: 1000 },
        { id: "audit", source: "admin", ratePerSecond: 2 },
      ],
    };
    const { report } = simulate(text, { whatIf: [{ type: "down", target: "reports" }] });
    expect(reportCompletion(report).journeys.map(({ status }) => status)).toEqual(["ok", "failing"]);
    expect(summarizeCompletion(designOf(text), report)).toMatch(/^Failing: 99\..*Affected journeys: audit \(0/);
  });

  it.each([
    ["fast requests", shop],
    ["2 req/s", oneService(serves(300), 2)],
    ["90% utilization", oneService(serves(10), 90)],
    ["a latency of 3 s", oneService(serves(3000, 2000, { variability: 0 }), 500)],
  ])("never flags a healthy design with %s", (_name, text) => {
    const { report } = simulate(text, { seconds: 60 });
    expect(reportCompletion(report).total.status).toBe("ok");
    // Checks the live status at every second after the first completed request.
    const first = report.series.findIndex(({ journeys }) => (journeys[0]?.completedPerSecond ?? 0) > 0);
    const live = report.series.map((_, index) => recentCompletion(report.series.slice(0, index + 1)).total.status);
    expect(new Set(live.slice(first))).toEqual(new Set(["ok"]));
  });

  it("reports exactly 100% if only the last requests are still in flight", () => {
    expect(reportCompletion(simulate(shop).report).total.fraction).toBe(1);
  });
});

it("changes the captions of the components that a what-if affects", () => {
  const design = designOf(shop);
  expect(whatIfCaption(design, catalog, cacheOutage, "cache")).toBe("unavailable");
  expect(whatIfCaption(design, catalog, cacheOutage, "api")).toBeNull();
  expect(whatIfCaption(design, catalog, [{ type: "cold", target: "cache" }], "cache")).toMatch(/ 0%/u);
  expect(whatIfCaption(design, catalog, [{ type: "down", target: "api", amount: 1 }], "api")).toMatch(/\b2\b/);
});

describe("the time series", () => {
  const meanOf = (values: readonly (number | null)[]) =>
    values.reduce<number>((sum, value) => sum + (value ?? 0), 0) / values.length;
  const nodeSeries = (points: readonly SeriesPoint[], id: string) => points.map(({ nodes }) => named(nodes, id));

  it("reports offered utilization above 100% for an overloaded component", () => {
    const db = nodeSeries(simulate(shop, { whatIf: cacheOutage, load: 0.75 }).report.series, "db").slice(1, 4);
    expectNear(meanOf(db.map(({ utilization }) => utilization)), 1, 0.001);
    expectNear(meanOf(db.map(({ offeredUtilization }) => offeredUtilization)), 1.5, 0.15);
  });

  it.each([60, 150])("measures %i req/s at a provider against its quota of 100", (ratePerSecond) => {
    const text: DesignText = {
      nodes: [client, ["pay", "payment-provider", { rateLimitPerSecond: 100, burst: 100 }]],
      edges: [["client", "pay"]],
      ratePerSecond,
    };
    const points = nodeSeries(simulate(text, { seconds: 200 }).report.series, "pay");
    expectNear(meanOf(points.map(({ offeredUtilization }) => offeredUtilization)), ratePerSecond / 100, tolerance);
  });

  it("counts requests and calls across the end of the warm-up", () => {
    const { series } = simulate(shop, { warmUpSeconds: 2.5 }).report;
    // Three standard errors of 1,000 Poisson arrivals are 10%.
    expectNear(nodeSeries(series, "api")[2]?.arrivalsPerSecond, 1000, 0.1);
    expectNear(series[2]?.edges[0]?.callsPerSecond, 1000, 0.1);
  });

  it("reports downstream errors at the callers, and failed instances", () => {
    const whatIf = [
      { type: "errors", target: "db", amount: 0.5 },
      { type: "down", target: "api", amount: 1 },
    ] as const;
    const api = nodeSeries(simulate(shop, { whatIf }).report.series, "api");
    expectNear(meanOf(api.map(({ errorRate }) => errorRate)), 0.1, 0.1);
    expect(api[5]).toMatchObject({ instancesUp: 2, instancesDown: 1 });
  });
});
