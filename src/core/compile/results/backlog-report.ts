import { tailProbability } from "#src/core/engine/latency/tail-sampler.ts";
import {
  backlogAfterOutage,
  backlogDelayMs,
  type ConsumerRates,
  deadLettersPerSecond,
  drainMs,
  timeToExpiryMs,
  timeToOverflowMs,
} from "#src/core/engine/messaging/backlog.ts";
import type { Station } from "#src/core/engine/model/analysis-model.ts";
import type { Solution, StationResult } from "#src/core/engine/model/solution.ts";
import type { BacklogReport } from "#src/core/results/data-report.ts";
import type { PeakBacklogReport } from "#src/core/results/traffic-control-reports.ts";
import { sumBy, unique } from "#src/core/util/collections.ts";
import { minuteMs } from "#src/core/util/time-units.ts";
import type { CompiledDesign } from "../compile-design.ts";
import type { ResolvedEdge, ResolvedNode } from "../resolve/resolved-design.ts";

/** Reports a consumer's message backlog. Returns null if the node has no station or no upstream broker. */
export function backlogReportAt(
  compiled: CompiledDesign,
  solution: Solution,
  node: ResolvedNode,
  peak: PeakBacklogReport | null,
): BacklogReport | null {
  const index = compiled.stationOfNode[node.index] ?? null;
  const modelStation = index === null ? undefined : compiled.model.stations[index];
  const station = index === null ? undefined : solution.stations[index];
  const brokerEdges = (compiled.resolved.incoming[node.index] ?? []).filter(
    ({ source }) => source.kind.role === "broker",
  );
  if (modelStation === undefined || station === undefined || brokerEdges.length === 0) return null;
  const rates = ratesOf(modelStation, station);
  const growth = station.backlogGrowthPerSecond;
  const afterMinute = backlogAfterOutage(rates, minuteMs);
  const logs = brokerEdges.flatMap(({ source }) => source.kind.messageLog(source.rawSettings) ?? []);
  const pauseMs = Math.max(0, ...logs.map(({ rebalancePauseMs }) => rebalancePauseMs));
  const afterPause = backlogAfterOutage(rates, pauseMs);
  const timeToDataLoss = (growthPerSecond: number): number | null =>
    minTime(
      logs.flatMap(({ maxMessages, whenFull, dropsWhenFull = whenFull === "drop", retentionMs }) => [
        // A full queue loses data only if it drops messages, not if it rejects or blocks senders.
        maxMessages === null || !dropsWhenFull ? null : timeToOverflowMs(growthPerSecond, maxMessages),
        retentionMs === null ? null : timeToExpiryMs(rates.arrivalsPerSecond, growthPerSecond, retentionMs),
      ]),
    );
  const outlastsPeak =
    peak !== null &&
    peak.drainMs !== null &&
    logs.every(
      ({ maxMessages, retentionMs }) =>
        (maxMessages === null || peak.maxBacklog <= maxMessages) &&
        (retentionMs === null || peak.maxDelayMs <= retentionMs),
    );
  const activeInstances =
    modelStation.autoscaling?.maxInstances ??
    (modelStation.servers * modelStation.queues) / (node.serving?.concurrency ?? 1);
  return {
    brokers: unique(brokerEdges.map(({ source }) => source.node.id)),
    growthPerSecond: growth,
    outageMinute: {
      backlog: afterMinute,
      drainMs: drainMs(rates, afterMinute),
      longestWaitMs: Number.isFinite(rates.capacityPerSecond) ? backlogDelayMs(rates, afterMinute) : 0,
    },
    rebalance: pauseMs > 0 ? { pauseMs, backlog: afterPause, drainMs: drainMs(rates, afterPause) } : null,
    deadLettersPerSecond: sumBy(brokerEdges, (edge) => deadLetterRate(compiled, solution, edge)),
    losesAfterMs: outlastsPeak ? null : timeToDataLoss(growth),
    losesAfterOutageMs: timeToDataLoss(rates.arrivalsPerSecond),
    idleInstances: Math.max(
      0,
      (node.serving?.autoscaling?.maxInstances ?? node.serving?.instances ?? 0) - activeInstances,
    ),
  };
}

/** Returns a node's arrival rate and max throughput, or null if it serves no requests. */
export function consumerRates(compiled: CompiledDesign, solution: Solution, node: number): ConsumerRates | null {
  const index = compiled.stationOfNode[node] ?? -1;
  const modelStation = compiled.model.stations[index];
  const station = solution.stations[index];
  return modelStation === undefined || station === undefined ? null : ratesOf(modelStation, station);
}

/** Capacity assumes the max instance count. If the queues are uneven, the busiest one sets the limit. */
function ratesOf(modelStation: Station, station: StationResult): ConsumerRates {
  const shares = modelStation.dispatch === "shared-queue" ? null : modelStation.queueFractions;
  const total = shares?.reduce((sum, share) => sum + share, 0) ?? 1;
  const busiestFraction = shares === null ? 1 / modelStation.queues : Math.max(...shares) / total;
  const queueCapacity =
    station.meanServiceMs > 0 ? (modelStation.servers * 1000) / station.meanServiceMs : Number.POSITIVE_INFINITY;
  const totalCapacity = Number.isFinite(station.meanServiceMs)
    ? queueCapacity / busiestFraction
    : station.completedPerSecond;
  return { arrivalsPerSecond: station.arrivalsPerSecond, capacityPerSecond: totalCapacity };
}

function deadLetterRate(compiled: CompiledDesign, solution: Solution, edge: ResolvedEdge): number {
  return (compiled.callsOfEdge[edge.index] ?? []).reduce((sum, call) => {
    const site = compiled.model.calls[call];
    const routine = site === undefined ? undefined : solution.routines[site.routine];
    const attempts = solution.calls[call]?.attemptsPerSecond ?? 0;
    if (site === undefined || routine === undefined || attempts === 0) return sum;
    const { timeoutMs, networkMs, retries } = site;
    // Count timeouts only if the consumer keeps up. A message doesn't time out while it is in the backlog.
    const timeoutProbability =
      timeoutMs === null || routine.distribution === null
        ? 0
        : tailProbability(routine.distribution, Math.max(0, timeoutMs - networkMs));
    const failure = Math.min(1, routine.failureRatio + routine.successRatio * timeoutProbability);
    return sum + (failure < 1e-12 ? 0 : deadLettersPerSecond(attempts, failure, retries));
  }, 0);
}

function minTime(times: readonly (number | null)[]): number | null {
  const defined = times.filter((time) => time !== null);
  return defined.length === 0 ? null : Math.min(...defined);
}
