import { client, type DesignText, type EdgeText, type NodeText, serves } from "../design-reports.ts";
import forkJoinTable from "../tables/fork-join-percentiles.json" with { type: "json" };
import mgcTable from "../tables/mgc.json" with { type: "json" };
import mmcTable from "../tables/mmc.json" with { type: "json" };
import roundRobinTable from "../tables/round-robin.json" with { type: "json" };
import balancedTable from "../tables/shortest-queue-and-two-choices.json" with { type: "json" };
import bucketTable from "../tables/token-bucket.json" with { type: "json" };
import cacheTable from "../tables/zipf-caches.json" with { type: "json" };

/** What is looked at: the wait at node "a", the time of journey "j", the share that node "a" refuses, or its hit ratio. */
export type CellFigure = "meanWait" | "mean" | "p50" | "p95" | "p99" | "p999" | "refusedShare" | "hitRatio";

/** A figure with its truth; where the truth was itself simulated, the half width of its 95 % interval, else 0. */
export interface CellTruth {
  readonly figure: CellFigure;
  readonly truth: number;
  readonly halfWidth95: number;
}

/** One design of a reference table. The mean service takes 1 ms. */
export interface TableCell {
  readonly table: string;
  readonly name: string;
  readonly text: DesignText;
  readonly ratePerSecond: number;
  /** Requests that are measured, over all replications. */
  readonly requests: number;
  /** Requests of each replication before. */
  readonly warmUpRequests: number;
  readonly truths: readonly CellTruth[];
}

/** Largest relative half width, with 95 %, that the length of a run is to give the number in the system. */
const WANTED_HALF_WIDTH = 0.1;
const FEWEST_REQUESTS = 100_000;
const MOST_REQUESTS = 600_000;
const RELAXATIONS = 5;

/**
 * Requests for a queue: 2(1 + ρ)z²/(ρ(1 − ρ)²ε²) services of M/M/1 give the number in the system a half width of ε (W. Whitt,
 * Management Science 35, 1989, equation 23), times (1 + c²)/2 for general service; several servers need as many requests at most.
 */
function requestsFor(rho: number, serviceScv = 1): number {
  const widths = 1.96 / WANTED_HALF_WIDTH;
  const needed = (((2 * (1 + rho) * widths * widths) / ((1 - rho) * (1 - rho))) * (1 + serviceScv)) / 2;
  return Math.min(MOST_REQUESTS, Math.max(FEWEST_REQUESTS, Math.ceil(needed)));
}

/** Five relaxation times 1/(μ(1 − √ρ)²) of M/M/1, after which less than a hundredth of the start is left, to be lost in the mean. */
function warmUpFor(rho: number, serviceScv = 1): number {
  const root = 1 - Math.sqrt(rho);
  return Math.ceil((((RELAXATIONS * rho) / (root * root)) * (1 + serviceScv)) / 2);
}

const rhos = [0.5, 0.7, 0.8, 0.9, 0.95];
/** A mean wait below a hundredth of a service takes runs without end to measure, and decides nothing. */
const LEAST_WAIT = 0.01;

function one(settings: object, ratePerSecond: number): DesignText {
  return { nodes: [client, ["a", "service", settings]], edges: [["client", "a"]], ratePerSecond };
}

/** M/M/c, M/D/c, M/E_k/c and M/H₂/c. */
export function stationCells(): readonly TableCell[] {
  const exponential = mmcTable.rows.map(({ c, rho, Wq }) => ({ c, rho, Wq, law: "M", scv: 1 }));
  const general = mgcTable.rows
    .filter(({ G }) => G !== "M")
    .map(({ c, rho, Wq, G, cs2 }) => ({ c, rho, Wq, law: G, scv: cs2 }));
  return [...exponential, ...general]
    .filter(({ rho, Wq }) => rhos.includes(rho) && Wq >= LEAST_WAIT)
    .map(({ c, rho, Wq, law, scv }) => {
      const ratePerSecond = 1000 * c * rho;
      return {
        table: law === "M" ? "M/M/c" : law === "D" ? "M/D/c" : law.startsWith("E") ? "M/E_k/c" : "M/H2/c",
        name: `M/${law}/${c} at ${rho}`,
        text: one(serves(1, c, { variability: Math.sqrt(scv) }), ratePerSecond),
        ratePerSecond,
        requests: requestsFor(rho, scv),
        warmUpRequests: warmUpFor(rho, scv),
        truths: [{ figure: "meanWait", truth: Wq, halfWidth95: 0 }],
      };
    });
}

/** Instances of one exponential server each behind a policy. */
function balanced(instances: number, rho: number, dispatch: string): Omit<TableCell, "table" | "name" | "truths"> {
  const ratePerSecond = 1000 * instances * rho;
  return {
    text: one(serves(1, 1, { instances, dispatch }), ratePerSecond),
    ratePerSecond,
    requests: requestsFor(rho),
    warmUpRequests: warmUpFor(rho) * (dispatch === "round-robin" ? instances : 1),
  };
}

/** Join the shortest queue and power of two choices. */
function balancedCells(): readonly TableCell[] {
  return balancedTable.rows
    .filter(({ rho }) => rhos.includes(rho))
    .map(({ N, rho, d, T, ci95 }) => ({
      ...balanced(N, rho, d === 2 ? "power-of-two" : "least-connections"),
      table: d === 2 ? "Power of two choices" : "Join the shortest queue",
      name: `${d === 2 ? "two choices" : "shortest queue"} of ${N} at ${rho}`,
      truths: [{ figure: "mean", truth: T, halfWidth95: ci95 }],
    }));
}

/** Each queue by itself forgets its start, so that many of them take long; three cells take longer than this. */
const MOST_WARM_UP_REQUESTS = 200_000;

