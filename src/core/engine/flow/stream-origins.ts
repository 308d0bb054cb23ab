import { assertNever } from "#src/core/util/assert-never.ts";
import { getOrCreate } from "#src/core/util/collections.ts";
import type { AnalysisModel, Program } from "../model/analysis-model.ts";
import type { OutcomeProbabilities } from "./outcome-probabilities.ts";
import { ProgramFlow, splitCalls } from "./program-flow.ts";
import { callsOf } from "./program-walk.ts";
import { isCallLoop, type RoutineGraph } from "./routine-graph.ts";
import { stronglyConnectedComponents } from "./strongly-connected-components.ts";
import type { Traffic } from "./traffic-equations.ts";

/** The requests that a resource gets from one upstream resource. */
export interface Inflow {
  /** Index of the resource that these requests just left. */
  readonly origin: number;
  /** Fraction of the receiving resource's requests that come from `origin`. */
  readonly fraction: number;
  /** Fraction of the requests leaving `origin` that come here, from 0 to 1. */
  readonly departureFraction: number;
}

/**
 * Where each resource's requests come from. If the fractions sum to less than 1, the rest is external or comes around a
 * call cycle. Resources in the same cycle don't count as origins of each other.
 */
export interface StreamOrigins {
  /** For each resource, the traffic that it gets from each upstream resource. */
  readonly into: readonly (readonly Inflow[])[];
  /** Resource indexes, upstream first. */
  readonly order: readonly number[];
}

/**
 * Fraction of the traffic that comes from each origin (a resource index, `EXTERNAL`, or `ENTRY`). The fractions sum to
 * 1.
 */
type OriginMix = ReadonlyMap<number, number>;

const EXTERNAL = -1;
/** Placeholder for the origins of a request handler's incoming traffic until they're known. */
const ENTRY = -2;
const externalMix: OriginMix = new Map([[EXTERNAL, 1]]);
const entryMix: OriginMix = new Map([[ENTRY, 1]]);

/** Iteration over a call cycle stops when no fraction changes by more than this. */
const TOLERANCE = 1e-10;
const MAX_SWEEPS = 200;

/** A model and its traffic at peak load, if no station limited throughput. */
interface Network {
  readonly model: AnalysisModel;
  readonly graph: RoutineGraph;
  readonly conditions: OutcomeProbabilities;
  readonly unthrottled: Traffic;
}

const cache = new WeakMap<Traffic, StreamOrigins>();

/**
 * Computes the fraction of each resource's requests that comes directly from each other resource. Delays, rate
 * limiters, and servers that block on calls don't count as origins. After parallel calls, the origins of all branches
 * get equal weight.
 */
export function streamOrigins(network: Network): StreamOrigins {
  return getOrCreate(cache, network.unthrottled, () => propagateOrigins(network, traceExits(network)));
}

/** Returns the origins of the requests that leave each handler. */
function traceExits({ model, graph, conditions: outcomes }: Network): readonly OriginMix[] {
  const exits: OriginMix[] = model.routines.map(() => entryMix);
  const exitWalk = new OriginWalk(model, outcomes, exits, { arrive: ignore, call: ignore });
  for (let componentIndex = graph.components.length - 1; componentIndex >= 0; componentIndex--) {
    const members = graph.components[componentIndex] ?? [];
    const isLoop = isCallLoop(members, graph);
    sweepToConvergence(() =>
      members.reduce((maxChange, routine) => {
        const program = model.routines[routine]?.program;
        const before = exits[routine] ?? entryMix;
        const after = program === undefined ? before : exitWalk.run(program, entryMix, 1).mix;
        exits[routine] = after;
        return isLoop ? Math.max(maxChange, difference(before, after)) : 0;
      }, 0),
    );
  }
  return exits;
}

