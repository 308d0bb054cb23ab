import { describe, expect, test } from "vitest";
import { meanWaitMMc } from "./erlang-formulas.ts";
import {
  type ExponentialMixture,
  type ProcessorSharingQueue,
  sojournProcessorSharing,
} from "./mmc-processor-sharing.ts";
import { solveMMcK } from "./mmck.ts";

const unlimited = { queueLimit: null, scalability: null, instances: 1 };

function momentsOf({ weights, means }: ExponentialMixture): { readonly mean: number; readonly variance: number } {
  const mean = weights.reduce((sum, weight, k) => sum + weight * (means[k] ?? 0), 0);
  const second = weights.reduce((sum, weight, k) => sum + 2 * weight * (means[k] ?? 0) ** 2, 0);
  return { mean, variance: second - mean * mean };
}

function tailOf({ weights, means }: ExponentialMixture, t: number): number {
  return weights.reduce((sum, weight, k) => sum + weight * Math.exp(-t / (means[k] ?? 0)), 0);
}

function solveOrThrow(queue: Omit<ProcessorSharingQueue, "instances">): ExponentialMixture {
  const mixture = sojournProcessorSharing({ instances: 1, ...queue });
  if (mixture === null) throw new Error("Expected a processor-sharing solution");
  return mixture;
}

describe("processor sharing on one server", () => {
  test.each([0.01, 0.3, 0.5, 0.8, 0.9, 0.95, 0.99])(
    "matches the mean and variance of Coffman, Muntz, and Trotter 1970 at ρ = %d",
    (rho) => {
      const { mean, variance } = momentsOf(solveOrThrow({ servers: 1, offeredLoad: rho, ...unlimited }));
      expect(mean * (1 - rho)).toBeCloseTo(1, 9);
      // The latency variance is (2 + ρ)/(2 − ρ) times a FIFO queue's, at utilization ρ.
      expect(variance * (1 - rho) ** 2 * ((2 - rho) / (2 + rho))).toBeCloseTo(1, 7);
    },
  );
});

/** Computes P(latency > t) by following one request as others arrive and leave (uniformization). */
function tailByUniformization(
  rateOf: (jobs: number) => number,
  arrival: number,
  systemCapacity: number,
  t: number,
): number {
  const states = [1];
  for (let n = 1; n < systemCapacity; n += 1) states.push(((states[n - 1] ?? 0) * arrival) / rateOf(n));
  const total = states.reduce((sum, p) => sum + p, 0);
  let current = states.map((p) => p / total);
  const uniform = arrival + Math.max(...states.map((_, n) => rateOf(n + 1)));
  let poisson = Math.exp(-uniform * t);
  let tail = 0;
  for (let k = 0; k < uniform * t + 14 * Math.sqrt(uniform * t) + 80; k += 1) {
    tail += poisson * current.reduce((sum, p) => sum + p, 0);
    const previous = current;
    current = previous.map((p, n) => {
      const jobs = n + 1;
      const up = jobs < systemCapacity ? arrival : 0;
      const fromAbove = jobs < systemCapacity ? ((previous[n + 1] ?? 0) * rateOf(jobs + 1) * jobs) / (jobs + 1) : 0;
      const fromBelow = n > 0 ? (previous[n - 1] ?? 0) * arrival : 0;
      return p * (1 - (rateOf(jobs) + up) / uniform) + (fromAbove + fromBelow) / uniform;
    });
    poisson *= (uniform * t) / (k + 1);
  }
  return tail;
}

describe.each([
  { servers: 1, offeredLoad: 0.5, queueLimit: null, scalability: null },
  { servers: 1, offeredLoad: 0.9, queueLimit: null, scalability: null },
  { servers: 1, offeredLoad: 1.5, queueLimit: 6, scalability: null },
  { servers: 4, offeredLoad: 3.2, queueLimit: null, scalability: null },
  { servers: 16, offeredLoad: 15, queueLimit: null, scalability: null },
  { servers: 16, offeredLoad: 8, queueLimit: null, scalability: null },
  { servers: 8, offeredLoad: 3, queueLimit: 20, scalability: { contention: 0.1, coherency: 0.01 } },
])(
  "processor sharing with $servers servers, $offeredLoad erlangs, max queue length $queueLimit, scalability $scalability",
  (queue) => {
    const mixture = solveOrThrow(queue);
    test("matches the tail of the tagged-request chain", () => {
      const { contention = 0, coherency = 0 } = queue.scalability ?? {};
      const rateOf = (jobs: number): number => {
        const busy = Math.min(jobs, queue.servers);
        return busy / (1 + contention * (busy - 1) + coherency * busy * (busy - 1));
      };
      const systemCapacity = queue.queueLimit === null ? 400 : queue.servers + queue.queueLimit;
      for (const t of [0.1, 0.5, 1, 3, 8, 20]) {
        const expected = tailByUniformization(rateOf, queue.offeredLoad, systemCapacity, t);
        expect(Math.abs(tailOf(mixture, t) - expected)).toBeLessThan(1e-9);
      }
    });
  },
);

test("processor sharing on several servers matches the mean of M/M/c and M/M/c/K", () => {
  for (const [servers, rho] of [
    [2, 0.5],
    [5, 0.9],
    [100, 0.95],
    [10_000, 0.99],
  ] as const) {
    const { mean } = momentsOf(solveOrThrow({ servers, offeredLoad: servers * rho, ...unlimited }));
    expect(mean / (1 + meanWaitMMc(servers, servers * rho))).toBeCloseTo(1, 9);
  }
  const limited = solveMMcK(3, 4, 7);
  const { mean } = momentsOf(solveOrThrow({ servers: 3, offeredLoad: 4, queueLimit: 7, scalability: null }));
  expect(mean / (1 + limited.waitProbability * limited.conditionalMeanWait)).toBeCloseTo(1, 9);
});

test("sojournProcessorSharing returns null near or above saturation", () => {
  expect(sojournProcessorSharing({ servers: 1, offeredLoad: 0.9999, ...unlimited })).toBeNull();
  expect(sojournProcessorSharing({ servers: 1, offeredLoad: 1.5, ...unlimited })).toBeNull();
});
