import { callsOf, forEachStep, isFork, usesStation } from "#src/core/engine/flow/program-walk.ts";
import { type Accuracy, approximation, exact } from "#src/core/engine/model/accuracy.ts";
import type { StationResult } from "#src/core/engine/model/solution.ts";
import { addTo, appendTo, lookUpAll } from "#src/core/util/collections.ts";
import { layeredAccuracy } from "../pools/pool-limited-delays.ts";
import type { PreparedModel } from "../prepared-model.ts";
import type { SolvedFlows } from "../solve-flows.ts";

const jackson = approximation("Jackson network, assuming independent sojourn times", "Jackson 1957; Reich 1963", 0.3);
const decomposition = approximation("Separate queues, assuming Poisson arrivals", "Kleinrock 1964", 4);
/** Arrivals are furthest from Poisson after constant service times and for requests that reuse a resource. */
const coarseDecomposition: Accuracy = { ...decomposition, typicalErrorPercent: 12 };
/** Below this service time variability (variance / mean²), outgoing traffic is smoother than the model assumes. */
const NEAR_DETERMINISTIC_SCV = 0.2;
const BUSY_WAIT_PROBABILITY = 0.05;
const closedNetwork = approximation(
  "Closed network, assuming independent queueing delays",
  "Lavenberg and Reiser 1980",
  1,
);
const mixedDemands = approximation(
  "Two-moment approximation for a queue with mixed service times",
  "Pollaczek 1930; Khinchine 1932",
  3,
);
const methodOfLayers = approximation("Method of layers for blocking I/O", "Rolia and Sevcik 1995", 4);
const forkJoin = approximation("Slowest of parallel calls, assuming independent branches", "order statistics", 5);
const quorum = approximation("Quorum, assuming independent replicas", "order statistics", 4);
const repeatedVisits = approximation("Repeated visits, assuming independent queueing delays", "Jackson 1957", 6);
const independentAttempts = approximation(
  "Retries and hedged requests, assuming independent attempts",
  "Dean and Barroso 2013",
  5,
);
const averagedCycle = approximation("Circuit breaker averaged over its open-close cycle", "Smith 1955", 8);
const overtakeFree = exact("Independent sojourn times along an overtake-free path", "Burke 1956; Reich 1957");

/**
 * Determines the accuracy of a journey's latency distribution. It's exact if the journey queues at one exactly solved
 * resource, or in a tree of simple single-server (M/M/1) queues. Otherwise, it's that of the least accurate model that
 * the journey uses.
 */
export class JourneyAccuracy {
  private readonly prepared: PreparedModel;
  private readonly flows: SolvedFlows;
  private readonly stations: readonly StationResult[];
  private readonly featuresByJourney: readonly JourneyFeatures[];
  /** Journeys that visit each station. */
  private readonly journeysAt = new Map<number, number[]>();

  constructor(prepared: PreparedModel, flows: SolvedFlows, stations: readonly StationResult[]) {
    this.prepared = prepared;
    this.flows = flows;
    this.stations = stations;
    this.featuresByJourney = prepared.model.journeys.map((_, journey) => collectFeatures(prepared, flows, journey));
    for (const [journey, features] of this.featuresByJourney.entries()) {
      for (const station of features.stations.keys()) {
        appendTo(this.journeysAt, station, journey);
      }
    }
  }

  forJourney(journey: number): Accuracy {
    const features = this.featuresByJourney[journey];
    if (features === undefined) return overtakeFree;
    const causes: Accuracy[] = [];
    for (const station of features.stations.keys()) {
      const result = this.stations[station];
      if (result !== undefined && result.accuracy.kind !== "exact") causes.push(result.accuracy);
      if (result?.accuracy === layeredAccuracy) causes.push(layeredAccuracy);
      else if ((this.prepared.stations[station]?.holds.length ?? 0) > 0) causes.push(methodOfLayers);
      else if (this.prepared.stations[station]?.uniformDemand === null && !this.prepared.stations[station].hasShape)
        causes.push(mixedDemands);
    }
    if (features.joins) causes.push(forkJoin);
    if (features.quorums) causes.push(quorum);
    if (features.revisitsBusyStation) causes.push(repeatedVisits);
    if (features.attempts) causes.push(independentAttempts);
    if (features.breakers) causes.push(averagedCycle);
    const composition = this.compositionAccuracy(journey, features);
    if (composition.kind !== "exact") causes.push(composition);
    const [first, ...rest] = causes;
    if (first === undefined) {
      const [only] = features.stations.keys();
      return features.stations.size === 1 && only !== undefined
        ? (this.stations[only]?.accuracy ?? overtakeFree)
        : overtakeFree;
    }
    return rest.reduce((worst, next) => (errorOf(next) > errorOf(worst) ? next : worst), first);
  }

