import { lazyDistribution } from "../latency/distribution-cache.ts";
import { scaleDistribution } from "../latency/scale-distribution.ts";
import { sequence } from "../latency/sequence.ts";
import { approximationOf, type StationAccuracy } from "../model/accuracy.ts";
import type { Station } from "../model/analysis-model.ts";
import { type MmppQueue, solveMmppQueue } from "../queueing/mmpp-queue.ts";
import { stationsIn } from "./pools/worker-pools.ts";
import type { PreparedModel } from "./prepared-model.ts";
import type { StationBursts } from "./station-bursts.ts";
import type { StationState } from "./station-types.ts";

/** Larger pools and longer queues are scaled down to these sizes. The extra random noise is then subtracted. */
const MAX_SERVERS = 512;
const MAX_STEPS = 256;
/** A queue limit this many decay lengths away is reached with a probability below 1e-6. */
const UNREACHED_DECAYS = 14;
/** Keeps the rates finite if both arrivals and service are nearly constant. */
const MIN_STEP_SIZE = 0.01;
/** Bursts that add less than this fraction of the service time or reject less than this fraction are ignored. */
const NEGLIGIBLE = 1e-9;
/** One queue is within about 2% (`tests/models/accuracy/bursts.ts`), and queues in series within 10% to 25%. */
const TYPICAL_ERROR_PERCENT = 8;

/** Whether the analysis models short bursts at this station. */
export function modelsBursts({ patienceMs, priorities }: Station): boolean {
  return patienceMs === null && priorities === undefined;
}

/** A station that's solved at its mean rate, and the bursts that reach it. */
interface BurstTarget {
  readonly state: StationState;
  readonly station: Station;
  readonly bursts: StationBursts;
  readonly utilization: number;
}

/** Adds the queueing delay and rejections that short bursts cause to stations that were solved at their mean rate. */
export class BurstDelays {
  private readonly prepared: PreparedModel;
  private readonly bursts: readonly (StationBursts | null)[];

  constructor(prepared: PreparedModel, bursts: readonly (StationBursts | null)[]) {
    this.prepared = prepared;
    this.bursts = bursts;
  }

  /** `solved` must contain the stations that this one blocks on. */
  apply(index: number, state: StationState, solved: readonly (StationState | undefined)[]): StationState {
    const own = this.targetAt(index, state);
    if (own === null || !modelsBursts(own.station) || this.prepared.closedWaits.has(index)) return state;
    // A pool drains a burst only as fast as the busiest station that it blocks on.
    const pool = this.prepared.outerPools.find(({ station }) => station === index);
    let bottleneck = own;
    for (const inner of pool === undefined ? [] : [...stationsIn(pool), ...pool.shared.map(({ station }) => station)]) {
      const target = this.targetAt(inner, solved[inner]);
      if (target?.station.queueLimit !== null || target.utilization <= bottleneck.utilization) continue;
      const waitingThreads = Math.max(0, state.servers - target.state.servers);
      const queueLimit =
        own.station.queueLimit === null ? null : own.station.queueLimit * own.station.queues + waitingThreads;
      bottleneck = {
        ...target,
        station: { ...target.station, queueLimit, ...(queueLimit !== null && { dispatch: "shared-queue" }) },
      };
    }
    return withBurstDelays(state, bottleneck);
  }

  private targetAt(index: number, state: StationState | undefined): BurstTarget | null {
    const [station, bursts] = [this.prepared.model.stations[index], this.bursts[index]];
    if (station === undefined || bursts == null || state?.solution == null) return null;
    const { maxPerSecond, arrivalsPerSecond, solution } = state;
    const utilization = maxPerSecond === undefined ? solution.offeredUtilization : arrivalsPerSecond / maxPerSecond;
    return utilization > NEGLIGIBLE ? { state, station, bursts, utilization } : null;
  }
}

/**
 * Adds the difference between a Markov-modulated queue and the same queue without bursts, so the result tends to that of
 * the station's own model as bursts fade.
 */
