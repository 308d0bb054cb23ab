import type { CancelToken } from "./cancel-tokens.ts";
import * as eventCode from "./event-codes.ts";
import * as cause from "./failure-causes.ts";
import type { Frame } from "./frame.ts";
import * as frameFlag from "./frame-flags.ts";
import * as frameState from "./frame-states.ts";
import type { Machine } from "./machine.ts";
import { isExpired, messageRecordOf, onMessageReceived } from "./messages.ts";
import { insertByPriority, rankOf, removeFromRank } from "./priority-queues.ts";
import type { ServerGroup, WaitQueue } from "./server-group.ts";
import * as spanType from "./span-types.ts";
import type { StationState } from "./station-state.ts";

export function isMessage(frame: Frame): boolean {
  return (frame.flags & frameFlag.message) !== 0;
}

export function canStart(station: StationState, group: ServerGroup): boolean {
  return (
    group.busy < group.servers &&
    group.isUp &&
    // An instance that no longer receives traffic still drains its own queue.
    (group.receivesTraffic || station.queueCount > 1) &&
    station.pausedUntilMs === Number.NEGATIVE_INFINITY
  );
}

export function enqueue(machine: Machine, station: StationState, queue: WaitQueue, frame: Frame): void {
  const last = queue.tail;
  frame.queue = queue;
  frame.previous = last;
  frame.next = null;
  if (last !== null) last.next = frame;
  else queue.head = frame;
  queue.tail = frame;
  if (station.ranks > 0) insertByPriority(machine, station, queue, frame);
  station.touch(machine.nowMs);
  queue.waiting++;
  station.waitingNow++;
  frame.state = frameState.waiting;
  if (frame.token !== null) linkToToken(frame, frame.token!);
  openSpan(machine, frame, spanType.wait, station);
  let limitMs = station.maxWaitMs;
  if (station.patienceMs < Number.POSITIVE_INFINITY)
    limitMs = Math.min(limitMs, station.patienceMs * station.patience.exponential());
  if (limitMs === Number.POSITIVE_INFINITY) frame.event = -1;
  else machine.schedule(frame, machine.nowMs + limitMs, eventCode.reneged);
}

/** Removes a request from any position in its queue and records its queueing delay. */
export function leaveLine(machine: Machine, station: StationState, frame: Frame): void {
  const nowMs = machine.nowMs;
  const queue = frame.queue!;
  const previous = frame.previous;
  const next = frame.next;
  if (previous !== null) previous.next = next;
  else queue.head = next;
  if (next !== null) next.previous = previous;
  else queue.tail = previous;
  if (station.ranks > 0) removeFromRank(station, queue, frame);
  station.touch(nowMs);
  queue.waiting--;
  station.waitingNow--;
  station.recordWait(frame.since, nowMs);
  if (frame.event >= 0) machine.cancelEvent(frame);
  if (frame.token !== null) unlinkFromToken(frame, frame.token!);
}

/** Evicts the last request from a full queue if the new one has higher priority. Returns true if it did. */
export function evictLowerPriority(machine: Machine, station: StationState, queue: WaitQueue, frame: Frame): boolean {
  const last = queue.tail;
  if (station.ranks === 0 || last === null) return false;
  if (rankOf(station, last) <= rankOf(station, frame)) return false;
  leaveLine(machine, station, last);
  closeSpan(machine, last, true);
  machine.reject(last, cause.queueFull);
  return true;
}

function linkToToken(frame: Frame, token: CancelToken): void {
  const first = token.firstWaiting;
  frame.tokenPrevious = null;
  frame.tokenNext = first;
  if (first !== null) first.tokenPrevious = frame;
  token.firstWaiting = frame;
}

function unlinkFromToken(frame: Frame, token: CancelToken): void {
  const previous = frame.tokenPrevious;
  const next = frame.tokenNext;
  if (previous !== null) previous.tokenNext = next;
  else token.firstWaiting = next;
  if (next !== null) next.tokenPrevious = previous;
}

/** Cancels a call's downstream work. Queued requests fail immediately, and running requests start no new calls. */
export function cancelCall(machine: Machine, token: CancelToken | null): void {
  if (token === null) return;
  token.isCanceled = true;
  failQueuedFrames(machine, token);
}

/** Fails the queued requests that hold this cancellation token or any of its descendants. */
function failQueuedFrames(machine: Machine, token: CancelToken): void {
  let frame = token.firstWaiting;
  while (frame !== null) {
    leaveLine(machine, frame.station!, frame);
    closeSpan(machine, frame, true);
    machine.failFrame(frame, cause.timeout);
    frame = token.firstWaiting;
  }
  let child = token.child;
  while (child !== null) {
    failQueuedFrames(machine, child);
    child = child.nextSibling;
  }
}

