import { bench, describe } from "vitest";
import { EventQueue } from "#src/core/engine/simulation/kernel/event-queue.ts";
import { randomStream } from "#src/core/engine/simulation/random-streams.ts";
import { simulateStation } from "../models/simulate-station.ts";
import { assertRatio, measuredOnce, medianCpuMs, once, printRows } from "./support/ratios.ts";

const EVENTS = 400_000;
const RUNS = 7;
const PENDING_COUNTS = [12, 125, 1200, 7000] as const;

/** Number of inter-event times. They are sampled in advance so that only the queues are measured. */
const GAPS = 1 << 16;
const stream = randomStream({ seed: 1, replication: 0, owner: "bench", purpose: "gaps" });
const gaps = Float64Array.from({ length: GAPS }, () => stream.exponential());

/**
 * Benchmarks the event queue by repeatedly rescheduling its earliest event (hold model, D. W. Jones, CACM 29, 1986).
 */
function holdOnQueue(pending: number): number {
  const queue = new EventQueue();
  for (let event = 0; event < pending; event++) queue.schedule(gaps[event % GAPS] ?? 0, 1, event, 0);
  for (let event = 0; event < EVENTS && queue.next(); event++) {
    queue.schedule(queue.time + (gaps[event % GAPS] ?? 0), queue.code, queue.first, queue.second);
  }
  return queue.time;
}

/** Like `holdOnQueue`, but each event also reschedules a distant timeout, like a request that completes in time. */
function holdWithTimeouts(pending: number): number {
  const queue = new EventQueue();
  const timeouts = new Int32Array(pending);
  for (let event = 0; event < pending; event++) {
    queue.schedule(gaps[event % GAPS] ?? 0, 1, event, 0);
    timeouts[event] = queue.schedule(50, 2, event, 0);
  }
  for (let event = 0; event < EVENTS && queue.next(); event++) {
    queue.cancel(timeouts[queue.first] ?? 0, queue.first);
    timeouts[queue.first] = queue.schedule(queue.time + 50, 2, queue.first, 0);
    queue.schedule(queue.time + (gaps[event % GAPS] ?? 0), queue.code, queue.first, queue.second);
  }
  return queue.time;
}

/**
 * Baseline: the simplest possible event queue, a typed-array heap of times with no tie-breaking, payloads, or handles.
 */
function holdOnBareHeap(pending: number): number {
  const heap = new Float64Array(pending);
  for (let event = 0; event < pending; event++) heap[event] = gaps[event % GAPS] ?? 0;
  heap.sort();
  let time = 0;
  for (let event = 0; event < EVENTS; event++) {
    time = heap[0] ?? 0;
    const next = time + (gaps[event % GAPS] ?? 0);
    let hole = 0;
    for (let child = 1; child < pending; child = 2 * hole + 1) {
      if (child + 1 < pending && (heap[child + 1] ?? 0) < (heap[child] ?? 0)) child++;
      if ((heap[child] ?? 0) >= next) break;
      heap[hole] = heap[child] ?? 0;
      hole = child;
    }
    heap[hole] = next;
  }
  return time;
}

/** Does one addition and one array write per event, as a lower bound for any event loop. */
function bareArrayLoop(): number {
  const times = new Float64Array(GAPS);
  let time = 0;
  for (let event = 0; event < EVENTS; event++) {
    time += gaps[event % GAPS] ?? 0;
    times[(event * 31) % GAPS] = time;
  }
  return times[1] ?? 0;
}

interface PlainEvent {
  readonly time: number;
  readonly sequence: number;
  readonly code: number;
  readonly first: number;
  readonly second: number;
}

const isBefore = (one: PlainEvent, other: PlainEvent): boolean =>
  one.time < other.time || (one.time === other.time && one.sequence < other.sequence);

/** A naive heap with one object per event in a plain array. */
class ObjectHeap {
  private readonly heap: PlainEvent[] = [];

