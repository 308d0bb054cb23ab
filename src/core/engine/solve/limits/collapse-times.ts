import { callsOf, forEachStep, usesStation } from "#src/core/engine/flow/program-walk.ts";
import type { CallSite, Station } from "#src/core/engine/model/analysis-model.ts";
import { serverCountOf } from "#src/core/engine/model/model-queries.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { limitPerSecond } from "#src/core/engine/rate-limiting/rate-limiter.ts";
import { minOf } from "#src/core/util/collections.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import { once } from "#src/core/util/once.ts";
import type { PreparedModel } from "../prepared-model.ts";
import { solveModel } from "../solve-model.ts";
import { withNormalTraffic } from "../uncongested-flows.ts";
import { isStoppedByEjection } from "./retry-stability.ts";
import type { SaturationLoad } from "./saturation-loads.ts";
import { type RetriedQueues, type RetriedTraffic, timeToCollapseMs } from "./time-to-collapse.ts";

/** Settings that can end a retry storm and that the analytic model otherwise ignores. */
interface StormSafeguards {
  ofEdge(edge: number): { readonly cancelsOnTimeout: boolean; readonly retryBudget: number | null };
  ofNode(node: number): { readonly isLastComeFirst: boolean; readonly shedAfterMs: number | null };
}

/**
 * Returns the mean time in ms until retries collapse a node at a load. It's infinite if no retry storm can last, and
 * null if the model doesn't apply.
 */
type CollapseTimes = (node: number, load: number) => number | null;

/** Latencies without queueing are read at this fraction of the load that saturates the first node. */
const IDLE_LOAD = 0.01;

/** Does no work until the first call, and then solves the model once. */
export function collapseTimes(
  prepared: PreparedModel,
  saturationLoads: readonly SaturationLoad[],
  safeguards: StormSafeguards,
): CollapseTimes {
  const idle = once(() => solveModel(prepared, IDLE_LOAD * (saturationLoads[0]?.load ?? 1), { details: false }));
  const byNode = new Map<number, (load: number) => number | null>();
  const prepareNode = (node: number): ((load: number) => number | null) => {
    const saturation = saturationLoads.find((entry) => entry.node === node);
    // A caller that blocks on a saturated callee only shares the callee's storm.
    if (saturation === undefined || saturation.blockedBy.length > 0) return () => null;
    const system = saturation.station === null ? null : retriedQueues(prepared, idle(), saturation, safeguards);
    if (system === null) return () => null;
    if (system.traffic.length === 0) return () => Number.POSITIVE_INFINITY;
    const timeAt = timeToCollapseMs(system);
    // The saturation load includes normal retries, which the storm model adds by itself.
    const arrivalsIn = ({ unthrottled }: PreparedModel): number => unthrottled.arrivals[saturation.station ?? -1] ?? 0;
    const firstAttemptFraction = arrivalsIn(prepared) / arrivalsIn(withNormalTraffic(prepared));
    return (load) => timeAt((firstAttemptFraction * load) / saturation.load);
  };
  return (node, load) => {
    const timeAt = byNode.getOrInsertComputed(node, () => prepareNode(node));
    return timeAt(load);
  };
}

function retriedQueues(
  prepared: PreparedModel,
  idle: Solution,
  { station: index, load: saturationLoad }: SaturationLoad,
  safeguards: StormSafeguards,
): RetriedQueues | null {
  const { model, unthrottled } = withNormalTraffic(prepared);
  const station = model.stations[index ?? -1];
  const service = idle.stations[index ?? -1]?.sojournDistribution;
  if (index === null || station === undefined || service == null || !(service.meanMs > 0)) return null;
  if (station.batch !== undefined || station.priorities !== undefined) return null;
  const capacityPerMs = (saturationLoad * (unthrottled.arrivals[index] ?? 0)) / 1000;
  const calls = findRetriedCalls(prepared, index);
  if (calls === null) return null;
  const { isLastComeFirst, shedAfterMs } = safeguards.ofNode(station.node);
  const layout = queueLayout(station);
  const serviceMs = serverCountOf(station) / capacityPerMs;
  const limiters = model.limiters.filter(({ node, queueCapacity }) => node === station.node && !queueCapacity);
  const cancelAfterMs = calls.map(({ site, timeoutMs }) =>
    safeguards.ofEdge(site.edge).cancelsOnTimeout ? timeoutMs : Number.POSITIVE_INFINITY,
  );
  return {
    ...layout,
    serviceMs: station.queueFractions === null ? serviceMs : service.meanMs,
    serviceScv: service.varianceMs2 / service.meanMs ** 2,
    maxWaitMs: Math.min(
      station.queueLimit === null ? Number.POSITIVE_INFINITY : (station.queueLimit * serviceMs) / station.servers,
      shedAfterMs ?? Number.POSITIVE_INFINITY,
      station.maxWaitMs ?? station.patienceMs ?? Number.POSITIVE_INFINITY,
      Math.max(0, ...cancelAfterMs),
    ),
    maxUtilization: minOf(limiters, (limiter) => limitPerSecond(limiter) / 1000 / capacityPerMs),
    // The newest request is served first, so most succeed however long the queue is.
    traffic: isLastComeFirst ? [] : calls.map((call) => retriedTraffic(call, idle, capacityPerMs, safeguards)),
  };
}

