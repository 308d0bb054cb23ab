import { minimumUtilizations } from "#src/core/compile/auto-size-counts.ts";
import { type CompiledDesign, compileDesign } from "#src/core/compile/compile-design.ts";
import { withoutPeaks } from "#src/core/compile/peak-rates.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { costsAt } from "#src/core/compile/results/cost/monthly-costs.ts";
import { growthReport } from "#src/core/compile/results/data/growth-report.ts";
import { resourceOf } from "#src/core/compile/results/edge-reports.ts";
import { busiestOverMean } from "#src/core/compile/results/instance-imbalance.ts";
import type { Design } from "#src/core/design/document.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { limitPerSecond } from "#src/core/engine/rate-limiting/rate-limiter.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import type { CostReport } from "#src/core/results/cost-report.ts";
import { once } from "#src/core/util/once.ts";
import { connectionUsage } from "../moves/connection-limits.ts";
import type { Resource } from "../scaling-plan.ts";

export interface Model {
  readonly compiled: CompiledDesign;
  readonly prepared: PreparedModel;
}

/** The utilization of a resource's busiest instance. A database's usage includes its replicas. */
export interface Usage {
  readonly node: string;
  readonly resource: Resource;
  readonly utilization: number;
}

/** Usages by `resourceKey`. */
export type Usages = ReadonlyMap<string, Usage>;

/** One design at one load. Each result is computed on first use. */
export interface Trial extends Model {
  readonly design: Design;
  readonly load: number;
  /** Utilization if no call had to queue. It needs no solution, and it's finite even if the design is overloaded. */
  minimumUsages(): Usages;
  usages(): Usages;
  solution(): Solution;
  cost(): CostReport;
}

/** `id` is an edge's for a pool or a link, and otherwise a node's. */
export function resourceKey(resource: Resource, id: string): string {
  return `${resource} ${id}`;
}

/** Returns null if the design has errors. */
export function modelOf(design: Design, catalog: Catalog): Model | null {
  const compiled = compileDesign(design, catalog);
  const prepared = compiled.ok ? prepareModel(compiled.value.model) : null;
  return compiled.ok && prepared?.ok === true ? { compiled: compiled.value, prepared: prepared.value } : null;
}

export function createTrial(design: Design, catalog: Catalog, load: number, model: Model): Trial {
  const { compiled, prepared } = model;
  const minimum = once(() => minimumUtilizations(prepared).map((utilization) => utilization * load));
  const solution = once(() => solveModel(prepared, load, { details: false }));
  const solvedUtilizations = (): readonly number[] =>
    prepared.model.stations.map((station, index) => {
      const { offeredUtilization = 0, servers = 0 } = solution().stations[index] ?? {};
      // Autoscaling reports the utilization of the running instances, but what limits growth is the maximum count.
      const running = servers / (station.servers * station.queues);
      const utilization = offeredUtilization * running * busiestOverMean(station);
      return Number.isNaN(utilization) ? Number.POSITIVE_INFINITY : utilization;
    });
  return {
    design,
    load,
    compiled,
    prepared,
    solution,
    minimumUsages: once(() => usagesOf(model, load, minimum())),
    usages: once(() => usagesOf(model, load, solvedUtilizations())),
    cost: once(() => {
      // Monthly totals use mean traffic.
      const meanDesign = withoutPeaks(design);
      const mean = meanDesign === design ? null : modelOf(meanDesign, catalog);
      if (mean === null) return costOf(compiled, solution());
      return costOf(mean.compiled, solveModel({ ...mean.prepared, usesMoments: true }, load, { details: false }));
    }),
  };
}

/** Passing a previous report skips the cost at twice the traffic, which a plan doesn't use. */
const withoutDoubledTotal = { doubledMonthlyTotal: 0 } as CostReport;

function costOf(compiled: CompiledDesign, solution: Solution): CostReport {
  return costsAt(compiled, solution, growthReport(compiled, solution, []), withoutDoubledTotal).report;
}

const resources = { servers: "capacity", "rate-limit": "rate-limit", link: "bandwidth", connections: "pool" } as const;

function usagesOf({ compiled, prepared }: Model, load: number, stationUtilizations: readonly number[]): Usages {
  const { nodeIds, edgeIds, stations, limiters } = prepared.model;
  const usages = new Map<string, Usage>();
  const add = (node: string, resource: Resource, utilization: number, id = node): void => {
    const key = resourceKey(resource, id);
    if (utilization >= (usages.get(key)?.utilization ?? 0)) usages.set(key, { node, resource, utilization });
  };
  for (const [index, { node, edge }] of stations.entries()) {
    const resource = resources[resourceOf(compiled, index)];
    add(ownerId(nodeIds[node] ?? ""), resource, stationUtilizations[index] ?? 0, edgeIds[edge ?? -1]);
  }
  for (const [index, limit] of compiled.rateLimits) {
    const [node, limiter] = [compiled.resolved.nodes[index], limit.type === "limiter" && limiters[limit.limiter]];
    if (node === undefined || limit.type !== "limiter" || !limiter) continue;
    const offered = (prepared.unthrottled.limiterArrivals[limit.limiter] ?? 0) * load;
    const isPerInstance = node.kind.rateLimit(node.rawSettings)?.growsWithInstances === true;
    add(node.node.id, isPerInstance ? "capacity" : "rate-limit", offered / limitPerSecond(limiter));
  }
  for (const { node, used, limit } of connectionUsage(compiled, { prepared, load }))
    add(node, "connections", used / limit);
  return usages;
}
