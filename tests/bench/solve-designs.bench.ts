import { bench, describe } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { type PreparedAnalysis, prepareAnalysis, reportAt } from "#src/core/compile/analyze.ts";
import { compileDesign } from "#src/core/compile/compile-design.ts";
import { outagesOfDesign } from "#src/core/compile/results/availability/outages.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { erlangC } from "#src/core/engine/queueing/erlang-formulas.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { RiskSearch } from "#src/core/risks/risk-search.ts";

/**
 * Returns a design file of ten-node subsystems. Each has a read journey, a load balancer, a service with a cache-aside
 * cache, a second service with a data store, a queue with a worker, and a primary with a replica. Values are fixed so
 * that runs are comparable.
 */
function fileOf(count: number): string {
  const systems = Array.from({ length: Math.max(1, Math.round(count / 10)) }, (_, index) => index);
  const nodes = systems.flatMap((system) =>
    [
      ["client", "client"],
      ["balancer", "load-balancer"],
      ["api", "service", { instances: 2 }],
      ["cache", "cache", { hitRatio: 0.8 }],
      ["db", "relational-database"],
      ["replica", "read-replica"],
      ["orders", "service"],
      ["orders-db", "key-value-store"],
      ["queue", "queue"],
      ["worker", "worker", { instances: 20 }],
    ].map(([id, kind, settings]) => ({ id: `${id}-${system}`, kind, ...(settings !== undefined && { settings }) })),
  );
  const edges = systems.flatMap((system) =>
    [
      ["client", "balancer"],
      ["balancer", "api"],
      ["api", "cache"],
      ["api", "db"],
      ["db", "replica"],
      ["api", "orders"],
      ["orders", "orders-db"],
      ["api", "queue"],
      ["queue", "worker"],
    ].map(([source, target]) => ({
      id: `${source}-${target}-${system}`,
      source: `${source}-${system}`,
      target: `${target}-${system}`,
    })),
  );
  const journeys = systems.map((system) => ({
    id: `read-${system}`,
    source: `client-${system}`,
    ratePerSecond: 500 + (system % 7) * 100,
    latencyTargets: [{ percentile: 99, ms: 200 }],
  }));
  return JSON.stringify({ format: "plimsoll", version: 1, journeys, nodes, edges });
}

function parseDesign(file: string) {
  const read = readDesignFile(file, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

function prepareDesign(design: ReturnType<typeof parseDesign>) {
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  return analysis.value;
}

function findRisks(analysis: PreparedAnalysis, report: AnalysisReport): void {
  const search = new RiskSearch(analysis, catalog, report);
  while (!search.step());
}

const cases = [10, 100, 1000].map((count) => {
  const file = fileOf(count);
  const design = parseDesign(file);
  const analysis = prepareDesign(design);
  // Precomputes the results that the editor reuses across loads: the load limit and the solutions with caches down.
  const report = reportAt(analysis, 0.9);
  findRisks(analysis, report);
  return { count, file, design, analysis, report };
});

// Each group's summary shows every row's time relative to the fastest. Time should grow linearly with the node count.
describe("read a design file", () => {
  for (const { count, file } of cases) bench(`${count} nodes`, () => void parseDesign(file));
});

describe("compile a design", () => {
  for (const { count, design } of cases) bench(`${count} nodes`, () => void compileDesign(design, catalog));
});

describe("prepare a design: compile, saturation loads, availability", () => {
  for (const { count, design } of cases) bench(`${count} nodes`, () => void prepareDesign(design));
});

describe("report at a load", () => {
  for (const { count, analysis } of cases) bench(`${count} nodes`, () => void reportAt(analysis, 0.9));
  const stations = cases.at(-1)?.analysis.compiled.model.stations ?? [];
  bench("bare Erlang C for the stations of 1,000 nodes", () => {
    let sum = 0;
    for (const station of stations) sum += erlangC(station.servers, 0.6 * station.servers);
    if (!(sum > 0)) throw new Error("Expected a positive wait probability");
  });
});

describe("find the risks in a report", () => {
  for (const { count, analysis, report } of cases) bench(`${count} nodes`, () => findRisks(analysis, report));
});

describe("single points of failure", () => {
  for (const { count, analysis } of cases)
    bench(`${count} nodes`, () => void outagesOfDesign(analysis.compiled, []).details().singlePoints);
});