  push(event: PlainEvent): void {
    const { heap } = this;
    let index = heap.length;
    heap.push(event);
    while (index > 0) {
      const parent = (index - 1) >> 1;
      const parentEvent = heap[parent];
      if (parentEvent === undefined || isBefore(parentEvent, event)) break;
      heap[index] = parentEvent;
      index = parent;
    }
    heap[index] = event;
  }

  pop(): PlainEvent | undefined {
    const { heap } = this;
    const top = heap[0];
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return top;
    let index = 0;
    for (let child = 1; child < heap.length; child = 2 * index + 1) {
      let earliest = heap[child];
      const right = heap[child + 1];
      if (earliest === undefined) break;
      if (right !== undefined && isBefore(right, earliest)) {
        earliest = right;
        child++;
      }
      if (isBefore(last, earliest)) break;
      heap[index] = earliest;
      index = child;
    }
    heap[index] = last;
    return top;
  }
}

function holdOnObjects(pending: number): number {
  const heap = new ObjectHeap();
  let sequence = 0;
  for (let event = 0; event < pending; event++) {
    heap.push({ time: gaps[event % GAPS] ?? 0, sequence: sequence++, code: 1, first: event, second: 0 });
  }
  let time = 0;
  for (let event = 0; event < EVENTS; event++) {
    const taken = heap.pop();
    if (taken === undefined) break;
    time = taken.time;
    const { code, first, second } = taken;
    heap.push({ time: time + (gaps[event % GAPS] ?? 0), sequence: sequence++, code, first, second });
  }
  return time;
}

function measureMs(work: (pending: number) => number, pending: number): number {
  medianCpuMs(2, () => work(pending));
  return medianCpuMs(RUNS, () => {
    if (!(work(pending) > 0)) throw new Error("Simulated time didn't advance");
  });
}

describe("simulation kernel events per CPU second", () => {
  bench(
    "event queue relative to reference implementations",
    measuredOnce(() => {
      const loopMs = measureMs(bareArrayLoop, 0);
      const rows = PENDING_COUNTS.map((pending) => {
        const queueMs = measureMs(holdOnQueue, pending);
        return {
          waiting: pending,
          againstLoop: loopMs / queueMs,
          againstBareHeap: measureMs(holdOnBareHeap, pending) / queueMs,
          againstObjects: measureMs(holdOnObjects, pending) / queueMs,
          withTimeouts: queueMs / measureMs(holdWithTimeouts, pending),
        };
      });
      printRows("Events per CPU second, relative to:", [
        ["pending events", "bare array loop", "bare heap of times", "heap of objects", "with timeouts vs. without"],
        ...rows.map((row) => [
          String(row.waiting),
          row.againstLoop,
          row.againstBareHeap,
          row.againstObjects,
          row.withTimeouts,
        ]),
      ]);
      const arrivals = 100_000;
      const station = {
        servers: 1,
        offeredLoad: 0.8,
        variability: 1,
        queueLimit: null,
        arrivals,
        seed: 1,
        replication: 0,
      };
      let events = 0;
      const simulate = () => {
        events = simulateStation(station).events;
      };
      medianCpuMs(2, simulate);
      const stationMs = medianCpuMs(RUNS, simulate);
      const speedRatio = (work: (pending: number) => number) => (measureMs(work, 2) / EVENTS / stationMs) * events;
      printRows("M/M/1 with random streams and statistics: events per CPU second, relative to:", [
        ["event queue with 2 pending events", speedRatio(holdOnQueue)],
        ["bare heap of 2 times", speedRatio(holdOnBareHeap)],
        ["heap of 2 objects", speedRatio(holdOnObjects)],
      ]);
      for (const { waiting: pending, againstBareHeap, againstObjects } of rows) {
        assertRatio(`bare heap speed relative to the queue with ${pending} events`, 1 / againstBareHeap, 5);
        assertRatio(`object heap speed relative to the queue with ${pending} events`, 1 / againstObjects, 1.25);
      }
    }),
    once,
  );
});
