import type { Branches } from "./bytecode.ts";
import type { Frame } from "./frame.ts";
import * as frameFlag from "./frame-flags.ts";
import * as frameState from "./frame-states.ts";
import { hashedUniform } from "./hashes.ts";
import type { Machine } from "./machine.ts";
import { messageRecordOf } from "./messages.ts";
import * as pendingKind from "./pending-kinds.ts";
import type { PendingRecord } from "./pending-records.ts";
import { wholeOf } from "./typed-arrays.ts";

/**
 * Starts parallel branches and waits for `needed` responses, or for all if `needed` is −1. Returns false if no branch
 * runs, so there is nothing to wait for.
 */
export function startBranches(machine: Machine, frame: Frame, branches: Branches, needed: i32): boolean {
  const record = machine.pending.take(pendingKind.join);
  record.frame = frame;
  let running = 0;
  // Push the branches in reverse so that they run in order, because ready work is kept on a stack.
  for (let index = branches.targets.length - 1; index >= 0; index--) {
    const mean = branches.means[index]!;
    // A branch that runs zero times is excluded from the join.
    const times = mean < 0 ? 1 : sampleRepeatCount(frame, mean);
    if (times === 0) continue;
    const branch = machine.spawnForRecord(branches.targets[index]!, frame, record);
    branch.repetitions = times;
    machine.push(branch);
    running++;
  }
  if (running === 0) {
    machine.pending.free(record);
    return false;
  }
  const requiredResponses = needed < 0 || needed > running ? running : needed;
  record.outstanding = running;
  record.needed = requiredResponses;
  record.toleratedFailures = running - requiredResponses;
  frame.state = frameState.pending;
  frame.waitsFor = record;
  return true;
}

/**
 * Randomly rounds `mean` up or down, preserving the average. For example, 2.3 gives 3 with probability 0.3. Every delivery
 * of one message gets the same result, so that a redelivery makes the call that failed.
 */
export function sampleRepeatCount(frame: Frame, mean: number): i32 {
  const whole = Math.floor(mean);
  const fraction = mean - whole;
  if (fraction === 0) return wholeOf(whole);
  const message = (frame.flags & frameFlag.message) !== 0 ? messageRecordOf(frame) : null;
  const uniform =
    message === null
      ? frame.node!.decisionStream.uniform()
      : hashedUniform(message.started + message.index, frame.instruction);
  return wholeOf(whole) + (uniform < fraction ? 1 : 0);
}

/**
 * Handles the end of a branch. The join succeeds when it has enough responses, and fails when it can no longer get
 * enough. Remaining branches keep running, and their results are discarded.
 */
export function onBranchEnded(machine: Machine, record: PendingRecord, branch: Frame): void {
  const frame = record.frame!;
  // Time spent at another node doesn't count toward the caller's own time.
  const ownMs = (branch.flags & frameFlag.visit) !== 0 ? 0 : branch.ownMs;
  record.ownMs = Math.max(record.ownMs, ownMs);
  frame.flags |= branch.flags & frameFlag.accepted;
  if (branch.cause === 0) {
    const isApply = (frame.flags & frameFlag.apply) !== 0;
    const isInstance = (branch.flags & (frameFlag.accepted | frameFlag.visit)) === frameFlag.accepted;
    // A replica's instances work independently, so its latency isn't that of the slowest one.
    if (isInstance && (isApply || frame.node!.primaryCount > 0)) {
      if (isApply) frame.node!.meter.recordReplicationLag(machine.nowMs - frame.started);
      frame.node!.meter.residenceMs.add(frame.ownMs + ownMs);
      frame.flags |= frameFlag.timedPerInstance;
    }
    record.needed--;
    if (record.needed > 0) return;
  } else {
    record.toleratedFailures--;
    if (record.toleratedFailures >= 0) return;
  }
  frame.ownMs += record.ownMs;
  frame.cause = branch.cause;
  machine.pending.free(record);
  machine.push(frame);
}
