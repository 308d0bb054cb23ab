import { PooledRecords } from "#src/core/engine/simulation/results/pooled-records.ts";
import { client, type DesignText, serves } from "../design-reports.ts";
import { measureDesign } from "./measure-design.ts";

/** A server pool (M/M/c) whose simulated confidence intervals are checked against exact values. */
export interface CoverageCase {
  readonly name: string;
  readonly servers: number;
  readonly utilization: number;
  /** Requests measured per run. Must be enough for a p99, and more if consecutive latencies are strongly correlated. */
  readonly requests: number;
  readonly warmUpRequests: number;
}

export const coverageCases: readonly CoverageCase[] = [
  { name: "M/M/1 at 50%", servers: 1, utilization: 0.5, requests: 11_000, warmUpRequests: 150 },
  { name: "M/M/3 at 80%", servers: 3, utilization: 0.8, requests: 20_000, warmUpRequests: 1200 },
];

const metrics = ["mean", "p50", "p99"] as const;
export type CoverageMetric = (typeof metrics)[number];
const REPLICATIONS = 10;
const SERVICE_MS = 1;

/** Returns the probability that a request queues (Erlang C, by the Erlang B recursion). */
function waitingProbability(servers: number, offeredLoad: number): number {
  let blocking = 1;
  for (let used = 1; used <= servers; used++) blocking = (offeredLoad * blocking) / (used + offeredLoad * blocking);
  const utilization = offeredLoad / servers;
  return blocking / (1 - utilization + utilization * blocking);
}

/**
 * Returns a server pool's exact latencies: P(latency > t) = (1 − C)e^(−μt) + C(d·e^(−μt) − μ·e^(−dt))/(d − μ). C is the
 * probability of queueing, μ one server's rate, and d the spare capacity (M/M/c, Kleinrock 1975).
 */
function exactTimes({ servers, utilization }: CoverageCase): Readonly<Record<CoverageMetric, number>> {
  const wait = waitingProbability(servers, servers * utilization);
  const free = servers * (1 - utilization);
  const tail = (t: number): number => {
    if (servers === 1) return Math.exp(-free * t);
    return (1 - wait) * Math.exp(-t) + (wait * (free * Math.exp(-t) - Math.exp(-free * t))) / (free - 1);
  };
  const quantile = (probability: number): number => {
    let [low, high] = [0, 1000];
    for (let step = 0; step < 60; step++) {
      const middle = (low + high) / 2;
      if (tail(middle) > 1 - probability) low = middle;
      else high = middle;
    }
    return low * SERVICE_MS;
  };
  return { mean: (1 + wait / free) * SERVICE_MS, p50: quantile(0.5), p99: quantile(0.99) };
}

/** Counts the independently seeded runs whose 95% confidence interval contains the exact value. */
export function countCoveringRuns(
  coverageCase: CoverageCase,
  runs: number,
  firstSeed: number,
): Readonly<Record<CoverageMetric, number>> {
  const { servers, utilization, requests, warmUpRequests } = coverageCase;
  const ratePerSecond = (1000 / SERVICE_MS) * servers * utilization;
  const text: DesignText = {
    nodes: [client, ["a", "service", serves(SERVICE_MS, servers)]],
    edges: [["client", "a"]],
    ratePerSecond,
  };
  const exact = exactTimes(coverageCase);
  const covered = { mean: 0, p50: 0, p99: 0 };
  for (let run = 0; run < runs; run++) {
    const { records, journey } = measureDesign(text, {
      durationMs: (requests * 1000) / ratePerSecond,
      warmUpMs: (warmUpRequests * 1000) / ratePerSecond,
      replications: REPLICATIONS,
      seed: firstSeed + run,
    });
    const pooled = new PooledRecords(records);
    const sample = journey("j");
    const [p50, p99] = pooled.percentiles(sample, [0.5, 0.99]);
    const found = { mean: pooled.mean(sample), p50, p99 };
    for (const metric of metrics) {
      const { value, halfWidth95 } = found[metric] ?? { value: null, halfWidth95: null };
      if (value === null || halfWidth95 === null)
        throw new Error(`${coverageCase.name}: ${metric} has no confidence interval`);
      if (Math.abs(value - exact[metric]) <= halfWidth95) covered[metric] += 1;
    }
  }
  return covered;
}
