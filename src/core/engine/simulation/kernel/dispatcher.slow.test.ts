import { describe, expect, it } from "vitest";
import { randomStream } from "#tests/support/engine/random-stream.ts";
import { dispatcherOf } from "#tests/support/engine/simulation-mechanisms.ts";
import { type Dispatcher, DispatchView } from "./dispatcher.ts";

const stream = (purpose = "routing") => randomStream({ seed: 7, replication: 0, owner: "router", purpose });

class FakeView extends DispatchView {
  readonly down = new Set<number>();
  readonly loads: number[];

  constructor(loads: number[]) {
    super();
    this.loads = loads;
  }

  override inSystem(index: number): number {
    return this.loads[index] ?? 0;
  }

  override isUp(index: number): boolean {
    return !this.down.has(index);
  }
}

function countPicks(dispatcher: Dispatcher, view: DispatchView, picks: number): number[] {
  const observed: number[] = [];
  for (let pick = 0; pick < picks; pick++) {
    const index = dispatcher.pick(view);
    observed[index] = (observed[index] ?? 0) + 1;
  }
  return Array.from(observed, (count) => count ?? 0);
}

/** Returns Pearson's chi-squared statistic. `weights` must sum to 1. */
function chiSquare(observed: readonly number[], weights: readonly number[]): number {
  const total = observed.reduce((sum, count) => sum + count, 0);
  return weights.reduce((sum, weight, index) => {
    const expected = weight * total;
    return expected === 0
      ? sum + (observed[index] ?? 0) * 1e9
      : sum + ((observed[index] ?? 0) - expected) ** 2 / expected;
  }, 0);
}

describe("round-robin dispatch", () => {
  it("cycles through the targets and skips those that are down", () => {
    const view = new FakeView([0, 0, 0, 0]);
    const dispatcher = dispatcherOf("round-robin", null, 4, stream());
    const picked = () => Array.from({ length: 6 }, () => dispatcher.pick(view));
    expect(picked()).toEqual([0, 1, 2, 3, 0, 1]);
    view.down.add(3);
    expect(picked()).toEqual([2, 0, 1, 2, 0, 1]);
    view.down.add(0).add(1).add(2);
    expect(dispatcher.pick(view)).toBe(-1);
  });

  it("treats equal weights as unweighted", () => {
    const dispatcher = dispatcherOf("round-robin", [0.25, 0.25, 0.25, 0.25], 4, stream());
    expect([1, 2, 3, 4].map(() => dispatcher.pick(new FakeView([])))).toEqual([0, 1, 2, 3]);
  });

  it("interleaves unequal weights as nginx does", () => {
    const dispatcher = dispatcherOf("round-robin", [5, 1, 1], 3, stream());
    expect(Array.from({ length: 14 }, () => dispatcher.pick(new FakeView([])))).toEqual([
      0, 0, 1, 0, 2, 0, 0, 0, 0, 1, 0, 2, 0, 0,
    ]);
  });

  it("stays within one request of the weights", () => {
    const weights = [0.3, 0.45, 0.25];
    const dispatcher = dispatcherOf("round-robin", weights, 3, stream());
    const observed = [0, 0, 0];
    let maxDeviation = 0;
    for (let picks = 1; picks <= 10_000; picks++) {
      const index = dispatcher.pick(new FakeView([]));
      observed[index] = (observed[index] ?? 0) + 1;
      for (const [other, weight] of weights.entries())
        maxDeviation = Math.max(maxDeviation, Math.abs((observed[other] ?? 0) - weight * picks));
    }
    expect(maxDeviation).toBeLessThan(1);
    expect(maxDeviation).toBeGreaterThan(0.2);
  });

  it("redistributes a down target's weight proportionally", () => {
    const view = new FakeView([]);
    view.down.add(0);
    const dispatcher = dispatcherOf("round-robin", [0.7, 0.2, 0.1], 3, stream());
    expect(countPicks(dispatcher, view, 300)).toEqual([0, 200, 100]);
  });
});

describe("random dispatch", () => {
  it.each(["random", "by-journey", "shared-queue"] as const)("%s follows the weights", (policy) => {
    const weights = [0.1, 0, 0.4, 0.2, 0.3];
    const observed = countPicks(dispatcherOf(policy, weights, 5, stream()), new FakeView([]), 100_000);
    // With 3 degrees of freedom, the chi-squared statistic exceeds 16.3 with probability 0.1%.
    expect(chiSquare(observed, weights)).toBeLessThan(16.3);
    expect(
      chiSquare(countPicks(dispatcherOf(policy, null, 4, stream()), new FakeView([]), 100_000), Array(4).fill(0.25)),
    ).toBeLessThan(16.3);
  });

  it("redistributes load to healthy targets even if most targets are down", () => {
    const view = new FakeView([]);
    for (let index = 3; index < 200; index++) view.down.add(index);
    const observed = countPicks(dispatcherOf("random", null, 200, stream()), view, 30_000);
    expect(chiSquare(observed, [1 / 3, 1 / 3, 1 / 3])).toBeLessThan(13.8);
    const weights = Array.from({ length: 200 }, (_, index) => index + 1);
    const weighted = countPicks(dispatcherOf("random", weights, 200, stream()), view, 30_000);
    expect(chiSquare(weighted, [1 / 6, 2 / 6, 3 / 6])).toBeLessThan(13.8);
    view.down.add(0).add(1).add(2);
    expect(dispatcherOf("random", weights, 200, stream()).pick(view)).toBe(-1);
  });

  it("rejects negative weights and the wrong number of weights", () => {
    expect(() => dispatcherOf("random", [1, 2], 3, stream())).toThrow(RangeError);
    expect(() => dispatcherOf("random", [1, -2, 3], 3, stream())).toThrow(RangeError);
  });
});

