import type { AnalysisModel, Station } from "#src/core/engine/model/analysis-model.ts";
import { firstInteger } from "#src/core/util/numbers.ts";
import type { StationState } from "../station-types.ts";

/** Maps each autoscaled station to the connection pools that scale with it. */
export function findAutoscaledPools({ stations }: AnalysisModel): ReadonlyMap<number, readonly number[]> {
  const pools = new Map<number, readonly number[]>();
  stations.forEach(({ scalesWith }, pool) => {
    if (scalesWith !== undefined) pools.set(scalesWith, [...(pools.get(scalesWith) ?? []), pool]);
  });
  return pools;
}

/** Pins an autoscaled station, or a connection pool that scales with one, to a fixed instance count. */
export function withInstances(station: Station, instances: number): Station {
  const { autoscaling } = station;
  if (autoscaling === undefined) return { ...station, queues: instances };
  return { ...station, autoscaling: { ...autoscaling, minInstances: instances, maxInstances: instances } };
}

export function instancesOf(station: Station | undefined, { servers }: StationState): number {
  return servers / (station?.autoscaling?.instanceServers ?? servers);
}

/** Returns the smallest instance count that satisfies a monotonic predicate, or the maximum if no count does. */
export function findMinInstances(station: Station | undefined, predicate: (instances: number) => boolean): number {
  const { minInstances = 1, maxInstances = 1 } = station?.autoscaling ?? {};
  return firstInteger(minInstances, maxInstances, predicate);
}
