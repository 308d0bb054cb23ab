import { describe, expect, it, test } from "vitest";
import { waitMomentsFromTail } from "./arrival-tail.ts";
import { applyBatchArrivals } from "./batch-arrival-station.ts";
import { batchSizesPerQueue, solveBatchArrivalQueue } from "./batch-arrivals.ts";
import { erlangArrivalsBlocking } from "./erlang-arrivals.ts";
import { erlangB } from "./erlang-formulas.ts";
import { solveMMcK } from "./mmck.ts";
import { solveStation } from "./solve-station.ts";

const singleRequests = [{ size: 1, fraction: 1 }];

describe("batch arrivals", () => {
  test.each([
    [1, 0.6, 3],
    [3, 2.4, 5],
    [10, 9.9, 20],
    [400, 390, 10],
  ])("match M/M/c/K for batch size 1: c = %d, a = %d, max queue length %d", (servers, load, queueLimit) => {
    const actual = solveBatchArrivalQueue(servers, load, queueLimit, singleRequests);
    const expected = solveMMcK(servers, load, queueLimit);
    expect(actual?.rejectedFraction).toBeCloseTo(expected.rejectedFraction, 12);
    const mean = waitMomentsFromTail(actual?.seen ?? new Float64Array()).mean / servers;
    expect(mean).toBeCloseTo(expected.waitProbability * expected.conditionalMeanWait, 10);
  });

  it("add half the rest of the batch, divided by 1 − ρ, to the queueing delay", () => {
    const batchSizes = [
      { size: 2, fraction: 0.4 },
      { size: 3, fraction: 0.6 },
    ];
    // With batch size X, a request shares its batch with E[X²]/E[X] − 1 = 0.4 · 1 + 0.6 · 2 others on average.
    const others = 1.6;
    for (const load of [0.01, 0.5, 0.9]) {
      const { seen = new Float64Array() } = solveBatchArrivalQueue(1, load, null, batchSizes) ?? {};
      expect(waitMomentsFromTail(seen).mean).toBeCloseTo((load + others / 2) / (1 - load), 8);
    }
  });

  it("are rejected beyond the number of idle servers if there is no queue", () => {
    // A batch of two arrives once per two service times, so the server is busy a third of the time. Even if it's idle,
    // one of the two requests is rejected.
    expect(solveBatchArrivalQueue(1, 1, 0, [{ size: 2, fraction: 1 }])?.rejectedFraction).toBeCloseTo(2 / 3, 12);
    expect(solveBatchArrivalQueue(2, 1e-9, 0, [{ size: 5, fraction: 1 }])?.rejectedFraction).toBeCloseTo(3 / 5, 6);
  });

  it("are split across queues by round robin or at random", () => {
    const batchesOfFive = [{ size: 5, fraction: 1 }];
    const roundRobin = batchSizesPerQueue(batchesOfFive, 2, "round-robin");
    expect(roundRobin).toEqual([
      { size: 3, fraction: 3 / 5 },
      { size: 2, fraction: 2 / 5 },
    ]);
    const random = batchSizesPerQueue(batchesOfFive, 4, 1 / 4);
    expect(random.reduce((sum, { fraction }) => sum + fraction, 0)).toBeCloseTo(1, 12);
    expect(random.reduce((sum, { fraction, size }) => sum + fraction * (size - 1), 0)).toBeCloseTo(4 / 4, 12);
  });

  it("give the exact mean queueing delay at a station with constant service times", () => {
    const load = {
      arrivalRatePerSecond: 50,
      serviceTimeMs: 10,
      serviceVariability: 0,
      servers: 1,
      queues: 1,
      dispatch: "shared-queue",
      queueLimit: null,
    } as const;
    const solution = applyBatchArrivals(solveStation(load), load, [{ size: 3, fraction: 1 }]);
    expect(solution.meanWaitMs).toBeCloseTo((10 * (0.5 / 2 + 2 / 2)) / 0.5, 8);
    expect(solution.waitDistribution?.meanMs).toBeCloseTo(solution.meanWaitMs ?? 0, 8);
  });
});

describe("erlangArrivalsBlocking", () => {
  it("matches Erlang B for Poisson arrivals", () => {
    for (const variability of [0, 0.5, 1, 2]) {
      expect(erlangArrivalsBlocking(1, 1, 0.7, variability)).toBeCloseTo(erlangB(1, 0.7), 8);
    }
    expect(erlangArrivalsBlocking(1, 6, 4, 1)).toBeCloseTo(erlangB(6, 4), 12);
  });

  it("decreases as arrivals become more regular", () => {
    // A request is rejected if its Erlang interarrival time ends before the previous request's exponential service
    // does.
    expect(erlangArrivalsBlocking(3, 1, 0.2, 1)).toBeCloseTo((0.6 / 1.6) ** 3, 12);
    const constant = erlangArrivalsBlocking(200, 1, 0.5, 0);
    expect(constant).toBeLessThan(1e-6);
    const rejectionRates = [1, 2, 4, 8].map((phases) => erlangArrivalsBlocking(phases, 1, 0.5, 2));
    expect(rejectionRates).toEqual([...rejectionRates].sort((first, second) => second - first));
  });
});
