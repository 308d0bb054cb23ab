import type { CallState } from "./call-state.ts";
import * as cause from "./failure-causes.ts";
import type { Frame } from "./frame.ts";
import * as frameState from "./frame-states.ts";
import type { Machine } from "./machine.ts";
import type { NodeState } from "./node-state.ts";

/** Records a message rejected by a full queue. The rejection counts against the consumer, which holds the backlog. */
export function recordQueueRejection(call: CallState): void {
  const edge = call.edge;
  edge.meter.calls++;
  edge.meter.attempts++;
  if (edge.source.dropsWhenFull) edge.meter.droppedMessages++;
  edge.target.meter.arrivals++;
  edge.target.meter.failed++;
  edge.target.meter.failedByCause[cause.queueFull - 1]! += 1;
}

/** Blocks a sender until the full queue has space. Blocked senders resume in FIFO order. */
export function blockSender(frame: Frame, queue: NodeState): void {
  const last = queue.lastSender;
  frame.state = frameState.sending;
  frame.previous = last;
  frame.next = null;
  if (last !== null) last.next = frame;
  else queue.firstSender = frame;
  queue.lastSender = frame;
  queue.blockedSenders++;
}

export function removeBlockedSender(frame: Frame, queue: NodeState): void {
  const previous = frame.previous;
  const next = frame.next;
  if (previous !== null) previous.next = next;
  else queue.firstSender = next;
  if (next !== null) next.previous = previous;
  else queue.lastSender = previous;
  queue.blockedSenders--;
}

/** Resumes the first blocked sender if a departing message has freed enough space. */
export function resumeBlockedSender(machine: Machine, queue: NodeState): void {
  const first = queue.firstSender;
  if (first === null || queue.messages - queue.blockedSenders >= queue.queueCapacity) return;
  removeBlockedSender(first, queue);
  machine.push(first);
}
