import { addTo } from "#src/core/util/collections.ts";
import type { AnalysisModel, Program, Station } from "../model/analysis-model.ts";
import type { BatchSizeFraction } from "../queueing/batch-arrivals.ts";
import type { OutcomeProbabilities } from "./outcome-probabilities.ts";
import { ProgramFlow, splitCalls } from "./program-flow.ts";
import type { RoutineGraph } from "./routine-graph.ts";

/** One outcome of a random decision, such as a cache hit. Options with the same `draw` are mutually exclusive. */
interface BranchChoice {
  readonly draw: number;
  readonly option: number;
  readonly probability: number;
}

/** Requests sent to a resource at one instant, if all the random outcomes in `branchChoices` occur. */
interface Arrival {
  readonly station: number;
  /** Network delay between sending and arrival. */
  readonly afterMs: number;
  readonly mean: number;
  /**
   * Mean of N(N − 1), where N is the number of requests sent together. It's used to compute the batch size. Each
   * request has a different key.
   */
  readonly pairs: number;
  readonly branchChoices: readonly BranchChoice[];
}

type Burst = readonly Arrival[];

/** The requests that a handler sends to resources, grouped by when it sends them. */
interface ArrivalTimeline {
  readonly start: Burst;
  readonly between: readonly { readonly weight: number; readonly burst: Burst }[];
  /** Requests sent as the handler finishes. Null if the handler takes no time, in which case all are in `start`. */
  readonly end: Burst | null;
}

/**
 * Groups of simultaneous requests that one handler sends to a resource. `others` is the mean number of other requests
 * that arrive with each one.
 */
interface BatchSource {
  readonly routine: number;
  readonly perVisit: number;
  readonly others: number;
}

const instantTimeline: ArrivalTimeline = { start: [], between: [], end: null };
const delayTimeline: ArrivalTimeline = { start: [], between: [], end: [] };
/** Maximum number of arrivals to track at one instant. The rest are ignored. */
const MAX_ARRIVALS = 64;
/** Batching is ignored if the average request arrives together with fewer other requests than this. */
const MIN_OTHERS = 1e-3;

/**
 * Finds requests that a handler sends to one resource simultaneously (batch arrivals), such as messages, parallel
 * calls, or a call right after a message. Two requests with different network delays form a batch with the probability
 * that the first is still in service when the second arrives. Ignores sequential calls, and retries that overlap an
 * abandoned attempt.
 */
export class SimultaneousArrivals {
  private readonly sources: readonly (readonly BatchSource[])[];

  constructor(model: AnalysisModel, graph: RoutineGraph, outcomes: OutcomeProbabilities) {
    const timelines = new TimelineBuilder(model, graph, outcomes).timelines;
    const sources: BatchSource[][] = model.stations.map(() => []);
    const record = (routine: number, weight: number, burst: Burst): void => {
      for (const [station, { mean, others }] of batchStats(burst, model.stations)) {
        if (mean > 0 && weight > 0) sources[station]?.push({ routine, perVisit: weight * mean, others });
      }
    };
    timelines.forEach(({ between, end }, routine) => {
      for (const { weight, burst } of between) record(routine, weight, burst);
      if (end !== null) record(routine, 1, end);
    });
    const entries = new Set(model.journeys.map(({ routine }) => routine));
    for (const routine of entries) record(routine, 1, timelines[routine]?.start ?? []);
    this.sources = sources.map((stationSources) =>
      stationSources.some(({ others }) => others > MIN_OTHERS) ? stationSources : [],
    );
  }

  /**
   * Returns the distribution of how many requests reach a resource at once (per queue for hash dispatch), or null if
   * almost all arrive singly.
   *
   * @param visits request rate of each handler
   */
  batchSizesAt(station: number, visits: Float64Array): readonly BatchSizeFraction[] | null {
    const stationSources = this.sources[station] ?? [];
    if (stationSources.length === 0) return null;
    const sizes = new Map<number, number>();
    let total = 0;
    let others = 0;
    for (const source of stationSources) {
      const rate = (visits[source.routine] ?? 0) * source.perVisit;
      if (rate <= 0) continue;
      total += rate;
      others += rate * source.others;
      const size = 1 + source.others;
      const floorSize = Math.floor(size + 1e-9);
      const roundUpProbability = Math.max(0, size - floorSize);
      addTo(sizes, floorSize, rate * (1 - roundUpProbability));
      if (roundUpProbability > 0) addTo(sizes, floorSize + 1, rate * roundUpProbability);
    }
    if (!(others > MIN_OTHERS * total)) return null;
    return [...sizes].map(([size, rate]) => ({ size, fraction: rate / total }));
  }
}

/**
 * Given requests sent at one instant, returns for each resource how many it gets and how many others arrive with each,
 * on average.
 */
