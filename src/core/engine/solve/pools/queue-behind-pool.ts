import { constantDistribution, exponentialDistribution } from "#src/core/engine/latency/basic-distributions.ts";
import { mixture } from "#src/core/engine/latency/mixture.ts";
import { approximation } from "#src/core/engine/model/accuracy.ts";
import type { AnalysisModel, Program } from "#src/core/engine/model/analysis-model.ts";
import { calledRoutine } from "#src/core/engine/model/model-queries.ts";
import { erlangC } from "#src/core/engine/queueing/erlang-formulas.ts";
import { MAX_TOKENS, solveLimitedConcurrency } from "#src/core/engine/queueing/limited-concurrency.ts";
import type { StationState } from "../station-types.ts";

/** Queueing at the callee is ignored below this fraction of the time that a call occupies a connection. */
const MIN_WAIT_FRACTION = 1e-6;
const ROUNDING = 1e-6;

/**
 * Maps each connection pool to the single queue that all its calls reach first, if there is one. The two are solved
 * together to avoid counting delay twice: a call that queues for a connection would otherwise queue at the callee.
 */
export function queuesBehindPools(model: AnalysisModel): ReadonlyMap<number, number> {
  const candidates = new Map<number, number | null>();
  for (const { edge, program } of model.routines) {
    if (edge === null || program.op !== "hold") continue;
    const call = lastCall(program.body);
    const visit = call === null ? undefined : calledRoutine(model, call);
    const first = visit === undefined ? null : firstWork(visit.program);
    const previous = candidates.get(program.station);
    candidates.set(program.station, previous === undefined || previous === first ? first : null);
  }
  const queueByPool = new Map<number, number>();
  for (const [pool, queue] of candidates) {
    const station = queue === null ? undefined : model.stations[queue];
    if (queue === null || station === undefined) continue;
    const isSimple =
      station.queues === 1 &&
      station.queueLimit === null &&
      station.patienceMs === null &&
      station.discipline === "first-come" &&
      station.scalability === null &&
      station.priorities === undefined &&
      station.cpuQuota === undefined &&
      station.batch === undefined;
    if (isSimple && model.stations[pool]?.queueLimit === null) queueByPool.set(pool, queue);
  }
  return queueByPool;
}

function lastCall(body: Program): number | null {
  const step = body.op === "sequence" ? body.steps.at(-1) : body;
  // A new and a reused connection reach the same callee, so the first option is enough.
  const call = step?.op === "choice" ? step.options[0]?.step : step;
  return call?.op === "call" ? call.call : null;
}

function firstWork(program: Program): number | null {
  if (program.op === "work") return program.station;
  const first = program.op === "sequence" ? program.steps[0] : undefined;
  return first === undefined ? null : firstWork(first);
}

/**
 * Solves a connection pool together with a callee that serves only that pool (see `solveLimitedConcurrency`). The
 * callee keeps the queueing delay that it would have without a pool. The pool gets the rest of the total delay, scaled
 * for how much call durations vary (as in M/G/c).
 */
export function solvePoolWithQueue(
  pool: StationState,
  queue: StationState,
  admitted: number,
  connectionsPerInstance: number,
): StationState {
  const { solution } = pool;
  const waitMs = queue.solution?.meanWaitMs ?? null;
  const rate = pool.arrivalsPerSecond / 1000;
  const serviceMs = queue.meanServiceMs;
  if (solution === null || waitMs === null || rate <= 0 || serviceMs <= 0 || pool.servers > MAX_TOKENS) return pool;
  const isExclusive =
    Math.abs(queue.arrivalsPerSecond - pool.arrivalsPerSecond * admitted) <= ROUNDING * pool.arrivalsPerSecond;
  if (!isExclusive || waitMs <= MIN_WAIT_FRACTION * pool.meanServiceMs) return pool;
  const delayMs = Math.max(0, pool.meanServiceMs - serviceMs - waitMs);
  const { capacityPerMs, steady } = solveLimitedConcurrency(
    rate,
    connectionsPerInstance,
    queue.servers,
    serviceMs,
    delayMs,
    Math.round(pool.servers / connectionsPerInstance),
  );
  // If the two capacities nearly match, use the callee's, so that it's reported as the bottleneck.
  const queueCapacityPerMs = queue.servers / serviceMs;
  const capacity = capacityPerMs > queueCapacityPerMs * (1 - 1e-3) ? queueCapacityPerMs : capacityPerMs;
  const meanServiceMs = pool.servers / capacity;
  if (steady === null) return { ...pool, meanServiceMs, completedFraction: Math.min(1, capacity / rate) };
  const load = rate * serviceMs;
  const ownWaitMs = (serviceMs * erlangC(queue.servers, load)) / (queue.servers - load);
  const addedMs = Math.max(0, steady.tokenWaitMs + steady.serverWaitMs - ownWaitMs) * ((1 + pool.serviceScv) / 2);
  const probability = Math.min(1, steady.waitProbability);
  const waitDistribution =
    addedMs > 0 && probability > 0
      ? mixture([
          { probability: 1 - probability, distribution: constantDistribution(0) },
          { probability, distribution: exponentialDistribution(addedMs / probability) },
        ])
      : constantDistribution(0);
  return {
    ...pool,
    meanServiceMs,
    completedFraction: 1,
    rejectedFraction: 0,
    solution: {
      ...solution,
      saturated: false,
      offeredUtilization: rate / capacity,
      utilization: steady.busyTokens / pool.servers,
      waitProbability: probability,
      acceptedPerSecond: pool.arrivalsPerSecond,
      completedPerSecond: pool.arrivalsPerSecond,
      backlogGrowthPerSecond: 0,
      meanWaitMs: addedMs,
      meanQueueLength: rate * addedMs,
      waitDistribution,
      servedWaitDistribution: waitDistribution,
      sojournDistribution: null,
      exactness: flowEquivalence,
    },
  };
}

const flowEquivalence = approximation(
  "Concurrency limit modeled with a flow-equivalent server",
  "Chandy, Herzog, and Woo 1975",
  5,
);
