import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { randomStream } from "#tests/support/engine/random-stream.ts";
import { samplerOf } from "#tests/support/engine/simulation-mechanisms.ts";
import { bySize } from "#tests/support/sample-size.ts";
import type { Scalability, TimeDistribution } from "../../model/analysis-model.ts";
import { relativeCapacity } from "../../queueing/universal-scalability.ts";
import { meanInterval } from "../confidence-interval.ts";
import { SharedServers } from "./shared-servers.ts";

const BATCHES = 20;

function processorSharing(servers: number, scalability: Scalability | null): SharedServers {
  return new SharedServers(servers, scalability?.contention ?? 0, scalability?.coherency ?? 0);
}

function slowedServers({ contention, coherency }: Scalability): SharedServers {
  return new SharedServers(Number.POSITIVE_INFINITY, contention, coherency);
}

/** Returns each job's speed when servers contend with each other (Universal Scalability Law). */
function ratePerJob(servers: number, scalability: Scalability, jobs: number): number {
  return relativeCapacity(scalability, Math.min(jobs, servers)) / jobs;
}

/**
 * Returns the mean latency of each batch of random (Poisson) arrivals. Jobs beyond `maxConcurrency` wait in a queue.
 */
function sojourns(
  servers: SharedServers,
  maxConcurrency: number,
  ratePerMs: number,
  demand: TimeDistribution,
  jobsPerBatch: number,
): number[] {
  const stream = randomStream({ seed: 21, replication: 0, owner: "station", purpose: "both" });
  const sampler = samplerOf(demand);
  const arrived: number[] = [];
  const queue: number[] = [];
  const free: number[] = [];
  let slots = 0;
  const sums = new Array<number>(BATCHES).fill(0);
  let ended = 0;
  let arrivalMs = 0;
  const start = (now: number, job: number): void => servers.add(now, job, sampler.draw(stream));
  while (ended < BATCHES * jobsPerBatch) {
    const endMs = servers.nextEndMs();
    if (endMs <= arrivalMs) {
      const job = servers.takeCompleted(endMs);
      if (job < 0) throw new Error(`No job completed at ${endMs} ms`);
      const batch = Math.floor(ended++ / jobsPerBatch);
      sums[batch] = (sums[batch] ?? 0) + endMs - (arrived[job] ?? 0);
      free.push(job);
      const next = queue.shift();
      if (next !== undefined) start(endMs, next);
      continue;
    }
    const job = free.pop() ?? slots++;
    arrived[job] = arrivalMs;
    if (servers.jobCount < maxConcurrency) start(arrivalMs, job);
    else queue.push(job);
    arrivalMs += stream.exponential() / ratePerMs;
  }
  return sums.map((sum) => sum / jobsPerBatch);
}

function expectMean(batches: readonly number[], expected: number): void {
  const estimate = meanInterval(batches, 0.999);
  if (estimate.kind !== "interval") throw new Error(estimate.reason);
  expect(Math.abs(estimate.value - expected)).toBeLessThan(estimate.halfWidth);
  expect(estimate.halfWidth).toBeLessThan(0.15 * expected);
}

/**
 * Returns a queue's exact mean latency, given its arrival rate and its completion rate for each number of requests
 * present (birth–death chain and Little's law).
 */
function birthDeathSojourn(ratePerMs: number, deathRate: (present: number) => number): number {
  let weight = 1;
  let total = 1;
  let weightedCount = 0;
  for (let present = 1; present < 2000; present++) {
    weight *= ratePerMs / deathRate(present);
    total += weight;
    weightedCount += present * weight;
  }
  return weightedCount / total / ratePerMs;
}

describe("processor sharing", () => {
  it.each([0, 0.5, 1, 2])(
    "has a mean sojourn time of demand / (1 − ρ) regardless of variability (%f)",
    (variability) => {
      const batches = sojourns(
        processorSharing(1, null),
        Number.POSITIVE_INFINITY,
        0.07,
        { meanMs: 10, variability },
        8000,
      );
      expectMean(batches, 10 / 0.3);
    },
  );

  it("matches the M/M/c mean for several servers, regardless of variability", () => {
    const expected = birthDeathSojourn(0.24, (present) => Math.min(present, 3) / 10);
    for (const variability of [1, 1.8]) {
      expectMean(
        sojourns(processorSharing(3, null), Number.POSITIVE_INFINITY, 0.24, { meanMs: 10, variability }, 8000),
        expected,
      );
    }
  });

  it("matches the birth–death mean under the Universal Scalability Law", () => {
    const scalability = { contention: 0.1, coherency: 0.01 };
    const batches = sojourns(
      processorSharing(4, scalability),
      Number.POSITIVE_INFINITY,
      0.2,
      { meanMs: 10, variability: 1 },
      8000,
    );
    expectMean(
      batches,
      birthDeathSojourn(0.2, (present) => relativeCapacity(scalability, Math.min(present, 4)) / 10),
    );
  });
});

