import { describe, expect, it } from "vitest";
import { exponentialDistribution } from "../latency/basic-distributions.ts";
import { quantiles } from "../latency/quantile.ts";
import { tailProbability } from "../latency/tail-sampler.ts";
import { waitDistributionFromTail, waitMomentsFromTail } from "../queueing/arrival-tail.ts";
import { meanWaitFromQueueLength, tailFromMeanWait, tailFromQueueLength } from "./finite-source-wait.ts";
import { solveLinearizer } from "./linearizer.ts";
import { exactMeanValues, openResidence } from "./mean-value-analysis.ts";
import { type ClosedStation, maxCyclesPerMs, solveClosedNetwork } from "./product-form.ts";
import { computeClosedBounds } from "./throughput-bounds.ts";

/**
 * Returns each resource's throughput, queueing plus service time, and mean queue length. Times use the input's unit.
 */
function stationMetrics(users: number, delayMs: number, stations: readonly ClosedStation[]) {
  const { cyclesPerMs, arrivalTails } = solveClosedNetwork({ users, delayMs, stations });
  return stations.map(({ visits, serviceMs, servers }, index) => {
    const time =
      serviceMs + (serviceMs / servers) * waitMomentsFromTail(arrivalTails[index] ?? new Float64Array(0)).mean;
    const rate = cyclesPerMs * visits;
    return { rate, time, number: rate * time };
  });
}

const station = (visits: number, serviceMs: number, servers = 1): ClosedStation => ({ visits, serviceMs, servers });

function expectClose(actual: readonly number[], expected: readonly number[], tolerance = 1e-3): void {
  expect(actual.length).toBe(expected.length);
  actual.forEach((value, index) => {
    expect(Math.abs(value - (expected[index] ?? Number.NaN))).toBeLessThanOrEqual(tolerance);
  });
}

