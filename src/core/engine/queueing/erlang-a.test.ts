import { describe, expect, test } from "vitest";
import { quantiles } from "../latency/quantile.ts";
import { tailProbability } from "../latency/tail-sampler.ts";
import { solveErlangA } from "./erlang-a.ts";
import { erlangAWaitDistributions } from "./erlang-a-wait-distributions.ts";
import { erlangB, erlangC, meanWaitMMc } from "./erlang-formulas.ts";
import { solveMMcK } from "./mmck.ts";

/**
 * Returns the long-run probability of each request count n up to `maxState`, if requests leave at rate `deathAt(n)`.
 */
function birthDeath(arrival: number, deathAt: (n: number) => number, maxState: number): readonly number[] {
  const logs = [0];
  for (let n = 1; n <= maxState; n += 1) logs.push((logs[n - 1] ?? 0) + Math.log(arrival / deathAt(n)));
  const largest = Math.max(...logs);
  const weights = logs.map((log) => Math.exp(log - largest));
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  return weights.map((weight) => weight / total);
}

test("solveErlangA matches Garnett, Mandelbaum, and Reiman 2002: 48 calls/min, 50 agents, 2 min patience", () => {
  const queue = solveErlangA({ servers: 50, offeredLoad: 48, queueLimit: null, patience: 2 });
  expect(queue.abandonedFraction).toBeCloseTo(0.0309, 4);
  const meanWaitSeconds = 60 * queue.accepted.waitProbability * queue.accepted.conditionalMean;
  expect(meanWaitSeconds).toBeCloseTo(3.709, 3);
  expect(queue.busy / 50).toBeCloseTo(0.9303, 4);
  expect((meanWaitSeconds * 48) / 60).toBeCloseTo(2.968, 3);
});

const cases = [
  { servers: 1, offeredLoad: 0.5, queueLimit: null, patience: 1 },
  { servers: 1, offeredLoad: 3, queueLimit: null, patience: 0.2 },
  { servers: 3, offeredLoad: 2.4, queueLimit: null, patience: 10 },
  { servers: 3, offeredLoad: 2.4, queueLimit: 5, patience: 2 },
  { servers: 5, offeredLoad: 9, queueLimit: null, patience: 4 },
  { servers: 5, offeredLoad: 9, queueLimit: 12, patience: 4 },
  { servers: 50, offeredLoad: 48, queueLimit: null, patience: 2 },
  { servers: 200, offeredLoad: 300, queueLimit: null, patience: 3 },
  { servers: 20, offeredLoad: 19, queueLimit: 40, patience: 0.5 },
] as const;

