import { forEachStep } from "#src/core/engine/flow/program-walk.ts";
import type { Traffic } from "#src/core/engine/flow/traffic-equations.ts";
import {
  backlogAfterOutage,
  type ConsumerRates,
  drainMs,
  timeToExpiryMs,
  timeToOverflowMs,
} from "#src/core/engine/messaging/backlog.ts";
import type { Station } from "#src/core/engine/model/analysis-model.ts";
import { serverCountOf } from "#src/core/engine/model/model-queries.ts";
import type { Solution, StationResult } from "#src/core/engine/model/solution.ts";
import { limitPerSecond } from "#src/core/engine/rate-limiting/rate-limiter.ts";
import { awaitedTraffic } from "#src/core/engine/solve/closed-journeys.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import type { BacklogReport } from "#src/core/results/data-report.ts";
import type { PeakBacklogReport } from "#src/core/results/traffic-control-reports.ts";
import { maxOf, minBy, sum, sumBy, unique } from "#src/core/util/collections.ts";
import { minuteMs } from "#src/core/util/time-units.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { serverDemandOf } from "../demand.ts";
import { batchSize } from "../resolve/batches.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";
import { weightedLimiterArrivals } from "../vendor-quotas.ts";
import { busiestOverMean } from "./instance-imbalance.ts";
import type { ResourceUsage, SolvedDesign } from "./solved-design.ts";

type Analysis = Pick<SolvedDesign, "compiled" | "loadIndependent">;

/** A smaller gap between demand and arrivals doesn't show in three digits. */
const minHeldBackFraction = 0.001;

/** Whether an overload upstream keeps part of a node's demand from arriving. */
export function isHeldBack(arrivalsPerSecond: number, demandPerSecond: number): boolean {
  return arrivalsPerSecond < (1 - minHeldBackFraction) * demandPerSecond;
}

/** Reports a consumer's message backlog. Returns null if the node has no station or no upstream broker. */
export function backlogReportAt(
  solved: SolvedDesign,
  node: ResolvedNode,
  peak: PeakBacklogReport | null,
): BacklogReport | null {
  const { compiled, demand, solution } = solved;
  const index = compiled.stationOfNode[node.index] ?? null;
  const modelStation = index === null ? undefined : compiled.model.stations[index];
  const station = index === null ? undefined : solution.stations[index];
  const brokerEdges = (compiled.resolved.incoming[node.index] ?? []).filter(
    ({ source }) => source.kind.role === "broker",
  );
  const rates = brokerEdges.length === 0 ? null : consumerRates(solved, solution, node.index);
  if (modelStation === undefined || station === undefined || rates === null) return null;
  const logs = brokerEdges.flatMap(({ source }) => source.kind.messageLog(source.rawSettings) ?? []);
  const deliveries = brokerEdges.flatMap((edge) => compiled.callsOfEdge[edge.index] ?? []);
  const isStuck = rates.capacityPerSecond <= rates.arrivalsPerSecond && logs.every(({ whenFull }) => !whenFull);
  const returned = sumBy(deliveries, (call) => {
    const { delivery, routine = -1 } = compiled.model.calls[call] ?? {};
    const isKept = delivery?.maxAttempts === null && (isStuck || delivery.repeatsFailures);
    return isKept
      ? (solution.calls[call]?.attemptsPerSecond ?? 0) * (solution.routines[routine]?.failureRatio ?? 0)
      : 0;
  });
  const growth = station.backlogGrowthPerSecond + returned;
  // Like every outage, a consumer's starts from demand, and not from what gets past an overload.
  const usual = { ...rates, arrivalsPerSecond: serverDemandOf(compiled, demand, node.index)?.demandPerSecond ?? 0 };
  const afterMinute = backlogAfterOutage(usual, minuteMs);
  const pauseMs = maxOf(logs, ({ rebalancePauseMs }) => rebalancePauseMs, 0);
  const afterPause = backlogAfterOutage(usual, pauseMs);
  const timeToDataLoss = ({ arrivalsPerSecond }: ConsumerRates, growthPerSecond: number): number | null => {
    const times = logs.flatMap(({ maxMessages, whenFull, dropsWhenFull = whenFull === "drop", retentionMs }) => [
      // A full queue loses data only if it drops messages, not if it rejects or blocks senders.
      maxMessages === null || !dropsWhenFull ? null : timeToOverflowMs(growthPerSecond, maxMessages),
      retentionMs === null ? null : timeToExpiryMs(arrivalsPerSecond, growthPerSecond, retentionMs),
    ]);
    return minBy(times, (ms) => ms ?? Number.POSITIVE_INFINITY) ?? null;
  };
  const outlastsPeak =
    peak !== null &&
    peak.drainMs !== null &&
    logs.every(
      ({ maxMessages, retentionMs }) =>
        (maxMessages === null || peak.maxBacklog <= maxMessages) &&
        (retentionMs === null || peak.maxDelayMs <= retentionMs),
    );
  const activeInstances =
    modelStation.autoscaling?.maxInstances ?? serverCountOf(modelStation) / (node.serving?.concurrency ?? 1);
  return {
    brokers: unique(brokerEdges.map(({ source }) => source.node.id)),
    growthPerSecond: growth,
    ...(isHeldBack(rates.arrivalsPerSecond, usual.arrivalsPerSecond) && { receivedPerSecond: rates.arrivalsPerSecond }),
    ...(rates.limitedBy !== undefined && { limitedBy: rates.limitedBy }),
    outageMinute: {
      backlog: afterMinute,
      drainMs: drainMs(usual, afterMinute),
    },
    rebalance: pauseMs > 0 ? { pauseMs, backlog: afterPause, drainMs: drainMs(usual, afterPause) } : null,
    deadLettersPerSecond: sumBy(deliveries, (call) => {
      const { attemptsPerSecond = 0, failedPerSecond = 0 } = solution.calls[call] ?? {};
      return failedPerSecond > 1e-12 * attemptsPerSecond ? failedPerSecond : 0;
    }),
    ...(logs.some(({ whenFull }) => whenFull === "drop") && { droppedPerSecond: station.rejectedPerSecond }),
    losesAfterMs: outlastsPeak ? null : timeToDataLoss(rates, growth),
    losesAfterOutageMs: timeToDataLoss(usual, usual.arrivalsPerSecond),
    idleInstances: Math.max(
      0,
      (node.serving?.autoscaling?.maxInstances ?? node.serving?.instances ?? 0) - activeInstances,
    ),
  };
}