describe("single-class product-form network", () => {
  const jain = [station(16, 0.125), station(10, 0.3), station(5, 0.2)];

  it("matches Jain 1991, example 34.2 (N = 20, Z = 4)", () => {
    const actual = stationMetrics(20, 4, jain);
    expectClose(
      actual.map(({ time }) => time),
      [0.373, 4.854, 0.3],
    );
    expectClose(
      actual.map(({ number }) => number),
      [1.991, 16.177, 0.5],
    );
    const { cyclesPerMs } = solveClosedNetwork({ users: 20, delayMs: 4, stations: jain });
    expect(cyclesPerMs).toBeCloseTo(0.33324651, 8);
    expect(20 / cyclesPerMs - 4).toBeCloseTo(56.01563, 4);
  });

  it("matches Bolch et al. 2006, examples 8.3 (single servers) and 8.4 (two processors and a delay)", () => {
    const devices = stationMetrics(6, 0, [station(1, 0.02), station(0.4, 0.2), station(0.2, 0.4), station(0.1, 0.6)]);
    expectClose(
      devices.map(({ rate }) => rate),
      [9.92, 3.968, 1.984, 0.992],
    );
    expectClose(
      devices.map(({ number }) => number),
      [0.244, 2.261, 2.261, 1.234],
    );
    const multiserver = stationMetrics(3, 1, [station(1, 0.5, 2), station(0.5, 0.6), station(0.5, 0.8)]);
    expectClose(
      multiserver.map(({ rate }) => rate),
      [1.218, 0.609, 0.609],
    );
    expectClose(
      multiserver.map(({ number }) => number),
      [0.624, 0.473, 0.686],
    );
  });

  it("matches exact mean value analysis for 1 to 40 users", () => {
    for (let users = 1; users <= 40; users++) {
      const { cyclesPerMs, arrivalTails } = solveClosedNetwork({ users, delayMs: 4, stations: jain });
      const exact = exactMeanValues([{ users, thinkTimeMs: 4, demandMs: [2, 3, 1] }]);
      expect(cyclesPerMs / (exact.cyclesPerMs[0] ?? Number.NaN)).toBeCloseTo(1, 12);
      jain.forEach(({ visits, serviceMs }, index) => {
        const time = visits * serviceMs * (1 + waitMomentsFromTail(arrivalTails[index] ?? new Float64Array(0)).mean);
        expect(time / (exact.residenceMs[0]?.[index] ?? Number.NaN)).toBeCloseTo(1, 11);
      });
    }
  });

  it("matches the machine-repair model and scales to a million users", () => {
    // Compute the reference from the probability of each queue length, for N users and c servers (M/M/c//N).
    const users = 30;
    const [think, service, servers] = [300, 30, 3];
    const weights = [1];
    for (let n = 1; n <= users; n++) {
      weights.push((((weights[n - 1] ?? 0) * (users - n + 1)) / think) * (service / Math.min(n, servers)));
    }
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    const busy = weights.reduce((sum, weight, n) => sum + (weight * Math.min(n, servers)) / total, 0);
    const { cyclesPerMs } = solveClosedNetwork({ users, delayMs: think, stations: [station(1, service, servers)] });
    expect(cyclesPerMs).toBeCloseTo(busy / service, 12);
    const many = solveClosedNetwork({ users: 3000, delayMs: 1000, stations: [station(1, 10, 8), station(1, 1)] });
    expect(many.cyclesPerMs).toBeCloseTo(0.8, 9);
    const huge = solveClosedNetwork({ users: 1_000_000, delayMs: 1e6, stations: [station(1, 0.5), station(2, 0.2)] });
    expect(huge.cyclesPerMs).toBeGreaterThan(0.999);
    expect(huge.cyclesPerMs).toBeLessThan(1);
  });

  it("gives an exponential mixture as the queueing delay in a cycle of two exponential servers", () => {
    // With two users and two servers, an arriving user is equally likely to find the other user at either server.
    const { arrivalTails } = solveClosedNetwork({ users: 2, delayMs: 0, stations: [station(1, 1), station(1, 1)] });
    const distribution = waitDistributionFromTail(arrivalTails[0] ?? new Float64Array(0), 1);
    expect(distribution.meanMs).toBeCloseTo(0.5, 12);
    const exponential = exponentialDistribution(1);
    for (const ms of [0.1, 1, 3])
      expect(tailProbability(distribution, ms)).toBeCloseTo(0.5 * tailProbability(exponential, ms), 9);
    const [p75, p99] = quantiles(distribution, [0.75, 0.99]);
    expect(p75).toBeCloseTo(Math.log(2), 6);
    expect(p99).toBeCloseTo(Math.log(50), 6);
  });
});