describe("servers with contention", () => {
  it("match the birth–death mean if excess jobs are queued", () => {
    const scalability = { contention: 0.05, coherency: 0.02 };
    const batches = sojourns(slowedServers(scalability), 5, 0.25, { meanMs: 10, variability: 1 }, 8000);
    expectMean(
      batches,
      birthDeathSojourn(0.25, (present) => relativeCapacity(scalability, Math.min(present, 5)) / 10),
    );
  });

  it("run a single job at full speed", () => {
    const servers = slowedServers({ contention: 0.3, coherency: 0.1 });
    servers.add(5, 0, 7);
    expect(servers.nextEndMs()).toBe(12);
    expect(servers.takeCompleted(11.9)).toBe(-1);
    expect(servers.takeCompleted(12)).toBe(0);
    expect(servers.nextEndMs()).toBe(Number.POSITIVE_INFINITY);
    expect(servers.takeCompleted(99)).toBe(-1);
  });
});

describe("SharedServers", () => {
  it("completes jobs of equal demand together, in arrival order", () => {
    const servers = processorSharing(1, null);
    for (const job of [4, 2, 9]) servers.add(0, job, 10);
    expect(servers.nextEndMs()).toBe(30);
    expect([1, 2, 3, 4].map(() => servers.takeCompleted(30))).toEqual([4, 2, 9, -1]);
    servers.add(30, 2, 0);
    expect(servers.takeCompleted(30)).toBe(2);
  });

  it("pauses jobs while it has no servers and resumes them afterward", () => {
    const servers = processorSharing(2, null);
    servers.add(0, 0, 10);
    servers.changeServers(4, 0);
    expect(servers.nextEndMs()).toBe(Number.POSITIVE_INFINITY);
    servers.changeServers(100, 2);
    expect(servers.nextEndMs()).toBe(106);
    expect(() => servers.add(101, 0, 5)).toThrow(/already in service/);
  });

  it("matches a naive list implementation under random adds, removals, and resizes", async () => {
    const steps = fc.array(
      fc.record({
        gapMs: fc.double({ min: 0, max: 6, noNaN: true }),
        what: fc.constantFrom("add", "add", "add", "remove", "resize"),
        demandMs: fc.double({ min: 0, max: 20, noNaN: true }),
        pick: fc.nat(),
      }),
      { maxLength: 120 },
    );
    await fc.assert(
      fc.property(steps, fc.constantFrom<number>(1, 2, 3.5), (operations, count) => {
        const scalability = { contention: 0.1, coherency: 0.01 };
        let serverCount = count;
        const servers = processorSharing(count, scalability);
        const remainingWork = new Map<number, number>();
        let now = 0;
        let nextJob = 0;
        const run = (untilMs: number): void => {
          for (;;) {
            const endMs = servers.nextEndMs();
            const at = Math.min(endMs, untilMs);
            for (const [job, work] of remainingWork)
              remainingWork.set(job, work - (at - now) * ratePerJob(serverCount, scalability, remainingWork.size));
            now = at;
            if (endMs > untilMs) return;
            const ended = servers.takeCompleted(endMs);
            expect(remainingWork.get(ended)).toBeCloseTo(0, 9);
            expect(Math.min(...remainingWork.values())).toBeGreaterThan(-1e-9);
            remainingWork.delete(ended);
          }
        };
        for (const { gapMs, what, demandMs, pick } of operations) {
          run(now + gapMs);
          if (what === "add") {
            remainingWork.set(nextJob, demandMs);
            servers.add(now, nextJob++, demandMs);
          } else if (what === "remove") {
            const job = pick % (nextJob + 1);
            expect(servers.remove(now, job)).toBe(remainingWork.delete(job));
          } else {
            serverCount = 1 + (pick % 4);
            servers.changeServers(now, serverCount);
          }
          expect(servers.jobCount).toBe(remainingWork.size);
        }
        run(1e6);
        expect(servers.jobCount).toBe(0);
      }),
      { seed: 3, numRuns: bySize({ small: 50, full: 200 }) },
    );
  });
});
