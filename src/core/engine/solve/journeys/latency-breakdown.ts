import { ProgramFlow, skipProbability } from "#src/core/engine/flow/program-flow.ts";
import { callsOf, forEachStep } from "#src/core/engine/flow/program-walk.ts";
import { type Multiplicity, solveLoop } from "#src/core/engine/flow/visit-ratios.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { JourneyResult } from "#src/core/engine/model/solution.ts";
import { assertNever } from "#src/core/util/assert-never.ts";
import { addTo } from "#src/core/util/collections.ts";
import { finiteOrNull } from "#src/core/util/numbers.ts";
import type { PreparedModel } from "../prepared-model.ts";
import type { SolvedFlows } from "../solve-flows.ts";
import { servedWaitMs } from "../station-state.ts";

/** Mean times of one successful run of a request handler, including the overhead of its calls. */
interface VisitTimes {
  serviceMs: number;
  delayMs: number;
  /** Queueing delay. Infinite if a queue on the path grows without bound. */
  waitMs: number;
  /** Mean number of synchronous calls, by called handler. */
  readonly calls: Map<number, number>;
  /** Network time and time spent in failed attempts, by called handler. */
  readonly networkMs: Map<number, number>;
  readonly failedAttemptMs: Map<number, number>;
}

/**
 * Returns mean visits and times per completed request for each node on a journey's synchronous path.
 * - The callee is charged for network time, and for failed attempts as queueing delay.
 * - The caller is charged for queueing for a connection or link, and for link transfer as network time.
 * - A blocking station's service time is the first `delay` step while its server is blocked.
 *
 * All parallel branches count, so the times sum to the mean latency only without parallelism.
 */
export function computeLatencyBreakdown(
  prepared: PreparedModel,
  flows: SolvedFlows,
  journey: number,
): JourneyResult["breakdown"] {
  const entry = prepared.model.journeys[journey]?.routine ?? -1;
  const weights = new Map<number, number>([[entry, 1]]);
  const rows = new Map<
    number,
    { visits: number; serviceMs: number; delayMs: number; waitMs: number; networkMs: number }
  >();
  const inJourney = new Set(prepared.routinesOfJourney[journey] ?? []);
  const rowOf = (routine: number) => {
    const node = prepared.model.routines[routine]?.node ?? -1;
    const row = rows.getOrInsertComputed(node, () => ({
      visits: 0,
      serviceMs: 0,
      delayMs: 0,
      waitMs: 0,
      networkMs: 0,
    }));
    return row;
  };
  const add = (weight: number, times: VisitTimes, routine: number): void => {
    const row = rowOf(routine);
    // Using a connection isn't another request to the caller, but time queued for it counts toward the caller.
    if (prepared.model.routines[routine]?.edge === null) row.visits += weight;
    row.serviceMs += weight * times.serviceMs;
    row.delayMs += weight * times.delayMs;
    row.waitMs += weight * times.waitMs;
    for (const [to, ms] of times.networkMs) rowOf(to).networkMs += weight * ms;
    for (const [to, ms] of times.failedAttemptMs) rowOf(resolveTargetRoutine(prepared, to)).waitMs += weight * ms;
  };
  for (const members of componentsOf(prepared, inJourney)) {
    if (!members.some((member) => (weights.get(member) ?? 0) > 0)) continue;
    const times = members.map((member) => visitTimes(prepared, flows, member));
    const memberSet = new Set(members);
    const internalCalls: Multiplicity[] = [];
    members.forEach((from, index) => {
      for (const [to, mean] of times[index]?.calls ?? []) if (memberSet.has(to)) internalCalls.push({ from, to, mean });
    });
    const inflow = members.map((member) => weights.get(member) ?? 0);
    const solved = internalCalls.length === 0 ? inflow : solveLoop(members, internalCalls, inflow);
    members.forEach((member, index) => {
      const weight = solved[index] ?? 0;
      const own = times[index];
      if (weight === 0 || own === undefined) return;
      add(weight, own, member);
      for (const [to, mean] of own.calls) if (!memberSet.has(to)) addTo(weights, to, weight * mean);
    });
  }
  return [...rows].map(([node, row]) => ({
    node,
    visits: row.visits,
    serviceMs: row.serviceMs,
    delayMs: row.delayMs,
    waitMs: finiteOrNull(row.waitMs),
    networkMs: row.networkMs,
  }));
}

/**
 * If the request handler only models a connection, returns the handler that it calls. Otherwise, returns it unchanged.
 */
function resolveTargetRoutine({ model }: PreparedModel, routine: number): number {
  const { edge = null, program } = model.routines[routine] ?? {};
  let visit = routine;
  if (edge !== null && program !== undefined) {
    forEachStep(program, (step) => {
      for (const { call } of callsOf(step)) visit = model.calls[call]?.routine ?? visit;
    });
  }
  return visit;
}

/** Yields the journey's strongly connected components, callers before callees. */
export function* componentsOf(prepared: PreparedModel, inJourney: ReadonlySet<number>): Generator<readonly number[]> {
  const components = prepared.componentOf;
  let last = -1;
  for (const routine of inJourney) {
    const component = components[routine] ?? -1;
    if (component !== last) yield prepared.graph.components[component] ?? [];
    last = component;
  }
}

function visitTimes(prepared: PreparedModel, flows: SolvedFlows, routine: number): VisitTimes {
  const times: VisitTimes = {
    serviceMs: 0,
    delayMs: 0,
    waitMs: 0,
    calls: new Map(),
    networkMs: new Map(),
    failedAttemptMs: new Map(),
  };
  const program = prepared.model.routines[routine]?.program;
  if (program !== undefined) new TimeCollector(prepared, flows, routine, times).collect(program, 1);
  return times;
}

