import * as cause from "./failure-causes.ts";
import type { Frame } from "./frame.ts";
import * as frameFlag from "./frame-flags.ts";
import type { Machine } from "./machine.ts";
import type { NodeState } from "./node-state.ts";
import * as spanType from "./span-types.ts";

/**
 * Executes the `enter` instruction, in which a node accepts or rejects a request. This is outside the interpreter's
 * switch to avoid a branch misprediction.
 */
export function beginVisit(machine: Machine, frame: Frame, node: NodeState): void {
  frame.instruction++;
  frame.flags |= frameFlag.visit;
  node.meter.arrivals++;
  if (frame.trace >= 0) {
    const parentSpan = frame.visitSpan;
    frame.visitSpan = machine.traces.open(frame.trace, parentSpan, spanType.visit, node.index, -1, machine.nowMs);
  }
  const isFastPath =
    !node.isDown && node.errorRatio === 0 && node.messages < node.maxMessages && node.primaryCount === 0;
  if (!isFastPath) admitVisit(machine, frame, node);
}

/** The slow path of `beginVisit`, for a node that is down, injects errors, is full, or is a replica. */
function admitVisit(machine: Machine, frame: Frame, node: NodeState): void {
  const isMessage = (frame.flags & frameFlag.message) !== 0;
  // A down node rejects requests, but messages wait in its queue until it recovers.
  if (node.isDown && !(isMessage && node.mainStation !== null)) rejectVisit(machine, frame, cause.down);
  else if (node.errorRatio > 0 && node.decisionStream.uniform() < node.errorRatio)
    rejectVisit(machine, frame, cause.error);
  else if (node.messages >= node.maxMessages) rejectVisit(machine, frame, cause.queueFull);
  else if (node.primaryCount > 0 && (frame.flags & frameFlag.apply) === 0 && machine.journeys[frame.journey]!.isRead) {
    node.meter.reads++;
    if (isStale(node)) node.meter.staleReads++;
  }
}

/** Returns true if the replica has a replicated write in flight. */
function isStale(replica: NodeState): boolean {
  for (let index = 0; index < replica.primaryCount; index++)
    if (replica.primaryEdges[index]!.pendingApplies > 0) return true;
  return false;
}

/** Fails the running request and counts the failure against its node. */
export function rejectVisit(machine: Machine, frame: Frame, failureCause: i32): void {
  machine.countRejection(frame, failureCause);
  frame.cause = failureCause;
}

export function visitEnded(machine: Machine, frame: Frame): void {
  const flags = frame.flags;
  const hasSucceeded = frame.cause === 0;
  const meter = frame.node!.meter;
  if (hasSucceeded) meter.completed++;
  else meter.failed++;
  const isTimed = (flags & frameFlag.timedPerInstance) !== 0;
  // Record the time of accepted requests. A node with no server pool never sets `accepted`, so also count any success.
  if (!isTimed && (hasSucceeded || (flags & frameFlag.accepted) !== 0)) meter.residenceMs.add(frame.ownMs);
  if ((flags & frameFlag.apply) !== 0 && hasSucceeded) {
    if (!isTimed) meter.recordReplicationLag(machine.nowMs - frame.started);
    // The replica applied the write, so it's no longer in flight.
    frame.caller!.call!.edge.pendingApplies--;
  }
  if (frame.trace >= 0) machine.traces.close(frame.trace, frame.visitSpan, machine.nowMs, !hasSucceeded);
}
