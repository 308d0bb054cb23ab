import { circuitBreakerCycle } from "#src/core/engine/rate-limiting/circuit-breaker.ts";
import {
  fixedWindowRejectionRate,
  slidingCounterRejectionRate,
  slidingLogRejectionRate,
  tokenBucketRejectionRate,
} from "#src/core/engine/rate-limiting/rate-limiter.ts";
import { searchRetryStability } from "#src/core/engine/solve/limits/retry-stability.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import { ModelBuilder } from "#tests/support/engine/build-model.ts";
import { simulateBreaker, simulatePooledQueue, simulateSlidingCounter } from "../call-simulation.ts";
import { client, present, reportOf, serves } from "../design-reports.ts";
import type { AccuracyRow } from "./row.ts";
import { type Comparison, summarizeErrors } from "./summarize-errors.ts";

const seed = 1954;

/** Returns a token bucket's exact rejection rate (Berger and Whitt), computed as an alternating sum. */
function bergerWhitt(utilization: number, burst: number): number {
  let v = 0;
  let factorial = 1;
  for (let j = 0; j < burst; j++) {
    if (j > 0) factorial *= j;
    const x = utilization * (burst - 1 - j);
    v += ((-x) ** j / factorial) * Math.exp(x);
  }
  return 1 - v / (1 + utilization * v);
}

/** Returns the fraction of Poisson arrivals in a window that exceed the limit, summed term by term. */
function meanExcess(mean: number, limit: number): number {
  let weight = Math.exp(-mean);
  let sum = 0;
  for (let k = 1; k < mean + 40 * Math.sqrt(mean) + 60; k++) {
    weight *= mean / k;
    sum += Math.max(0, k - limit) * weight;
  }
  return sum / mean;
}

/** Returns the rejection rate of a server pool with no queue (Erlang B), as a quotient of sums. */
function erlangBQuotient(servers: number, load: number): number {
  let weight = 1;
  let sum = 1;
  for (let k = 1; k <= servers; k++) {
    weight *= load / k;
    sum += weight;
  }
  return weight / sum;
}

function tokenBucketCases(): readonly Comparison[] {
  return [0.5, 0.8, 0.95, 1, 1.1, 1.5].flatMap((utilization) =>
    [1, 2, 5, 10].map((burst) => ({
      name: `load ${utilization}× the refill rate, burst ${burst}`,
      model: tokenBucketRejectionRate(utilization, burst),
      truth: bergerWhitt(utilization, burst),
    })),
  );
}

function windowCases(
  rejectionRate: (mean: number, limit: number) => number,
  truth: typeof rejectionRate,
): readonly Comparison[] {
  return [1, 10, 50].flatMap((limit) =>
    [0.7, 1, 1.5].map((fraction) => ({
      name: `limit ${limit}, load ${fraction}× the limit`,
      model: rejectionRate(fraction * limit, limit),
      truth: truth(fraction * limit, limit),
    })),
  );
}

function slidingCounterCases(): readonly Comparison[] {
  return [10, 20, 50, 100].flatMap((limit) =>
    [0.95, 1, 1.2, 2].map((fraction) => ({
      name: `limit ${limit}, load ${fraction}× the limit`,
      model: slidingCounterRejectionRate(fraction * limit, limit),
      truth: simulateSlidingCounter(fraction * limit, limit, 300_000, seed),
    })),
  );
}

function breakerCases(): readonly Comparison[] {
  const usual = { instances: 1, failureRatio: 0.5, minimumCalls: 20, windowMs: 10_000, openMs: 5000, halfOpenCalls: 1 };
  const strict = { instances: 1, failureRatio: 0.2, minimumCalls: 50, windowMs: 1000, openMs: 1000, halfOpenCalls: 5 };
  const cases = [
    ...[0.3, 0.4, 0.45, 0.5, 0.6, 0.8, 1].map((failureRatio) => ({ breaker: usual, ratePerSecond: 10, failureRatio })),
    ...[0.4, 0.5, 0.7, 1].map((failureRatio) => ({ breaker: usual, ratePerSecond: 2, failureRatio })),
    ...[0.05, 0.15, 0.2, 0.3].map((failureRatio) => ({ breaker: strict, ratePerSecond: 100, failureRatio })),
  ];
  return cases.map(({ breaker, ratePerSecond, failureRatio }) => {
    const load = { ratePerSecond, failureRatio, meanResultMs: 10 };
    return {
      name: `failure threshold ${breaker.failureRatio} over ${breaker.minimumCalls} calls, ${ratePerSecond} req/s, failure ratio ${failureRatio}`,
      model: circuitBreakerCycle(breaker, load).admittedFraction,
      truth: simulateBreaker(breaker, load, 600_000, seed),
    };
  });
}

/** Test cases in which all calls to a service go through one connection pool. */
function poolCases(): readonly Comparison[] {
  return [
    { connections: 4, servers: 4, networkMs: 0 },
    { connections: 4, servers: 4, networkMs: 4 },
    { connections: 8, servers: 4, networkMs: 4 },
    { connections: 16, servers: 4, networkMs: 10 },
    { connections: 3, servers: 10, networkMs: 2 },
  ].flatMap(({ connections, servers, networkMs }) =>
    [0.5, 0.8, 0.9].map((fraction) => {
      const capacity = Math.min(servers / 10, connections / (10 + networkMs));
      const ratePerMs = fraction * capacity;
      const { journey } = reportOf({
        nodes: [client, ["s", "service", serves(1e-6)], ["a", "service", serves(10, servers)]],
        edges: [
          ["client", "s"],
          ["s", "a", { connectionPool: connections, networkMs }],
        ],
        ratePerSecond: ratePerMs * 1000,
      });
      return {
        name: `${connections} connections, ${servers} servers, ${networkMs} ms network latency, ${Math.round(100 * fraction)}% of capacity`,
        model: journey().latencyMs.mean ?? Number.NaN,
        truth: simulatePooledQueue({ ratePerMs, connections, servers, serviceMs: 10, networkMs }, 400_000, seed),
      };
    }),
  );
}

