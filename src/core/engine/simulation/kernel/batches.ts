import * as eventCode from "./event-codes.ts";
import type { Frame } from "./frame.ts";
import * as frameState from "./frame-states.ts";
import type { Machine } from "./machine.ts";
import type { ServerGroup, WaitQueue } from "./server-group.ts";
import * as spanType from "./span-types.ts";
import type { StationState } from "./station-state.ts";
import { begin, canStart, openSpan, takeNext } from "./wait-queues.ts";

/**
 * Starts batches on the instance's idle servers. A full batch starts immediately, and a partial batch starts when its
 * oldest request has waited `batchLingerMs`. A batch of k items takes the fixed time plus k times the per-item time.
 */
export function tryBatch(machine: Machine, station: StationState, group: ServerGroup): void {
  const queue = station.queueOf(group);
  while (canStart(station, group) && queue.waiting > 0) {
    const readyMs = queue.head!.since + station.batchLingerMs;
    if (queue.waiting < station.batchSize && readyMs > machine.nowMs) {
      scheduleLinger(machine, station, queue, readyMs);
      return;
    }
    startBatch(machine, station, group, queue);
  }
}

/** Schedules the timer that starts a partial batch at `readyMs`, replacing the queue's previous timer. */
function scheduleLinger(machine: Machine, station: StationState, queue: WaitQueue, readyMs: number): void {
  if (queue.lingerEvent >= 0) machine.queue.cancel(queue.lingerEvent, station.index);
  queue.lingerEvent = machine.queue.schedule(readyMs, eventCode.linger, station.index, queue.index);
}

/** Starts a partial batch on any idle instance that serves the queue, once the wait for a full batch ends. */
export function onLingerExpired(machine: Machine, station: StationState, queueIndex: i32): void {
  station.queues[queueIndex]!.lingerEvent = -1;
  if (station.queueCount > 1) tryBatch(machine, station, station.groups[queueIndex]!);
  else for (let group = 0; group < station.groupCount; group++) tryBatch(machine, station, station.groups[group]!);
}

function startBatch(machine: Machine, station: StationState, group: ServerGroup, queue: WaitQueue): void {
  let leader: Frame | null = null;
  let last: Frame | null = null;
  let items = 0;
  while (items < station.batchSize && queue.waiting > 0) {
    const frame = takeNext(machine, station, queue);
    if (frame === null) continue;
    begin(machine, station, group, frame);
    openSpan(machine, frame, spanType.service, station);
    frame.state = frameState.batched;
    frame.next = null;
    if (last === null) leader = frame;
    else last.next = frame;
    last = frame;
    items++;
  }
  if (leader === null) return;
  station.touch(machine.nowMs);
  group.busy++;
  station.busyNow++;
  leader.state = frameState.served;
  const endMs = machine.nowMs + batchTimeMs(machine, station, leader.distribution, items);
  leader.event = machine.queue.schedule(endMs, eventCode.served, leader.reference, 1);
}

function batchTimeMs(machine: Machine, station: StationState, distribution: i32, items: i32): number {
  const sampler = machine.samplers[distribution]!;
  if (sampler.meanMs === 0) return 0;
  const slowFactor = station.edge < 0 ? station.node.slowFactor : 1;
  const perItemMs = Math.max(0, sampler.meanMs - station.batchFixedMs / station.batchSize);
  const meanMs = station.batchFixedMs + items * perItemMs;
  return (slowFactor * meanMs * sampler.draw(station.serviceTimes)) / sampler.meanMs;
}
