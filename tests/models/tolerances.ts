/** A queueing model's allowed error against theory or simulation, and the conditions under which it's unreliable. */
export interface Tolerance {
  /** Max relative error, in percent. */
  readonly percent: number;
  readonly breaksWhere: string;
}

const exact: Tolerance = { percent: 1e-7, breaksWhere: "" };
const exactPercentile: Tolerance = { percent: 1e-4, breaksWhere: "" };
/** Tolerance for an exact model that's compared with a table of limited precision. */
const toTable = (percent: number): Tolerance => ({ percent, breaksWhere: "" });
const within = (percent: number, breaksWhere: string): Tolerance => ({ percent, breaksWhere });

const heavyTails = "percentiles above p99, because two moments don't determine the tail";
const irregularArrivals = "constant interarrival times combined with low-variance service on multiple servers";
const variedService = "FIFO service times that vary much more than exponential ones";
const shortQueues = "a max queue length of one or two, below saturation";

/** Tolerances by model and metric. Used by the tests and the Model accuracy page. */
export const stationTolerances = {
  "M/M/c": { probability: exact, mean: exact, percentile: exactPercentile },
  "Erlang B": { probability: exact },
  "M/G/1": { mean: exact, percentile: within(3.5, "") },
  "M/G/c beyond 16 servers": {
    mean: within(2.8, "c² above 4 (see the next row)"),
    irregular: within(30, "c² = 9 below ρ = 0.85, where a few slow requests dominate"),
    negligible: within(0.3, "queueing delays that aren't small relative to the service time"),
    percentile: within(4, "c² above 4"),
  },
  "M/G/c, lognormal service by two moments": {
    mean: within(13, heavyTails),
    percentile: within(44, heavyTails),
  },
  "M/G/c, Pareto service by two moments": {
    mean: within(25, heavyTails),
    percentile: within(65, heavyTails),
  },
  "GI/G/1, GI/G/c": { mean: within(20, irregularArrivals), percentile: within(28, irregularArrivals) },
  "E_N/M/1": { mean: toTable(0.01) },
  "join the shortest queue": {
    exact: within(0.3, variedService),
    mean: within(0.5, variedService),
    servers: within(2, variedService),
  },
  "power of two choices": { mean: within(1, variedService), servers: within(3, variedService) },
  "M/G/c/K": { loss: within(17, shortQueues), mean: within(12.5, shortQueues) },
  "Erlang-A": { published: toTable(1), mean: exact, percentile: exactPercentile },
  "M/G/c+M": {
    abandoned: within(18, "c² = 4 with multiple servers below saturation"),
    mean: within(18, "c² = 4 with multiple servers below saturation"),
  },
  "join the shortest queue, with patience": { abandoned: within(4, variedService) },
  "power of two choices, with patience": { abandoned: within(14, "multiple servers per queue under overload") },
  "weighted round robin": { mean: within(12, "two instances with very different weights") },
  "M/M/c processor sharing": { mean: exact, percentile: exactPercentile },
  "M/G/c processor sharing": {
    mean: within(4, "none found; the error is within simulation noise"),
    percentile: within(32, "p99.9 with constant service times, and the median with c² ≥ 4 at ρ = 0.9"),
  },
  "universal scalability law": {
    mean: exact,
    published: within(13, "a single server, because the parameters are fitted to many servers"),
  },
  "hash ring": { largest: within(4.5, "one virtual node per target") },
} as const satisfies Record<string, Record<string, Tolerance>>;
