import { catalog } from "#library/catalog.ts";
import {
  type DesignRunReport,
  planDesignRun,
  reportDesignRun,
} from "#src/analysis/metrics/simulation/simulate-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { SimulationRun } from "#src/core/engine/simulation/results/simulation-run.ts";
import { client, type DesignText } from "../design-reports.ts";

/** A service with a mean service time of 100 ms behind a round-robin load balancer that retries. */
export interface RetriedService {
  /** Counts first attempts only. */
  readonly utilization: number;
  readonly timeoutMs: number;
  readonly retries: number;
  readonly instances?: number;
  readonly concurrency?: number;
  /** More settings for the service, the load balancer, and the connection between them. */
  readonly service?: object;
  readonly balancer?: object;
  readonly call?: object;
}

export function retriedService(options: RetriedService): DesignText {
  const { utilization, timeoutMs, retries, instances = 1, concurrency = 1 } = options;
  const serving = { instances, concurrency, capacityPerSecond: 10 * concurrency, latencyMs: 100, variability: 1 };
  return {
    nodes: [
      client,
      ["lb", "load-balancer", { policy: "round-robin", ...options.balancer }],
      ["api", "service", { ...serving, ...options.service }],
    ],
    edges: [
      ["client", "lb"],
      ["lb", "api", { timeoutMs, retries, ...options.call }],
    ],
    ratePerSecond: 10 * utilization * instances * concurrency,
  };
}

/** Simulates a design as the `simulate` command does. */
export function simulateRuns(
  design: Design,
  { seconds, runs, scenario = null }: { seconds: number; runs: number; scenario?: string | null },
): DesignRunReport {
  const planned = planDesignRun(design, catalog, {
    load: 1,
    seed: 1,
    seconds,
    warmUpSeconds: "found",
    scenario,
    tracedRequests: 0,
  });
  if (!planned.ok) throw new Error(JSON.stringify(planned.problem));
  const run = new SimulationRun(planned.value.plan, runs);
  while (!run.advance(1_000_000));
  return reportDesignRun(planned.value, run.result);
}
