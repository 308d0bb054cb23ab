import type { ServingSettings } from "#src/core/component-api/kind.ts";
import { serviceTimeMs, sharedBatchMs } from "#src/core/component-api/serving-settings.ts";
import { parseWeights } from "#src/core/design/setting-builders.ts";
import { type HashedKeys, shardLoadFractions } from "#src/core/engine/caching/shard-load-fractions.ts";
import { consumerFractions } from "#src/core/engine/messaging/partition-load.ts";
import type { Dispatch, Scalability, Station } from "#src/core/engine/model/analysis-model.ts";
import type { ResolvedDesign, ResolvedNode } from "../resolve/resolved-design.ts";
import { hashRingFractions } from "../resolve/routing-fractions.ts";

/**
 * Builds a node's queue and server pool (station). A stream consumer uses at most one instance per partition, each with
 * a separate queue. Hashing keys across instances makes their traffic uneven.
 */
export function buildNodeStation(
  node: ResolvedNode,
  router: ResolvedNode | undefined,
  partitionShares: readonly number[] | null,
  keys: HashedKeys | null,
  isOnSharedCores: boolean,
  isCompetingConsumer: boolean,
): Station | null {
  if (node.serving === null) return null;
  if (node.isUnlimited) return unlimitedStation(node.index, node.serving);
  // A node on shared cores blocks its thread while it waits for a core.
  const serving = isOnSharedCores ? { ...node.serving, holdsWorkerWhileWaiting: true } : node.serving;
  const scaling = serving.autoscaling ?? null;
  const instances = Math.min(
    scaling?.maxInstances ?? serving.instances,
    partitionShares?.length ?? Number.POSITIVE_INFINITY,
  );
  const weights = scaling === null ? instanceWeights(serving, instances) : null;
  // Competing consumers share one queue, unless the user set instance weights, which a shared queue would ignore.
  const unrouted = isCompetingConsumer && weights === null ? "shared-queue" : "random";
  const dispatch: Dispatch =
    instances <= 1
      ? "shared-queue"
      : serving.dispatch === "default"
        ? (router?.kind.routing(router.rawSettings) ?? (keys === null ? unrouted : "hash"))
        : serving.dispatch;
  const shared = dispatch === "shared-queue";
  const scalability = scalabilityOf(serving);
  const isBatched = serving.batch !== undefined && serving.batch.size > 1;
  // Batches and shared cores have their own models, in which a CPU limit slows every request.
  const cpuQuota = isBatched || isOnSharedCores ? undefined : serving.cpuQuota;
  // Merge instances that share a queue into one server pool, unless they have contention or a CPU quota, which are
  // modeled per instance.
  const isSinglePool = shared && scalability === null && cpuQuota === undefined;
  const virtualNodes = Number(router?.settings.virtualNodes ?? 0);
  return {
    node: node.index,
    edge: null,
    servers: isSinglePool ? serving.concurrency * instances : serving.concurrency,
    queues: isSinglePool ? 1 : instances,
    dispatch,
    queueFractions:
      partitionShares !== null && dispatch === "random"
        ? unevenConsumerFractions(partitionShares, instances)
        : // Ignore a hash ring's uneven load under autoscaling, because it changes with the instance count.
          dispatch === "hash" && scaling === null
          ? hashFractions(instances, virtualNodes, keys, weights)
          : dispatch === "random" || dispatch === "round-robin"
            ? weights
            : null,
    queueLimit: serving.queueLimit,
    nominalServiceMs: serviceTimeMs(serving) + sharedBatchMs(serving),
    // Treat every queue as FIFO, unless the node time-slices its requests (processor sharing) and uses non-blocking
    // I/O.
    discipline:
      serving.holdsWorkerWhileWaiting || serving.discipline !== "processor-sharing" ? "first-come" : serving.discipline,
    patienceMs: serving.patienceMs,
    scalability,
    ...(scaling === null
      ? {}
      : {
          autoscaling: {
            minInstances: Math.min(scaling.minInstances, instances),
            maxInstances: instances,
            instanceServers: serving.concurrency,
            targetUtilization: scaling.targetUtilization,
            partitionFractions: dispatch === "random" ? partitionShares : null,
          },
        }),
    ...(serving.batch === undefined || serving.batch.size === 1 ? {} : { batch: serving.batch }),
    ...(cpuQuota !== undefined && { cpuQuota }),
    ...(node.kind.isContainer && { isMachine: true }),
  };
}

/** The solvers need a count. No real load keeps this many servers busy, so nothing queues. */
const unlimitedServers = 1e8;

function unlimitedStation(node: number, serving: ServingSettings): Station {
  return {
    node,
    edge: null,
    servers: unlimitedServers,
    queues: 1,
    dispatch: "shared-queue",
    queueFractions: null,
    queueLimit: null,
    nominalServiceMs: serviceTimeMs(serving),
    discipline: "first-come",
    patienceMs: null,
    scalability: null,
    isUnlimited: true,
  };
}

/**
 * Returns the coefficients for how an instance slows down as concurrency grows. Null if both are 0 or the node uses
 * blocking I/O, because blocked threads don't contend.
 */
function scalabilityOf({ contention, coherency, holdsWorkerWhileWaiting }: ServingSettings): Scalability | null {
  return holdsWorkerWhileWaiting || (contention === 0 && coherency === 0) ? null : { contention, coherency };
}

/** Returns one weight per instance, repeating the last configured weight as needed. Null if all weights are equal. */
function instanceWeights(serving: ServingSettings, instances: number): readonly number[] | null {
  const configured = parseWeights(serving.instanceWeights);
  const last = configured.at(-1);
  if (last === undefined) return null;
  const all = Array.from({ length: instances }, (_, index) => configured[index] ?? last);
  const [first = 0] = all;
  return all.every((weight) => weight === first) ? null : all;
}

function hashFractions(
  instances: number,
  virtualNodes: number,
  keys: HashedKeys | null,
  weights: readonly number[] | null,
): readonly number[] | null {
  const baseFractions = virtualNodes > 0 ? hashRingFractions(instances, virtualNodes, weights) : weights;
  return keys === null ? baseFractions : shardLoadFractions(instances, keys, baseFractions);
}

/** Returns, by node index, the first router or proxy in file order that calls the node directly. */
export function upstreamRouters(resolved: ResolvedDesign): ReadonlyMap<number, ResolvedNode> {
  const routers = new Map<number, ResolvedNode>();
  for (const { source, target } of resolved.edges) {
    const picksInstances = source.kind.role === "router" || source.kind.routing(source.rawSettings) !== null;
    if (picksInstances && !routers.has(target.index)) routers.set(target.index, source);
  }
  return routers;
}

/** Returns each consumer instance's fraction of the partition traffic, or null if all fractions are equal. */
function unevenConsumerFractions(partitionShares: readonly number[], instances: number): readonly number[] | null {
  const shares = consumerFractions(partitionShares, instances);
  const [first = 0] = shares;
  return shares.every((share) => Math.abs(share - first) <= 1e-12) ? null : shares;
}
