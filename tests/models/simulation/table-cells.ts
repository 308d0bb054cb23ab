import { client, type DesignText, type EdgeText, type NodeText, serves } from "../design-reports.ts";
import forkJoinTable from "../tables/fork-join-percentiles.json" with { type: "json" };
import mgcTable from "../tables/mgc.json" with { type: "json" };
import mmcTable from "../tables/mmc.json" with { type: "json" };
import roundRobinTable from "../tables/round-robin.json" with { type: "json" };
import balancedTable from "../tables/shortest-queue-and-two-choices.json" with { type: "json" };
import bucketTable from "../tables/token-bucket.json" with { type: "json" };
import cacheTable from "../tables/zipf-caches.json" with { type: "json" };

/**
 * The metric under test: the queueing delay, rejection rate, or hit ratio of node "a", or the latency of journey "j".
 */
export type CellMetric = "meanWait" | "mean" | "p50" | "p95" | "p99" | "p999" | "refusedShare" | "hitRatio";

/** A metric's expected value. `halfWidth95` is its 95% margin of error if it was simulated, and 0 if it's exact. */
export interface CellReference {
  readonly metric: CellMetric;
  readonly reference: number;
  readonly halfWidth95: number;
}

/**
 * A test case from a table of known results: a design to simulate and its expected values. The mean service time is 1
 * ms.
 */
export interface TableCell {
  readonly table: string;
  readonly name: string;
  readonly text: DesignText;
  readonly ratePerSecond: number;
  /** Number of requests to measure, across all runs. */
  readonly requests: number;
  /** Number of warm-up requests to discard in each run. */
  readonly warmUpRequests: number;
  readonly references: readonly CellReference[];
}

/** Target relative error (95% confidence) for the mean requests in flight. Determines the run length. */
const TARGET_HALF_WIDTH = 0.1;
const MIN_REQUESTS = 100_000;
const MAX_REQUESTS = 600_000;
const RELAXATIONS = 5;

/**
 * Returns how many requests to simulate to estimate the mean requests in flight within relative error ε. One
 * exponential server at utilization ρ needs 2(1 + ρ)z²/(ρ(1 − ρ)²ε²) service times, with z = 1.96 (W. Whitt, Management
 * Science 35, 1989, equation 23). Other distributions multiply this by (1 + `serviceScv`)/2. Multiple servers need no
 * more requests than one.
 */
function requestsFor(rho: number, serviceScv = 1): number {
  const widths = 1.96 / TARGET_HALF_WIDTH;
  const needed = (((2 * (1 + rho) * widths * widths) / ((1 - rho) * (1 - rho))) * (1 + serviceScv)) / 2;
  return Math.min(MAX_REQUESTS, Math.max(MIN_REQUESTS, Math.ceil(needed)));
}

/**
 * Returns the warm-up length in requests: five times a queue's settling time, 1/(μ(1 − √ρ)²) for service rate μ and
 * utilization ρ. The remaining startup bias is below 1%, which is negligible.
 */
function warmUpFor(rho: number, serviceScv = 1): number {
  const root = 1 - Math.sqrt(rho);
  return Math.ceil((((RELAXATIONS * rho) / (root * root)) * (1 + serviceScv)) / 2);
}

const rhos = [0.5, 0.7, 0.8, 0.9, 0.95];
/** A mean wait below 1% of the service time takes too long to measure and has no practical effect. */
const MIN_WAIT = 0.01;

function singleService(settings: object, ratePerSecond: number): DesignText {
  return { nodes: [client, ["a", "service", settings]], edges: [["client", "a"]], ratePerSecond };
}

/** Test cases for a server pool with exponential, constant, Erlang, or hyperexponential service times. */
export function stationCells(): readonly TableCell[] {
  const exponential = mmcTable.rows.map(({ c, rho, Wq }) => ({ c, rho, Wq, law: "M", scv: 1 }));
  const general = mgcTable.rows
    .filter(({ G }) => G !== "M")
    .map(({ c, rho, Wq, G, cs2 }) => ({ c, rho, Wq, law: G, scv: cs2 }));
  return [...exponential, ...general]
    .filter(({ rho, Wq }) => rhos.includes(rho) && Wq >= MIN_WAIT)
    .map(({ c, rho, Wq, law: distribution, scv }) => {
      const ratePerSecond = 1000 * c * rho;
      return {
        table:
          distribution === "M"
            ? "M/M/c"
            : distribution === "D"
              ? "M/D/c"
              : distribution.startsWith("E")
                ? "M/E_k/c"
                : "M/H2/c",
        name: `M/${distribution}/${c} at ${rho}`,
        text: singleService(serves(1, c, { variability: Math.sqrt(scv) }), ratePerSecond),
        ratePerSecond,
        requests: requestsFor(rho, scv),
        warmUpRequests: warmUpFor(rho, scv),
        references: [{ metric: "meanWait", reference: Wq, halfWidth95: 0 }],
      };
    });
}

