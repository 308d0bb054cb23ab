import type {
  AnalysisModel,
  CallSite,
  DeliveryPolicy,
  JourneyEntry,
  Program,
  Routine,
  Station,
} from "#src/core/engine/model/analysis-model.ts";
import * as frameState from "#src/core/engine/simulation/kernel/frame-states.ts";
import { ScriptRun } from "#src/core/engine/simulation/kernel-run.ts";
import type {
  EdgeBehavior,
  JourneyBehavior,
  NodeBehavior,
  SimulationPlan,
  TimedEffect,
} from "#src/core/engine/simulation/plan.ts";
import { Replication } from "#src/core/engine/simulation/replication.ts";
import { assertConserved } from "#src/core/engine/simulation/results/run-result.ts";

/** A partial simulation plan for tests. Omitted fields get defaults. */
export interface PartialPlan {
  readonly nodes: readonly Partial<NodeBehavior>[];
  readonly stations?: readonly (Partial<Station> & { readonly node: number })[];
  readonly edges?: readonly (Partial<EdgeBehavior> & { readonly source: number; readonly target: number })[];
  readonly routines: readonly (Partial<Routine> & { readonly node: number; readonly program: Program })[];
  readonly calls?: readonly (Partial<CallSite> & { readonly edge: number; readonly routine: number })[];
  readonly limiters?: AnalysisModel["limiters"];
  /** Each journey's first request handler, and its request rate or fixed number of users. */
  readonly journeys: readonly (Partial<JourneyEntry> & Partial<JourneyBehavior>)[];
  readonly timeline?: readonly TimedEffect[];
  readonly seed?: number;
  readonly tracedRequests?: number;
  readonly intervalMs?: number;
}

const defaultNode: NodeBehavior = {
  instances: 1,
  queueDiscipline: "first-come",
  shedAfterMs: null,
  detectionMs: 0,
  cache: null,
  autoscaling: null,
  failover: null,
  delivery: null,
};

const defaultStation: Omit<Station, "node"> = {
  edge: null,
  servers: 1,
  queues: 1,
  dispatch: "shared-queue",
  queueFractions: null,
  queueLimit: null,
  nominalServiceMs: 0,
  discipline: "first-come",
  patienceMs: null,
  scalability: null,
};

const defaultCall: Omit<CallSite, "edge" | "routine"> = {
  networkMs: 0,
  timeoutMs: null,
  retries: 0,
  backoffMs: 0,
  jitter: false,
  hedgeAfterMs: null,
  circuitBreaker: null,
};

export function deliveryOf(maxAttempts: number | null, visibilityTimeoutMs: number | null): DeliveryPolicy {
  const redeliveryMs = visibilityTimeoutMs ?? 1000;
  return { maxAttempts, visibilityTimeoutMs, redeliveryMs, discards: false, repeatsFailures: false };
}

export function planOf(partial: PartialPlan): SimulationPlan {
  return {
    model: {
      nodeIds: partial.nodes.map((_, index) => `node ${index}`),
      edgeIds: (partial.edges ?? []).map((_, index) => `edge ${index}`),
      journeyIds: partial.journeys.map((_, index) => `journey ${index}`),
      stations: (partial.stations ?? []).map((station) => ({ ...defaultStation, ...station })),
      limiters: partial.limiters ?? [],
      routines: partial.routines.map((routine) => ({ edge: null, journey: 0, outcome: null, ...routine })),
      calls: (partial.calls ?? []).map((call) => ({ ...defaultCall, ...call })),
      journeys: partial.journeys.map(({ ratePerSecond = 0, closed = null, routine = 0, latencyTargets = [] }) => ({
        ratePerSecond,
        closed,
        routine,
        latencyTargets,
      })),
    },
    behavior: {
      nodes: partial.nodes.map((node) => ({ ...defaultNode, ...node })),
      edges: (partial.edges ?? []).map((edge) => ({
        isReplication: false,
        cancelsOnTimeout: false,
        retryBudgetRatio: null,
        ...edge,
      })),
      journeys: partial.journeys.map(({ arrivals = { type: "poisson" }, operation = "read" }) => ({
        arrivals,
        operation,
      })),
    },
    load: 1,
    seed: partial.seed ?? 1,
    durationMs: 1000,
    warmUpMs: 0,
    timeline: partial.timeline ?? [],
    intervalMs: partial.intervalMs ?? 1000,
    tracedRequests: partial.tracedRequests ?? 0,
  };
}

export function workOf(station: number, meanMs: number, variability = 1): Program {
  return { op: "work", station, demand: { meanMs, variability } };
}

export function delayOf(meanMs: number, variability = 0): Program {
  return { op: "delay", time: { meanMs, variability } };
}

export function sequenceOf(...steps: readonly Program[]): Program {
  return { op: "sequence", steps };
}

/** Returns journey settings that send one request at each given time. */
export function requestsAt(...timesMs: readonly number[]) {
  return { arrivals: { type: "trace", timesMs, periodMs: 1e12 } } as const;
}

/** Runs the plan on the JavaScript kernel, whose state tests can inspect. */
export function createScriptReplication(plan: SimulationPlan): Replication {
  return new Replication(plan, 0, (numbers) => new ScriptRun(numbers));
}

export function replicationOf(partial: PartialPlan): Replication {
  return createScriptReplication(planOf(partial));
}

/** Runs a plan and returns the measurements after the warm-up. Throws if any request is unaccounted for. */
export function recordAfter(partial: PartialPlan, timeMs: number, warmUpMs = 0) {
  const run = replicationOf(partial);
  if (warmUpMs > 0) {
    run.advance(warmUpMs);
    run.startMeasuring();
  }
  run.advance(warmUpMs + timeMs);
  const record = run.record();
  assertConserved(record);
  return record;
}

/** Returns each traced request's latency in arrival order, or its outcome if it didn't complete. */
export function latenciesOf(partial: PartialPlan, timeMs: number): readonly (number | string)[] {
  return recordAfter({ ...partial, tracedRequests: 1000 }, timeMs).traces.map(({ arrivedMs, endedMs, outcome }) =>
    outcome === "completed" && endedMs !== null ? Number((endedMs - arrivedMs).toFixed(9)) : outcome,
  );
}

/**
 * Counts the resources that a run has in use: call frames, pending operations, cancel tokens, busy servers, queued
 * requests, and messages.
 */
export function resourcesInUse(replication: Replication) {
  const run: unknown = Reflect.get(replication, "run");
  if (!(run instanceof ScriptRun)) throw new Error("Only a run on the JavaScript kernel can be inspected");
  const { frames, pending, tokens, stations, nodes } = run.kernel.machine;
  let records = 0;
  for (let record = 0; record < pending.used; record++) if (!pending.at(record).isFree) records++;
  let running = 0;
  for (let frame = 0; frame < frames.used; frame++) if (frames.at(frame).state !== frameState.free) running++;
  return {
    frames: frames.live,
    running,
    records,
    tokens: tokens.live,
    busy: stations.reduce((sum, { busyNow }) => sum + busyNow, 0),
    waiting: stations.reduce((sum, { waitingNow }) => sum + waitingNow, 0),
    messages: nodes.reduce((sum, node) => sum + node.messages, 0),
  };
}