  private compositionAccuracy(journey: number, features: JourneyFeatures): Accuracy {
    const related = new Set<number>(features.stations.keys());
    const others = new Set(lookUpAll(this.journeysAt, [...related]));
    others.delete(journey);
    for (const other of others) {
      for (const station of this.featuresByJourney[other]?.stations.keys() ?? []) related.add(station);
    }
    const hasRepeatVisits =
      features.hasRepeatVisits || [...others].some((other) => this.featuresByJourney[other]?.hasRepeatVisits === true);
    if (related.size <= 1 && !hasRepeatVisits) return overtakeFree;
    if ([...related].some((station) => this.prepared.closedWaits.has(station))) return closedNetwork;
    if (![...related].every((station) => isMarkovian(this.prepared, station))) {
      const isNearDeterministic = (station: number): boolean =>
        (this.flows.evaluation.stations[station]?.serviceScv ?? 1) < NEAR_DETERMINISTIC_SCV;
      return hasRepeatVisits || [...related].some(isNearDeterministic) ? coarseDecomposition : decomposition;
    }
    const allSingleServer = [...features.stations.keys()].every((index) => {
      const station = this.prepared.model.stations[index];
      return station !== undefined && station.servers === 1 && (station.queues === 1 || station.dispatch === "random");
    });
    return others.size === 0 && allSingleServer && !hasRepeatVisits ? overtakeFree : jackson;
  }
}

function errorOf(accuracy: Accuracy): number {
  return accuracy.typicalErrorPercent ?? 0;
}

interface JourneyFeatures {
  /** Maps each visited station to the number of steps that visit it. */
  readonly stations: ReadonlyMap<number, number>;
  /** `joins` is true if a fork requires all its branches, and `quorums` is true if it requires fewer. */
  readonly joins: boolean;
  readonly quorums: boolean;
  readonly attempts: boolean;
  /** True if a circuit breaker is sometimes open. */
  readonly breakers: boolean;
  /** True if a request handler is called from several steps, repeatedly, or in a loop. */
  readonly hasRepeatVisits: boolean;
  /** True if a request returns to a station where requests often queue. */
  readonly revisitsBusyStation: boolean;
}

function collectFeatures(prepared: PreparedModel, flows: SolvedFlows, journey: number): JourneyFeatures {
  const { model } = prepared;
  const stations = new Map<number, number>();
  const visitRates = new Map<number, number>();
  const callers = new Map<number, number>();
  let joins = false;
  let quorums = false;
  let attempts = false;
  let breakers = false;
  let repeats = false;
  for (const routine of prepared.routinesOfJourney[journey] ?? []) {
    const program = model.routines[routine]?.program;
    const visits = flows.traffic.visits[routine] ?? 0;
    if (program === undefined || visits === 0) continue;
    forEachStep(program, (step) => {
      if (usesStation(step)) {
        addTo(stations, step.station, 1);
        addTo(visitRates, step.station, Math.min(visits, flows.traffic.arrivalsByStep.get(step) ?? 0));
      }
      if (isFork(step)) {
        if (step.needed === null || step.needed >= step.branches.length) joins = true;
        else quorums = true;
      }
      if (step.op === "repeat" && step.meanCalls > 1) repeats = true;
      for (const { call } of callsOf(step)) {
        const site = model.calls[call];
        if (site === undefined) continue;
        addTo(callers, site.routine, 1);
        const admitted = flows.conditions.admitted[call] ?? 1;
        if (admitted < 1) breakers = true;
        if ((flows.evaluation.calls[call]?.attempts ?? 1) > admitted * (1 + 1e-9)) attempts = true;
      }
    });
  }
  const hasRepeatVisits =
    repeats || [...callers.values()].some((count) => count > 1) || [...stations.values()].some((count) => count > 1);
  const isBusy = (station: number): boolean =>
    (flows.evaluation.stations[station]?.solution?.waitProbability ?? 0) > BUSY_WAIT_PROBABILITY;
  const requests = flows.traffic.visits[model.journeys[journey]?.routine ?? -1] ?? 0;
  const revisitsBusyStation =
    hasRepeatVisits && [...visitRates].some(([station, rate]) => rate > requests && isBusy(station));
  return { stations, joins, quorums, attempts, breakers, hasRepeatVisits, revisitsBusyStation };
}

/**
 * Returns true for an unbounded queue with Poisson arrivals and exponential service, whose departures are Poisson
 * (Burke 1956).
 */
function isMarkovian(prepared: PreparedModel, index: number): boolean {
  const station = prepared.model.stations[index];
  const usage = prepared.stations[index];
  if (station === undefined || usage === undefined || station.queueLimit !== null) return false;
  if (station.patienceMs !== null || station.scalability !== null) return false;
  const splitAtRandom = station.queues === 1 || station.dispatch === "shared-queue" || station.dispatch === "random";
  return splitAtRandom && usage.uniformDemand?.variability === 1 && usage.roundRobin.length === 0;
}
