import { childSteps } from "#src/core/engine/flow/program-walk.ts";
import type { AnalysisModel, Program } from "#src/core/engine/model/analysis-model.ts";
import type { CallOverhead, JourneyFlow } from "#src/core/engine/model/solution.ts";
import { alternativesOf } from "#src/core/engine/solve/journeys/trace-journey.ts";
import { addTo, sumBy } from "#src/core/util/collections.ts";

/** A handler's call to a component's handler, through any pool, link, or choice of replica. Values are per run. */
export interface Hop extends CallOverhead {
  readonly call: number;
  readonly isSent: boolean;
  readonly routine: number;
  readonly trips: number;
  /** How many times the callee's mean latency counts toward the caller's. */
  readonly counted: number;
  /** The overhead's part of the caller's mean latency. */
  readonly addedMs: number;
}

const noOverhead: CallOverhead = { overheadMs: 0, calleeFraction: 1 };

/** Lists a handler's calls, including those with probability 0. Times are 0 if the flow has none. */
export function handlerHops(model: AnalysisModel, flow: JourneyFlow, handler: number): readonly Hop[] {
  const [awaited, sent] = [new Map<number, number>(), new Map<number, number>()];
  function count(program: Program, runs: number): void {
    if (program.op === "call" || program.op === "send")
      addTo(program.op === "call" ? awaited : sent, program.call, runs);
    else if (program.op === "repeat") count(program.step, runs * program.meanCalls);
    else if (program.op === "choice" || program.op === "route" || program.op === "lookup")
      for (const { probability, step } of alternativesOf(program)) count(step, runs * probability);
    else if (program.op === "fallback") {
      count(program.attempt, runs);
      const probability = flow.fallbackProbability(program.attempt);
      if (probability > 0) count(program.otherwise, runs * probability);
    } else for (const step of childSteps(program)) count(step, runs);
  }
  const program = model.routines[handler]?.program;
  if (program !== undefined) count(program, 1);
  const hops: Hop[] = [];
  if (awaited.size + sent.size === 0) return hops;
  const timesByCall = Map.groupBy(flow.times?.ofHandler(handler).calls ?? [], ({ call }) => call);
  for (const isSent of [false, true])
    for (const [call, trips] of isSent ? sent : awaited) {
      const times = isSent ? [] : (timesByCall.get(call) ?? []);
      const { overheadMs, calleeFraction } = flow.times?.ofCall(call) ?? noOverhead;
      const routine = model.calls[call]?.routine ?? -1;
      const counted = sumBy(times, (time) => time.counted * time.calleeFraction);
      const addedMs = sumBy(times, (time) => time.counted * time.overheadMs);
      const hop = { call, isSent, routine, trips, counted, addedMs, overheadMs, calleeFraction };
      if (model.routines[routine]?.edge === null) hops.push(hop);
      else hops.push(...throughConnection(model, flow, hop));
    }
  return hops;
}

/** Follows a call whose handler models a connection. That handler's own time becomes overhead. */
function throughConnection(model: AnalysisModel, flow: JourneyFlow, outer: Hop): readonly Hop[] {
  const hops = handlerHops(model, flow, outer.routine).filter(({ trips }) => trips > 0);
  const ownMs = flow.times?.ofHandler(outer.routine).ownMs ?? 0;
  const total = sumBy(hops, ({ trips }) => trips);
  return hops.map((inner) => ({
    ...outer,
    routine: inner.routine,
    trips: (outer.trips * inner.trips) / total,
    counted: outer.counted * inner.counted,
    addedMs: ((outer.addedMs + outer.counted * ownMs) * inner.trips) / total + outer.counted * inner.addedMs,
    overheadMs: outer.overheadMs + outer.calleeFraction * (ownMs + inner.overheadMs),
    calleeFraction: outer.calleeFraction * inner.calleeFraction,
  }));
}
