import { expect, it } from "vitest";
import { tailProbability } from "../latency/tail-sampler.ts";
import { erlangC, meanWaitMMc } from "./erlang-formulas.ts";
import { solveMMcK } from "./mmck.ts";
import { type MmppQueue, solveMmppQueue } from "./mmpp-queue.ts";

const bursty: MmppQueue = { servers: 3, arrivalRates: [5, 1], switchRates: [0.4, 0.1], stepSize: 1, maxSteps: null };

it.each([1, 4, 500])("equals M/M/c with %d servers if both phases have the same rate", (servers) => {
  const load = 0.95 * servers;
  const solution = solveMmppQueue({ ...bursty, servers, arrivalRates: [load, load] });
  expect(solution.waitProbability).toBeCloseTo(erlangC(servers, load), 9);
  expect(solution.meanWait).toBeCloseTo(meanWaitMMc(servers, load), 7);
});

it("equals M/M/c/K if both phases have the same rate", () => {
  const solution = solveMmppQueue({ ...bursty, arrivalRates: [4, 4], maxSteps: 6 });
  expect(solution.rejectedFraction).toBeCloseTo(solveMMcK(3, 4, 6).rejectedFraction, 12);
});

it("has the same delay distribution with no queue limit as with a very long one", () => {
  const [unbounded, bounded] = [solveMmppQueue(bursty), solveMmppQueue({ ...bursty, maxSteps: 600 })];
  expect(unbounded.meanWait).toBeCloseTo(bounded.meanWait, 9);
  for (const ms of [0, 5, 50, 200]) {
    const expected = tailProbability(bounded.waitDistribution(10), ms);
    expect(tailProbability(unbounded.waitDistribution(10), ms)).toBeCloseTo(expected, 8);
  }
});

it("tends to the delay of an on-off fluid queue if bursts are long", () => {
  // With peak rate r, capacity 1, and mean burst length b, the mean delay is b(r − 1)(1 − ρ/r)/(1 − ρ).
  const [peak, burstLength, utilization] = [4, 1e5, 0.4];
  const switchRates = [1 / burstLength, 1 / (9 * burstLength)] as const;
  const { meanWait } = solveMmppQueue({ ...bursty, servers: 1, arrivalRates: [peak, 0], switchRates });
  expect(meanWait / ((burstLength * (peak - 1) * (1 - utilization / peak)) / (1 - utilization))).toBeCloseTo(1, 3);
});
