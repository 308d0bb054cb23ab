import type { Station } from "#src/core/engine/model/analysis-model.ts";
import {
  recommendInstances,
  recommendSkewedInstances,
  survivorsOf,
  utilizationTarget,
} from "#src/core/engine/sizing/sizing-policy.ts";
import { hasAutoPartitions, hasCompetingConsumers, partitionSharesOf } from "./link/consumer-partitions.ts";
import { buildNodeStation, upstreamRouters } from "./link/node-station.ts";
import type { ResolvedDesign, ResolvedNode } from "./resolve/resolved-design.ts";
import { hashedKeysOf } from "./resolve/routing-fractions.ts";
import { busiestOverMean } from "./results/instance-imbalance.ts";

/** A node's instances at any count. Each `utilization` is that of the busiest of `instances`. */
export interface Fleet {
  readonly needsSpare: boolean;
  /** With 2 or more, the spare capacity covers a zone instead of an instance. */
  readonly zones: number;
  /** The number of drawn copies that share its spare instance, including itself. */
  readonly copies: number;
  /** True for a stream consumer. */
  readonly isBuffered: boolean;
  /** A partition has one consumer, so more instances would be idle. Infinity unless the user set the partitions. */
  readonly maxUseful: number;
  stationWith(instances: number): Station | null;
  /** The busiest instance's load divided by the mean. */
  skewAt(instances: number): number;
  /** Returns 0 if the node needs no spare or has one instance, which is a single point of failure at any load. */
  utilizationWithOneDown(utilization: number, instances: number): number;
  /** Returns the count that meets the sizing policy. */
  recommend(utilization: number, instances: number, target?: number): number;
}

/** Hashing to more instances than this is too slow to repeat for each count, so their skew is taken as constant. */
const maxRehashed = 200;

/** Returns a function that applies the sizing policy to a node without compiling the design for each count. */
export function fleetsOf(resolved: ResolvedDesign): (node: ResolvedNode) => Fleet {
  const routers = upstreamRouters(resolved);
  return (node) => {
    const { index, serving, kind, rawSettings, settings } = node;
    const [router, shares] = [routers.get(index), partitionSharesOf(resolved, node)];
    const [keys, isCompeting] = [hashedKeysOf(resolved, node, router), hasCompetingConsumers(resolved, node)];
    const needsSpare = serving?.autoscaling === undefined && kind.reliability(rawSettings).basis !== "service-level";
    const canAddPartitions = resolved.incoming[index]?.some(({ source }) => hasAutoPartitions(source.node));
    const maxUseful = shares === null || canAddPartitions ? Number.POSITIVE_INFINITY : shares.length;
    const stationWith = (instances: number): Station | null => {
      const resized = { ...node, serving: serving && { ...serving, instances } };
      return buildNodeStation(resized, router, partitionSharesOf(resolved, resized), keys, false, isCompeting);
    };
    const zones = resolved.placements?.get(index)?.zones.length ?? 1;
    const standbys = Number(settings["standbys"] ?? 0) * Number(settings["shards"] ?? 1);
    const isBuffered = shares !== null;
    const copies = zones > 1 || isBuffered ? 1 : (node.pool?.copies ?? 1);
    const skews = new Map<number, number>();
    const skewAt = (instances: number): number =>
      skews.getOrInsertComputed(instances, () => {
        const station = stationWith(instances);
        return station === null ? 1 : busiestOverMean(station);
      });
    return {
      needsSpare,
      zones,
      copies,
      isBuffered,
      maxUseful,
      stationWith,
      skewAt,
      utilizationWithOneDown(utilization, instances) {
        if (!needsSpare || instances < 2) return 0;
        const survivors = survivorsOf(instances, { zones, standbys, copies });
        if (survivors >= maxUseful) return utilization;
        const skew = isBuffered || instances > maxRehashed ? 1 : skewAt(Math.ceil(survivors)) / skewAt(instances);
        return (utilization * skew * instances) / survivors;
      },
      recommend(utilization, instances, target = utilizationTarget) {
        const busy = utilization * instances;
        const options = { target, needsSpare, zones, standbys, copies, isBuffered };
        const linear = recommendInstances(busy, options);
        if (shares === null && Math.max(linear, instances) > maxRehashed) return linear;
        const skewed = recommendSkewedInstances(busy / skewAt(instances), skewAt, options);
        return skewed === null ? linear : Math.min(skewed, Math.max(linear, maxUseful));
      },
    };
  };
}
