import { ascending, sum } from "#src/core/util/collections.ts";
import type { SimulationPlan } from "./plan.ts";
import {
  type BreakerRecord,
  type EdgeRecord,
  failureCauses,
  type JourneyRecord,
  logEventTypes,
  type NodeRecord,
  type ReplicationRecord,
  type ReplicationTimeSeries,
  type RequestTrace,
  type SeriesRecord,
  type SimulationLogEvent,
  type StationRecord,
  spanTypes,
} from "./replication-record.ts";
import { readSketch } from "./sketch-data.ts";
import { TapeReader } from "./tape-reader.ts";

/** Deserializes the output of the kernel's `writeRecord`. */
export function readRecord(
  serialized: Float64Array<ArrayBuffer>,
  plan: SimulationPlan,
  replication: number,
): ReplicationRecord {
  const { model } = plan;
  const tape = new TapeReader(serialized);
  const timeSeries = readTimeSeriesFrom(tape, plan);
  const events = tape.next();
  const journeys = tape.each(model.journeys.length, () => readJourney(tape));
  const nodes = tape.each(model.nodeIds.length, () => readNode(tape));
  const stations = tape.each(model.stations.length, () => readStation(tape));
  const breakers: BreakerRecord[] = [];
  const edges = tape.each(model.edgeIds.length, (edge) => readEdge(tape, edge, breakers));
  const limiters = tape.each(model.limiters.length, () => ({ asked: tape.next(), passed: tape.next() }));
  const traces = readTraces(tape);
  const eventLog = readEventLog(tape.list());
  return { replication, ...timeSeries, events, journeys, nodes, stations, edges, limiters, breakers, traces, eventLog };
}

/** Deserializes the output of the kernel's `writeTimeSeries`. */
export function readTimeSeries(serialized: Float64Array<ArrayBuffer>, plan: SimulationPlan): ReplicationTimeSeries {
  return readTimeSeriesFrom(new TapeReader(serialized), plan);
}

function readTimeSeriesFrom(tape: TapeReader, plan: SimulationPlan): ReplicationTimeSeries {
  return { warmUpMs: tape.next(), measuredMs: tape.next(), series: readSeries(tape, plan) };
}

function readSeries(tape: TapeReader, { intervalMs, model }: SimulationPlan): SeriesRecord {
  return {
    intervalMs,
    intervals: tape.next(),
    journeys: tape.each(model.journeys.length, () => ({
      offered: tape.list(),
      completed: tape.list(),
      failedByCause: failureCauses.map(() => tape.list()),
      meanMs: tape.list(),
      p50Ms: tape.list(),
      p99Ms: tape.list(),
    })),
    stations: tape.each(model.stations.length, () => ({
      waiting: tape.list(),
      busy: tape.list(),
      servers: tape.list(),
      arrivals: tape.list(),
      imbalance: tape.list(),
      departures: tape.list(),
    })),
    nodes: tape.each(model.nodeIds.length, () => ({
      arrivals: tape.list(),
      completed: tape.list(),
      failed: tape.list(),
      instancesUp: tape.list(),
      instancesDown: tape.list(),
    })),
    edgeAttempts: tape.each(model.edgeIds.length, () => tape.list()),
    edgeRetries: tape.each(model.edgeIds.length, () =>
      tape.next() === 1 ? { retries: tape.list(), timeouts: tape.list() } : null,
    ),
    hitRatios: tape.each(model.nodeIds.length, () => (tape.next() === 1 ? tape.list() : null)),
  };
}

function readJourney(tape: TapeReader): JourneyRecord {
  const offered = tape.next();
  const completed = tape.next();
  const failedByCause = failureCauses.map(() => tape.next());
  return {
    offered,
    completed,
    failed: sum(failedByCause),
    failedByCause,
    inFlightAtStart: tape.next(),
    inFlightAtEnd: tape.next(),
    latencyMs: readSketch(tape),
  };
}