/** Cases with a dedicated link to a callee that has no queueing delay. */
function linkCases(): readonly Comparison[] {
  return [0.3, 0.6, 0.9].map((utilization) => {
    const { edge } = reportOf({
      nodes: [client, ["s", "service", serves(1e-6)], ["a", "service", serves(1, 1000)]],
      edges: [
        ["client", "s"],
        ["s", "a", { payloadBytes: 1000, bandwidthBytesPerSecond: 1e5 }],
      ],
      ratePerSecond: utilization * 100,
    });
    return {
      name: `${Math.round(100 * utilization)}% link utilization`,
      model: present(edge("s-a").link?.waitMs.mean ?? null),
      truth: (utilization * 10) / (2 * (1 - utilization)),
    };
  });
}

/**
 * Compares one server's highest stable load under retries with theory: the maximum over x of x / Σ e^{−k(1 − x)τ}.
 * Here, x is the utilization, k indexes the attempts, and τ is the timeout divided by the service time.
 */
function retryLimitCases(): readonly Comparison[] {
  return [
    [10, 3],
    [10, 1],
    [20, 3],
    [5, 2],
  ].map(([timeout = 0, retries = 0]) => {
    const builder = new ModelBuilder();
    const server = builder.server("server", { serviceMs: 1000 });
    builder.journey(0.1, builder.routine("api", builder.call(server, { timeoutMs: timeout * 1000, retries })));
    const prepared = prepareModel(builder.build());
    if (!prepared.ok) throw new Error("Failed to prepare the model");
    const search = searchRetryStability(prepared.value);
    let step = search.next();
    while (step.done !== true) step = search.next();
    let truth = 0;
    for (let x = 0; x < 1; x += 1e-5) {
      let attempts = 0;
      for (let k = 0; k <= retries; k++) attempts += Math.exp(-k * (1 - x) * timeout);
      truth = Math.max(truth, x / attempts);
    }
    return {
      name: `timeout ${timeout}× the service time, ${retries} ${retries === 1 ? "retry" : "retries"}`,
      model: (step.value?.load ?? 0) / 10,
      truth,
    };
  });
}

/** Compares the rate limiter, connection pool, link, circuit breaker, and retry models with theory and simulation. */
export function measureCallAccuracy(): readonly AccuracyRow[] {
  return [
    {
      model: "Token bucket as M/D/1/b",
      exactness: "exact",
      against: "closed-form formula (Berger and Whitt 1992)",
      figure: "rejection rate",
      ...summarizeErrors(tokenBucketCases()),
      tolerancePercent: 1e-6,
      breaksWhere: "",
    },
    {
      model: "Fixed window",
      exactness: "exact",
      against: "sum over the Poisson distribution",
      figure: "rejection rate",
      ...summarizeErrors(windowCases(fixedWindowRejectionRate, meanExcess)),
      tolerancePercent: 1e-6,
      breaksWhere: "",
    },
    {
      model: "Sliding log as M/D/N/N",
      exactness: "exact",
      against: "Erlang B formula as a quotient of sums",
      figure: "rejection rate",
      ...summarizeErrors(windowCases(slidingLogRejectionRate, (mean, limit) => erlangBQuotient(limit, mean))),
      tolerancePercent: 1e-6,
      breaksWhere: "",
    },
    {
      model: "Hayward's approximation of a sliding counter",
      exactness: "approximation",
      against: "simulation",
      figure: "rejection rate",
      ...summarizeErrors(slidingCounterCases()),
      tolerancePercent: 8,
      breaksWhere: "limits below 10, or load so far below the limit that rejections are rare",
    },
    {
      model: "Concurrency limit modeled with a flow-equivalent server",
      exactness: "approximation",
      against: "simulation of a connection pool in front of a queue",
      figure: "mean call latency",
      ...summarizeErrors(poolCases()),
      tolerancePercent: 6,
      breaksWhere: "multiple pools that call one queue, which are modeled as open traffic",
    },
    {
      model: "Network link as M/D/1",
      exactness: "exact",
      against: "Pollaczek–Khinchine formula",
      figure: "mean queueing delay",
      ...summarizeErrors(linkCases()),
      tolerancePercent: 1e-6,
      breaksWhere: "",
    },
    {
      model: "Circuit breaker as a renewal cycle",
      exactness: "approximation",
      against: "simulation",
      figure: "fraction of calls admitted",
      ...summarizeErrors(breakerCases()),
      tolerancePercent: 13,
      breaksWhere: "correlated failures of consecutive calls, such as when a queue is growing",
    },
    {
      model: "Stable operating point with retries",
      exactness: "approximation",
      against: "max load at which the M/M/1 fixed point exists",
      figure: "load at which a retry storm starts",
      ...summarizeErrors(retryLimitCases()),
      tolerancePercent: 0.1,
      breaksWhere: "load near that limit, where a random burst can start a retry storm",
    },
  ];
}
