import { describe, expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { reportOf, templateDesign } from "#tests/support/io/sample-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { type Interval, meanOf, type SimulatedLesson, simulateLesson } from "./simulate-lesson.ts";

/*
 * Three 100 req/s backends share 90 req/s. Backend A slows to 50 req/s. The expected traffic split and p99 come from
 * single-server formulas for random routing (M/M/1) and round robin (E3/M/1), and from queue length probabilities for
 * the two load-aware policies.
 */
const lesson = await templateDesign("slow-backend");
/** Percentile estimates need a longer slowdown than the lesson shows. */
const longSlowdown: Design = {
  ...lesson,
  scenarios: new Map(
    [...lesson.scenarios].map(([id, scenario]) => [
      id,
      { ...scenario, effects: (scenario.effects ?? []).map((effect) => ({ ...effect, forMs: 1e9 })) },
    ]),
  ),
};
const policies = ["random", "rotation", "least", "two"] as const;
type Policy = (typeof policies)[number];

/** Returns each backend's probability of getting the next request, given its requests in flight. */
function routingWeights(policy: "least" | "two", inFlight: readonly number[]): readonly number[] {
  const pickShortest = (candidates: readonly number[]): readonly number[] => {
    const fewest = Math.min(...candidates.map((backend) => inFlight[backend] ?? 0));
    const best = candidates.filter((backend) => inFlight[backend] === fewest);
    return [0, 1, 2].map((backend) => (best.includes(backend) ? 1 / best.length : 0));
  };
  if (policy === "least") return pickShortest([0, 1, 2]);
  const pairs = [pickShortest([0, 1]), pickShortest([0, 2]), pickShortest([1, 2])];
  return [0, 1, 2].map((backend) => pairs.reduce((sum, pair) => sum + (pair[backend] ?? 0) / 3, 0));
}

/**
 * Computes backend A's fraction of the traffic from the long-run probabilities of queue lengths, up to 12 per backend.
 * An infinitely fast backend is always empty.
 */
function expectedFractionOfA(policy: "least" | "two", ratePerSecond: number, rates: readonly number[]): number {
  const size = 13;
  const states = size ** 3;
  const numbers = Array.from({ length: states }, (_, state) => [
    state % size,
    Math.floor(state / size) % size,
    Math.floor(state / size ** 2),
  ]);
  const steps = [1, size, size ** 2];
  const weights = numbers.map((inFlight) => routingWeights(policy, inFlight));
  const uniformizationRate = ratePerSecond + rates.reduce((sum, rate) => sum + (Number.isFinite(rate) ? rate : 0), 0);
  let now = new Float64Array(states);
  now[0] = 1;
  for (let round = 0; round < 1500; round++) {
    const next = new Float64Array(states);
    for (let state = 0; state < states; state++) {
      const mass = now[state] ?? 0;
      if (mass < 1e-14) continue;
      let stayProbability = 1;
      for (let backend = 0; backend < 3; backend++) {
        const [count, step, rate] = [numbers[state]?.[backend] ?? 0, steps[backend] ?? 0, rates[backend] ?? 0];
        const arrivalProbability = (ratePerSecond * (weights[state]?.[backend] ?? 0)) / uniformizationRate;
        if (Number.isFinite(rate) && count < size - 1) {
          next[state + step] = (next[state + step] ?? 0) + mass * arrivalProbability;
          stayProbability -= arrivalProbability;
        }
        if (Number.isFinite(rate) && count > 0) {
          next[state - step] = (next[state - step] ?? 0) + (mass * rate) / uniformizationRate;
          stayProbability -= rate / uniformizationRate;
        }
      }
      next[state] = (next[state] ?? 0) + mass * stayProbability;
    }
    now = next;
  }
  return now.reduce((sum, mass, state) => sum + mass * (weights[state]?.[0] ?? 0), 0);
}

/** Returns a percentile of a mixture of exponential distributions, whose rates are per second. */
function percentileMs(phases: readonly (readonly [weight: number, rate: number])[], probability: number): number {
  let [low, high] = [0, 100];
  for (let step = 0; step < 60; step++) {
    const middle = (low + high) / 2;
    const beyond = phases.reduce((sum, [weight, rate]) => sum + weight * Math.exp(-rate * middle), 0);
    if (beyond > 1 - probability) low = middle;
    else high = middle;
  }
  return low * 1000;
}

/** Returns 1 / mean latency for a backend that gets every third of 90 req/s (E3/M/1). Its latency is exponential. */
function roundRobinRate(served: number): number {
  let root = 0.5;
  for (let step = 0; step < 200; step++) root = (90 / (90 + served * (1 - root))) ** 3;
  return served * (1 - root);
}

function measuredFractionOfA(run: SimulatedLesson, policy: Policy): Interval {
  const [first, second, third] = ["a", "b", "c"].map((backend) => run.nodes(`${policy}-${backend}`));
  return meanOf(
    (first ?? []).map(({ arrivals }, index) => {
      const others = (second?.[index]?.arrivals ?? 0) + (third?.[index]?.arrivals ?? 0);
      return arrivals / (arrivals + others);
    }),
  );
}

function expectWithin({ low, high }: Interval, expected: number, maxWidth: number): void {
  expect(low).toBeLessThan(expected);
  expect(high).toBeGreaterThan(expected);
  expect(high - low).toBeLessThan(maxWidth);
}

describe("one slow backend", () => {
  const run = simulateLesson(longSlowdown, { scenario: "slow", seconds: 225, warmUpSeconds: 25, replications: 16 });

  test("gets a third of the traffic with random and round robin, and less with load-aware policies", () => {
    expectWithin(measuredFractionOfA(run, "random"), 1 / 3, 0.02);
    expectWithin(measuredFractionOfA(run, "rotation"), 1 / 3, 0.002);
    const [least, two] = [
      expectedFractionOfA("least", 90, [50, 100, 100]),
      expectedFractionOfA("two", 90, [50, 100, 100]),
    ];
    expect(least).toBeLessThan(two);
    expect(two).toBeLessThan(0.31);
    expectWithin(measuredFractionOfA(run, "least"), least, 0.02);
    expectWithin(measuredFractionOfA(run, "two"), two, 0.02);
  });

  test("determines the overall p99 with random and round robin, as theory predicts", () => {
    const random = percentileMs(
      [
        [1 / 3, 50 - 30],
        [2 / 3, 100 - 30],
      ],
      0.99,
    );
    const roundRobin = percentileMs(
      [
        [1 / 3, roundRobinRate(50)],
        [2 / 3, roundRobinRate(100)],
      ],
      0.99,
    );
    expect(random).toBeGreaterThan(170);
    // The network round trip and the load balancer add less than 2 ms on average.
    expectWithin(run.percentile("random-request", 0.99, run.replications), random + 1, 40);
    expectWithin(run.percentile("rotation-request", 0.99, run.replications), roundRobin + 1, 25);
  });

  test("ranks the policies from worst to best p99: random, round robin, power of two, least connections", () => {
    const [random, roundRobin, two, least] = [
      run.percentile("random-request", 0.99, run.replications),
      run.percentile("rotation-request", 0.99, run.replications),
      run.percentile("two-request", 0.99, run.replications),
      run.percentile("least-request", 0.99, run.replications),
    ];
    expect(random.low).toBeGreaterThan(roundRobin.high);
    expect(roundRobin.low).toBeGreaterThan(two.high);
    expect(two.low).toBeGreaterThan(least.high);
  });
});

describe("one backend that fails fast", () => {
  const run = simulateLesson(lesson, { scenario: "fails-fast", seconds: 80, warmUpSeconds: 25, replications: 12 });

  test("attracts more traffic with load-aware policies", () => {
    const instant = Number.POSITIVE_INFINITY;
    const [least, two] = [
      expectedFractionOfA("least", 90, [instant, 100, 100]),
      expectedFractionOfA("two", 90, [instant, 100, 100]),
    ];
    // With least connections, 0, 1, or 2 of the other backends are busy, in the ratio 1 : 0.6 : 0.135.
    expect(least).toBeCloseTo((1 / 3 + 0.6 / 2 + 0.135) / 1.735, 3);
    expectWithin(measuredFractionOfA(run, "random"), 1 / 3, 0.03);
    expectWithin(measuredFractionOfA(run, "rotation"), 1 / 3, 0.002);
    expectWithin(measuredFractionOfA(run, "least"), least, 0.03);
    expectWithin(measuredFractionOfA(run, "two"), two, 0.03);
    expect(two).toBeGreaterThan(0.4);
  });

  test("causes an error rate equal to its fraction of the traffic", () => {
    for (const policy of policies) {
      const failed = run.rates(`${policy}-request`, "failed", 25, 80);
      const { value } = measuredFractionOfA(run, policy);
      expect(Math.abs(meanOf(failed).value / 90 - value)).toBeLessThan(0.02);
    }
  });
});

test("the risk doesn't count the instances of a target that serves other journeys", () => {
  const design = sketchFrom(
    "buyers reads 3k/s p99 < 200ms -> lb -> shop api x3; cameras writes 9/s -> lb -> upload service x2",
  );
  const risk = reportOf(design).risks.find(({ rule }) => rule === "load-balancer.slow-backend");
  expect(risk?.impact).toContain("one of the 3 instances");
});