/** Load-balanced instances, each with one server and exponential service times. */
function balanced(instances: number, rho: number, dispatch: string): Omit<TableCell, "table" | "name" | "references"> {
  const ratePerSecond = 1000 * instances * rho;
  return {
    text: singleService(serves(1, 1, { instances, dispatch }), ratePerSecond),
    ratePerSecond,
    requests: requestsFor(rho),
    warmUpRequests: warmUpFor(rho) * (dispatch === "round-robin" ? instances : 1),
  };
}

/** Test cases for routing to the shortest queue, or to the shorter of two random ones. */
function balancedCells(): readonly TableCell[] {
  return balancedTable.rows
    .filter(({ rho }) => rhos.includes(rho))
    .map(({ N, rho, d, T, ci95 }) => ({
      ...balanced(N, rho, d === 2 ? "power-of-two" : "least-connections"),
      table: d === 2 ? "Power of two choices" : "Join the shortest queue",
      name: `${d === 2 ? "two choices" : "shortest queue"} of ${N} at ${rho}`,
      references: [{ metric: "mean", reference: T, halfWidth95: ci95 }],
    }));
}

/** Each queue warms up separately, so many queues need a long warm-up. This limit excludes three test cases. */
const MAX_WARM_UP_REQUESTS = 200_000;

/** Test cases for round robin over single servers with exponential service times (E_N/M/1). */
function roundRobinCells(): readonly TableCell[] {
  const cells = roundRobinTable.rows.flatMap(({ N, T }) =>
    roundRobinTable.rhos.map((rho, index) => ({
      ...balanced(N, rho, "round-robin"),
      table: "Round robin",
      name: `round robin over ${N} at ${rho}`,
      // The table has four decimal places.
      references: [{ metric: "mean" as const, reference: T[index] ?? Number.NaN, halfWidth95: 5e-5 }],
    })),
  );
  return cells.filter(({ warmUpRequests }) => warmUpRequests <= MAX_WARM_UP_REQUESTS);
}

const instant = serves(1e-6, 64);
/** Requests needed to estimate a p95 and a p99, across 20 runs. */
const REQUESTS_FOR_P95 = 45_000;
const REQUESTS_FOR_P99 = 210_000;
/** Wider fan-outs are checked only up to p95, because each branch adds a call to simulate per request. */
const MAX_BRANCHES_FOR_P99 = 10;

/**
 * Test cases for parallel calls to single servers at utilization ρ. With two calls, the exact mean latency is (12 −
 * ρ)/8(1 − ρ) (Flatto and Hahn 1984).
 */
function forkJoinCells(): readonly TableCell[] {
  return forkJoinTable.rows.map((row) => {
    const { branches, utilization: rho } = row;
    const ids = Array.from({ length: branches }, (_, index) => `shard-${index}`);
    const ratePerSecond = 1000 * rho;
    const mean =
      branches === 2
        ? { reference: (12 - rho) / 8 / (1 - rho), halfWidth95: 0 }
        : { reference: row.mean, halfWidth95: row.meanHalfWidth95 };
    // The table has confidence intervals only for means. At the same sample size, they're about 2× as wide for p95 and
    // 3× for p99.
    const relative = row.meanHalfWidth95 / row.mean;
    return {
      table: "Fork-join",
      name: `fork-join of ${branches} at ${rho}`,
      text: {
        nodes: [
          client,
          ["router", "shard-router", { ...instant, scatterRatio: 1 }],
          ...ids.map((id): NodeText => [id, "shard", serves(1)]),
        ],
        edges: [["client", "router"], ...ids.map((id): EdgeText => ["router", id])],
        ratePerSecond,
      },
      ratePerSecond,
      requests: branches > MAX_BRANCHES_FOR_P99 ? REQUESTS_FOR_P95 : REQUESTS_FOR_P99,
      warmUpRequests: warmUpFor(rho),
      references: [
        { metric: "mean", ...mean },
        { metric: "p50", reference: row.p50, halfWidth95: row.p50 * relative },
        { metric: "p95", reference: row.p95, halfWidth95: row.p95 * relative * 2 },
        ...(branches > MAX_BRANCHES_FOR_P99
          ? []
          : [{ metric: "p99" as const, reference: row.p99, halfWidth95: row.p99 * relative * 3 }]),
      ],
    };
  });
}

