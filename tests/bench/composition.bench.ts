import { bench, describe } from "vitest";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import type { CallSite, Program } from "#src/core/engine/model/analysis-model.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import { solveStation } from "#src/core/engine/queueing/solve-station.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import { ModelBuilder, parallel, sequence, work } from "#tests/support/engine/build-model.ts";
import { assertRatio, measuredOnce, medianCpuMs, once, printRows } from "./support/ratios.ts";

const PERCENTILES = [0.5, 0.9, 0.95, 0.99, 0.999];

/** Builds 50 nodes in five three-level trees. Every call uses `settings`, with longer timeouts closer to the root. */
function design(settings: Partial<CallSite>, joins: boolean): PreparedModel {
  const builder = new ModelBuilder();
  for (let tree = 0; tree < 5; tree++) {
    const edge = (level: number): Partial<CallSite> => ({
      networkMs: 0.5,
      ...settings,
      ...(typeof settings.timeoutMs === "number" && { timeoutMs: level * settings.timeoutMs }),
    });
    const leaf = (name: string, serviceMs: number): Program =>
      builder.call(builder.server(`${name}-${tree}`, { serviceMs, servers: 4 }), edge(1));
    const both = (...calls: Program[]): Program => (joins ? parallel(null, ...calls) : sequence(...calls));
    const front = (name: string, serviceMs: number, after: Program): Program => {
      const station = builder.station(`${name}-${tree}`, { serviceMs, servers: 8 });
      return builder.call(builder.routine(`${name}-${tree}`, sequence(work(station, serviceMs), after)), edge(2));
    };
    const orders = front("orders", 12, both(leaf("orders-db", 6), leaf("payments", 9)));
    const search = front("search", 8, both(leaf("index-a", 4), leaf("index-b", 4)));
    const users = front("users", 5, leaf("users-db", 3));
    const station = builder.station(`api-${tree}`, { serviceMs: 6, servers: 8 });
    const api = builder.routine(`api-${tree}`, sequence(work(station, 6), users, orders, search));
    builder.journey(150 + tree * 20, builder.routine(`client-${tree}`, builder.call(api, edge(4))));
  }
  const prepared = prepareModel(builder.build());
  if (!prepared.ok) throw new Error("unbounded");
  return prepared.value;
}

function percentiles(distribution: LatencyDistribution | null): void {
  if (distribution !== null) quantiles(distribution, PERCENTILES);
}

/** Solves at a different load on each call, as if the user dragged the load slider. */
function solveAtNewLoads(prepared: PreparedModel): () => void {
  return () => {
    // Vary the load so that the solver can't reuse a cached result.
    solveCount += 1;
    const solution = solveModel(prepared, 0.85 + (solveCount % 40) / 400 + solveCount * 1e-9);
    for (const { waitDistribution, sojournDistribution } of solution.stations) {
      percentiles(waitDistribution);
      percentiles(sojournDistribution);
    }
    for (const { distribution, paths } of solution.journeys) {
      percentiles(distribution);
      for (const path of paths) percentiles(path.distribution);
    }
  };
}

function stations(): void {
  for (let iteration = 0; iteration < 200; iteration++) {
    percentiles(
      solveStation({
        // Vary the rate so that the solver can't reuse a cached result.
        arrivalRatePerSecond: 400 + iteration + (evaluations++ % 1000) / 1000,
        serviceTimeMs: 10,
        serviceVariability: 0.5,
        servers: 8,
        queues: 1,
        dispatch: "shared-queue",
        queueLimit: null,
      }).sojournDistribution,
    );
  }
}

let evaluations = 0;
let solveCount = 0;

describe("50 nodes with all percentiles, compared with the percentiles of 200 M/G/c stations", () => {
  bench(
    "takes no longer, with or without joins",
    measuredOnce(() => {
      stations();
      const stationsMs = medianCpuMs(15, stations);
      const rows: (string | number)[][] = [["", "ratio to 200 stations"]];
      for (const [name, joins] of [
        ["sequential calls", false],
        ["parallel calls", true],
      ] as const) {
        const prepared = design({}, joins);
        const solveNext = solveAtNewLoads(prepared);
        for (let iteration = 0; iteration < 5; iteration++) solveNext();
        const ratio = medianCpuMs(25, solveNext) / stationsMs;
        rows.push([name, ratio]);
        assertRatio(`50 nodes with ${name}, relative to 200 stations`, ratio, 1);
      }
      printRows("50 nodes with all percentiles", rows);
    }),
    once,
  );
});

// The summary shows each row's time relative to the fastest in its group.
describe("50 nodes with all percentiles, by call pattern", () => {
  bench("sequential calls", solveAtNewLoads(design({}, false)));
  bench("parallel calls", solveAtNewLoads(design({}, true)));
  bench("rare timeouts", solveAtNewLoads(design({ timeoutMs: 400, retries: 1 }, false)));
  bench(
    "frequent timeouts at every level, with a retry",
    solveAtNewLoads(design({ timeoutMs: 40, retries: 1 }, false)),
  );
  bench("frequent timeouts with parallel calls", solveAtNewLoads(design({ timeoutMs: 40, retries: 1 }, true)));
});