function propagateOrigins(network: Network, exits: readonly OriginMix[]): StreamOrigins {
  const { model, graph, conditions: outcomes, unthrottled: traffic } = network;
  const entries: Map<number, number>[] = model.routines.map(() => new Map());
  const arrivals: Map<number, number>[] = model.stations.map(() => new Map());
  for (const { routine, ratePerSecond } of model.journeys) addTo(entries[routine], externalMix, ratePerSecond);
  for (const members of graph.components) {
    const inside = new Set(members);
    const outer = members.map((routine) => entries[routine] ?? new Map<number, number>());
    const visitAll = (sink: OriginSink): void => {
      const walk = new OriginWalk(model, outcomes, exits, sink);
      for (const routine of members) {
        const program = model.routines[routine]?.program;
        const rate = traffic.visits[routine] ?? 0;
        if (program !== undefined && rate > 0) walk.run(program, normalized(entries[routine]), rate);
      }
    };
    const sweep = (): number => {
      const next = outer.map((entry) => new Map(entry));
      visitAll({
        arrive: ignore,
        call: (call, mix, rate) => {
          const target = model.calls[call]?.routine ?? -1;
          if (inside.has(target)) addTo(next[members.indexOf(target)], mix, rate);
        },
      });
      let maxChange = 0;
      members.forEach((routine, index) => {
        maxChange = Math.max(maxChange, difference(normalized(entries[routine]), normalized(next[index])));
        entries[routine] = next[index] ?? new Map();
      });
      return maxChange;
    };
    if (isCallLoop(members, graph)) sweepToConvergence(sweep);
    visitAll({
      arrive: (station, mix, rate) => addTo(arrivals[station], mix, rate),
      call: (call, mix, rate) => {
        const target = model.calls[call]?.routine ?? -1;
        if (!inside.has(target)) addTo(entries[target], mix, rate);
      },
    });
  }
  const completed = model.stations.map(
    (_, station) => (traffic.arrivals[station] ?? 0) * (outcomes.completed[station] ?? 1),
  );
  const inflows = (rates: ReadonlyMap<number, number> | undefined): readonly Inflow[] =>
    [...normalized(rates)].flatMap(([origin, share]) => {
      const rate = rates?.get(origin) ?? 0;
      const departures = completed[origin] ?? 0;
      return origin < 0 || departures <= 0
        ? []
        : [{ origin, fraction: share, departureFraction: Math.min(1, rate / departures) }];
    });
  return removeFeedback(arrivals.map(inflows));
}

function removeFeedback(into: readonly (readonly Inflow[])[]): StreamOrigins {
  const components = stronglyConnectedComponents(into.map((inflows) => inflows.map(({ origin }) => origin)));
  const componentOf = new Int32Array(into.length);
  components.forEach((members, component) => {
    for (const station of members) componentOf[station] = component;
  });
  return {
    into: into.map((inflows, station) => inflows.filter(({ origin }) => componentOf[origin] !== componentOf[station])),
    order: components.flat(),
  };
}

function sweepToConvergence(sweep: () => number): void {
  for (let round = 0; round < MAX_SWEEPS; round++) if (sweep() <= TOLERANCE) return;
}

interface OriginSink {
  arrive(station: number, mix: OriginMix, ratePerSecond: number): void;
  call(call: number, mix: OriginMix, ratePerSecond: number): void;
}

const ignore = (): void => undefined;

interface Stream {
  readonly mix: OriginMix;
  readonly rate: number;
}

class OriginWalk {
  private readonly model: AnalysisModel;
  private readonly outcomes: OutcomeProbabilities;
  private readonly exits: readonly OriginMix[];
  private readonly sink: OriginSink;

  constructor(model: AnalysisModel, outcomes: OutcomeProbabilities, exits: readonly OriginMix[], sink: OriginSink) {
    this.model = model;
    this.outcomes = outcomes;
    this.exits = exits;
    this.sink = sink;
  }

  /** Passes traffic through a request handler and returns the rate and origins of the successful requests. */
  run(program: Program, mix: OriginMix, rate: number): Stream {
    if (rate === 0) return { mix, rate };
    switch (program.op) {
      case "sequence":
        return program.steps.reduce((stream, step) => this.run(step, stream.mix, stream.rate), { mix, rate } as Stream);
      case "work":
        this.sink.arrive(program.station, mix, rate);
        return {
          mix: new Map([[program.station, 1]]),
          rate: rate * (this.outcomes.completed[program.lane ?? program.station] ?? 1),
        };
      case "hold":
        this.sink.arrive(program.station, mix, rate);
        return this.run(program.body, mix, rate * (this.outcomes.completed[program.lane ?? program.station] ?? 1));
      case "delay":
        return { mix, rate };
      case "call":
        return this.runCall(program.call, mix, rate);
      case "send":
        for (const { call } of callsOf(program)) {
          const sent = call === program.call ? rate : rate * (this.outcomes.failed[program.call] ?? 0);
          this.sink.call(call, mix, sent * (this.outcomes.attempts[call] ?? 1));
        }
        return { mix, rate };
      case "parallel":
        return {
          mix: mergeMixes(program.branches.map((branch) => this.run(branch, mix, rate))),
          rate: this.flowOf(program, rate).succeeded,
        };
      case "choice":
        return mergeStreams(program.options.map(({ probability, step }) => this.run(step, mix, rate * probability)));
      case "route":
        return mergeStreams(program.options.map(({ fraction, step }) => this.run(step, mix, rate * fraction)));
      case "repeat":
        return this.runRepeat(program.meanCalls, program.step, mix, rate);
      case "lookup": {
        const hit = this.runCall(program.callOnHit, mix, rate * program.hitRatio);
        const miss = this.runCall(program.callOnMiss, mix, rate * (1 - program.hitRatio));
        return mergeStreams([this.run(program.hit, hit.mix, hit.rate), this.run(program.miss, miss.mix, miss.rate)]);
      }
      case "fallback": {
        const succeeded = this.run(program.attempt, mix, rate);
        const { failed } = this.flowOf(program.attempt, rate);
        return mergeStreams([succeeded, this.run(program.otherwise, mix, failed)]);
      }
      case "reject":
        return { mix, rate: rate * (1 - program.probability) };
      case "limit":
        return { mix, rate: rate * (this.outcomes.passed[program.limiter] ?? 1) };
      default:
        return assertNever(program, "stream");
    }
  }