class TimeCollector {
  private readonly prepared: PreparedModel;
  private readonly flows: SolvedFlows;
  private readonly routine: number;
  private readonly times: VisitTimes;
  private readonly successFlow: ProgramFlow;

  constructor(prepared: PreparedModel, flows: SolvedFlows, routine: number, times: VisitTimes) {
    this.prepared = prepared;
    this.flows = flows;
    this.routine = routine;
    this.times = times;
    this.successFlow = new ProgramFlow(flows.conditions);
  }

  /** Adds the times of `weight` successful runs of `program` to the totals. */
  collect(program: Program, weight: number): void {
    if (weight === 0) return;
    switch (program.op) {
      case "sequence":
        for (const step of program.steps) this.collect(step, weight);
        return;
      case "work":
        this.addWait(program.station, weight, program.demand.meanMs);
        if (this.prepared.model.stations[program.station]?.isPacer === true) return;
        if (this.prepared.model.stations[program.station]?.edge === null) {
          const { serviceStretch = 1 } = this.flows.evaluation.stations[program.station]?.solution ?? {};
          this.times.serviceMs += weight * program.demand.meanMs * serviceStretch;
        } else this.addNetworkTime(this.routine, weight * program.demand.meanMs);
        return;
      case "hold":
        this.addWait(program.station, weight, null);
        this.collectBody(program.body, weight);
        return;
      case "delay":
        this.times[program.isService ? "serviceMs" : "delayMs"] += weight * program.time.meanMs;
        return;
      case "call":
        this.addCall(program.call, weight);
        return;
      case "parallel":
        for (const branch of program.branches) {
          const absent = skipProbability(branch);
          const step = absent > 0 && branch.op === "repeat" ? branch.step : branch;
          this.collect(step, weight * (1 - absent));
        }
        return;
      case "choice":
        this.collectOne(
          program.options.map(({ probability, step }) => ({
            probability: probability * this.successFlow.run(step, 1),
            step,
          })),
          weight,
        );
        return;
      case "route":
        this.collectOne(
          program.options.map(({ fraction, step }) => ({
            probability: fraction * this.successFlow.run(step, 1),
            step,
          })),
          weight,
        );
        return;
      case "repeat":
        this.collect(program.step, weight * program.meanCalls);
        return;
      case "lookup": {
        const hit = program.hitRatio * this.successRatio(program.callOnHit) * this.successFlow.run(program.hit, 1);
        const miss =
          (1 - program.hitRatio) * this.successRatio(program.callOnMiss) * this.successFlow.run(program.miss, 1);
        if (hit + miss === 0) return;
        const hitWeight = (weight * hit) / (hit + miss);
        this.addCall(program.callOnHit, hitWeight);
        this.collect(program.hit, hitWeight);
        this.addCall(program.callOnMiss, weight - hitWeight);
        this.collect(program.miss, weight - hitWeight);
        return;
      }
      case "fallback": {
        const direct = this.successFlow.run(program.attempt, 1);
        const second = this.successFlow.failed * this.successFlow.run(program.otherwise, 1);
        if (direct + second === 0) return;
        const secondWeight = (weight * second) / (direct + second);
        this.collect(program.attempt, weight - secondWeight);
        if (secondWeight === 0) return;
        const failedAttempt = this.flows.evaluation.outcomeOf(program.attempt, this.routine).failureDistribution;
        this.times.waitMs += secondWeight * (failedAttempt?.meanMs ?? Number.POSITIVE_INFINITY);
        this.collect(program.otherwise, secondWeight);
        return;
      }
      case "send":
      case "reject":
      case "limit":
        return;
      default:
        assertNever(program, "breakdown");
    }
  }

  private collectBody(body: Program, weight: number): void {
    const steps = body.op === "sequence" ? body.steps : [body];
    const [first, ...rest] = steps;
    if (first?.op === "delay") this.times.serviceMs += weight * first.time.meanMs;
    else if (first !== undefined) this.collect(first, weight);
    for (const step of rest) this.collect(step, weight);
  }

  private collectOne(
    options: readonly { readonly probability: number; readonly step: Program }[],
    weight: number,
  ): void {
    const total = options.reduce((sum, { probability }) => sum + probability, 0);
    if (total > 0) for (const { probability, step } of options) this.collect(step, (weight * probability) / total);
  }

  /**
   * Adds a resource's queueing delay. `demandMs` is the request's service time, or null if the server blocks on calls.
   */
  private addWait(station: number, weight: number, demandMs: number | null): void {
    const state = this.flows.evaluation.stationFor(station, this.routine);
    const waitMs = state === undefined ? null : servedWaitMs(state, demandMs ?? state.meanServiceMs);
    this.times.waitMs += waitMs === null ? Number.POSITIVE_INFINITY : weight * waitMs;
  }

  private addNetworkTime(routine: number, ms: number): void {
    const { networkMs } = this.times;
    addTo(networkMs, routine, ms);
  }

  private successRatio(call: number): number {
    return this.flows.conditions.succeeded[call] ?? 1;
  }

  private addCall(call: number, weight: number): void {
    const site = this.prepared.model.calls[call];
    if (site === undefined || weight === 0) return;
    const { calls, failedAttemptMs } = this.times;
    addTo(calls, site.routine, weight);
    this.addNetworkTime(site.routine, weight * site.networkMs);
    const failedAttempt = this.flows.evaluation.calls[call]?.retryDelayDistribution?.meanMs ?? 0;
    if (failedAttempt > 0) addTo(failedAttemptMs, site.routine, weight * failedAttempt);
  }
}
