import type { CallState } from "./call-state.ts";
import type { EdgeState } from "./edge-state.ts";
import * as eventCode from "./event-codes.ts";
import * as cause from "./failure-causes.ts";
import type { Frame } from "./frame.ts";
import * as frameFlag from "./frame-flags.ts";
import { resumeBlockedSender } from "./full-queues.ts";
import type { Machine } from "./machine.ts";
import { MissedApply, type NodeState } from "./node-state.ts";
import * as pendingKind from "./pending-kinds.ts";
import type { PendingRecord } from "./pending-records.ts";
import * as spanType from "./span-types.ts";

/**
 * A success allows two deferred messages, and a failure takes back 20, as in gRPC retry throttling. So a consumer works on
 * its backlog only while nearly all deliveries succeed.
 */
const CREDIT_PER_SUCCESS: number = 2;
const DEBT_PER_FAILURE: number = 20;

/** Sends over an async edge. A broker retains the message until it is processed, and other senders fire and forget. */
export function send(machine: Machine, frame: Frame, call: CallState): void {
  const edge = call.edge;
  const isRetained = call.redeliveryMs < Number.POSITIVE_INFINITY;
  // Brokers redeliver and replicas catch up, so timeouts, retries, and breakers apply only to fire-and-forget sends.
  const usesResiliencePolicy = !isRetained && !edge.isReplication && call.hasResiliencePolicy;
  if (!usesResiliencePolicy) {
    edge.meter.calls++;
    edge.meter.attempts++;
  }
  const trace = frame.trace;
  let span = -1;
  if (trace >= 0)
    span = machine.traces.open(trace, frame.visitSpan, spanType.message, edge.target.index, edge.index, machine.nowMs);
  if (isRetained) {
    edge.source.messages++;
    const record = machine.pending.take(pendingKind.message);
    record.call = call;
    record.journey = frame.journey;
    record.started = machine.nowMs;
    record.key = frame.key;
    record.trace = trace;
    record.span = span;
    deliver(machine, record);
    return;
  }
  const flags = edge.isReplication ? frameFlag.apply : 0;
  const sent = machine.spawnRoot(usesResiliencePolicy ? call.sendEntry : call.attemptEntry, frame.journey, flags);
  // Keep the sender's instance, because each instance has its own circuit breaker.
  if (usesResiliencePolicy) sent.instance = frame.instance;
  sent.key = frame.key;
  sent.trace = trace;
  sent.visitSpan = span;
  sent.span = -1;
  if (edge.isReplication) edge.pendingApplies++;
  sent.call = call;
  call.unflushed -= call.flushSize;
  machine.push(sent);
}

/**
 * Adds a processed message to its consumer's batches. Returns false if it must be redelivered. Batches only count their
 * messages, so after a batch of n fails, the next n messages return to the broker in their place.
 */
function addToBatches(machine: Machine, delivery: CallState): boolean {
  let isAcknowledged = true;
  for (let index = 0; index < delivery.flushes.length; index++) {
    const flush = machine.calls[delivery.flushes[index]!]!;
    flush.unflushed += flush.flushedFraction;
    if (flush.unreturned === 0) continue;
    flush.unreturned--;
    flush.edge.source.failedMessages--;
    isAcknowledged = false;
  }
  return isAcknowledged;
}

/**
 * Flushes start at random, so `unflushed` drifts. A failure corrects up to one batch of drift, which conserves messages.
 * While nothing fails, each flush forgets 1/8 of the drift, which limits its standard deviation to two batches.
 */
export function onFlushEnded(flush: CallState, hasFailed: boolean): void {
  const size = flush.flushSize;
  const messages: number = hasFailed ? Math.ceil(Math.max(0, size + Math.min(size, flush.unflushed))) : 0;
  if (hasFailed) flush.unflushed -= messages - size;
  else if (flush.edge.source.failedMessages === 0) flush.unflushed *= 0.875;
  flush.unreturned += messages;
  flush.edge.source.failedMessages += messages;
}

/**
 * Saves a replicated write for later if the replica is down or partitioned. Returns false if the replica is reachable.
 */
export function saveMissedApply(machine: Machine, frame: Frame): boolean {
  const call = frame.call!;
  const replica = call.edge.target;
  if (!replica.isDown && !call.edge.isPartitioned) return false;
  let missed = machine.freeMissedApply;
  if (missed === null) missed = new MissedApply();
  else machine.freeMissedApply = missed.previous;
  missed.call = call.index;
  missed.journey = frame.journey;
  missed.key = frame.key;
  missed.sentMs = frame.started;
  missed.previous = replica.missedApply;
  replica.missedApply = missed;
  return true;
}

/** Replays missed writes at a replica that has recovered or is reachable again. */
export function replayMissedApplies(machine: Machine, replica: NodeState): void {
  if (replica.isDown) return;
  let missed = replica.missedApply;
  replica.missedApply = null;
  let lastRetained: MissedApply | null = null;
  // Push the newest write first so that the oldest runs first, because ready work is kept on a stack.
  while (missed !== null) {
    const call = machine.calls[missed.call]!;
    const previous: MissedApply | null = missed.previous;
    if (call.edge.isPartitioned) {
      missed.previous = null;
      if (lastRetained === null) replica.missedApply = missed;
      else lastRetained.previous = missed;
      lastRetained = missed;
    } else {
      const frame = machine.spawnRoot(call.attemptEntry, missed.journey, frameFlag.apply);
      frame.key = missed.key;
      frame.started = missed.sentMs;
      machine.push(frame);
      missed.previous = machine.freeMissedApply;
      machine.freeMissedApply = missed;
    }
    missed = previous;
  }
}