function batchStats(burst: Burst, stations: readonly Station[]) {
  const found = new Map<number, { mean: number; others: number }>();
  for (const arrival of burst) {
    const station = stations[arrival.station];
    const serviceMs = station?.nominalServiceMs ?? 0;
    let pairs =
      arrival.pairs *
      jointProbability(arrival.branchChoices, []) *
      (station?.dispatch === "hash" ? sameQueueProbability(station) : 1);
    for (const other of burst) {
      if (other === arrival || other.station !== arrival.station) continue;
      const apartMs = Math.abs(other.afterMs - arrival.afterMs);
      const overlap = apartMs === 0 ? 1 : serviceMs > 0 ? Math.exp(-apartMs / serviceMs) : 0;
      pairs += arrival.mean * other.mean * jointProbability(arrival.branchChoices, other.branchChoices) * overlap;
    }
    const mean = arrival.mean * jointProbability(arrival.branchChoices, []);
    const before = found.get(arrival.station) ?? { mean: 0, others: 0 };
    found.set(arrival.station, { mean: before.mean + mean, others: before.others + pairs });
  }
  for (const sum of found.values()) sum.others = sum.mean > 0 ? sum.others / sum.mean : 0;
  return found;
}

/** Probability that two requests with different keys go to the same queue. */
function sameQueueProbability({ queues, queueFractions }: Station): number {
  const sum = queueFractions?.reduce((total, fraction) => total + fraction, 0) ?? 0;
  if (queueFractions === null || sum <= 0) return 1 / queues;
  return queueFractions.reduce((total, fraction) => total + (fraction / sum) * (fraction / sum), 0);
}

/** Probability that all the random outcomes in both lists occur. */
function jointProbability(first: readonly BranchChoice[], second: readonly BranchChoice[]): number {
  let probability = first.reduce((product, choice) => product * choice.probability, 1);
  for (const choice of second) {
    const same = first.find(({ draw }) => draw === choice.draw);
    if (same === undefined) probability *= choice.probability;
    else if (same.option !== choice.option) return 0;
  }
  return probability;
}

/** Computes when each request handler sends its requests to resources, callees first. */
class TimelineBuilder {
  readonly timelines: ArrivalTimeline[];
  private readonly model: AnalysisModel;
  private readonly outcomes: OutcomeProbabilities;
  private draws = 0;

  constructor(model: AnalysisModel, graph: RoutineGraph, outcomes: OutcomeProbabilities) {
    this.model = model;
    this.outcomes = outcomes;
    this.timelines = model.routines.map(() => delayTimeline);
    for (let index = graph.components.length - 1; index >= 0; index--) {
      for (const routine of graph.components[index] ?? []) {
        const program = model.routines[routine]?.program;
        if (program !== undefined) this.timelines[routine] = this.timeline(program);
      }
    }
  }

  private timeline(program: Program): ArrivalTimeline {
    switch (program.op) {
      case "sequence":
        return program.steps.reduce<ArrivalTimeline>(
          (before, step) => concatTimelines(before, this.timeline(step)),
          instantTimeline,
        );
      case "work":
        return { ...delayTimeline, start: [arrivalAt(program.station)] };
      case "hold":
        return concatTimelines(
          { ...instantTimeline, start: [arrivalAt(program.station)] },
          this.timeline(program.body),
        );
      case "delay":
        return program.time.meanMs > 0 ? delayTimeline : instantTimeline;
      case "call":
        return this.callTimeline(program.call, true);
      case "send":
        return this.callTimeline(program.call, false);
      case "parallel":
        return this.parallelTimeline(program.branches);
      case "choice":
        return this.oneOf(
          program.options.map(({ probability, step }) => ({ probability, timeline: this.timeline(step) })),
        );
      case "route":
        return this.oneOf(
          program.options.map(({ fraction, step }) => ({ probability: fraction, timeline: this.timeline(step) })),
        );
      case "lookup": {
        const option = (probability: number, call: number, then: Program) => ({
          probability,
          timeline: concatTimelines(this.callTimeline(call, true), this.timeline(then)),
        });
        const { hitRatio } = program;
        return this.oneOf([
          option(hitRatio, program.callOnHit, program.hit),
          option(1 - hitRatio, program.callOnMiss, program.miss),
        ]);
      }
      case "repeat":
        return this.repeated(program.meanCalls, this.timeline(program.step));
      case "fallback": {
        const attempt = this.timeline(program.attempt);
        const flow = new ProgramFlow(this.outcomes);
        flow.run(program.attempt, 1);
        if (flow.failed < 1e-9) return attempt;
        const { start, between, end } = this.timeline(program.otherwise);
        const bursts = [{ weight: 1, burst: start }, ...between, { weight: 1, burst: end ?? [] }];
        return {
          ...attempt,
          between: [
            ...attempt.between,
            ...bursts.map(({ weight, burst }) => ({ weight: weight * flow.failed, burst })),
          ],
        };
      }
      default:
        return instantTimeline;
    }
  }

