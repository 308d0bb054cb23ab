import { catalog } from "#library/catalog.ts";
import { timedImpact } from "#src/analysis/transient/timed-impact.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { runToEnd } from "#src/core/util/collections.ts";
import type { DesignText } from "../design-reports.ts";

export function timed(design: Design, effects: readonly ScenarioEffect[]) {
  const result = runToEnd(timedImpact({ design, catalog }, effects, 1));
  if (!result.ok) throw new Error(result.problem.message);
  return result.value;
}

export const spike = (amount: number, seconds: number): ScenarioEffect => ({
  type: "traffic",
  amount,
  forMs: 1000 * seconds,
});

/** One instance with 10 servers. */
export const serves = (capacityPerSecond: number, settings: object = {}) => ({
  instances: 1,
  capacityPerSecond,
  latencyMs: 10_000 / capacityPerSecond,
  concurrency: 10,
  ...settings,
});

/** Every design gets 100 req/s. */
export const oneService = (settings: object = {}, call: object = {}): DesignText => ({
  nodes: [
    ["client", "client"],
    ["api", "service", serves(200, settings)],
  ],
  edges: [["client", "api", call]],
});

export const twoServices = (first: object, second: object, call: object = {}, entry: object = {}): DesignText => ({
  nodes: [
    ["client", "client"],
    ["api", "service", first],
    ["backend", "service", second],
  ],
  edges: [
    ["client", "api", entry],
    ["api", "backend", call],
  ],
});

export const pipeline = (worker: object, queue: object = {}, backend?: object, kind = "service"): DesignText => ({
  operation: "write",
  nodes: [
    ["client", "client"],
    ["queue", "queue", queue],
    ["worker", "worker", worker],
    ...(backend ? [["backend", kind, backend] as const] : []),
  ],
  edges: [["client", "queue"], ["queue", "worker"], ...(backend ? [["worker", "backend"] as const] : [])],
});
