import type { EdgeState } from "./edge-state.ts";
import * as eventCode from "./event-codes.ts";
import * as cause from "./failure-causes.ts";
import type { Frame } from "./frame.ts";
import * as frameFlag from "./frame-flags.ts";
import type { Machine } from "./machine.ts";

/**
 * Hangs a call whose request or response can't get through, until the edge recovers. A request fails after the hang
 * timeout unless it is canceled first. A message stays in its broker.
 */
export function hangCall(machine: Machine, frame: Frame, edge: EdgeState, isResponse: boolean): void {
  machine.hungCallCount++;
  edge.hungCalls.add(frame, machine.hungCallCount, isResponse);
  frame.event = -1;
  if ((frame.flags & frameFlag.message) === 0) {
    machine.schedule(frame, machine.nowMs + machine.hangTimeoutMs, eventCode.hungCallFailed);
  }
}

/** Fails a hung call as unreachable. */
export function failHungCall(machine: Machine, frame: Frame): void {
  frame.hungCallId = 0;
  machine.failFrame(frame, cause.unreachable);
}

/** Resumes the hung calls on an edge that has recovered, and fails those that their callers have abandoned. */
export function resumeHungCalls(machine: Machine, edge: EdgeState): void {
  const hungCalls = edge.hungCalls;
  for (let index = hungCalls.first; index < hungCalls.end; index++) {
    if (!hungCalls.isStillHung(index)) continue;
    const frame = hungCalls.frameAt(index);
    machine.cancelEvent(frame);
    if (isAbandoned(frame)) failHungCall(machine, frame);
    else if (!hungCalls.isResponse(index)) machine.schedule(frame, machine.nowMs, eventCode.arrived);
    else machine.schedule(frame, machine.nowMs + frame.call!.halfNetworkMs, eventCode.responded);
  }
  hungCalls.clear();
}

/** Fails abandoned hung calls, oldest first, because a caller that stops waiting closes its connection. */
export function dropAbandonedCalls(machine: Machine, edge: EdgeState): void {
  const hungCalls = edge.hungCalls;
  while (hungCalls.first < hungCalls.end) {
    const isStillHung = hungCalls.isStillHung(hungCalls.first);
    const frame = hungCalls.frameAt(hungCalls.first);
    if (isStillHung && !isAbandoned(frame)) return;
    hungCalls.first++;
    if (!isStillHung) continue;
    machine.cancelEvent(frame);
    failHungCall(machine, frame);
  }
}

/** Returns true if the original caller has abandoned the call, including a call made through an edge routine. */
function isAbandoned(frame: Frame): boolean {
  let current = frame;
  while ((current.flags & frameFlag.visit) === 0) {
    const record = current.record;
    if (record !== null) return record.epoch !== current.callerGeneration;
    const caller = current.caller;
    if (caller === null) return false;
    if (caller.generation !== current.callerGeneration) return true;
    current = caller;
  }
  return false;
}
