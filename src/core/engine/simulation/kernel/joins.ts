import type { Branches } from "./bytecode.ts";
import type { Frame } from "./frame.ts";
import * as frameFlag from "./frame-flags.ts";
import * as frameState from "./frame-states.ts";
import type { Machine } from "./machine.ts";
import * as pendingKind from "./pending-kinds.ts";
import type { PendingRecord } from "./pending-records.ts";
import { wholeOf } from "./typed-arrays.ts";

/**
 * Forks the branches. Returns false if no branch runs, so the frame can continue. The join completes after `needed`
 * responses, or after all of them if `needed` is −1.
 */
export function startBranches(machine: Machine, frame: Frame, branches: Branches, needed: i32): boolean {
  const record = machine.pending.take(pendingKind.join);
  record.frame = frame;
  let running = 0;
  // The ready list is a stack, so push the branches in reverse order.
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

/** Samples a repeat count with the given mean: its integer part, plus 1 with the fractional part as the probability. */
export function sampleRepeatCount(frame: Frame, mean: number): i32 {
  const whole = Math.floor(mean);
  const fraction = mean - whole;
  return wholeOf(whole) + (fraction > 0 && frame.node!.decisionStream.uniform() < fraction ? 1 : 0);
}

/**
 * Handles the end of a branch. The join succeeds when it has enough responses, and fails when it can no longer get
 * enough. Remaining branches keep running, and their results are discarded.
 */
export function onBranchEnded(machine: Machine, record: PendingRecord, branch: Frame): void {
  const frame = record.frame!;
  // A visit's self time belongs to the visited node, not to the caller.
  const ownMs = (branch.flags & frameFlag.visit) !== 0 ? 0 : branch.ownMs;
  record.ownMs = Math.max(record.ownMs, ownMs);
  frame.flags |= branch.flags & frameFlag.accepted;
  if (branch.cause === 0) {
    if ((frame.flags & frameFlag.apply) !== 0 && (branch.flags & frameFlag.accepted) !== 0) {
      frame.node!.meter.recordReplicationLag(machine.nowMs - frame.started);
      frame.flags |= frameFlag.lagRecorded;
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
