import { clamp } from "#src/core/util/numbers.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { queueCountOf } from "../model/model-queries.ts";
import { cobhamWaitDistribution } from "./priority-wait-distribution.ts";
import { type StationLoad, type StationSolution, solveStation } from "./solve-station.ts";
import { fitWaitDistribution } from "./wait-distribution.ts";

/** Load of a priority class: its rate per second, and that rate times the first three service time moments (in ms). */
export type ClassLoad = readonly [rate: number, work: number, second: number, third: number];

interface PriorityClassSolution {
  readonly completedFraction: number;
  /** Fraction of requests that are rejected, displaced from the queue, or abandoned. */
  readonly droppedFraction: number;
  /** Null if the class's backlog grows without bound. */
  readonly waitDistribution: LatencyDistribution | null;
}

const NEGLIGIBLE = 1e-9;

export function sumClassLoads(classLoads: readonly ClassLoad[], fractions: readonly number[] = []): ClassLoad {
  const sum = (moment: 0 | 1 | 2 | 3) =>
    classLoads.reduce((all, classLoad, priority) => all + (fractions[priority] ?? 1) * classLoad[moment], 0);
  return [sum(0), sum(1), sum(2), sum(3)];
}

/**
 * Solves each priority class of a resource, highest priority first. `fcfs` is its first-come, first-served solution. By
 * the conservation law, service order changes neither the wait probability nor the queued work (Kleinrock 1965).
 */
export function solvePriorityQueue(
  load: StationLoad,
  fcfs: StationSolution,
  classLoads: readonly ClassLoad[],
): readonly PriorityClassSolution[] {
  const droppedFraction = fcfs.rejectedFraction + fcfs.abandonedFraction;
  const fcfsResult = {
    completedFraction: 1 - droppedFraction,
    droppedFraction,
    waitDistribution: fcfs.servedWaitDistribution,
  };
  if (fcfs.waitProbability < NEGLIGIBLE || fcfs.meanWaitMs === 0) return classLoads.map(() => fcfsResult);
  const hasDrops = droppedFraction > NEGLIGIBLE || (!fcfs.saturated && fcfs.offeredUtilization >= 1);
  const solved = hasDrops ? solveWithDrops(load, fcfs, classLoads) : solveWithoutDrops(load, fcfs, classLoads);
  return classLoads.map(([, work], priority) => (work > 0 ? solved(priority) : fcfsResult));
}

/** While all of a queue's servers are busy, they act as one server that's faster by this factor. */
function speedOf(load: StationLoad, { offeredUtilization }: StationSolution): number {
  return (load.arrivalRatePerSecond * load.serviceTimeMs) / 1000 / offeredUtilization / queueCountOf(load);
}

/**
 * Solves the priority classes if no request is dropped. In overload, the highest classes that fit in the capacity are
 * stable, and the next one gets the rest.
 */
function solveWithoutDrops(load: StationLoad, fcfs: StationSolution, classLoads: readonly ClassLoad[]) {
  const [, allWork] = sumClassLoads(classLoads);
  const cumulativeWork = (priority: number): number => sumClassLoads(classLoads.slice(0, priority))[1] / allWork;
  const served = fcfs.completedPerSecond / load.arrivalRatePerSecond;
  const fractions = classLoads.map(([, work], priority) =>
    fcfs.saturated && work > 0 ? clamp(((served - cumulativeWork(priority)) * allWork) / work, 0, 1) : 1,
  );
  const residualOf = ([, work, second]: ClassLoad): number => second / (2 * work * speedOf(load, fcfs));
  const inService = sumClassLoads(classLoads, fractions);
  const [, work, second, third] = inService;
  const waitMs = fcfs.meanWaitMs === null ? null : fcfs.meanWaitMs / fcfs.waitProbability;
  const utilization =
    waitMs === null
      ? maxQueueUtilization(load, fcfs)
      : effectiveUtilization(load, fcfs, residualOf(inService) / waitMs);
  return (priority: number): PriorityClassSolution => {
    const including = utilization * cumulativeWork(priority + 1);
    const priorityClass = {
      waitProbability: Math.min(1, fcfs.waitProbability),
      residualMs: waitMs === null ? residualOf(inService) : waitMs * (1 - utilization),
      residualScv: (4 * work * third) / (3 * second * second) - 1,
      higherUtilization: utilization * cumulativeWork(priority),
      cumulativeUtilization: including,
      higherResidualMs: residualOf(sumClassLoads(classLoads.slice(0, priority))),
    };
    const isSteady = including < (fcfs.saturated ? 1 - NEGLIGIBLE : 1);
    return {
      completedFraction: fractions[priority] ?? 1,
      droppedFraction: 0,
      waitDistribution: isSteady ? cobhamWaitDistribution(priorityClass) : null,
    };
  };
}