/** Round robin over exponential servers, E_N/M/1. */
function roundRobinCells(): readonly TableCell[] {
  const cells = roundRobinTable.rows.flatMap(({ N, T }) =>
    roundRobinTable.rhos.map((rho, place) => ({
      ...balanced(N, rho, "round-robin"),
      table: "Round robin",
      name: `round robin over ${N} at ${rho}`,
      // Printed to four decimals.
      truths: [{ figure: "mean" as const, truth: T[place] ?? Number.NaN, halfWidth95: 5e-5 }],
    })),
  );
  return cells.filter(({ warmUpRequests }) => warmUpRequests <= MOST_WARM_UP_REQUESTS);
}

const instant = serves(1e-6, 64);
/** Enough for p95 of 20 replications, and for p99. */
const REQUESTS_FOR_P95 = 45_000;
const REQUESTS_FOR_P99 = 210_000;
/** With more branches only up to p95, as each request is that many visits. */
const MOST_BRANCHES_FOR_P99 = 10;

/** One call to each of K queues M/M/1, all at once. Two branches have the exact mean (12 − ρ)/8(1 − ρ) (Flatto and Hahn 1984). */
function forkJoinCells(): readonly TableCell[] {
  return forkJoinTable.rows.map((row) => {
    const { branches, utilization: rho } = row;
    const ids = Array.from({ length: branches }, (_, place) => `shard-${place}`);
    const ratePerSecond = 1000 * rho;
    const mean =
      branches === 2
        ? { truth: (12 - rho) / 8 / (1 - rho), halfWidth95: 0 }
        : { truth: row.mean, halfWidth95: row.meanHalfWidth95 };
    // The table states the interval of its means only: with as many requests it is about twice as wide at p95, three times at p99.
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
      requests: branches > MOST_BRANCHES_FOR_P99 ? REQUESTS_FOR_P95 : REQUESTS_FOR_P99,
      warmUpRequests: warmUpFor(rho),
      truths: [
        { figure: "mean", ...mean },
        { figure: "p50", truth: row.p50, halfWidth95: row.p50 * relative },
        { figure: "p95", truth: row.p95, halfWidth95: row.p95 * relative * 2 },
        ...(branches > MOST_BRANCHES_FOR_P99
          ? []
          : [{ figure: "p99" as const, truth: row.p99, halfWidth95: row.p99 * relative * 3 }]),
      ],
    };
  });
}

/** A cache that forgets what was not asked for the longest, under independent requests of Zipf's law. */
function cacheCells(): readonly TableCell[] {
  const ratePerSecond = 1000;
  return cacheTable.rows.map(({ keys, skew, capacity, exact, che }) => ({
    table: "LRU",
    name: `LRU, ${keys} keys of skew ${skew}, room for ${capacity}`,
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
    // It starts with the most popular keys: until as many others have been asked for as it holds.
    warmUpRequests: 12 * capacity,
    // Where only Che's approximation is known, it is good to a tenth of a percent from a hundred objects on.
    truths: [{ figure: "hitRatio", truth: exact ?? che, halfWidth95: exact === null ? 0.001 * che : 5e-7 }],
  }));
}

/** A token bucket in front. */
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
    truths: [{ figure: "refusedShare", truth: refused, halfWidth95: 5e-7 }],
  }));
}

/** Percentiles of Gamma(3, 1), by halving: P(T > t) = e⁻ᵗ(1 + t + t²/2). */
function thirdGamma(probability: number): number {
  let [low, high] = [0, 100];
  for (let step = 0; step < 60; step++) {
    const t = (low + high) / 2;
    if (Math.exp(-t) * (1 + t + (t * t) / 2) > 1 - probability) low = t;
    else high = t;
  }
  return low;
}

function line(servers: readonly number[], serviceMs: readonly number[], ratePerSecond: number): DesignText {
  const ids = servers.map((_, place) => `s${place}`);
  return {
    nodes: [
      client,
      ...ids.map((id, place): NodeText => [id, "service", serves(serviceMs[place] ?? 1, servers[place] ?? 1)]),
    ],
    edges: ["client", ...ids].slice(0, -1).map((id, place): EdgeText => [id, ids[place] ?? ""]),
    ratePerSecond,
  };
}

const percentiles = [
  ["p50", 0.5],
  ["p95", 0.95],
  ["p99", 0.99],
] as const;

/** Lines of stations: of single servers exact (Reich 1957), of 4, 8 and 2 servers from a simulation of 2·10⁷ requests. */
function tandemCells(): readonly TableCell[] {
  const single = [0.5, 0.7, 0.8].map(
    (rho): TableCell => ({
      table: "Tandem",
      name: `three M/M/1 in line at ${rho}`,
      text: line([1, 1, 1], [1, 1, 1], 1000 * rho),
      ratePerSecond: 1000 * rho,
      requests: Math.max(250_000, 2 * requestsFor(rho)),
      warmUpRequests: 2 * warmUpFor(rho),
      truths: percentiles.map(([figure, probability]) => ({
        figure,
        truth: thirdGamma(probability) / (1 - rho),
        halfWidth95: 0,
      })),
    }),
  );
  const simulated: TableCell = {
    table: "Tandem",
    name: "4, 8 and 2 servers in line at 0.8",
    text: line([4, 8, 2], [4, 8, 2], 800),
    ratePerSecond: 800,
    requests: 800_000,
    warmUpRequests: 3 * warmUpFor(0.8),
    truths: [
      { figure: "p50", truth: 20.74, halfWidth95: 0.02 },
      { figure: "p95", truth: 45.48, halfWidth95: 0.07 },
      { figure: "p99", truth: 59.79, halfWidth95: 0.2 },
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