function queueLayout({
  queues,
  servers,
  dispatch,
  queueFractions,
}: Station): Pick<RetriedQueues, "queues" | "serversPerQueue" | "balancing"> {
  if (dispatch === "shared-queue") return { queues: 1, serversPerQueue: queues * servers, balancing: "by-load" };
  // With uneven traffic, the busiest instance collapses first.
  if (queueFractions !== null) return { queues: 1, serversPerQueue: servers, balancing: "by-load" };
  const balancing =
    dispatch === "round-robin" ? dispatch : dispatch === "random" || dispatch === "hash" ? "random" : "by-load";
  return { queues, serversPerQueue: servers, balancing };
}

/** A call that is retried if a station is slow. */
interface RetriedCall {
  readonly site: CallSite;
  /** See `RetriedTraffic`. */
  readonly fraction: number;
  /** The shortest timeout between the call and the station. */
  readonly timeoutMs: number;
  /** The number of threads that can make the call at once. */
  readonly threads: number;
}

/**
 * Follows a station's traffic back through its synchronous callers, and returns one entry per edge that retries. A
 * circuit breaker or passive ejection ends the search, because the queue drains while it stops the traffic. Returns null
 * if a fixed number of users sends some of the traffic.
 */
function findRetriedCalls(prepared: PreparedModel, station: number): readonly RetriedCall[] | null {
  const { model, graph, unthrottled } = prepared;
  const reached = new Map<number, { fraction: number; timeoutMs: number }>();
  const byEdge = new Map<number, RetriedCall>();
  for (const index of graph.components.flat().reverse()) {
    const routine = model.routines[index];
    const visits = unthrottled.visits[index] ?? 0;
    const isDirect = routine?.node === model.stations[station]?.node;
    if (routine === undefined || visits === 0) continue;
    if (!isDirect && !graph.syncCallees[index]?.some((callee) => reached.has(callee))) continue;
    const own = { fraction: 0, timeoutMs: Number.POSITIVE_INFINITY };
    let threads = Number.POSITIVE_INFINITY;
    forEachStep(routine.program, (step) => {
      if (usesStation(step) && step.station === station)
        own.fraction +=
          Math.min(visits, unthrottled.arrivalsByStep.get(step) ?? 0) / (unthrottled.arrivals[station] ?? 1);
      const pool = step.op === "hold" ? model.stations[step.station] : undefined;
      if (pool?.edge === null) threads = serverCountOf(pool);
      for (const { call, isSync } of callsOf(step)) {
        const site = model.calls[call];
        const callee = reached.get(site?.routine ?? -1);
        if (site === undefined || callee === undefined || !isSync) continue;
        const timeoutMs = Math.min(callee.timeoutMs, site.timeoutMs ?? Number.POSITIVE_INFINITY);
        if ((site.circuitBreaker !== null && Number.isFinite(timeoutMs)) || isStoppedByEjection(site)) continue;
        const fraction =
          (callee.fraction * (unthrottled.attempts[call] ?? 0)) / (unthrottled.visits[site.routine] ?? 1);
        const isRetried = site.retries > 0 && Number.isFinite(timeoutMs) && fraction > 0;
        if (isRetried)
          byEdge.set(site.edge, {
            site,
            timeoutMs,
            threads,
            fraction: fraction + (byEdge.get(site.edge)?.fraction ?? 0),
          });
        // An outer retry repeats the inner retries too.
        own.fraction += isRetried ? fraction * (1 + site.retries) : fraction;
        own.timeoutMs = Math.min(own.timeoutMs, timeoutMs);
      }
    });
    if (own.fraction === 0) continue;
    if (model.journeys[routine.journey]?.closed != null) return null;
    reached.set(index, own);
  }
  return [...byEdge.values()];
}

function retriedTraffic(
  { site, fraction, timeoutMs, threads }: RetriedCall,
  idle: Solution,
  capacityPerMs: number,
  safeguards: StormSafeguards,
): RetriedTraffic {
  const { meanMs = 0, varianceMs2 = 0 } = idle.routines[site.routine]?.distribution ?? {};
  return {
    fraction,
    timeoutMs: Math.max(0, timeoutMs - site.networkMs),
    latency: { meanMs, variability: ratioOrZero(Math.sqrt(varianceMs2), meanMs) },
    retries: site.retries,
    backoffMs: site.jitter ? site.backoffMs / 2 : site.backoffMs,
    maxRetriesPerCall: safeguards.ofEdge(site.edge).retryBudget ?? Number.POSITIVE_INFINITY,
    maxUtilization: threads / timeoutMs / capacityPerMs,
  };
}