describe("load-based dispatch", () => {
  it.each(["least-connections", "least-response-time"] as const)("%s picks the shortest queue", (policy) => {
    const dispatcher = dispatcherOf(policy, null, 4, stream());
    const view = new FakeView([3, 1, 2, 4]);
    expect(countPicks(dispatcher, view, 100)).toEqual([0, 100]);
    view.down.add(1);
    expect(countPicks(dispatcher, view, 100)).toEqual([0, 0, 100]);
    expect(chiSquare(countPicks(dispatcher, new FakeView([1, 0, 5, 0]), 20_000), [0, 0.5, 0, 0.5])).toBeLessThan(10.9);
    expect(chiSquare(countPicks(dispatcher, new FakeView([0, 0, 0, 0]), 20_000), Array(4).fill(0.25))).toBeLessThan(
      16.3,
    );
  });

  it("divides queue length by weight, and breaks ties by weight", () => {
    const dispatcher = dispatcherOf("least-connections", [3, 1], 2, stream());
    expect(countPicks(dispatcher, new FakeView([5, 2]), 50)).toEqual([50]);
    expect(countPicks(dispatcher, new FakeView([7, 2]), 50)).toEqual([0, 50]);
    expect(chiSquare(countPicks(dispatcher, new FakeView([6, 2]), 20_000), [0.75, 0.25])).toBeLessThan(10.9);
  });

  it("picks the less loaded of two distinct random targets under power-of-two", () => {
    // The least loaded of four targets wins half of the pairs, the second a third, and the third a sixth.
    const dispatcher = dispatcherOf("power-of-two", null, 4, stream());
    const observed = countPicks(dispatcher, new FakeView([4, 3, 2, 1]), 60_000);
    expect(chiSquare(observed, [0, 1 / 6, 1 / 3, 1 / 2])).toBeLessThan(13.8);
    expect(chiSquare(countPicks(dispatcher, new FakeView([2, 2, 2, 2]), 60_000), Array(4).fill(0.25))).toBeLessThan(
      16.3,
    );
  });

  it("picks the only healthy target under power-of-two", () => {
    const view = new FakeView([9, 0, 0]);
    view.down.add(1).add(2);
    expect(countPicks(dispatcherOf("power-of-two", null, 3, stream()), view, 20)).toEqual([20]);
    view.down.add(0);
    expect(dispatcherOf("power-of-two", null, 3, stream()).pick(view)).toBe(-1);
  });
});

describe("hash dispatch", () => {
  it("maps keys consistently by weight, and moves only a down target's keys", () => {
    const weights = [0.5, 0.3, 0.2];
    const dispatcher = dispatcherOf("hash", weights, 3, stream());
    const view = new FakeView([]);
    const keys = Array.from({ length: 60_000 }, (_, key) => (key + 0.5) / 60_000);
    const targetOf = (key: number): number => {
      view.keyUniform = key;
      return dispatcher.pick(view);
    };
    const before = keys.map(targetOf);
    expect(keys.map(targetOf)).toEqual(before);
    const observed = [0, 1, 2].map((index) => before.filter((other) => other === index).length);
    expect(chiSquare(observed, weights)).toBeLessThan(13.8);
    view.down.add(1);
    const after = keys.map(targetOf);
    expect(after.filter((index, key) => before[key] !== 1 && before[key] !== index)).toEqual([]);
    const moved = after.filter((_, key) => before[key] === 1);
    expect(
      chiSquare(
        [moved.filter((index) => index === 0).length, 0, moved.filter((index) => index === 2).length],
        [5 / 7, 0, 2 / 7],
      ),
    ).toBeLessThan(10.9);
    view.down.add(0).add(2);
    expect(targetOf(0.5)).toBe(-1);
  });

  it("picks a random target if the request has no key", () => {
    const observed = countPicks(dispatcherOf("hash", [0.5, 0.25, 0.25], 3, stream()), new FakeView([]), 30_000);
    expect(chiSquare(observed, [0.5, 0.25, 0.25])).toBeLessThan(13.8);
  });
});

describe("dispatch to a single target", () => {
  it("picks the target while it's up, without consuming a random number", () => {
    const routingStream = stream();
    const view = new FakeView([3]);
    const dispatcher = dispatcherOf("power-of-two", null, 1, routingStream);
    expect(dispatcher.pick(view)).toBe(0);
    view.down.add(0);
    expect(dispatcher.pick(view)).toBe(-1);
    expect(routingStream.uniform()).toBe(stream().uniform());
  });
});