/**
 * Returns a consumer's arrival rate and max throughput, or null if it serves no requests. Its dependencies keep serving
 * their other callers, so it can speed up only by their spare capacity.
 * @param failedFraction The fraction of messages that a node's outage left in the backlog. Each calls that node again.
 */
export function consumerRates(
  { compiled, loadIndependent }: Analysis,
  solution: Solution,
  node: number,
  failedFraction: (id: string) => number = () => 1,
): (ConsumerRates & Pick<BacklogReport, "limitedBy">) | null {
  const { model, stationOfNode } = compiled;
  const index = stationOfNode[node] ?? -1;
  const [modelStation, station] = [model.stations[index], solution.stations[index]];
  if (modelStation === undefined || station === undefined) return null;
  const rates = ratesOf(modelStation, station);
  const limits = loadIndependent.consumerUsage(node).flatMap(({ of, resource, perMessage }) => {
    const limitedBy = model.nodeIds[model[of][resource]?.node ?? -1];
    if (limitedBy === undefined || (of === "stations" && resource === index)) return [];
    const spare = Math.max(0, spareRates[of](compiled, solution, resource));
    const perQueued = Math.max(perMessage, Math.min(1, perMessage / failedFraction(limitedBy)));
    return { ...rates, limitedBy, capacityPerSecond: rates.arrivalsPerSecond + spare / perQueued };
  });
  const tighter = limits.filter(({ capacityPerSecond }) => capacityPerSecond < rates.capacityPerSecond * (1 - 1e-9));
  return minBy(tighter, ({ capacityPerSecond }) => capacityPerSecond) ?? rates;
}

const spareRates = {
  stations({ model }: CompiledDesign, { stations }: Solution, index: number): number {
    const [station, result] = [model.stations[index], stations[index]];
    if (station === undefined || result === undefined) return Number.POSITIVE_INFINITY;
    const capacity = station.autoscaling
      ? ratesOf(station, result).capacityPerSecond
      : result.capacityPerSecond / busiestOverMean(station);
    return capacity - result.arrivalsPerSecond;
  },
  limiters({ model }: CompiledDesign, { limiters }: Solution, index: number): number {
    const limiter = model.limiters[index];
    if (limiter === undefined || limiter.queueCapacity !== undefined) return Number.POSITIVE_INFINITY;
    return limitPerSecond(limiter) - (limiters[index]?.offeredPerSecond ?? 0);
  },
};

