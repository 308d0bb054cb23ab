import type { EdgeState } from "./edge-state.ts";
import * as eventCode from "./event-codes.ts";
import * as cause from "./failure-causes.ts";
import type { Frame } from "./frame.ts";
import * as frameFlag from "./frame-flags.ts";
import type { Machine } from "./machine.ts";

/**
 * Suspends a call that a network partition blocks, until the partition heals. A request fails after `hangTimeoutMs`
 * unless it is canceled first. A queued message has no such timeout, because it stays in its broker.
 */
export function hangCall(machine: Machine, frame: Frame, edge: EdgeState, isResponse: boolean): void {
  machine.hungCallCount++;
  edge.hungCalls.add(frame, machine.hungCallCount, isResponse);
  frame.event = -1;
  if ((frame.flags & frameFlag.message) === 0) {
    machine.schedule(frame, machine.nowMs + machine.hangTimeoutMs, eventCode.hungCallFailed);
  }
}

export function failHungCall(machine: Machine, frame: Frame): void {
  frame.hungCallId = 0;
  machine.failFrame(frame, cause.unreachable);
}

/** Resumes the calls that a healed partition had blocked, and fails those whose callers stopped waiting. */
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

/** Fails blocked calls whose callers stopped waiting and so closed the connection, oldest first. */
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

/** Returns true if the original caller stopped waiting, even if the call went through a connection pool or link. */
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