function readNode(tape: TapeReader): NodeRecord {
  return {
    arrivals: tape.next(),
    completed: tape.next(),
    failedByCause: failureCauses.map(() => tape.next()),
    residenceMs: readSketch(tape),
    waitMs: readSketch(tape),
    hits: tape.next(),
    misses: tape.next(),
    coalesced: tape.next(),
    staleReads: tape.next(),
    reads: tape.next(),
    lostWrites: tape.next(),
    lagMs: readSketch(tape),
    messageAgeMs: readSketch(tape),
    redelivered: tape.next(),
    deadLettered: tape.next(),
    expiredMessages: tape.next(),
  };
}

function readStation(tape: TapeReader): StationRecord {
  return {
    arrivals: tape.next(),
    started: tape.next(),
    departures: tape.next(),
    waitingIntegralMs: tape.next(),
    busyIntegralMs: tape.next(),
    serversIntegralMs: tape.next(),
    waitedMs: tape.next(),
    occupiedMs: tape.next(),
  };
}

function readEdge(tape: TapeReader, edge: number, breakers: BreakerRecord[]): EdgeRecord {
  const record = {
    calls: tape.next(),
    attempts: tape.next(),
    retries: tape.next(),
    timeouts: tape.next(),
    hedges: tape.next(),
    rejectedByBreaker: tape.next(),
    retriesOverBudget: tape.next(),
    exhaustedMessages: tape.next(),
    droppedMessages: tape.next(),
  };
  const count = tape.next();
  for (let breaker = 0; breaker < count; breaker++) {
    breakers.push({ edge, openIntegralMs: tape.next(), opened: tape.next() });
  }
  return record;
}

/** The number of serialized values per trace span. See `trace-recorder.ts`. */
const SPAN_LENGTH = 7;

/** Returns the traces in arrival order. */
function readTraces(tape: TapeReader): readonly RequestTrace[] {
  const traces = tape.each(tape.next(), () => {
    const journey = tape.next();
    const order = tape.next();
    const arrivedMs = tape.next();
    const endedMs = tape.next();
    const outcome = tape.next();
    return {
      order,
      trace: {
        journey,
        arrivedMs,
        endedMs: Number.isNaN(endedMs) ? null : endedMs,
        outcome: outcome < 0 ? "running" : outcome === 0 ? "completed" : nameOfCode(failureCauses, outcome - 1),
        spans: readSpans(tape.list()),
      } satisfies RequestTrace,
    };
  });
  return [...traces].sort(ascending(({ order }) => order)).map(({ trace }) => trace);
}

function readSpans(numbers: Float64Array<ArrayBuffer>): RequestTrace["spans"] {
  const tape = new TapeReader(numbers);
  return tape.each(numbers.length / SPAN_LENGTH, () => {
    const parent = tape.next();
    const type = nameOfCode(spanTypes, tape.next());
    const node = tape.next();
    const edge = tape.next();
    const startMs = tape.next();
    const endMs = tape.next();
    return { parent, type, node, edge, startMs, endMs: Number.isNaN(endMs) ? null : endMs, failed: tape.next() === 1 };
  });
}

const LOG_EVENT_LENGTH = 5;

function readEventLog(numbers: Float64Array<ArrayBuffer>): readonly SimulationLogEvent[] {
  const tape = new TapeReader(numbers);
  return tape.each(numbers.length / LOG_EVENT_LENGTH, () => ({
    atMs: tape.next(),
    type: nameOfCode(logEventTypes, tape.next()),
    node: indexOrNull(tape.next()),
    edge: indexOrNull(tape.next()),
    amount: tape.next(),
  }));
}

function indexOrNull(index: number): number | null {
  return index < 0 ? null : index;
}

function nameOfCode<T>(names: readonly T[], code: number): T {
  const name = names[code];
  if (name === undefined) throw new RangeError(`Unknown code ${code} in the replication record`);
  return name;
}