  private runCall(call: number, mix: OriginMix, rate: number): Stream {
    if (rate === 0) return { mix, rate };
    this.sink.call(call, mix, rate * (this.outcomes.attempts[call] ?? 1));
    const exit = this.exits[this.model.calls[call]?.routine ?? -1] ?? entryMix;
    return { mix: substituteEntry(exit, mix), rate: rate * (this.outcomes.succeeded[call] ?? 1) };
  }

  /**
   * The first repetition's requests come from wherever the incoming traffic does. Later ones come from the previous
   * repetition.
   */
  private runRepeat(meanCalls: number, step: Program, mix: OriginMix, rate: number): Stream {
    const { whole, extra } = splitCalls(meanCalls);
    if (whole === 0) return mergeStreams([{ mix, rate: rate * (1 - extra) }, this.run(step, mix, rate * extra)]);
    const first = this.run(step, mix, rate);
    const all = this.flowOf({ op: "repeat", meanCalls, step }, rate).succeeded;
    const rounds = whole - 1 + extra;
    if (rounds === 0) return first;
    const successProbability = first.rate / rate;
    const started =
      successProbability === 1
        ? rounds
        : (successProbability * (1 - successProbability ** (whole - 1))) / (1 - successProbability) +
          successProbability ** whole * extra;
    const last = this.run(step, first.mix, rate * started);
    return { mix: last.mix, rate: all };
  }

  private flowOf(program: Program, rate: number): { readonly succeeded: number; readonly failed: number } {
    const flow = new ProgramFlow(this.outcomes);
    const succeeded = flow.run(program, rate);
    return { succeeded, failed: flow.failed };
  }
}

function substituteEntry(exit: OriginMix, mix: OriginMix): OriginMix {
  const through = exit.get(ENTRY) ?? 0;
  if (through === 0) return exit;
  if (through === 1 && exit.size === 1) return mix;
  const result = new Map(exit);
  result.delete(ENTRY);
  addTo(result, mix, through);
  return result;
}

function mergeStreams(streams: readonly Stream[]): Stream {
  return { mix: mergeMixes(streams), rate: streams.reduce((sum, { rate }) => sum + rate, 0) };
}

function mergeMixes(streams: readonly Stream[]): OriginMix {
  const running = streams.filter(({ rate }) => rate > 0);
  const [first] = running.length > 0 ? running : streams;
  if (running.length <= 1) return first?.mix ?? entryMix;
  const sum = new Map<number, number>();
  for (const { mix, rate } of running) addTo(sum, mix, rate);
  return normalized(sum);
}

function addTo(sum: Map<number, number> | undefined, mix: OriginMix, rate: number): void {
  if (sum !== undefined) for (const [origin, share] of mix) sum.set(origin, (sum.get(origin) ?? 0) + share * rate);
}

function normalized(rates: ReadonlyMap<number, number> | undefined): OriginMix {
  let total = 0;
  for (const rate of rates?.values() ?? []) total += rate;
  if (rates === undefined || total <= 0) return externalMix;
  const mix = new Map<number, number>();
  for (const [origin, rate] of rates) mix.set(origin, rate / total);
  return mix;
}

function difference(before: OriginMix, after: OriginMix): number {
  let largest = 0;
  for (const origin of new Set([...before.keys(), ...after.keys()])) {
    largest = Math.max(largest, Math.abs((before.get(origin) ?? 0) - (after.get(origin) ?? 0)));
  }
  return largest;
}
