import { autoscalingMetrics } from "#src/analysis/metrics/definitions/autoscaling-metrics.ts";
import { backlogMetrics } from "#src/analysis/metrics/definitions/backlog-metrics.ts";
import { cacheMetrics } from "#src/analysis/metrics/definitions/cache-metrics.ts";
import { circuitBreakerMetrics } from "#src/analysis/metrics/definitions/circuit-breaker-metrics.ts";
import { closedJourneyMetrics } from "#src/analysis/metrics/definitions/closed-journey-metrics.ts";
import { comparedJourneyMetrics, comparedNodeMetrics } from "#src/analysis/metrics/definitions/compared-metrics.ts";
import { costMetrics, edgeCostMetric, journeyCostMetrics } from "#src/analysis/metrics/definitions/cost-metrics.ts";
import { dataStoreMetrics } from "#src/analysis/metrics/definitions/data-store-metrics.ts";
import { designMetrics, saturationLoadMetric } from "#src/analysis/metrics/definitions/design-metrics.ts";
import { edgeMetrics } from "#src/analysis/metrics/definitions/edge-metrics.ts";
import { edgeResourceMetrics, edgeResourceUsage } from "#src/analysis/metrics/definitions/edge-resource-metrics.ts";
import type { MetricReference } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { growthLimitMetrics, growthMetrics, volumeMetrics } from "#src/analysis/metrics/definitions/growth-metrics.ts";
import { imbalanceMetrics } from "#src/analysis/metrics/definitions/imbalance-metrics.ts";
import { journeyMetrics } from "#src/analysis/metrics/definitions/journey-metrics.ts";
import type { DisplayMetric } from "#src/analysis/metrics/definitions/metric-definition.ts";
import { nodeMetrics, workloadMetrics } from "#src/analysis/metrics/definitions/node-metrics.ts";
import { cutSetMetrics, designOutageMetrics, outageMetrics } from "#src/analysis/metrics/definitions/outage-metrics.ts";
import { hopMetrics, latencyTargetMetric } from "#src/analysis/metrics/definitions/path-metrics.ts";
import { peakBacklogMetrics } from "#src/analysis/metrics/definitions/peak-backlog-metrics.ts";
import { priorityMetrics, quotaMetrics } from "#src/analysis/metrics/definitions/priority-and-quota-metrics.ts";
import { rateLimitMetrics } from "#src/analysis/metrics/definitions/rate-limit-metrics.ts";
import { recoveryMetrics } from "#src/analysis/metrics/definitions/recovery-metrics.ts";
import { replicaMetrics, staleReadMetric } from "#src/analysis/metrics/definitions/replication-metrics.ts";
import { retryMetrics } from "#src/analysis/metrics/definitions/retry-metrics.ts";
import { shardMetrics } from "#src/analysis/metrics/definitions/shard-metrics.ts";
import { shardingMetrics } from "#src/analysis/metrics/definitions/sharding-metrics.ts";
import { stalenessMetrics } from "#src/analysis/metrics/definitions/staleness-metrics.ts";
import type { SolverReport } from "#src/core/results/solver-report.ts";

/** A metric's definition, the report row that has its value, and the reference used to look up its explanation. */
export interface BoundMetric {
  readonly reference: MetricReference;
  readonly metric: DisplayMetric<never>;
  readonly row: never;
}

type MetricDefinitions = Readonly<Record<string, DisplayMetric<never>>>;

/**
 * Pairs each of the metric definitions with one report row. `rest` contains the reference fields that identify the row.
 */
const bindMetrics = (
  of: MetricReference["of"],
  definitions: MetricDefinitions,
  row: object | null,
  rest: object,
): BoundMetric[] =>
  row === null
    ? []
    : Object.entries(definitions).map(([name, figure]) => ({
        reference: { of, ...rest, figure: name } as unknown as MetricReference,
        metric: figure,
        row: row as never,
      }));

const { size: _ofConnections, ...linkMetrics } = edgeResourceMetrics;
const { transmissionMs: _ofLinks, ...connectionMetrics } = edgeResourceMetrics;

/**
 * Lists every metric in a report. New metrics are included automatically, but a new table of definitions must be added
 * here.
 */
export function listReportMetrics(report: SolverReport): readonly BoundMetric[] {
  const { breakingLoads, journeys, nodes, edges, outages, cost, data } = report;
  return [
    ...bindMetrics("design", designMetrics, report, {}),
    ...breakingLoads.flatMap((first) =>
      bindMetrics("breaking-load", { load: saturationLoadMetric }, first, { id: first.node }),
    ),
    ...[{ ...report, id: null }, ...nodes].flatMap((subject) =>
      bindMetrics("retries", retryMetrics, subject, { id: subject.id }),
    ),
    ...bindMetrics("outages", designOutageMetrics, outages, { id: null }),
    ...[{ ...outages, id: null }, ...journeys].flatMap((system) => [
      ...(system.id === null ? [] : bindMetrics("outages", outageMetrics, system, { id: system.id })),
      ...system.cutSets.flatMap((set, cutSet) => bindMetrics("cut-set", cutSetMetrics, set, { id: system.id, cutSet })),
    ]),
    ...journeys.flatMap(bindJourneyMetrics),
    ...nodes.flatMap(bindNodeMetrics),
    ...nodes.flatMap(({ id, priorities = [], quotas = [] }) => [
      ...priorities.flatMap((row) => bindMetrics("priority", priorityMetrics, row, { id, priority: row.priority })),
      ...quotas.flatMap((row) => bindMetrics("quota", quotaMetrics, row, { id, journey: row.journey })),
    ]),
    ...edges.flatMap(bindEdgeMetrics),
    ...bindMetrics("cost", costMetrics, cost, {}),
    ...bindDataMetrics(data),
  ];
}

