import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { type PreparedAnalysis, prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { ReportBudget } from "#src/analysis/compile/results/report-budget.ts";
import { planDesignRun } from "#src/analysis/metrics/simulation/simulate-design.ts";
import { formatLeadWithCaveats } from "#src/analysis/metrics/text/answer-caveats.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { whatIf } from "#src/analysis/what-if/what-if.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { gridLayout } from "#src/core/design/layout/grid-layout.ts";
import { limits } from "#src/core/design/limits.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { TooManyVisits } from "#src/core/engine/simulation/results/visit-limit.ts";
import type { SolverReport } from "#src/core/results/solver-report.ts";
import { spend } from "#src/core/util/work-budget.ts";
import { chain, gateway, ladder, loop, mesh, nesting } from "../support/extreme-designs.ts";
import { cliPath } from "../support/run-cli.ts";
import { bySize, sampleOf } from "../support/sample-size.ts";

/**
 * Every service is one server with exponential service times, so fixed-rate designs have exact solutions (Jackson
 * networks).
 */
const CAPACITY = 1000;
const service = { capacityPerSecond: CAPACITY, concurrency: 1, latencyMs: 1, variability: 1 };
const NETWORK_MS = 0.5;

function designOf(text: string): Design {
  const read = readDesignFile(text, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

function prepare(text: string): PreparedAnalysis {
  const analysis = prepareAnalysis(designOf(text), catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  return analysis.value;
}

function analyze(text: string): SolverReport {
  return fullReportAt(prepare(text), catalog, 1);
}

function expectRatio(actual: number | null | undefined, expected: number, digits = 6): void {
  expect((actual ?? Number.NaN) / expected).toBeCloseTo(1, digits);
}

/** Checks each service's arrivals and the mean latency against the visits per request. */
function expectJackson(report: SolverReport, rate: number, visits: readonly number[]): void {
  for (const [index, count] of visits.entries()) expectRatio(report.nodes[index + 1]?.arrivalsPerSecond, rate * count);
  const meanMs = visits.reduce((sum, count) => sum + count * (NETWORK_MS + 1000 / (CAPACITY - rate * count)), 0);
  expectRatio(report.journeys[0]?.latencyMs.mean, meanMs);
}

function meshVisits(count: number): readonly number[] {
  const fromOthers = 0.05 / (1 - 0.05 * (count - 1));
  return Array.from({ length: count }, (_, index) => (Number(index === 0) + fromOthers) / 1.05);
}

describe("loads and means of extreme designs", () => {
  test("match a Jackson network for 12 services that all call each other", () => {
    const report = reportAt(prepare(mesh(12, { service })), 1, { pathsOf: [] });
    expectJackson(report, 10, meshVisits(12));
    expect(report.omitted).toBeUndefined();
  });

  test("follow the Fibonacci numbers if 60 services each call the next two", () => {
    const visits = [1, 1];
    while (visits.length < 60) visits.push((visits.at(-1) ?? 0) + (visits.at(-2) ?? 0));
    const report = analyze(ladder(60, 2, { service, journey: { ratePerSecond: 1e-10 } }));
    expectJackson(report, 1e-10, visits);
    expect(report.journeys[0]?.paths[0]?.nodes.length).toBeLessThanOrEqual(1024);
  });

  test("double at each of 12 services that call all later ones", () => {
    const visits = Array.from({ length: 12 }, (_, index) => 2 ** Math.max(0, index - 1));
    expectJackson(analyze(ladder(12, 12, { service, journey: { ratePerSecond: 0.5 } })), 0.5, visits);
  });

  test("match a geometric number of rounds in a loop with gain 0.999999", () => {
    const report = analyze(loop(0.999999, { service, journey: { ratePerSecond: 5e-4 } }));
    expectJackson(report, 5e-4, [1e6, 1e6, 1e6]);
    // Latency sums a random (geometric) number of loop iterations, 1 million on average, so it's exponentially
    // distributed (Rényi's theorem).
    const { mean = 0, p99 } = report.journeys[0]?.latencyMs ?? {};
    expectRatio(p99, Math.log(100) * (mean ?? 0), 3);
  });

  test("report the offered load of an overloaded loop", () => {
    const report = analyze(loop(0.999999, { service }));
    expectRatio(report.nodes[1]?.unclippedUtilization, 1e7 / CAPACITY);
    expect(report.verdict.overloaded).toBe(true);
  });

  test("follow Little's law for 1,000,000 users", () => {
    const [journey] = analyze(chain(3, { journey: { users: 1e6, thinkTimeMs: 0 } })).journeys;
    // A service completes 2,000 req/s by default.
    expectRatio(journey?.completedPerSecond, 2000, 4);
    expectRatio(journey?.latencyMs.mean, (1e6 / 2000) * 1000, 4);
  });

  test("add up along a long chain of services", () => {
    const count = bySize({ small: 1000, full: 4999 });
    const report = analyze(chain(count, { service }));
    expectJackson(report, 10, new Array<number>(count).fill(1));
    expect(report.omitted).toBeUndefined();
  });

  test("split evenly over routes whose cut sets are equally probable", () => {
    const routes = bySize({ small: 40, full: 130 });
    const report = analyze(gateway(routes));
    expectRatio(report.nodes.at(-1)?.arrivalsPerSecond, 1000 / routes);
    expect(report.omitted).toBeUndefined();
  });
});

describe("past the work budget", () => {
  const journey = { ratePerSecond: 10, latencyTargets: [{ percentile: 99, ms: 1e6 }] };

  test("keeps loads and means, and doesn't pass the latency SLO", () => {
    // The timeouts never fire, but they make the solver compute a latency tail for each call in every iteration.
    const analysis = prepare(mesh(16, { service, journey, edge: { timeoutMs: 60_000 } }));
    const report = fullReportAt(analysis, catalog, 1);
    expectJackson(report, 10, meshVisits(16));
    expect(report.omitted).toEqual(expect.arrayContaining([{ what: "percentiles" }, { what: "load-limit" }]));
    expect(report.journeys[0]?.latencyMs.p99).toBeNull();
    expect(report.verdict).toMatchObject({ passed: false, slos: [{ met: false, isNotEvaluated: true }] });
    expect(report.risks.map(({ rule }) => rule)).not.toContain("target.latency-missed");
    expect(report.warnings[0]).toContain("skipped latency percentiles; paths; the exact max throughput");
    expect(formatLeadWithCaveats(analysis.compiled.resolved.design, report)).toMatch(
      /^SLO not evaluated\. .*skipped .*the exact max throughput/,
    );
    expect(whatIf(analysis, catalog, { load: 1, report }).overBudget).toBeGreaterThan(0);
  });

  test("computes a cheap result after an expensive one has drained the budget", () => {
    const budget = new ReportBudget(prepare(chain(2)).prepared, "distributions");
    const withCost = (steps: number) => (): object => {
      spend(steps);
      return { steps };
    };
    expect(budget.forJourney("paths", 0, withCost(1e9))).toBeUndefined();
    expect(budget.forJourney("paths", 0, withCost(1000))).toEqual({ steps: 1000 });
    expect(budget.omitted).toEqual([{ what: "paths", journey: "main" }]);
  });
});

test("lays out 4,998 nested boundaries", () => {
  expect(gridLayout(designOf(nesting(4998)), { isContainer: () => false }).sizes.size).toBe(4998);
});

test("stops a simulation whose calls in progress would exhaust the memory", () => {
  const options = { load: 1, seed: 1, seconds: 300, warmUpSeconds: 0, scenario: null };
  const planned = planDesignRun(designOf(chain(1, { journey: { ratePerSecond: 1e6 } })), catalog, options);
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const run = new SimulationRun(planned.value.plan, 1);
  expect(() => {
    while (!run.advance(100_000));
  }).toThrow(TooManyVisits);
});

// The small size scales down both the design and V8's default stack of 984 KB.
const scale = bySize({ small: 0.1, full: 1 });
const stackFlag = `--stack-size=${Math.round(984 * scale)}`;

describe.each([
  ["a chain", chain(scale * limits.nodes - 1)],
  ["nested boundaries", nesting(scale * limits.nodes - 2)],
])("%s at the component limit", (_, input) => {
  const formats = ["svg", "html", "line.txt", "mmd", "drawio", "excalidraw", "dsl", "compose.yaml"];
  const lines = [
    "analyze - --json",
    "simulate - --seconds 1 --replications 2",
    ...formats.map((format) => `convert - - --to ${format}`),
  ];
  test.each(sampleOf(lines, 5))("%s doesn't overflow the stack", (line) => {
    const { status, stderr } = spawnSync(process.execPath, [stackFlag, cliPath, ...line.split(" ")], {
      input,
      encoding: "utf8",
      stdio: ["pipe", "ignore", "pipe"],
    });
    // The simulator and the Mermaid export have their own size limits.
    expect(/simulate|mmd/.test(line) ? [0, 2] : [0], stderr).toContain(status);
  });
});
