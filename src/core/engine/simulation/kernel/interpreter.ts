import { A, B, CODE_SHIFT, ON_FAIL } from "./bytecode.ts";
import type { CallState } from "./call-state.ts";
import { callPlain, callWithResilience, goBack, onAttemptEnded } from "./calls.ts";
import * as eventCode from "./event-codes.ts";
import * as cause from "./failure-causes.ts";
import type { Frame } from "./frame.ts";
import * as frameFlag from "./frame-flags.ts";
import * as frameState from "./frame-states.ts";
import { runRareInstruction } from "./instructions.ts";
import { onBranchEnded } from "./joins.ts";
import { requestEnded } from "./journeys.ts";
import type { Machine } from "./machine.ts";
import { onDeliveryEnded, onFlushEnded, saveMissedApply } from "./messages.ts";
import * as operation from "./operations.ts";
import * as pendingKind from "./pending-kinds.ts";
import { runOnQuota } from "./quota-work.ts";
import * as spanType from "./span-types.ts";
import { arrive, refill } from "./stations.ts";
import { visitEnded } from "./visits.ts";
import { closeSpan } from "./wait-queues.ts";

/** Runs the bytecode of `first` and then of all other runnable requests, until each has finished or must wait. */
export function runReady(machine: Machine, first: Frame | null): void {
  let frame = first === null ? machine.pop() : first;
  while (frame !== null) {
    let next: Frame | null = null;
    if (frame === machine.refill) refill(machine);
    else next = runFrame(machine, frame);
    frame = next === null ? machine.pop() : next;
  }
}

/**
 * Runs a request's bytecode until an instruction takes simulated time. A failed request resumes at its failure handler.
 * Returns the request to run next, if any.
 */
function runFrame(machine: Machine, frame: Frame): Frame | null {
  const code = machine.code;
  let address = frame.cause === 0 ? frame.instruction + 1 : code[(frame.instruction << CODE_SHIFT) + ON_FAIL]!;
  while (address >= 0) {
    const offset = address << CODE_SHIFT;
    const a = code[offset + A]!;
    frame.instruction = address;
    switch (code[offset]!) {
      case operation.done:
      case operation.failed:
        return finish(machine, frame);
      case operation.work:
        return arrive(machine, frame, machine.stations[a]!, code[offset + B]!);
      case operation.delay:
        if (delay(machine, frame, a, code[offset + B] === 1)) return null;
        address++;
        break;
      case operation.call:
        return call(machine, frame, machine.calls[a]!, code[offset + B] === 1);
      default:
        address = runRareInstruction(machine, frame, address);
    }
  }
  return null;
}

/** Starts a delay. Returns false if the sampled delay is 0, so the request doesn't wait. */
function delay(machine: Machine, frame: Frame, distribution: i32, isService: boolean): boolean {
  const node = frame.node!;
  const main = node.mainStation;
  if (isService && main !== null && main.quotaSlowdown > 0 && frame.instance >= 0) {
    runOnQuota(machine, frame, main, distribution);
    return true;
  }
  const held = frame.heldStation;
  const stream = isService && held !== null ? held.serviceTimes : node.delayStream;
  const delayMs = node.slowFactor * machine.samplers[distribution]!.draw(stream);
  if (delayMs === 0) return false;
  frame.since = machine.nowMs;
  frame.state = frameState.delayed;
  if (frame.trace >= 0) {
    const type = isService ? spanType.service : spanType.delay;
    frame.span = machine.traces.open(frame.trace, frame.visitSpan, type, node.index, -1, machine.nowMs);
  }
  machine.schedule(frame, machine.nowMs + delayMs, eventCode.delayed);
  return true;
}

export function onDelayEnded(machine: Machine, frame: Frame): void {
  frame.ownMs += machine.nowMs - frame.since;
  closeSpan(machine, frame, false);
}

function call(machine: Machine, frame: Frame, callSite: CallState, isCounted: boolean): Frame | null {
  if (machine.isCancellationRequested(frame)) {
    frame.cause = cause.timeout;
    return frame;
  }
  const isAttempt = callSite.attemptEntry === frame.instruction;
  const shouldCount = !isCounted && !isAttempt;
  const meter = callSite.edge.meter;
  if (shouldCount) meter.calls++;
  if (!isAttempt && callSite.hasResiliencePolicy) {
    callWithResilience(machine, frame, callSite);
    return null;
  }
  if (shouldCount) meter.attempts++;
  return callPlain(machine, frame, callSite);
}

/** Resumes a request after an event, or finishes it if it has no steps left. Returns the request to run next. */
export function resume(machine: Machine, frame: Frame): Frame | null {
  const next = (frame.instruction + 1) << CODE_SHIFT;
  return frame.cause === 0 && machine.code[next] === operation.done ? finish(machine, frame) : frame;
}

/**
 * Finishes a request or subtask and passes its result to whatever waits for it. Returns the request to run next, if
 * any.
 */
function finish(machine: Machine, frame: Frame): Frame | null {
  if ((frame.flags & frameFlag.visit) !== 0) visitEnded(machine, frame);
  const caller = frame.caller;
  if (caller !== null) {
    // Releasing the object to the pool first is safe, because its fields stay readable until it is reused.
    machine.release(frame);
    return caller.generation === frame.callerGeneration ? callerReturned(machine, caller, frame) : null;
  }
  const record = frame.record;
  if (record !== null) {
    machine.release(frame);
    if (record.epoch === frame.callerGeneration) recordReturned(machine, frame);
    return null;
  }
  if ((frame.flags & frameFlag.root) !== 0) requestEnded(machine, frame);
  else sentEnded(machine, frame);
  machine.release(frame);
  return null;
}

/** Reports the result of a call attempt, parallel branch, or message delivery to its `PendingRecord`. */
function recordReturned(machine: Machine, frame: Frame): void {
  const record = frame.record!;
  if (record.kind === pendingKind.resilientCall) onAttemptEnded(machine, record, frame.cause);
  else if (record.kind === pendingKind.join) onBranchEnded(machine, record, frame);
  else onDeliveryEnded(machine, record, frame.cause);
}

/** Resumes a caller after its callee or nested block of steps has finished. */
function callerReturned(machine: Machine, caller: Frame, frame: Frame): Frame | null {
  if (caller.state === frameState.calling) {
    caller.cause = frame.cause;
    return goBack(machine, caller);
  }
  // If a node failure also killed the caller, it finishes separately, so don't resume it.
  if (caller.state !== frameState.inBlock) return null;
  caller.cause = frame.cause;
  caller.ownMs += frame.ownMs;
  caller.queueDelayMs += frame.queueDelayMs;
  caller.flags |= frame.flags & frameFlag.accepted;
  return caller;
}

/** Finishes a fire-and-forget send. */
function sentEnded(machine: Machine, frame: Frame): void {
  const hasFailed = frame.cause !== 0;
  if (hasFailed && frame.call !== null) frame.call!.edge.meter.droppedMessages++;
  if (frame.call !== null && frame.call!.flushSize > 0) onFlushEnded(frame.call!, hasFailed);
  // `visitEnded` already removed a successful write from `pendingApplies`, so handle only failures here.
  if ((frame.flags & frameFlag.apply) !== 0 && hasFailed && !saveMissedApply(machine, frame))
    frame.call!.edge.pendingApplies--;
  if (frame.trace >= 0) machine.traces.close(frame.trace, frame.visitSpan, machine.nowMs, hasFailed);
}