describe.each(cases)(
  "Erlang A with $servers servers, $offeredLoad erlangs, max queue length $queueLimit, patience $patience",
  (config) => {
    const { servers, offeredLoad, queueLimit, patience } = config;
    const queue = solveErlangA(config);
    const systemCapacity = servers + (queueLimit ?? 2000);
    const states = birthDeath(
      offeredLoad,
      (n) => Math.min(n, servers) + Math.max(0, n - servers) / patience,
      systemCapacity,
    );
    const waiting = states.reduce((sum, p, n) => sum + p * Math.max(0, n - servers), 0);
    const blockingProbability = queueLimit === null ? 0 : (states.at(-1) ?? 0);

    test("matches the birth–death chain", () => {
      expect(queue.rejectedFraction).toBeCloseTo(blockingProbability, 12);
      expect(queue.abandonedFraction / (waiting / patience / offeredLoad)).toBeCloseTo(1, 9);
      const queuedProbability = states.reduce((sum, p, n) => sum + (n >= servers && n < systemCapacity ? p : 0), 0);
      expect(queue.accepted.waitProbability / (queuedProbability / (1 - blockingProbability))).toBeCloseTo(1, 9);
      // Little's law: the mean wait is the queue length divided by the accepted rate.
      const meanWait = queue.accepted.waitProbability * queue.accepted.conditionalMean;
      expect(meanWait / (waiting / (offeredLoad * (1 - blockingProbability)))).toBeCloseTo(1, 9);
      const busy = states.reduce((sum, p, n) => sum + p * Math.min(n, servers), 0);
      expect(queue.busy / busy).toBeCloseTo(1, 9);
      // Every request that isn't rejected or abandoned is served.
      expect(offeredLoad * (1 - queue.rejectedFraction - queue.abandonedFraction)).toBeCloseTo(busy, 9);
    });

    /**
     * Computes P(wait > t) by following one request through the queue (uniformization). With i requests ahead, it
     * advances at rate servers + i/patience and abandons at rate 1/patience.
     */
    const exactWaitTails = (t: number): { readonly accepted: number; readonly served: number } => {
      const maxState = queueLimit ?? 500;
      const rateAt = (ahead: number): number => servers + ahead / patience;
      const uniform = rateAt(maxState) + 1 / patience;
      // Probability that a request is eventually served if `ahead` requests are queued before it.
      const serviceProbability = (ahead: number): number => servers / (servers + (ahead + 1) / patience);
      let current = Array.from({ length: maxState }, (_, ahead) => states[servers + ahead] ?? 0);
      const accepted = states.slice(0, systemCapacity).reduce((sum, p) => sum + p, 0);
      const totalServed =
        states.slice(0, servers).reduce((sum, p) => sum + p, 0) +
        current.reduce((sum, p, ahead) => sum + p * serviceProbability(ahead), 0);
      let poisson = Math.exp(-uniform * t);
      let [acceptedTail, servedTail] = [0, 0];
      for (let k = 0; k < uniform * t + 12 * Math.sqrt(uniform * t) + 60; k += 1) {
        acceptedTail += poisson * current.reduce((sum, p) => sum + p, 0);
        servedTail += poisson * current.reduce((sum, p, ahead) => sum + p * serviceProbability(ahead), 0);
        current = current.map((p, ahead) => {
          const leaving = (rateAt(ahead) + 1 / patience) / uniform;
          return p * (1 - leaving) + (current[ahead + 1] ?? 0) * (rateAt(ahead + 1) / uniform);
        });
        poisson *= (uniform * t) / (k + 1);
      }
      return { accepted: acceptedTail / accepted, served: servedTail / totalServed };
    };

    test("matches the wait distributions of the tagged-request chain", () => {
      const distributions = erlangAWaitDistributions(queue, 1);
      for (const multiple of [0.2, 1, 2.5]) {
        const t = multiple * queue.accepted.conditionalMean;
        if ((servers + 500 / patience) * t > 600) continue;
        const expected = exactWaitTails(t);
        expect(tailProbability(distributions.accepted, t) / expected.accepted).toBeCloseTo(1, 7);
        expect(tailProbability(distributions.served, t) / expected.served).toBeCloseTo(1, 7);
      }
      expect(
        distributions.accepted.meanMs / (queue.accepted.waitProbability * queue.accepted.conditionalMean),
      ).toBeCloseTo(1, 6);
      expect(distributions.served.meanMs / (queue.served.waitProbability * queue.served.conditionalMean)).toBeCloseTo(
        1,
        6,
      );
      const { conditionalMean, conditionalScv } = queue.abandoned;
      expect((distributions.abandoned?.meanMs ?? 0) / conditionalMean).toBeCloseTo(1, 6);
      expect((distributions.abandoned?.varianceMs2 ?? 0) / (conditionalScv * conditionalMean ** 2)).toBeCloseTo(1, 5);
      const [p50 = Number.NaN, p99 = Number.NaN] = quantiles(distributions.served, [0.5, 0.99]);
      expect(p50).toBeLessThanOrEqual(p99);
    });
  },
);

describe("limiting cases of Erlang A", () => {
  test("are M/M/c for infinite patience, and M/M/c/K with a bounded queue", () => {
    const patient = solveErlangA({ servers: 5, offeredLoad: 4.5, queueLimit: null, patience: 1e9 });
    expect(patient.accepted.waitProbability / erlangC(5, 4.5)).toBeCloseTo(1, 6);
    expect((patient.accepted.waitProbability * patient.accepted.conditionalMean) / meanWaitMMc(5, 4.5)).toBeCloseTo(
      1,
      6,
    );
    const limited = solveErlangA({ servers: 3, offeredLoad: 4, queueLimit: 7, patience: 1e9 });
    const expected = solveMMcK(3, 4, 7);
    expect(limited.rejectedFraction / expected.rejectedFraction).toBeCloseTo(1, 6);
    expect(limited.accepted.conditionalScv / expected.conditionalScv).toBeCloseTo(1, 6);
  });

  test("are Erlang B for zero patience or no queue", () => {
    const impatient = solveErlangA({ servers: 10, offeredLoad: 12, queueLimit: null, patience: 1e-9 });
    expect(impatient.abandonedFraction / erlangB(10, 12)).toBeCloseTo(1, 6);
    expect(solveErlangA({ servers: 10, offeredLoad: 12, queueLimit: 0, patience: 1 }).rejectedFraction).toBeCloseTo(
      erlangB(10, 12),
      12,
    );
  });

  test("are the fluid model under heavy overload: a fraction 1 − c/a abandons", () => {
    for (const [servers, offeredLoad, patience] of [
      [10_000, 30_000, 10],
      [10_000, 10_500, 1000],
      [1, 1e6, 100],
    ] as const) {
      const queue = solveErlangA({ servers, offeredLoad, queueLimit: null, patience });
      expect(queue.abandonedFraction).toBeCloseTo(1 - servers / offeredLoad, 5);
      expect(queue.busy / servers).toBeCloseTo(1, 9);
      expect(queue.accepted.conditionalMean / (queue.abandonedFraction * patience)).toBeCloseTo(1, 9);
      const distributions = erlangAWaitDistributions(queue, 1);
      expect(distributions.served.meanMs / queue.served.conditionalMean).toBeCloseTo(1, 6);
    }
  });
});
