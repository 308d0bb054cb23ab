import { minimumUtilizations } from "#src/core/compile/auto-size-counts.ts";
import { maxRateOf } from "#src/core/compile/link/rate-limits.ts";
import { resourceOf } from "#src/core/compile/results/edge-reports.ts";
import { busiestOverMean } from "#src/core/compile/results/instance-imbalance.ts";
import type { UnitControl, VendorQuota } from "#src/core/component-api/managed-service.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { serverCountOf } from "#src/core/engine/model/model-queries.ts";
import { limitPerSecond } from "#src/core/engine/rate-limiting/rate-limiter.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { once } from "#src/core/util/once.ts";
import type { Variant } from "#src/core/what-if/variant.ts";
import { connectionUsage } from "./connection-limits.ts";

export type Model = Pick<Variant, "compiled" | "prepared">;

/** `connections` is a database's connection limit. `pool` and `bandwidth` belong to one of the node's outgoing edges. */
export type Resource = "capacity" | "rate-limit" | "connections" | "pool" | "bandwidth";

/** The utilization of a resource's busiest instance. A database's usage includes its replicas. */
export interface Usage {
  /** The edge's ID for a pool or a link, `unitsId` for a managed service, and otherwise the node's. */
  readonly id: string;
  readonly node: string;
  readonly resource: Resource;
  readonly utilization: number;
}

/** Usages by `resourceKey`. */
export type Usages = ReadonlyMap<string, Usage>;

/** A variant and the utilization of its resources, computed on first use. */
export interface Trial extends Variant {
  /** Utilization if no call had to queue. It needs no solution, and it's finite even if the design is overloaded. */
  minimumUsages(): Usages;
  usages(): Usages;
}

export function resourceKey(resource: Resource, id: string): string {
  return `${resource} ${id}`;
}

/** Units that stand for a node's servers share their resource key. */
export function unitsId(node: string, quotas: readonly VendorQuota[], { setting }: UnitControl): string {
  return quotas.some(({ unitsOf, control }) => !unitsOf && control.setting === setting) ? node : `${node} ${setting}`;
}

const peakMinimumsOf = memoize(minimumUtilizations);

export function createTrial(variant: Variant): Trial {
  const { prepared, load } = variant;
  const minimum = once(() => peakMinimumsOf(prepared).map((utilization) => utilization * load));
  const solvedUtilizations = (): readonly number[] => {
    const isOverloaded = minimum().some(saturates);
    return prepared.model.stations.map((station, index) => {
      const { offeredUtilization = 0, servers = 0 } = variant.solution().stations[index] ?? {};
      // Autoscaling reports the utilization of the running instances, but what limits growth is the maximum count.
      const running = servers / serverCountOf(station);
      const utilization = offeredUtilization * running * busiestOverMean(station);
      // An overload starves the resources behind it and blocks those before it, which hides the demand on both.
      const demand = minimum()[index] ?? 0;
      if (isOverloaded) return utilization < 1 ? Math.max(utilization, demand) : demand;
      return Number.isNaN(utilization) ? Number.POSITIVE_INFINITY : utilization;
    });
  };
  return {
    ...variant,
    minimumUsages: once(() => usagesOf(variant, load, minimum())),
    usages: once(() => usagesOf(variant, load, solvedUtilizations())),
  };
}

const resources = { servers: "capacity", "rate-limit": "rate-limit", link: "bandwidth", connections: "pool" } as const;

function usagesOf({ compiled, prepared }: Model, load: number, stationUtilizations: readonly number[]): Usages {
  const { nodeIds, edgeIds, stations, limiters } = prepared.model;
  const usages = new Map<string, Usage>();
  const add = (node: string, resource: Resource, utilization: number, id = node): void => {
    const key = resourceKey(resource, id);
    if (utilization >= (usages.get(key)?.utilization ?? 0)) usages.set(key, { id, node, resource, utilization });
  };
  for (const [index, { node, edge }] of stations.entries()) {
    const resource = resources[resourceOf(compiled, index)];
    add(ownerId(nodeIds[node] ?? ""), resource, stationUtilizations[index] ?? 0, edgeIds[edge ?? -1]);
  }
  for (const [index, limit] of compiled.rateLimits) {
    const [node, limiter] = [compiled.resolved.nodes[index], limit.type === "limiter" && limiters[limit.limiter]];
    if (node === undefined || node.quotas !== undefined || limit.type !== "limiter" || !limiter) continue;
    const offered = (prepared.unthrottled.limiterArrivals[limit.limiter] ?? 0) * load;
    const isPerInstance = node.kind.rateLimit(node.rawSettings)?.growsWithInstances === true;
    add(node.node.id, isPerInstance ? "capacity" : "rate-limit", offered / limitPerSecond(limiter));
  }
  for (const { node, index, kind, rawSettings, quotas } of compiled.resolved.nodes) {
    const perSecond = (prepared.unthrottled.arrivals[compiled.stationOfNode[index] ?? -1] ?? 0) * load;
    for (const quota of quotas ?? [])
      add(node.id, "capacity", perSecond / maxRateOf(quota), unitsId(node.id, quotas ?? [], quota.control));
    // A function that has the most executions per shard needs more shards.
    const quota = quotas?.find(({ control }) => control === kind.managedService(rawSettings)?.perShard);
    if (quota?.control.hardLimit === undefined) continue;
    const maxRate = (maxRateOf(quota) * quota.control.hardLimit.value) / quota.control.value;
    for (const { source } of compiled.resolved.incoming[index] ?? [])
      add(source.node.id, "capacity", perSecond / maxRate, `${source.node.id} partitions`);
  }
  for (const { node, used, limit } of connectionUsage(compiled, { prepared, load }))
    add(node, "connections", used / limit);
  return usages;
}
