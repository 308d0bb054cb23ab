import * as eventCode from "./event-codes.ts";
import type { Frame } from "./frame.ts";
import * as frameFlag from "./frame-flags.ts";
import type { JourneyState } from "./journey-state.ts";
import type { Machine } from "./machine.ts";
import { beginVisit } from "./visits.ts";

/**
 * Applies a load change by rescheduling the next arrival or adding users. New users think before their first request.
 */
export function applyLoadFactor(machine: Machine, journey: JourneyState): void {
  if (journey.arrivals !== null) {
    // An arrival that is due now still occurs. Later arrivals use the new factor.
    if (journey.nextArrivalMs <= machine.nowMs) return;
    if (journey.nextArrival >= 0) machine.queue.cancel(journey.nextArrival, journey.index);
    scheduleArrival(machine, journey);
    return;
  }
  const targetUsers = journey.targetUsers;
  while (journey.users < targetUsers) {
    journey.users++;
    scheduleThinkTime(machine, journey, 0);
  }
}

function scheduleArrival(machine: Machine, journey: JourneyState): void {
  const nextMs = journey.arrivals!.next(machine.nowMs, journey.factor);
  journey.nextArrivalMs = nextMs;
  journey.nextArrival =
    nextMs === Number.POSITIVE_INFINITY ? -1 : machine.queue.schedule(nextMs, eventCode.arrival, journey.index, 0);
}

function scheduleThinkTime(machine: Machine, journey: JourneyState, minMs: number): void {
  const pauseMs = journey.thinkTimeMs === 0 ? minMs : journey.thinkTimeMs * journey.thinkTimes.exponential();
  machine.queue.schedule(machine.nowMs + pauseMs, eventCode.thinkTimeEnded, journey.index, 0);
}

/** Starts a request of rate-driven traffic and schedules the next arrival. Returns the request to run next. */
export function onArrival(machine: Machine, journey: JourneyState): Frame {
  const frame = beginRequest(machine, journey);
  scheduleArrival(machine, journey);
  return frame;
}

/** Starts a user's next request after the think time, or removes the user if there are too many. */
export function onThinkTimeEnded(machine: Machine, journey: JourneyState): Frame | null {
  if (journey.users <= journey.targetUsers) return beginRequest(machine, journey);
  journey.users--;
  return null;
}

function beginRequest(machine: Machine, journey: JourneyState): Frame {
  const frame = machine.spawnRoot(journey.entry, journey.index, frameFlag.root);
  frame.node = journey.node;
  if (machine.usesKeys) frame.key = journey.keys.uniform();
  journey.meter.offered++;
  journey.meter.inFlight++;
  if (machine.traces.capacity > 0) {
    frame.trace = machine.traces.begin(journey.index, machine.nowMs);
    frame.visitSpan = -1;
    frame.span = -1;
  }
  beginVisit(machine, frame, journey.node);
  return frame;
}

export function requestEnded(machine: Machine, frame: Frame): void {
  const nowMs = machine.nowMs;
  const journey = machine.journeys[frame.journey]!;
  const meter = journey.meter;
  const latencyMs = nowMs - frame.started;
  meter.inFlight--;
  if (frame.cause === 0) {
    meter.completed++;
    journey.series.latencies.add(latencyMs);
  } else meter.failedByCause[frame.cause - 1]! += 1;
  if (frame.trace >= 0) machine.traces.end(frame.trace, nowMs, frame.cause);
  if (journey.arrivals === null) scheduleThinkTime(machine, journey, latencyMs > 0 ? 0 : machine.minCycleMs);
}