function deliver(machine: Machine, record: PendingRecord): void {
  record.attempts++;
  record.outstanding++;
  record.backsOff = false;
  const frame = machine.spawnRoot(record.call!.attemptEntry, record.journey, frameFlag.message);
  frame.record = record;
  frame.callerGeneration = record.epoch;
  frame.key = record.key;
  frame.trace = record.trace;
  frame.visitSpan = record.span;
  frame.span = -1;
  machine.push(frame);
}

/** Returns the delivery state of the message that a consumer is processing, or null if the message has ended. */
export function messageRecordOf(frame: Frame): PendingRecord | null {
  let current = frame;
  // Follow the callers up to the task that started the delivery, through any connection pool or link.
  while (current.caller !== null) {
    const caller = current.caller!;
    if (caller.generation !== current.callerGeneration) return null;
    current = caller;
  }
  const record = current.record;
  if (record === null || record.epoch !== current.callerGeneration || record.kind !== pendingKind.message) return null;
  return record;
}

/** Starts the visibility timeout when a consumer receives a message. */
export function onMessageReceived(machine: Machine, frame: Frame): void {
  const record = messageRecordOf(frame);
  if (record === null || record.call!.visibilityTimeoutMs === Number.POSITIVE_INFINITY) return;
  cancelTimer(machine, record);
  scheduleVisible(machine, record, record.call!.visibilityTimeoutMs);
}

function scheduleVisible(machine: Machine, record: PendingRecord, afterMs: number): void {
  record.timer = machine.queue.schedule(machine.nowMs + afterMs, eventCode.visible, record.index, record.epoch);
}

/** Handles the end of one delivery of a message. `failure` is its cause, or 0. */
export function onDeliveryEnded(machine: Machine, record: PendingRecord, failure: i32): void {
  const call = record.call!;
  const edge = call.edge;
  record.outstanding--;
  if (failure === 0 && addToBatches(machine, call)) {
    edge.target.meter.recordMessageAge(machine.nowMs - record.started);
    edge.redeliveryCredit = edge.probe === record ? 0 : Math.min(0, edge.redeliveryCredit) + CREDIT_PER_SUCCESS;
    endMessage(machine, record, false);
    resumeDeferred(machine, edge);
    return;
  }
  if (record.outstanding > 0) return;
  if (isExpired(machine, record)) {
    edge.target.meter.expiredMessages++;
    edge.meter.droppedMessages++;
    endMessage(machine, record, true);
    resumeDeferred(machine, edge);
    return;
  }
  const isRandom = failure === 0 || failure === cause.error || failure === cause.timeout;
  record.backsOff = !isRandom && call.maxAttempts === Number.POSITIVE_INFINITY;
  if (record.backsOff) edge.redeliveryCredit -= DEBT_PER_FAILURE;
  if (record.attempts < call.maxAttempts) edge.target.failedMessages++;
  // If the visibility timeout is running, it redelivers the message when it ends.
  if (record.timer < 0) scheduleVisible(machine, record, record.attempts < call.maxAttempts ? call.redeliveryMs : 0);
}

/** Redelivers or defers a message that has become visible again, or dead-letters it after its last attempt. */
export function onMessageVisible(machine: Machine, record: PendingRecord): void {
  record.timer = -1;
  const edge = record.call!.edge;
  if (record.attempts >= record.call!.maxAttempts) {
    edge.target.meter.deadLettered++;
    edge.meter.exhaustedMessages++;
    sendDeadLetter(machine, record);
    endMessage(machine, record, true);
  } else if (record.backsOff && edge.probe !== record) {
    record.nextDeferred = null;
    if (edge.firstDeferred === null) edge.firstDeferred = record;
    else edge.lastDeferred!.nextDeferred = record;
    edge.lastDeferred = record;
    resumeDeferred(machine, edge);
  } else redeliver(machine, record);
}

function resumeDeferred(machine: Machine, edge: EdgeState): void {
  while (edge.firstDeferred !== null && (edge.probe === null || edge.redeliveryCredit > 0)) {
    const record = edge.firstDeferred!;
    edge.firstDeferred = record.nextDeferred;
    if (edge.probe === null) edge.probe = record;
    else edge.redeliveryCredit--;
    redeliver(machine, record);
  }
}

function redeliver(machine: Machine, record: PendingRecord): void {
  const consumer = record.call!.edge.target;
  if (record.outstanding === 0) consumer.failedMessages--;
  consumer.meter.redelivered++;
  deliver(machine, record);
}

/** Sends a failed message to the broker's dead-letter queue, if the design has one. */
function sendDeadLetter(machine: Machine, record: PendingRecord): void {
  const deadLetters = record.call!.deadLetterCall;
  if (deadLetters < 0) return;
  const call = machine.calls[deadLetters]!;
  call.edge.meter.calls++;
  call.edge.meter.attempts++;
  const frame = machine.spawnRoot(call.attemptEntry, record.journey, 0);
  frame.key = record.key;
  machine.push(frame);
}

function endMessage(machine: Machine, record: PendingRecord, failed: boolean): void {
  cancelTimer(machine, record);
  const edge = record.call!.edge;
  if (edge.probe === record) edge.probe = null;
  const queue = edge.source;
  queue.messages--;
  resumeBlockedSender(machine, queue);
  machine.traces.close(record.trace, record.span, machine.nowMs, failed);
  machine.pending.free(record);
}

function cancelTimer(machine: Machine, record: PendingRecord): void {
  if (record.timer >= 0) machine.queue.cancel(record.timer, record.index);
  record.timer = -1;
}

/** Returns true if the message is older than the broker's retention period. */
export function isExpired(machine: Machine, record: PendingRecord): boolean {
  return machine.nowMs - record.started > record.call!.edge.source.retentionMs;
}
