import { withEdgeHealthCheck } from "#src/core/component-api/health-checks.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Arrivals } from "#src/core/design/document.ts";
import { equivalentCacheConfig } from "#src/core/engine/caching/equivalent-cache-config.ts";
import type {
  ArrivalPattern,
  CacheBehavior,
  DeliveryBehavior,
  EdgeBehavior,
  NodeBehavior,
  SimulationBehavior,
  TimedEffect,
} from "#src/core/engine/simulation/plan.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { isPartitionedCache, siblingCacheShards } from "../link/rehashed-keys.ts";
import { upstreamPolicyOf } from "../link/upstreams.ts";
import {
  outgoingEdges,
  type ResolvedDesign,
  type ResolvedEdge,
  type ResolvedNode,
} from "../resolve/resolved-design.ts";

/**
 * Builds the time-dependent settings that only the simulator uses, with the model's node, edge, and journey indices.
 * `timeline` shows which caches get flushed and must refill.
 */
export function simulationBehavior(
  { resolved, partitions }: CompiledDesign,
  timeline: readonly TimedEffect[],
  mayEmptyCaches: boolean,
): SimulationBehavior {
  const flushed = flushedNodes(timeline);
  const mayHaveFailures = mayEmptyCaches || timeline.some(({ type }) => type === "down" || type === "partition");
  const detectionMs = slowestHealthChecks(resolved, (kind, raw) => kind.detectionMs(raw));
  const returnMs = slowestHealthChecks(resolved, (kind, raw) => kind.returnMs(raw));
  return {
    nodes: resolved.nodes.map((node) =>
      nodeBehavior(node, {
        detectionMs: detectionMs.get(node.index) ?? 0,
        returnMs: returnMs.get(node.index) ?? 0,
        replicas: outgoingEdges(resolved, node).filter(({ mode }) => mode === "replication").length,
        partitioning: partitions.get(node.index)?.partitioning,
        isFlushed: mayEmptyCaches || flushed.has(node.index),
        shards: mayHaveFailures ? shardsOf(resolved, node) : undefined,
      }),
    ),
    edges: resolved.edges.map(edgeBehavior),
    journeys: [...resolved.design.journeys.values()].map(({ arrivals, operation }) => ({
      arrivals: arrivalsOf(arrivals),
      operation: operation ?? "read",
    })),
  };
}

interface NodeContext {
  readonly detectionMs: number;
  readonly returnMs: number;
  readonly replicas: number;
  readonly partitioning: NodeBehavior["partitioning"];
  readonly isFlushed: boolean;
  readonly shards: CacheBehavior["shards"];
}

function nodeBehavior(
  node: ResolvedNode,
  { detectionMs, returnMs, replicas, partitioning, isFlushed, shards }: NodeContext,
): NodeBehavior {
  const { kind, rawSettings, serving } = node;
  const scaling = serving?.autoscaling;
  return {
    instances: serving?.instances ?? 1,
    queueDiscipline: serving?.discipline === "last-come" ? "last-come" : "first-come",
    shedAfterMs: serving?.shedAfterMs ?? null,
    detectionMs,
    recoveryDetectionMs: returnMs,
    ...(partitioning !== undefined && { partitioning }),
    cache: cacheBehavior(node, isFlushed, shards),
    autoscaling:
      scaling === undefined ? null : { metricWindowMs: scaling.metricWindowMs, startUpMs: scaling.startUpMs },
    failover: kind.failover(rawSettings, replicas),
    ...(replicas > 0 && kind.failover(rawSettings) === null && { failsOverToReplica: true }),
    delivery: deliveryBehavior(node),
  };
}