function withBurstDelays(state: StationState, bottleneck: BurstTarget): StationState {
  const { solution, serviceDistribution } = state;
  const { utilization, station } = bottleneck;
  if (solution === null || serviceDistribution === null || (utilization >= 1 && station.queueLimit === null))
    return state;
  const { meanWaitMs, waitDistribution: steadyWait, serviceStretch } = solution;
  if (meanWaitMs === null || steadyWait === null) return state;
  const serviceTimeMs = (1000 * utilization * bottleneck.state.servers) / bottleneck.state.arrivalsPerSecond;
  const { queue, bursty } = solveBurstyQueue(bottleneck, serviceTimeMs);
  const meanRate = utilization * queue.servers;
  const steady = solveMmppQueue({ ...queue, arrivalRates: [meanRate, meanRate] });
  const extraRejections = Math.max(0, bursty.rejectedFraction - steady.rejectedFraction);
  if (!(Math.abs(bursty.meanWait - steady.meanWait) + extraRejections > NEGLIGIBLE)) return state;
  const burstyMs = bursty.meanWait * serviceTimeMs;
  const correctionMs = Math.max(-burstyMs, meanWaitMs - steady.meanWait * serviceTimeMs);
  const waitDistribution = lazyDistribution(() => {
    const wait = bursty.waitDistribution(serviceTimeMs);
    if (correctionMs > 0) return sequence([wait, scaleDistribution(steadyWait, correctionMs / meanWaitMs)]);
    return burstyMs > 0 ? scaleDistribution(wait, Math.max(NEGLIGIBLE, 1 + correctionMs / burstyMs)) : wait;
  });
  const kept = 1 - extraRejections / (1 - steady.rejectedFraction);
  const rejectedFraction = solution.rejectedFraction + (1 - kept) * (1 - solution.rejectedFraction);
  const { correlatedWaitDistribution: _, ...rest } = state;
  return {
    ...rest,
    completedFraction: state.completedFraction * kept,
    rejectedFraction,
    solution: {
      ...solution,
      utilization: solution.utilization * kept,
      waitProbability: Math.max(solution.waitProbability, bursty.waitProbability),
      rejectedFraction,
      acceptedPerSecond: solution.acceptedPerSecond * kept,
      completedPerSecond: solution.completedPerSecond * kept,
      meanWaitMs: burstyMs + correctionMs,
      meanQueueLength: (solution.acceptedPerSecond * kept * (burstyMs + correctionMs)) / 1000,
      waitDistribution,
      servedWaitDistribution: waitDistribution,
      sojournDistribution: sequence([waitDistribution, scaleDistribution(serviceDistribution, serviceStretch)]),
      exactness: withBursts(solution.exactness),
    },
  };
}

/** Solves one of the station's queues. Queues that are balanced by length count as one pooled queue. */
function solveBurstyQueue({ state, station, bursts, utilization }: BurstTarget, serviceTimeMs: number) {
  const { servers: serversPerQueue, dispatch, discipline, queueLimit } = station;
  const { rise, drop, correlationMs } = bursts;
  const queues = Math.max(1, state.servers / serversPerQueue);
  const isSeparate = dispatch === "random" || dispatch === "hash" || dispatch === "round-robin";
  const allServers = Math.round(isSeparate ? state.servers / queues : state.servers);
  const servers = Math.min(MAX_SERVERS, allServers);
  const arrivalScv = dispatch === "round-robin" ? 1 / queues : 1;
  const serviceScv = discipline === "processor-sharing" ? 1 : state.serviceScv;
  const switchRate = serviceTimeMs / correlationMs / (rise + drop);
  const unbounded: MmppQueue = {
    servers,
    arrivalRates: [utilization * servers * (1 + rise), utilization * servers * (1 - drop)],
    switchRates: [switchRate * rise, switchRate * drop],
    stepSize: Math.max(MIN_STEP_SIZE, (arrivalScv + serviceScv) / 2),
    maxSteps: null,
  };
  const pooledQueues = isSeparate || dispatch === "shared-queue" ? 1 : queues;
  const limit = ((queueLimit ?? Number.POSITIVE_INFINITY) * pooledQueues * servers) / allServers;
  const bursty = utilization < 1 ? solveMmppQueue(unbounded) : null;
  if (bursty !== null && limit >= UNREACHED_DECAYS * bursty.decaySteps * unbounded.stepSize)
    return { queue: unbounded, bursty };
  const maxSteps = Math.min(MAX_STEPS, Math.ceil(limit / unbounded.stepSize));
  const queue = { ...unbounded, maxSteps, stepSize: maxSteps === 0 ? 1 : limit / maxSteps };
  return { queue, bursty: solveMmppQueue(queue) };
}

function withBursts(base: StationAccuracy): StationAccuracy {
  const model = `${base.model}, with bursts from a Markov-modulated queue`;
  return approximationOf(base, model, `${base.source}; matrix-geometric solution of MMPP-2/M/c`, TYPICAL_ERROR_PERCENT);
}