  private callTimeline(call: number, isSync: boolean): ArrivalTimeline {
    const site = this.model.calls[call];
    const target = this.timelines[site?.routine ?? -1];
    if (site === undefined || target === undefined) return instantTimeline;
    const start = target.start.map((arrival) => ({ ...arrival, afterMs: arrival.afterMs + site.networkMs / 2 }));
    const takesTime = isSync && (target.end !== null || site.networkMs > 0);
    return { start, between: [], end: takesTime ? [] : null };
  }

  private parallelTimeline(branches: readonly Program[]): ArrivalTimeline {
    const timelines = branches.map((branch) => this.timeline(branch));
    const draw = this.draws++;
    const start = timelines.flatMap((timeline, option) => {
      const own = branches[option];
      // A fan-out within one node sends each branch to a different queue, so its branches don't form a batch.
      const first = own?.op === "sequence" ? own.steps[0] : own;
      const station = first?.op === "work" || first?.op === "hold" ? this.model.stations[first.station] : undefined;
      const usesDistinctQueues = station?.dispatch === "hash" || station?.dispatch === "random";
      return usesDistinctQueues && station.queues > 1
        ? conditionOn(timeline.start, { draw, option, probability: 1 })
        : timeline.start;
    });
    const between = timelines.flatMap((timeline) => [...timeline.between, { weight: 1, burst: timeline.end ?? [] }]);
    return { start: truncate(start), between, end: timelines.every(({ end }) => end === null) ? null : [] };
  }

  private oneOf(
    options: readonly { readonly probability: number; readonly timeline: ArrivalTimeline }[],
  ): ArrivalTimeline {
    const draw = this.draws++;
    const taken = options.filter(({ probability }) => probability > 0);
    const choiceOf = (option: number): BranchChoice => ({ draw, option, probability: taken[option]?.probability ?? 0 });
    const takesTimeProbability = taken.reduce(
      (sum, { probability, timeline }) => sum + (timeline.end === null ? 0 : probability),
      0,
    );
    return {
      start: truncate(taken.flatMap(({ timeline }, option) => conditionOn(timeline.start, choiceOf(option)))),
      between: taken.flatMap(({ probability, timeline }) =>
        timeline.between.map(({ weight, burst }) => ({ weight: weight * probability, burst })),
      ),
      end:
        takesTimeProbability < 0.5
          ? null
          : truncate(taken.flatMap(({ timeline }, option) => conditionOn(timeline.end ?? [], choiceOf(option)))),
    };
  }

  private repeated(meanCalls: number, step: ArrivalTimeline): ArrivalTimeline {
    const { whole, extra } = splitCalls(meanCalls);
    if (step.end === null) {
      const pairs = whole * (whole - 1) + 2 * whole * extra;
      const start = step.start.map((arrival) => {
        const each = arrival.mean * jointProbability(arrival.branchChoices, []);
        const own = arrival.pairs * jointProbability(arrival.branchChoices, []);
        return { ...arrival, branchChoices: [], mean: meanCalls * each, pairs: meanCalls * own + pairs * each * each };
      });
      return { ...instantTimeline, start };
    }
    const nextIteration = { weight: Math.max(0, meanCalls - 1), burst: truncate([...step.end, ...step.start]) };
    const alwaysRuns = meanCalls >= 1;
    const choice = { draw: this.draws++, option: 0, probability: Math.min(1, meanCalls) };
    return {
      start: alwaysRuns ? step.start : conditionOn(step.start, choice),
      between: [...step.between.map(({ weight, burst }) => ({ weight: weight * meanCalls, burst })), nextIteration],
      end: alwaysRuns ? step.end : conditionOn(step.end, choice),
    };
  }
}

function arrivalAt(station: number): Arrival {
  return { station, afterMs: 0, mean: 1, pairs: 0, branchChoices: [] };
}

function conditionOn(burst: Burst, choice: BranchChoice): Burst {
  return burst.map((arrival) => ({ ...arrival, branchChoices: [...arrival.branchChoices, choice] }));
}

function truncate(burst: Burst): Burst {
  return burst.length > MAX_ARRIVALS ? burst.slice(0, MAX_ARRIVALS) : burst;
}

function concatTimelines(first: ArrivalTimeline, second: ArrivalTimeline): ArrivalTimeline {
  if (first.end === null) {
    return {
      start: truncate([...first.start, ...second.start]),
      between: [...first.between, ...second.between],
      end: second.end,
    };
  }
  const boundaryBurst = truncate([...first.end, ...second.start]);
  if (second.end === null) return { ...first, between: [...first.between, ...second.between], end: boundaryBurst };
  return {
    start: first.start,
    between: [...first.between, { weight: 1, burst: boundaryBurst }, ...second.between],
    end: second.end,
  };
}
