import { bench, describe } from "vitest";
import { catalog } from "#library/catalog.ts";
import { fullReportAt } from "#src/core/analysis/full-report.ts";
import type { Design } from "#src/core/design/document.ts";
import { createAnalysisLoop } from "#src/editor/workers/analysis-loop.ts";
import { analysisOf, designOf } from "./support/designs.ts";
import { assertRatio, measuredOnce, medianCpuMs, once, printRows } from "./support/ratios.ts";

/** Builds five-component subsystems, each with a journey. `change` varies the database of the first subsystem. */
function design(count: number, change: number) {
  const systems = Array.from({ length: count / 5 }, (_, index) => index);
  const nodes = systems.flatMap((system) => [
    { id: `client-${system}`, kind: "client" },
    { id: `api-${system}`, kind: "service", settings: { instances: 2 } },
    { id: `orders-${system}`, kind: "service" },
    {
      id: `db-${system}`,
      kind: "relational-database",
      settings: { variability: system === 0 ? 1 + change / 1000 : 1 },
    },
    { id: `store-${system}`, kind: "key-value-store" },
  ]);
  const edges = systems.flatMap((system) =>
    [
      ["client", "api"],
      ["api", "orders"],
      ["orders", "db"],
      ["orders", "store"],
    ].map(([source, target]) => ({
      id: `${source}-${target}-${system}`,
      source: `${source}-${system}`,
      target: `${target}-${system}`,
    })),
  );
  // Distinct rates keep the subsystems from being identical.
  const journeys = systems.map((system) => ({
    id: `read-${system}`,
    source: `client-${system}`,
    ratePerSecond: 200 + system,
  }));
  return designOf(JSON.stringify({ format: "plimsoll", version: 1, journeys, nodes, edges }));
}

const RUNS = 9;

const analysisIn =
  (design: Design) =>
  (load: number): void => {
    fullReportAt(analysisOf(design), catalog, load);
  };

describe("incremental solve compared with a full solve", () => {
  for (const count of [50, 1000]) {
    bench(
      `${count} nodes`,
      measuredOnce(async () => {
        const load = (run: number) => 0.5 + run * 0.0137;
        const plain = design(count, 0);
        for (let run = 0; run < 5; run++) fullReportAt(analysisOf(plain), catalog, 0.4 + run / 1000);
        // Each design is parsed from its file, so it's a fresh copy, like every change that reaches the worker.
        const drawn = Array.from({ length: 2 * RUNS }, (_, run) => analysisIn(design(count, 1 + run)));
        const fullSolve = medianCpuMs(RUNS, (run) => drawn[run]?.(load(run)));
        fullReportAt(analysisOf(plain), catalog, 0.9);
        const afterChange = medianCpuMs(RUNS, (run) => drawn[RUNS + run]?.(0.9));
        const analysis = analysisOf(plain);
        const newLoad = medianCpuMs(RUNS, (run) => void fullReportAt(analysis, catalog, load(run) + 0.005));

        let posted = 0;
        const loop = createAnalysisLoop({
          catalog,
          post: () => {
            posted += 1;
          },
          yieldToEventLoop: () => Promise.resolve(),
          nowMs: () => 0,
        });
        await loop.receive({ type: "analyse", revision: 1, design: plain, load: 0.9, withCurve: false });
        const before = process.cpuUsage();
        for (let run = 0; run < RUNS; run++) await loop.receive({ type: "change-load", revision: 1, load: 0.9 });
        const { user, system } = process.cpuUsage(before);
        const previousLoad = (user + system) / 1000 / RUNS;
        if (posted !== RUNS + 1) throw new Error(`Received ${posted} responses`);

        printRows(`${count} nodes, CPU time`, [
          ["", "ms", "ratio to full solve"],
          ["full solve", fullSolve, 1],
          ["after one setting changes", afterChange, afterChange / fullSolve],
          ["at a new load", newLoad, newLoad / fullSolve],
          ["at a previous load", previousLoad, previousLoad / fullSolve],
        ]);
        assertRatio("after one setting changes", afterChange / fullSolve, 0.9);
        assertRatio("at a previous load", previousLoad / fullSolve, 0.1);
      }),
      once,
    );
  }
});