/** Lists the servers and rate limits that a consumer's messages and their flushes wait for. */
export function consumerUsageOf(compiled: CompiledDesign, prepared: PreparedModel, node: number): ResourceUsage[] {
  const { model, unthrottled, stations } = prepared;
  const calls = (compiled.resolved.incoming[node] ?? [])
    .flatMap(({ source, index }) => (source.kind.role === "broker" && compiled.callsOfEdge[index]) || [])
    .flatMap((call) => [call, ...flushesOf(compiled, call).map((flush) => flush.call)]);
  const mix = unique(calls).map((call) => [model.calls[call]?.routine ?? -1, unthrottled.attempts[call] ?? 0] as const);
  const traffic = awaitedTraffic(prepared, mix);
  const work = traffic.arrivals.map((rate, index) => {
    const meanMs = ({ arrivals, arrivalsByStep }: Traffic): number =>
      sumBy(stations[index]?.works ?? [], (step) => (arrivalsByStep.get(step) ?? 0) * step.demand.meanMs) /
      (arrivals[index] ?? 0);
    return rate && rate * (meanMs(traffic) / meanMs(unthrottled) || 1);
  });
  const messages = traffic.arrivals[compiled.stationOfNode[node] ?? -1] ?? 0;
  const list = (of: ResourceUsage["of"], rates: Float64Array): readonly ResourceUsage[] =>
    [...rates].flatMap((rate, resource) => (rate > 0 ? { of, resource, perMessage: rate / messages } : []));
  return [...list("stations", work), ...list("limiters", weightedLimiterArrivals(compiled, traffic))];
}

/** Capacity assumes the max instance count. If the queues are uneven, the busiest one sets the limit. */
function ratesOf(modelStation: Station, station: StationResult): ConsumerRates {
  const shares = modelStation.dispatch === "shared-queue" ? null : modelStation.queueFractions;

  const busiestFraction = shares === null ? 1 / modelStation.queues : Math.max(...shares) / sum(shares);
  const queueCapacity =
    station.meanServiceMs > 0 ? (modelStation.servers * 1000) / station.meanServiceMs : Number.POSITIVE_INFINITY;
  const totalCapacity = Number.isFinite(station.meanServiceMs)
    ? queueCapacity / busiestFraction
    : station.completedPerSecond;
  return { arrivalsPerSecond: station.arrivalsPerSecond, capacityPerSecond: totalCapacity };
}

/**
 * Returns the batched writes that a broker's delivery causes at its consumer. They add no latency, but the consumer
 * acknowledges its messages only after the flush, so the broker keeps them if it fails.
 */
export function flushesOf(compiled: CompiledDesign, delivery: number): readonly Flush[] {
  const { model, resolved } = compiled;
  const { edge = -1, routine = -1 } = model.calls[delivery] ?? {};
  const { source, target, condition } = resolved.edges[edge] ?? {};
  const { program, operation = "read" } = model.routines[routine] ?? {};
  if (source?.kind.role !== "broker" || target?.kind.role !== "server" || condition === "fallback" || !program)
    return [];
  const flushes = new Map<number, Flush>();
  forEachStep(program, (step) => {
    // A connection pool or a link has its own handler, which calls the consumer's.
    if (step.op === "call") for (const flush of flushesOf(compiled, step.call)) flushes.set(flush.call, flush);
    if (step.op !== "send") return;
    const sent = resolved.edges[model.calls[step.call]?.edge ?? -1];
    const size = sent && !sent.optional && sent.target.kind.role !== "cache" ? batchSize(sent, operation) : 1;
    if (size > 1) flushes.set(step.call, { call: step.call, size, routine });
  });
  return [...flushes.values()];
}

export interface Flush {
  readonly call: number;
  readonly size: number;
  /** The consumer's request handler. */
  readonly routine: number;
}

/** Returns the fraction of processed messages whose flushes all succeed, given the failed batches per message. */
export function flushedFraction(flushes: readonly Flush[], failuresOf: (flush: Flush) => number): number {
  return flushes.reduce((all, flush) => all * Math.max(0, 1 - flush.size * (failuresOf(flush) || 0)), 1);
}