describe("multiclass network", () => {
  it("matches Zahorjan's example of two users, a processor, and a disk", () => {
    const { queue, residenceMs, cyclesPerMs } = exactMeanValues([
      { users: 1, thinkTimeMs: 0, demandMs: [1, 3] },
      { users: 1, thinkTimeMs: 0, demandMs: [2, 4] },
    ]);
    expectClose(queue.flat(), [4 / 19, 15 / 19, 5 / 19, 14 / 19], 1e-9);
    expectClose(residenceMs.flat(), [4 / 3, 5, 5 / 2, 7], 1e-9);
    expectClose(cyclesPerMs, [3 / 19, 2 / 19], 1e-9);
  });

  it("matches Schwetman 1982 (15 and 5 users with think times 1 and 15)", () => {
    const { queue, cyclesPerMs } = exactMeanValues([
      { users: 15, thinkTimeMs: 1, demandMs: [0.025] },
      { users: 5, thinkTimeMs: 15, demandMs: [0.5] },
    ]);
    expectClose(queue.flat(), [0.677, 0.293]);
    expectClose(cyclesPerMs, [14.323, 0.314]);
  });

  it("matches JMVA for 40 batch jobs and 4 heavy jobs at six stations", () => {
    const drives = [0.035 / 4, 0.035 / 4, 0.035 / 4, 0.035 / 4];
    const [light, heavy] = [1 / 0.9, 1 / 0.05].map((visits) => visits);
    const { cyclesPerMs, queue } = exactMeanValues([
      { users: 40, thinkTimeMs: 5, demandMs: [0.01, ...drives].map((demand) => demand * (light ?? 0)) },
      { users: 4, thinkTimeMs: 10, demandMs: [0.1, ...drives].map((demand) => demand * (heavy ?? 0)) },
    ]);
    expectClose(cyclesPerMs, [7.891588, 0.27727], 1e-5);
    expectClose([queue[0]?.[0] ?? 0, queue[1]?.[0] ?? 0], [0.192262, 1.008198], 1e-5);
    expectClose([queue[0]?.[1] ?? 0, queue[1]?.[1] ?? 0], [0.087449, 0.054775], 1e-5);
  });

  it("matches Bolch et al. 2006, example 8.6 (two open and two closed classes)", () => {
    const open = [
      { rate: 0.5, demand: [0.8, 0.6] },
      { rate: 0.25, demand: [2, 2.4] },
    ];
    const busy = [0, 1].map((index) => open.reduce((sum, { rate, demand }) => sum + rate * (demand[index] ?? 0), 0));
    const { residenceMs, queue, cyclesPerMs } = exactMeanValues(
      [
        { users: 1, thinkTimeMs: 0, demandMs: [0.3, 0.25] },
        { users: 1, thinkTimeMs: 0, demandMs: [0.5, 0.32] },
      ],
      busy,
    );
    expectClose(queue.flat(), [0.582, 0.418, 0.624, 0.376]);
    // Divide by the visit counts to get times per visit. The counts are 1 and 0.5 for the first class, and 1 and 0.4
    // for the second.
    expectClose([residenceMs[0]?.[0] ?? 0, (residenceMs[0]?.[1] ?? 0) / 0.5], [4.829, 6.951]);
    expectClose([residenceMs[1]?.[0] ?? 0, (residenceMs[1]?.[1] ?? 0) / 0.4], [7.727, 11.636]);
    expectClose(cyclesPerMs, [0.12, 0.081]);
    const closedQueueLengths = [0, 1].map((index) => queue.reduce((sum, row) => sum + (row[index] ?? 0), 0));
    const openResidences = open.map(({ demand }) =>
      demand.map((ownDemand, position) =>
        openResidence(ownDemand, closedQueueLengths[position] ?? 0, busy[position] ?? 0),
      ),
    );
    expectClose(openResidences[0] ?? [], [2 * 8.822, 10.766]);
    expectClose(openResidences[1] ?? [], [2.5 * 17.645, 1.5 * 28.71], 2e-3);
  });

  it("matches Schweitzer's approximation in Lazowska et al. 1984, p. 117", () => {
    const services = [0.605, 2.1, 1.35];
    const { cyclesPerMs, waitMs } = solveLinearizer(
      {
        classes: [{ users: 3, delayMs: 15 + 4.055, visits: [1, 1, 1] }],
        stations: services.map((serviceMs) => ({
          serviceMs,
          servers: 1,
          serviceScv: 1,
          openPerMs: 0,
          maxUsers: null,
        })),
      },
      0,
    );
    const [cycles = 0] = cyclesPerMs;
    expect(cycles).toBeCloseTo(0.151, 3);
    expect(3 / cycles - 15).toBeCloseTo(4.87, 2);
    expectClose(
      services.map((service, index) => cycles * (service + (waitMs[0]?.[index] ?? 0))),
      [0.0973, 0.4021, 0.2359],
    );
  });

  it("approximates the exact throughput within 0.5% with Linearizer and 6% with Schweitzer–Bard", () => {
    let worstError = 0;
    let worstSchweitzerError = 0;
    for (const [firstUsers, secondUsers] of [
      [2, 1],
      [5, 5],
      [15, 5],
      [30, 10],
    ] as const) {
      const services = [1, 2, 3];
      const visits = [
        [4, 1, 1],
        [1, 3, 1],
      ];
      const thinkTimes = [20, 5];
      const users = [firstUsers, secondUsers];
      const exact = exactMeanValues(
        users.map((count, position) => ({
          users: count,
          thinkTimeMs: thinkTimes[position] ?? 0,
          demandMs: services.map((service, index) => service * (visits[position]?.[index] ?? 0)),
        })),
      );
      const network = {
        classes: users.map((count, position) => ({
          users: count,
          delayMs: services.reduce(
            (sum, service, index) => sum + service * (visits[position]?.[index] ?? 0),
            thinkTimes[position] ?? 0,
          ),
          visits: visits[position] ?? [],
        })),
        stations: services.map((serviceMs) => ({
          serviceMs,
          servers: 1,
          serviceScv: 1,
          openPerMs: 0,
          maxUsers: null,
        })),
      };
      const maxRelativeError = (cycles: readonly number[]): number =>
        Math.max(...cycles.map((value, position) => Math.abs(value / (exact.cyclesPerMs[position] ?? 1) - 1)));
      worstError = Math.max(worstError, maxRelativeError(solveLinearizer(network).cyclesPerMs));
      worstSchweitzerError = Math.max(worstSchweitzerError, maxRelativeError(solveLinearizer(network, 0).cyclesPerMs));
    }
    expect(worstError).toBeLessThan(0.005);
    expect(worstSchweitzerError).toBeLessThan(0.06);
    expect(worstError).toBeLessThan(worstSchweitzerError);
  });
});

