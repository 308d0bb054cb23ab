import { describe, expect, it } from "vitest";
import { seededRandom } from "#src/core/util/random.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { EventQueue } from "./event-queue.ts";

interface Expected {
  readonly time: number;
  readonly label: number;
}

/** Reference implementation. Removes the earliest event and breaks ties by insertion order. */
function takeEarliest(list: Expected[]): Expected | undefined {
  let best = 0;
  for (let index = 1; index < list.length; index++) {
    if ((list[index]?.time ?? 0) < (list[best]?.time ?? 0)) best = index;
  }
  return list.splice(best, 1)[0];
}

describe("EventQueue", () => {
  it("dequeues events by time and breaks ties in scheduling order", () => {
    const queue = new EventQueue();
    for (const [label, time] of [3, 1, 2, 1, 3, 1].entries()) queue.schedule(time, 7, label, -label);
    const dequeued: (readonly number[])[] = [];
    while (queue.next()) dequeued.push([queue.time, queue.code, queue.first, queue.second]);
    expect(dequeued.map((event) => event[2])).toEqual([1, 3, 5, 2, 0, 4]);
    expect(dequeued[3]).toEqual([2, 7, 2, -2]);
    expect(queue.size).toBe(0);
    expect(queue.nextTime).toBe(Number.POSITIVE_INFINITY);
    expect(queue.next()).toBe(false);
    expect(queue.time).toBe(3);
  });

  it("matches a plain list under random schedule, dequeue, and cancel operations with many ties", () => {
    for (const seed of bySize({ small: [1], full: [1, 2, 3] })) {
      const random = seededRandom(seed);
      const queue = new EventQueue(1);
      const list: Expected[] = [];
      const handles = new Map<number, number>();
      const staleHandles: [number, number][] = [];
      for (let step = 0; step < 4000; step++) {
        const choice = random.next();
        // The queue grows in the first half of the run and shrinks in the second.
        if (choice < (step < 2000 ? 0.55 : 0.35)) {
          const time = queue.time + random.below(20);
          list.push({ time, label: step });
          handles.set(step, queue.schedule(time, 1, step, 0));
        } else if (choice < 0.75) {
          const expected = takeEarliest(list);
          expect(queue.nextTime).toBe(expected?.time ?? Number.POSITIVE_INFINITY);
          expect(queue.next()).toBe(expected !== undefined);
          if (expected === undefined) continue;
          expect([queue.time, queue.first]).toEqual([expected.time, expected.label]);
          staleHandles.push([handles.get(expected.label) ?? -1, expected.label]);
        } else if (choice < 0.9 && list.length > 0) {
          const [canceled] = list.splice(random.below(list.length), 1);
          const handle = handles.get(canceled?.label ?? -1) ?? -1;
          expect(queue.timeOf(handle)).toBe(canceled?.time);
          queue.cancel(handle, canceled?.label ?? -1);
          staleHandles.push([handle, canceled?.label ?? -1]);
        } else if (staleHandles.length > 0) {
          const [handle, label] = staleHandles[random.below(staleHandles.length)] ?? [0, 0];
          expect(() => queue.cancel(handle, label)).toThrow("isn't pending");
        }
        expect(queue.size).toBe(list.length);
      }
    }
  });

  it("rejects a stale cancel after the handle is reused", () => {
    const queue = new EventQueue();
    const stale = queue.schedule(5, 1, 0, 0);
    queue.cancel(stale, 0);
    expect(queue.next()).toBe(false);
    const fresh = queue.schedule(5, 2, 7, 0);
    expect(fresh).toBe(stale);
    expect(() => queue.cancel(stale, 0)).toThrow("isn't pending");
    expect(queue.size).toBe(1);
    queue.cancel(fresh, 7);
    expect(queue.next()).toBe(false);
    expect(() => queue.cancel(12_345, 0)).toThrow("isn't pending");
  });

  it("rejects past and non-finite times", () => {
    const queue = new EventQueue();
    queue.schedule(4, 1, 0, 0);
    queue.next();
    expect(() => queue.schedule(3.9, 1, 0, 0)).toThrow(RangeError);
    expect(() => queue.schedule(Number.NaN, 1, 0, 0)).toThrow(RangeError);
    expect(() => queue.schedule(Number.POSITIVE_INFINITY, 1, 0, 0)).toThrow(RangeError);
    queue.schedule(4, 9, 0, 0);
    expect(queue.next() && queue.code).toBe(9);
  });

  it("keeps thousands of events in order and drops canceled ones, for delays from microseconds to days", () => {
    const random = seededRandom(5);
    const queue = new EventQueue(1);
    /** Pending events by label. Labels increase in scheduling order. */
    const pending = new Map<number, { readonly time: number; readonly handle: number }>();
    let last = { time: 0, label: -1 };
    const outOfOrder: number[] = [];
    for (let label = 0; label < 60_000; label++) {
      const gap = random.next() < 0.2 ? random.below(3) : 10 ** (12 * random.next() - 3);
      const time = queue.time + gap;
      pending.set(label, { time, handle: queue.schedule(time, 1, label, 0) });
      if (random.next() < 0.3) {
        const canceled = label - random.below(200);
        const event = pending.get(canceled);
        if (event !== undefined) queue.cancel(event.handle, canceled);
        pending.delete(canceled);
      }
      const dequeued = random.next() < 0.1 ? 12 : 0;
      for (let event = 0; event < dequeued && queue.next(); event++) {
        const isInOrder = queue.time > last.time || (queue.time === last.time && queue.first > last.label);
        if (!isInOrder || pending.get(queue.first)?.time !== queue.time) outOfOrder.push(queue.first);
        last = { time: queue.time, label: queue.first };
        pending.delete(queue.first);
      }
    }
    expect(outOfOrder).toEqual([]);
    expect(queue.size).toBe(pending.size);
    const remaining = [...pending].sort(([one, first], [other, second]) => first.time - second.time || one - other);
    expect(remaining.filter(([label]) => !(queue.next() && queue.first === label))).toEqual([]);
    expect(queue.next()).toBe(false);
  });

  it("dequeues 100,000 simultaneous events in scheduling order", () => {
    const queue = new EventQueue();
    const eventCount = 100_000;
    for (let label = 0; label < eventCount; label++) queue.schedule(3, 0, label, 0);
    queue.schedule(1, 0, eventCount, 0);
    expect(queue.next() && queue.first).toBe(eventCount);
    const misordered: number[] = [];
    for (let label = 0; label < eventCount; label++)
      if (!(queue.next() && queue.first === label)) misordered.push(label);
    expect(misordered).toEqual([]);
  });

  it("sorts 100,000 events", () => {
    const random = seededRandom(11);
    const queue = new EventQueue();
    const times = Float64Array.from({ length: 100_000 }, () => random.next());
    for (const [index, time] of times.entries()) queue.schedule(time, 0, index, 0);
    const sorted = times.toSorted();
    const differing = sorted.filter((time) => !(queue.next() && queue.time === time));
    expect(differing).toHaveLength(0);
  });
});