/** Test cases for an LRU cache with independent, Zipf-distributed requests. */
function cacheCells(): readonly TableCell[] {
  const ratePerSecond = 1000;
  return cacheTable.rows.map(({ keys, skew, capacity, exact, che }) => ({
    table: "LRU",
    name: `LRU, ${keys} keys with skew ${skew}, capacity ${capacity}`,
    text: {
      nodes: [
        client,
        ["a", "cache", { ...instant, keys, skew, memoryBytes: capacity, objectBytes: 1, eviction: "lru" }],
        ["b", "relational-database", instant],
      ],
      edges: [
        ["client", "a"],
        ["a", "b"],
      ],
      ratePerSecond,
    },
    ratePerSecond,
    requests: 400_000,
    // The cache starts with the most popular keys, so warm up until enough other keys have been requested to replace
    // them.
    warmUpRequests: 12 * capacity,
    // Without an exact hit ratio, use an estimate (Che's approximation) that's accurate to 0.1% for 100 or more
    // objects.
    references: [{ metric: "hitRatio", reference: exact ?? che, halfWidth95: exact === null ? 0.001 * che : 5e-7 }],
  }));
}

function bucketCells(): readonly TableCell[] {
  return bucketTable.rows.map(({ utilization, burst, refused }) => ({
    table: "Token bucket",
    name: `token bucket of ${burst} at ${utilization}`,
    text: {
      nodes: [client, ["a", "api-gateway", { ...instant, rateLimitPerSecond: 1000, burst }]],
      edges: [["client", "a"]],
      ratePerSecond: 1000 * utilization,
    },
    ratePerSecond: 1000 * utilization,
    requests: 600_000,
    warmUpRequests: 2000,
    references: [{ metric: "refusedShare", reference: refused, halfWidth95: 5e-7 }],
  }));
}

/**
 * Returns a percentile of the sum T of three exponential delays with mean 1, by bisection on P(T > t) = e⁻ᵗ(1 + t +
 * t²/2).
 */
function gamma3Quantile(probability: number): number {
  let [low, high] = [0, 100];
  for (let step = 0; step < 60; step++) {
    const t = (low + high) / 2;
    if (Math.exp(-t) * (1 + t + (t * t) / 2) > 1 - probability) low = t;
    else high = t;
  }
  return low;
}

function tandemDesign(servers: readonly number[], serviceMs: readonly number[], ratePerSecond: number): DesignText {
  const ids = servers.map((_, index) => `s${index}`);
  return {
    nodes: [
      client,
      ...ids.map((id, index): NodeText => [id, "service", serves(serviceMs[index] ?? 1, servers[index] ?? 1)]),
    ],
    edges: ["client", ...ids].slice(0, -1).map((id, index): EdgeText => [id, ids[index] ?? ""]),
    ratePerSecond,
  };
}

const percentiles = [
  ["p50", 0.5],
  ["p95", 0.95],
  ["p99", 0.99],
] as const;

/**
 * Test cases for queues in series. Single-server values are exact (Reich 1957). Those for 4, 8, and 2 servers come from
 * simulating 2·10⁷ requests.
 */
function tandemCells(): readonly TableCell[] {
  const single = [0.5, 0.7, 0.8].map(
    (rho): TableCell => ({
      table: "Tandem",
      name: `three M/M/1 in tandem at ${rho}`,
      text: tandemDesign([1, 1, 1], [1, 1, 1], 1000 * rho),
      ratePerSecond: 1000 * rho,
      requests: Math.max(250_000, 2 * requestsFor(rho)),
      warmUpRequests: 2 * warmUpFor(rho),
      references: percentiles.map(([metric, probability]) => ({
        metric,
        reference: gamma3Quantile(probability) / (1 - rho),
        halfWidth95: 0,
      })),
    }),
  );
  const simulated: TableCell = {
    table: "Tandem",
    name: "4, 8, and 2 servers in tandem at 0.8",
    text: tandemDesign([4, 8, 2], [4, 8, 2], 800),
    ratePerSecond: 800,
    requests: 800_000,
    warmUpRequests: 3 * warmUpFor(0.8),
    references: [
      { metric: "p50", reference: 20.74, halfWidth95: 0.02 },
      { metric: "p95", reference: 45.48, halfWidth95: 0.07 },
      { metric: "p99", reference: 59.79, halfWidth95: 0.2 },
    ],
  };
  return [...single, simulated];
}

export function otherCells(): readonly TableCell[] {
  return [
    ...balancedCells(),
    ...roundRobinCells(),
    ...forkJoinCells(),
    ...cacheCells(),
    ...bucketCells(),
    ...tandemCells(),
  ];
}