function bindJourneyMetrics(journey: SolverReport["journeys"][number]): readonly BoundMetric[] {
  const { id, breakdown, targets, closed } = journey;
  return [
    ...bindMetrics("journey", journeyMetrics, journey, { id }),
    ...bindMetrics("compared-journey", comparedJourneyMetrics, journey, { id }),
    ...bindMetrics("journey-cost", journeyCostMetrics, journey, { id }),
    ...bindMetrics("closed", closedJourneyMetrics, closed, { id }),
    ...breakdown.flatMap((hop) => bindMetrics("hop", hopMetrics, hop, { journey: id, node: hop.node })),
    ...targets.flatMap((row, target) => bindMetrics("target", { actualMs: latencyTargetMetric }, row, { id, target })),
  ];
}

function bindNodeMetrics(node: SolverReport["nodes"][number]): readonly BoundMetric[] {
  const { id, imbalance, rateLimit, cache, backlog } = node;
  return [
    ...bindMetrics("node", nodeMetrics, node, { id }),
    ...bindMetrics("compared-node", comparedNodeMetrics, node, { id }),
    ...bindMetrics("work", workloadMetrics, node, { id }),
    ...bindMetrics("imbalance", imbalanceMetrics, imbalance, { id }),
    ...bindMetrics("rate-limit", rateLimitMetrics, rateLimit, { id }),
    ...bindMetrics("cache", cacheMetrics, cache ?? null, { id }),
    ...bindMetrics("backlog", backlogMetrics, backlog, { id }),
    ...bindMetrics("peak-backlog", peakBacklogMetrics, node.peakBacklog ?? null, { id }),
  ];
}

function bindEdgeMetrics(edge: SolverReport["edges"][number]): readonly BoundMetric[] {
  const { id, circuitBreaker } = edge;
  return [
    ...bindMetrics("edge", edgeMetrics, edge, { id }),
    ...bindMetrics("edge-cost", { monthlyCost: edgeCostMetric }, edge, { id }),
    ...bindMetrics("connections", connectionMetrics, edgeResourceUsage(edge, "connections"), { id }),
    ...bindMetrics("link", linkMetrics, edgeResourceUsage(edge, "link"), { id }),
    ...bindMetrics("circuit-breaker", circuitBreakerMetrics, circuitBreaker, { id }),
  ];
}

function bindDataMetrics(data: SolverReport["data"]): readonly BoundMetric[] {
  const stale = (id: string, row: { readonly staleAfter: readonly { readonly afterMs: number }[] | null }) =>
    (row.staleAfter ?? []).flatMap(({ afterMs }) =>
      bindMetrics("stale-read", { probability: staleReadMetric(afterMs) }, row, { id, afterMs }),
    );
  return [
    ...data.replicas.flatMap((replica) => [
      ...bindMetrics("copy", replicaMetrics, replica, { id: replica.edge }),
      ...stale(replica.edge, replica),
    ]),
    ...data.quorums.flatMap((store) => stale(store.node, store)),
    ...data.freshness.flatMap(({ node, staleness }) =>
      "delays" in staleness ? bindMetrics("staleness", stalenessMetrics, staleness, { id: node, entity: null }) : [],
    ),
    ...data.autoscaling.flatMap((row) => bindMetrics("autoscaling", autoscalingMetrics, row, { id: row.node })),
    ...data.stores.flatMap((row) => bindMetrics("store", dataStoreMetrics, row, { id: row.node })),
    ...data.sharding.flatMap((row) => bindMetrics("sharding", shardingMetrics, row, { id: row.node })),
    ...data.sharding
      .flatMap(({ perShard }) => perShard)
      .flatMap((row) => bindMetrics("shard", shardMetrics, row, { id: row.node, index: row.index })),
    ...data.recovery.flatMap((row) => bindMetrics("recovery", recoveryMetrics, row, { id: row.region })),
    ...data.growth.stores.flatMap((row) => bindMetrics("growth", growthMetrics, row, { id: row.node })),
    ...data.growth.limits.flatMap((row) =>
      bindMetrics("limit", growthLimitMetrics, row, { id: row.node, resource: row.resource }),
    ),
    ...bindMetrics("volume", volumeMetrics, data.volume, {}),
  ];
}