/** Utilization of the busiest queue of a saturated station. */
function maxQueueUtilization(
  { shares: fractions = [1] }: StationLoad,
  { offeredUtilization }: StationSolution,
): number {
  const mean = fractions.reduce((sum, weight) => sum + weight, 0) / fractions.length;
  return Math.max(1, (offeredUtilization * Math.max(...fractions)) / mean);
}

/**
 * Returns the actual utilization if all queues get equal Poisson traffic. Otherwise, returns the utilization ρ at which
 * one server's nonzero delay, remaining service time / (1 − ρ), matches this resource's.
 */
function effectiveUtilization(load: StationLoad, fcfs: StationSolution, residualOverWait: number): number {
  const isEvenRandomSplit = (load.dispatch === "random" || load.dispatch === "hash") && load.shares === undefined;
  const isPoisson =
    (queueCountOf(load) === 1 || isEvenRandomSplit) && Math.abs((load.arrivalScv ?? 1) - 1) < NEGLIGIBLE;
  return isPoisson ? fcfs.offeredUtilization : Math.max(0, 1 - residualOverWait);
}

/**
 * Solves the priority classes if requests are rejected or abandon the queue. While all servers are busy,
 * higher-priority requests overtake and displace the others, so they behave as if they were alone. A class's metrics
 * are the difference between solving with it and with only the higher classes. Drop rates are exact for M/M/c with a
 * common service time.
 */
function solveWithDrops(load: StationLoad, fcfs: StationSolution, classLoads: readonly ClassLoad[]) {
  const cumulative = [0, ...classLoads.map((_, priority) => priority + 1)].map((classCount) =>
    solveWhileBusy(load, fcfs, sumClassLoads(classLoads.slice(0, classCount))),
  );
  const all = cumulative.at(-1) ?? emptyMetrics;
  const lostWork = (fcfs.rejectedFraction + fcfs.abandonedFraction) * sumClassLoads(classLoads)[1];
  const busy = allBusyProbability(fcfs);
  return (priority: number): PriorityClassSolution => {
    const [rate = 0, work = 0] = classLoads[priority] ?? [];
    const [before = emptyMetrics, including = emptyMetrics] = cumulative.slice(priority);
    const classFraction = (metric: "lostWork" | "waiting"): number =>
      all[metric] > 0
        ? Math.max(0, including[metric] - before[metric]) / all[metric]
        : rate / load.arrivalRatePerSecond;
    const droppedFraction = Math.min(1, (lostWork * classFraction("lostWork")) / work);
    const joining = Math.max(NEGLIGIBLE, busy * (1 - including.refusedShare));
    const overtaking =
      including.utilization < 1 ? (2 * before.utilization * (1 - including.utilization)) / (1 - before.utilization) : 0;
    const waitDistribution = fitWaitDistribution({
      waitProbability: Math.max(0, 1 - (1 - busy) / Math.max(NEGLIGIBLE, 1 - droppedFraction)),
      conditionalMeanMs: (1000 * (fcfs.meanQueueLength ?? 0) * classFraction("waiting")) / (rate * joining),
      conditionalScv: including.waitScv + overtaking,
    });
    return { completedFraction: 1 - droppedFraction, droppedFraction, waitDistribution };
  };
}

const emptyMetrics = { lostWork: 0, waiting: 0, refusedShare: 0, utilization: 0, waitScv: 1 };

function allBusyProbability({ rejectedFraction, waitProbability }: StationSolution): number {
  return Math.min(1, rejectedFraction + (1 - rejectedFraction) * waitProbability);
}

/** Solves one queue with only the given load, conditional on its servers being busy. */
function solveWhileBusy(load: StationLoad, fcfs: StationSolution, [rate, work]: ClassLoad): typeof emptyMetrics {
  if (work <= 0) return emptyMetrics;
  const queue = solveStation({
    arrivalRatePerSecond: rate / queueCountOf(load),
    serviceTimeMs: work / rate / speedOf(load, fcfs),
    serviceVariability: load.serviceVariability,
    servers: 1,
    queues: 1,
    dispatch: "shared-queue",
    queueLimit: load.queueLimit,
    patienceMs: load.patienceMs ?? null,
  });
  const { meanMs = 0, varianceMs2 = 0 } = queue.waitDistribution ?? {};
  if (meanMs === 0) return emptyMetrics;
  const busy = allBusyProbability(queue);
  return {
    lostWork: (work * (queue.rejectedFraction + queue.abandonedFraction)) / busy,
    waiting: (queue.meanQueueLength ?? 0) / busy,
    refusedShare: queue.rejectedFraction / busy,
    utilization: queue.offeredUtilization,
    waitScv: (1 + varianceMs2 / (meanMs * meanMs)) * queue.waitProbability - 1,
  };
}