/** Dequeues the next request for service. Returns null if that request is shed instead. */
export function takeNext(machine: Machine, station: StationState, queue: WaitQueue): Frame | null {
  const frame = station.isLifo ? queue.tail! : queue.head!;
  leaveLine(machine, station, frame);
  const waitedMs = machine.nowMs - frame.since;
  if (waitedMs > station.shedAfterMs || (waitedMs > station.deadlineMs && !isMessage(frame))) {
    closeSpan(machine, frame, true);
    machine.reject(frame, waitedMs > station.shedAfterMs ? cause.shed : cause.timeout);
    return null;
  }
  if (isMessage(frame) && !isRetained(machine, frame)) {
    closeSpan(machine, frame, true);
    machine.failFrame(frame, cause.shed);
    return null;
  }
  return frame;
}

/** Moves messages from the queues of failed or drained instances to healthy ones, like a rebalance or redelivery. */
export function reassignMessages(machine: Machine, station: StationState): void {
  if (station.queueCount === 1) return;
  for (let index = 0; index < station.queueCount; index++) {
    if (station.groups[index]!.receivesTraffic) continue;
    let frame = station.queues[index]!.head;
    while (frame !== null) {
      const next: Frame | null = frame.next;
      if (isMessage(frame)) requeue(machine, station, frame);
      frame = next;
    }
  }
}

function requeue(machine: Machine, station: StationState, frame: Frame): void {
  const nowMs = machine.nowMs;
  station.keyUniform = machine.usesKeys ? frame.key : Number.NaN;
  const picked = station.dispatcher!.pick(station);
  if (picked < 0) return;
  leaveLine(machine, station, frame);
  closeSpan(machine, frame, false);
  const queueDelayMs = nowMs - frame.since;
  frame.queueDelayMs += queueDelayMs;
  frame.ownMs += queueDelayMs;
  frame.since = nowMs;
  frame.group = station.groups[picked]!;
  enqueue(machine, station, station.queues[picked]!, frame);
}

/** Returns false if the queued message has expired or an earlier delivery has completed it. */
function isRetained(machine: Machine, frame: Frame): boolean {
  const record = messageRecordOf(frame);
  return record !== null && !isExpired(machine, record);
}

/** Records the start of a request's service and its queueing delay. */
export function begin(machine: Machine, station: StationState, group: ServerGroup, frame: Frame): void {
  const nowMs = machine.nowMs;
  station.started++;
  frame.group = group;
  const queueDelayMs = nowMs - frame.since;
  frame.since = nowMs;
  frame.queueDelayMs += queueDelayMs;
  frame.ownMs += queueDelayMs;
  closeSpan(machine, frame, false);
  if (station.isPacer) frame.queueDelayMs += Math.max(0, station.nextTurnMs - nowMs);
  if (station.isMain) {
    frame.instance = group.index;
    frame.flags |= frameFlag.accepted;
    station.node.meter.waitMs.add(frame.queueDelayMs);
    if (isMessage(frame)) onMessageReceived(machine, frame);
  }
}

/** Samples a service time, scaled by the node's slowdown. Time-sliced servers apply the slowdown separately. */
export function drawDemand(machine: Machine, station: StationState, distribution: i32): number {
  const demandMs = machine.samplers[distribution]!.draw(station.serviceTimes);
  if (station.isPacer) {
    const delayMs = Math.max(0, station.nextTurnMs - machine.nowMs);
    station.nextTurnMs = machine.nowMs + delayMs + demandMs;
    return delayMs;
  }
  if (station.quotaSlowdown > 0) station.quotaWorkMs += station.quotaSlowdown * station.node.slowFactor * demandMs;
  return station.edge >= 0 || station.isShared ? demandMs : station.node.slowFactor * demandMs;
}

export function openSpan(machine: Machine, frame: Frame, type: i32, station: StationState): void {
  if (frame.trace < 0) return;
  frame.span = machine.traces.open(frame.trace, frame.visitSpan, type, station.node.index, station.edge, machine.nowMs);
}

export function closeSpan(machine: Machine, frame: Frame, failed: boolean): void {
  if (frame.trace < 0) return;
  machine.traces.close(frame.trace, frame.span, machine.nowMs, failed);
  frame.span = -1;
}
