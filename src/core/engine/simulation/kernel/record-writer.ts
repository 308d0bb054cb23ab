import type { EdgeState } from "./edge-state.ts";
import * as cause from "./failure-causes.ts";
import type { Frame } from "./frame.ts";
import * as frameState from "./frame-states.ts";
import type { JourneyState } from "./journey-state.ts";
import type { Machine } from "./machine.ts";
import type { NodeMeter } from "./meters.ts";
import { QuantileSketch } from "./quantile-sketch.ts";
import type { Tape } from "./tape.ts";
import type { Doubles } from "./typed-arrays.ts";

/** Serializes a replication's measurements so far, in the order that `read-replication-record.ts` expects. */
export function writeRecord(machine: Machine, tape: Tape): void {
  writeTimeSeries(machine, tape);
  tape.put(machine.events);
  for (let journey = 0; journey < machine.journeyCount; journey++) {
    writeJourney(machine.journeys[journey]!, tape);
  }
  for (let node = 0; node < machine.nodeCount; node++) writeNode(machine.nodes[node]!.meter, tape);
  writeStations(machine, tape);
  for (let edge = 0; edge < machine.edgeCount; edge++) writeEdge(machine, machine.edges[edge]!, tape);
  for (let limiter = 0; limiter < machine.limiterCount; limiter++) {
    tape.put(machine.limiters[limiter]!.requested);
    tape.put(machine.limiters[limiter]!.admitted);
  }
  machine.traces.write(tape);
  tape.putTape(machine.eventLog);
}

export function writeTimeSeries(machine: Machine, tape: Tape): void {
  tape.put(machine.measuredFromMs);
  tape.put(machine.nowMs - machine.measuredFromMs);
  machine.series.write(tape);
}

function writeJourney(journey: JourneyState, tape: Tape): void {
  const meter = journey.meter;
  const countsAtStart = meter.countsAtStart;
  tape.put(meter.offered - countsAtStart.offered);
  tape.put(meter.completed - countsAtStart.completed);
  for (let index = 0; index < cause.COUNT; index++)
    tape.put(meter.failedByCause[index]! - countsAtStart.failedByCause[index]!);
  tape.put(meter.inFlightAtStart);
  tape.put(meter.inFlight);
  journey.series.measuredLatencies().write(tape);
}

function putAll(values: Doubles, tape: Tape): void {
  for (let index = 0; index < values.length; index++) tape.put(values[index]!);
}

function writeNode(meter: NodeMeter, tape: Tape): void {
  tape.put(meter.arrivals);
  tape.put(meter.completed);
  putAll(meter.failedByCause, tape);
  meter.residenceMs.write(tape);
  meter.waitMs.write(tape);
  tape.put(meter.hits);
  tape.put(meter.misses);
  tape.put(meter.coalesced);
  tape.put(meter.staleReads);
  tape.put(meter.reads);
  tape.put(meter.lostWrites);
  writeSketch(meter.lagMs, tape);
  writeSketch(meter.messageAgeMs, tape);
  tape.put(meter.redelivered);
  tape.put(meter.deadLettered);
  tape.put(meter.expiredMessages);
}

const empty: QuantileSketch = new QuantileSketch();

function writeSketch(sketch: QuantileSketch | null, tape: Tape): void {
  if (sketch === null) empty.write(tape);
  else sketch.write(tape);
}

/** Serializes each resource's statistics, including the elapsed portion of waits and services still in progress. */
function writeStations(machine: Machine, tape: Tape): void {
  const nowMs = machine.nowMs;
  for (let index = 0; index < machine.stationCount; index++) {
    machine.stations[index]!.inProgressWaitMs = 0;
    machine.stations[index]!.inProgressServiceMs = 0;
  }
  for (let index = 0; index < machine.frames.used; index++) addInProgressTime(machine.frames.at(index), nowMs);
  for (let index = 0; index < machine.stationCount; index++) {
    const station = machine.stations[index]!;
    station.integrate(nowMs);
    tape.put(station.arrivals);
    tape.put(station.started);
    tape.put(station.departures);
    tape.put(station.waitingIntegral.value);
    tape.put(station.busyIntegral.value);
    tape.put(station.serversIntegral.value);
    tape.put(station.waitedMs.value + station.inProgressWaitMs);
    tape.put(station.occupiedMs.value + station.inProgressServiceMs);
  }
}

function addInProgressTime(frame: Frame, nowMs: number): void {
  const state = frame.state;
  if (state === frameState.free) return;
  if (state === frameState.waiting)
    frame.station!.inProgressWaitMs += frame.station!.measuredDurationMs(frame.since, nowMs);
  else if (state === frameState.served || state === frameState.inSharedService) {
    frame.station!.inProgressServiceMs += frame.station!.measuredDurationMs(frame.since, nowMs);
  }
  const held = frame.heldStation;
  if (held !== null) held.inProgressServiceMs += held.measuredDurationMs(frame.heldSince, nowMs);
}

function writeEdge(machine: Machine, edge: EdgeState, tape: Tape): void {
  const meter = edge.meter;
  tape.put(meter.calls);
  tape.put(meter.attempts);
  tape.put(meter.retries);
  tape.put(meter.timeouts);
  tape.put(meter.hedges);
  tape.put(meter.rejectedByBreaker);
  tape.put(meter.retriesOverBudget);
  tape.put(meter.exhaustedMessages);
  tape.put(meter.droppedMessages);
  tape.put(edge.breakerCount);
  for (let index = 0; index < edge.breakerCount; index++) {
    const breaker = edge.breakers[index]!;
    tape.put(breaker.integralOpenMs(machine.nowMs) - breaker.openMsBefore);
    tape.put(breaker.opened - breaker.openedBefore);
  }
}