function arrivalsOf(arrivals: Arrivals | undefined): ArrivalPattern {
  switch (arrivals?.pattern) {
    case "deterministic":
      return { type: "deterministic" };
    case "bursty": {
      const { burstFactor, burstShare, meanBurstMs } = arrivals;
      return { type: "bursty", burstFactor, burstShare, meanBurstMs };
    }
    case "daily":
      return { type: "daily", peakFactor: arrivals.peakFactor, periodMs: arrivals.periodMs };
    case "trace":
      return { type: "trace", timesMs: arrivals.timesMs, periodMs: arrivals.periodMs };
    default:
      return { type: "poisson" };
  }
}

/**
 * Returns, by node index, the longest time that an upstream router's health check takes to detect a failure or
 * recovery.
 */
function slowestHealthChecks(
  { edges }: ResolvedDesign,
  timeOf: (kind: ComponentKind, rawSettings: unknown) => number | null,
): ReadonlyMap<number, number> {
  const slowest = new Map<number, number>();
  // A proxy with an upstream policy runs its own health checks.
  for (const { source, target, edge } of edges.filter((call) => upstreamPolicyOf(call) === null)) {
    const ms = timeOf(source.kind, withEdgeHealthCheck(source.kind, source.rawSettings, edge));
    if (ms !== null) slowest.set(target.index, Math.max(ms, slowest.get(target.index) ?? 0));
  }
  return slowest;
}

/** Returns the nodes that lose their cached data, because they are flushed or completely down. */
function flushedNodes(timeline: readonly TimedEffect[]): ReadonlySet<number> {
  return new Set(
    timeline.flatMap((effect) => {
      const isFlushed = effect.type === "cold" || (effect.type === "down" && effect.instances === null);
      return isFlushed ? [effect.node] : [];
    }),
  );
}

/**
 * Chooses how to simulate a cache. With a key count, each key is tracked. With a fixed hit ratio, hits are random until
 * a flush. The cache then tracks a key set with the same long-run hit ratio, to model the refill.
 */
function cacheBehavior(
  { cache, expectations }: ResolvedNode,
  isFlushed: boolean,
  shards: CacheBehavior["shards"],
): CacheBehavior | null {
  if (cache === null) return null;
  const hasFixedHitRatio = cache.computed === null;
  const content = hasFixedHitRatio
    ? isFlushed || shards !== undefined
      ? equivalentCacheConfig(cache.content)
      : null
    : cache.content;
  if (content === null) return null;
  return {
    content,
    startsWarm: !hasFixedHitRatio,
    ...(hasFixedHitRatio && { usesHitRatioUntilFlush: true }),
    ...(shards !== undefined && { shards }),
    coalesces: content.coalescesMisses ?? false,
    refreshAfterFraction: content.ttlMs === null || content.refreshWindow === 0 ? null : 1 - content.refreshWindow,
    writes: expectations.writes ?? "invalidate",
  };
}

function shardsOf(resolved: ResolvedDesign, node: ResolvedNode): CacheBehavior["shards"] {
  if (node.cache === null) return undefined;
  const siblingShards = siblingCacheShards(resolved, node).map(({ edge, fraction }) => ({
    edge: edge.index,
    share: fraction,
  }));
  const areInstances = isPartitionedCache(node);
  return siblingShards.length > 0 || areInstances ? { siblings: siblingShards, areInstances } : undefined;
}

function deliveryBehavior({ kind, rawSettings }: ResolvedNode): DeliveryBehavior | null {
  if (kind.role !== "broker") return null;
  const log = kind.messageLog(rawSettings);
  return {
    retentionMs: log?.retentionMs ?? null,
    maxMessages: log?.maxMessages ?? null,
    ...(log?.whenFull !== undefined && { whenFull: log.whenFull }),
    rebalancePauseMs: log?.rebalancePauseMs ?? 0,
  };
}

function edgeBehavior({ source, target, mode, cancelOnTimeout, retryBudget }: ResolvedEdge): EdgeBehavior {
  return {
    source: source.index,
    target: target.index,
    isReplication: mode === "replication",
    cancelsOnTimeout: cancelOnTimeout,
    retryBudgetRatio: retryBudget,
  };
}