describe("queueing delay from the queue length at arrival", () => {
  it("is one service time per queued request at a single server, for any queue length distribution", () => {
    for (const mean of [0.2, 3, 17])
      expect(waitMomentsFromTail(tailFromQueueLength(1, 20, mean)).mean).toBeCloseTo(mean, 9);
    expect(meanWaitFromQueueLength(1, 20, 3, 1, 0.8, 0.8)).toBe(3);
    expect(meanWaitFromQueueLength(1, 20, 3, 0, 0.8, 0.8)).toBeCloseTo(3 - 0.4 * (1 - 0.8 ** 4), 12);
    expect(meanWaitFromQueueLength(1, 20, 3, 0, 1, 1)).toBe(3);
  });

  it("is 0 if every user has a server, and matches M/M/c for an infinite population", () => {
    expect(meanWaitFromQueueLength(5, 4, 3, 1, 1, 1)).toBe(0);
    // Expected number of requests in a two-server queue at utilization ρ = 0.8: 2·0.8 + C·0.8/0.2, where C = 2ρ²/(1 +
    // ρ) is the probability of queueing.
    const delayed = (2 * 0.64) / 1.8;
    expect(meanWaitFromQueueLength(2, Number.POSITIVE_INFINITY, 1.6 + delayed * 4, 1, 1, 0.8)).toBeCloseTo(
      delayed / 0.4,
      9,
    );
    expect(waitMomentsFromTail(tailFromMeanWait(3, 12, 2.5)).mean).toBeCloseTo(2.5, 3);
  });
});

describe("closed-network bounds", () => {
  it("are at least the exact throughput for 1 to 60 users", () => {
    const demands = [1, 1.6, 2.4, 0.5];
    for (const think of [0, 10]) {
      for (let users = 1; users <= 60; users++) {
        const { cyclesPerMs } = exactMeanValues([{ users, thinkTimeMs: think, demandMs: demands }]);
        const rate = (cyclesPerMs[0] ?? Number.NaN) * 1000;
        const { maxPerSecond, saturationUsers } = computeClosedBounds(users, think + 5.5, 2.4);
        expect(saturationUsers).toBeCloseTo((think + 5.5) / 2.4, 9);
        expect(maxPerSecond).toBeGreaterThanOrEqual(rate * (1 - 1e-9));
        expect(
          maxCyclesPerMs(
            users,
            think,
            demands.map((demand) => station(1, demand)),
          ),
        ).toBeGreaterThanOrEqual(rate / 1000 - 1e-12);
      }
    }
  });

  it("match Lazowska et al. 1984, p. 75 (20 users, D = 17.2, D_max = 9.2, Z = 120)", () => {
    expect(computeClosedBounds(20, 137.2, 9.2).maxPerSecond / 1000).toBeCloseTo(0.109, 3);
  });
});
