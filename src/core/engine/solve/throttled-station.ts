import { sum, sumBy } from "#src/core/util/collections.ts";
import { forEachStep } from "../flow/program-walk.ts";
import type { Traffic } from "../flow/traffic-equations.ts";
import { sequence } from "../latency/sequence.ts";
import { approximation, type StationAccuracy } from "../model/accuracy.ts";
import type { CpuQuota, TimeDistribution } from "../model/analysis-model.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import type { StationLoad, StationSolution } from "../queueing/solve-station.ts";
import { fitWaitDistribution } from "../queueing/wait-distribution.ts";
import { meanOf, throttlingDelay } from "./cpu-throttling.ts";
import type { StationUsage } from "./prepared-model.ts";

export const throttledAccuracy: StationAccuracy = {
  ...approximation("CPU quota with a 100 ms period", "Linux CFS bandwidth control; Kingman 1961", 15),
  formula: { isThrottled: true },
};

/** If fewer requests are throttled, the quota doesn't affect p99, so the queueing model's own accuracy applies. */
const MIN_THROTTLED_FRACTION = 1e-3;

/** The times of one request at a station with a CPU quota. */
interface QuotaDemand {
  readonly quota: CpuQuota;
  /** The service time that gives the station's capacity, whether its servers or its quota limit that. */
  readonly limitingMs: number;
  /** The time that a server is occupied without throttling. */
  readonly occupiedMs: number;
  /** The portion of that time in which the request runs. Null if it's all of it, because the server doesn't block. */
  readonly running: TimeDistribution | null;
}

/** Returns the time that a request spends in a step. Its demand is longer, because that includes a quota's slowdown. */
export function unthrottledMs(demand: TimeDistribution, quota: CpuQuota | undefined): number {
  return demand.meanMs / (quota?.slowdown ?? 1);
}

export function quotaDemandOf(quota: CpuQuota, { holds }: StationUsage, traffic: Traffic, meanMs: number): QuotaDemand {
  if (holds.length === 0) return { quota, limitingMs: meanMs, occupiedMs: meanMs / quota.slowdown, running: null };
  let [total, first, second] = [0, 0, 0];
  for (const { step } of holds) {
    const delays: TimeDistribution[] = [];
    forEachStep(step.body, (inner) => {
      if (inner.op === "delay") delays[inner.isService ? "unshift" : "push"](inner.time);
    });
    const { meanMs: ownMs = 0, variability = 0 } = delays[0] ?? {};
    const weight = traffic.arrivalsByStep.get(step) || Number.MIN_VALUE ** 0.5;
    total += weight;
    first += weight * ownMs;
    second += weight * ownMs ** 2 * (1 + variability ** 2);
  }
  const runningMs = first / total;
  const variability = runningMs > 0 ? Math.sqrt(Math.max(0, second / total / runningMs ** 2 - 1)) : 0;
  const limitingMs = Math.max(meanMs, runningMs * quota.slowdown);
  return { quota, limitingMs, occupiedMs: meanMs, running: { meanMs: runningMs, variability } };
}

/**
 * Replaces the latencies of a station that was solved with `limitingMs`, which gives the right throughput but slows
 * every request. Requests instead run at full speed, as in `fast`, and some are delayed by throttling.
 */
export function withThrottling(
  slow: StationSolution,
  fast: StationSolution,
  load: StationLoad,
  demand: QuotaDemand,
): StationSolution {
  const { quota, limitingMs, occupiedMs, running } = demand;
  if (slow.meanWaitMs === null || fast.meanWaitMs === null || !(occupiedMs > 0)) return slow;
  const isRandom = load.dispatch === "random" || load.dispatch === "hash";
  const moments = throttlingDelay(
    {
      arrivalsPerMs: (slow.completedPerSecond / 1000) * typicalShare(load),
      // Round robin and load-aware policies give each instance evenly spaced arrivals.
      arrivalScv: (load.arrivalScv ?? 1) / (isRandom ? 1 : load.queues),
      serviceMs: running?.meanMs ?? occupiedMs,
      serviceScv: (running?.variability ?? load.serviceVariability) ** 2,
      servers: load.servers,
      ...quota,
      peakCpus: quota.cpus * quota.slowdown,
    },
    fast.meanWaitMs,
  );
  // Slowing every request gives an upper bound, unless threads block, in which case they may be the tighter limit.
  const hasBound = running === null || load.queueLimit !== null || load.patienceMs != null;
  const slowerMs = slow.meanWaitMs + limitingMs - fast.meanWaitMs - occupiedMs;
  if (moments === null || (hasBound && limitingMs > occupiedMs && meanOf(moments) > slowerMs))
    return { ...slow, exactness: throttledAccuracy };
  const throttled = moments.waitProbability > 0 ? fitWaitDistribution(moments) : null;
  const delayed = (distribution: LatencyDistribution | null) =>
    distribution === null || throttled === null ? distribution : sequence([distribution, throttled]);
  const meanWaitMs = fast.meanWaitMs + meanOf(moments);
  return {
    ...slow,
    waitProbability: 1 - (1 - fast.waitProbability) * (1 - moments.waitProbability),
    meanWaitMs,
    meanQueueLength: (slow.acceptedPerSecond * meanWaitMs) / 1000,
    waitDistribution: delayed(fast.waitDistribution),
    servedWaitDistribution: delayed(fast.servedWaitDistribution),
    sojournDistribution: delayed(fast.sojournDistribution),
    serviceStretch: running === null ? fast.serviceStretch / quota.slowdown : 1,
    exactness: moments.waitProbability > MIN_THROTTLED_FRACTION ? throttledAccuracy : slow.exactness,
  };
}

/** Returns the fraction of traffic at a random request's instance, averaged over requests. */
function typicalShare({ shares, queues }: StationLoad): number {
  if (shares === undefined) return 1 / queues;
  const total = sum(shares);
  return sumBy(shares, (share) => (share / total) ** 2);
}
