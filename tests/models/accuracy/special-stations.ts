import { hashRingFractions } from "#src/analysis/compile/resolve/routing-fractions.ts";
import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { relativeCapacity } from "#src/core/engine/queueing/universal-scalability.ts";
import { solvePhaseChain } from "../phase-type-queue.ts";
import { simulateProcessorSharing } from "../processor-sharing-simulation.ts";
import { meanWaitOf, solveUnitStation } from "../station-helpers.ts";
import balancedTable from "../tables/balanced-patience.json" with { type: "json" };
import { stationTolerances } from "../tolerances.ts";
import type { AccuracyRow } from "./row.ts";
import { accuracyRow } from "./station-row.ts";
import type { Comparison } from "./summarize-errors.ts";

/** Compares the models of abandonment, load balancing, processor sharing, contention, and hash rings. */
export function measureSpecialStationAccuracy(): readonly AccuracyRow[] {
  return [...abandonmentRows(), ...loadBalancingRows(), ...processorSharingRows(), ...contentionRows(), ...ringRows()];
}

function abandonmentRows(): readonly AccuracyRow[] {
  const { published } = stationTolerances["Erlang-A"];
  const example = solveUnitStation({ servers: 50, arrivalRatePerSecond: 48, patienceMs: 2000 });
  const exampleCases: readonly Comparison[] = [
    { name: "abandonment rate", model: example.abandonedFraction, truth: 0.0309 },
    { name: "mean queueing delay in seconds", model: 60 * meanWaitOf(example), truth: 3.709 },
    { name: "utilization", model: example.utilization, truth: 0.9303 },
    { name: "queue length", model: example.meanQueueLength ?? Number.NaN, truth: 2.968 },
  ];
  const exact = [1, 5, 50, 400].flatMap((servers) =>
    [0.5, 0.9, 1, 1.3].flatMap((rho) =>
      [0.2, 2, 20].map((patience) => {
        const offered = servers * rho;
        const solution = solveUnitStation({ servers, arrivalRatePerSecond: offered, patienceMs: 1000 * patience });
        const name = `c = ${servers}, ρ = ${rho}, patience ${patience}`;
        return { name, model: solution.abandonedFraction, truth: abandonedByRecursion(servers, offered, patience) };
      }),
    ),
  );
  const general = [1, 8].flatMap((servers) =>
    [0.7, 1, 1.3].flatMap((rho) =>
      [0.5, 2, 6].flatMap((patience) =>
        [0.5, 4].map((scv) => {
          const load = { servers, arrivalRatePerSecond: servers * rho, patienceMs: 1000 * patience };
          const solution = solveUnitStation({ ...load, serviceVariability: Math.sqrt(scv) });
          const truth = solvePhaseChain({ servers, offeredLoad: servers * rho, scv, patience });
          return { name: `c² = ${scv}, c = ${servers}, ρ = ${rho}, patience ${patience}`, solution, truth };
        }),
      ),
    ),
  );
  const chain = { model: "M/G/c+M", exactness: "approximation", against: "two-phase Markov chain" } as const;
  return [
    accuracyRow(
      {
        model: "Erlang-A",
        exactness: "exact",
        against: "example in Garnett, Mandelbaum, and Reiman 2002",
        figure: "abandonment rate, queueing, and utilization",
      },
      published,
      exampleCases,
    ),
    accuracyRow(
      { model: "Erlang-A", exactness: "exact", against: "birth–death chain", figure: "abandonment rate" },
      stationTolerances["Erlang-A"].mean,
      exact,
    ),
    accuracyRow(
      { ...chain, figure: "abandonment rate" },
      stationTolerances["M/G/c+M"].abandoned,
      general.map(({ name, solution, truth }) => ({
        name,
        model: solution.abandonedFraction,
        truth: truth.abandonedFraction,
      })),
    ),
    accuracyRow(
      { ...chain, figure: "mean queueing delay" },
      stationTolerances["M/G/c+M"].mean,
      general.map(({ name, solution, truth }) => ({ name, model: meanWaitOf(solution), truth: truth.meanWait })),
    ),
  ];
}

/** Measures the accuracy for weighted round robin, and for routing to shorter queues with queue timeouts. */
function loadBalancingRows(): readonly AccuracyRow[] {
  const against = "simulated Markov chain";
  const impatient = balancedTable.patience.map(({ N, c, rho, patience, d, abandoned }) => {
    const solution = solveUnitStation({
      queues: N,
      servers: c,
      arrivalRatePerSecond: N * c * rho,
      dispatch: d === "JSQ" ? "least-connections" : "power-of-two",
      patienceMs: 1000 * patience,
    });
    const name = `N = ${N}, c = ${c}, ρ = ${rho}, patience ${patience}`;
    return { name, d, model: solution.abandonedFraction, truth: abandoned };
  });
  const weighted = balancedTable.weightedRoundRobin.map(({ weights, busiest, Wq }) => {
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    const solution = solveUnitStation({
      queues: weights.length,
      arrivalRatePerSecond: (busiest * total) / Math.max(...weights),
      dispatch: "round-robin",
      shares: weights,
    });
    return { name: `weights ${weights.join(", ")}`, model: meanWaitOf(solution), truth: Wq };
  });
  const figure = "abandonment rate";
  const shortest = "join the shortest queue, with patience";
  const two = "power of two choices, with patience";
  return [
    accuracyRow(
      { model: shortest, exactness: "approximation", against, figure },
      stationTolerances[shortest].abandoned,
      impatient.filter(({ d }) => d === "JSQ"),
    ),
    accuracyRow(
      { model: two, exactness: "approximation", against, figure },
      stationTolerances[two].abandoned,
      impatient.filter(({ d }) => d !== "JSQ"),
    ),
    accuracyRow(
      { model: "weighted round robin", exactness: "approximation", against, figure: "mean queueing delay" },
      stationTolerances["weighted round robin"].mean,
      weighted,
    ),
  ];
}

/** Computes the rate of queue timeouts from the probability of each queue length, working up from an empty system. */
function abandonedByRecursion(servers: number, offered: number, patience: number): number {
  let log = 0;
  const logs = [0];
  for (let n = 1; n < servers + offered * patience * 4 + 2000; n += 1) {
    log += Math.log(offered / (Math.min(n, servers) + Math.max(0, n - servers) / patience));
    logs.push(log);
  }
  const largest = logs.reduce((max, next) => Math.max(max, next), 0);
  let total = 0;
  let waiting = 0;
  for (const [n, next] of logs.entries()) {
    total += Math.exp(next - largest);
    waiting += Math.exp(next - largest) * Math.max(0, n - servers);
  }
  return waiting / total / patience / offered;
}

const levels = [0.5, 0.9, 0.99, 0.999];
const requests = 300_000;

function processorSharingRows(): readonly AccuracyRow[] {
  const single = [0.3, 0.8, 0.95].map((rho) => {
    const shared = { discipline: "processor-sharing", arrivalRatePerSecond: rho } as const;
    const { sojournDistribution } = solveUnitStation(shared);
    const name = `ρ = ${rho}`;
    const variance = (2 + rho) / (2 - rho) / (1 - rho) ** 2;
    return [
      { name, model: (sojournDistribution?.meanMs ?? Number.NaN) / 1000, truth: 1 / (1 - rho) },
      { name, model: (sojournDistribution?.varianceMs2 ?? Number.NaN) / 1e6, truth: variance },
    ] as const;
  });
  const cases = [1, 4].flatMap((servers) =>
    [0, Math.SQRT1_2, 2].flatMap((variability) =>
      [0.5, 0.7].map((rho) => {
        const offeredLoad = servers * rho;
        const simulated = simulateProcessorSharing({ servers, offeredLoad, variability, requests, seed: 1970 });
        const samples = simulated.subarray(requests / 20).sort();
        const { sojournDistribution } = solveUnitStation({
          servers,
          arrivalRatePerSecond: offeredLoad,
          serviceVariability: variability,
          discipline: "processor-sharing",
        });
        if (sojournDistribution === null) throw new Error("The station has no steady state");
        const found = quantiles(sojournDistribution, levels);
        const name = `c = ${servers}, c² = ${Number((variability ** 2).toFixed(2))}, ρ = ${rho}`;
        return {
          mean: {
            name,
            model: sojournDistribution.meanMs / 1000,
            truth: samples.reduce((sum, t) => sum + t, 0) / samples.length,
          },
          percentiles: levels.map((level, k) => ({
            name: `${name}, p${100 * level}`,
            model: (found[k] ?? Number.NaN) / 1000,
            truth: samples[Math.floor(level * samples.length)] ?? Number.NaN,
          })),
        };
      }),
    ),
  );
  const exact = {
    model: "M/M/c processor sharing",
    exactness: "exact",
    against: "Coffman, Muntz, and Trotter 1970",
  } as const;
  const general = {
    model: "M/G/c processor sharing",
    exactness: "approximation",
    against: "seeded simulation of 300,000 requests",
  } as const;
  const tolerance = stationTolerances["M/G/c processor sharing"];
  return [
    accuracyRow(
      { ...exact, figure: "mean latency" },
      stationTolerances["M/M/c processor sharing"].mean,
      single.map(([mean]) => mean),
    ),
    accuracyRow(
      { ...exact, figure: "latency variance" },
      stationTolerances["M/M/c processor sharing"].percentile,
      single.map(([, variance]) => variance),
    ),
    accuracyRow(
      { ...general, figure: "mean latency" },
      tolerance.mean,
      cases.map(({ mean }) => mean),
    ),
    accuracyRow(
      { ...general, figure: "latency percentiles" },
      tolerance.percentile,
      cases.flatMap(({ percentiles }) => percentiles),
    ),
  ];
}

/**
 * Scalability coefficients fitted to the SPEC SDM91 benchmark (Gunther 2007). `measured` has scripts/hour by load
 * generator count.
 */
const sdm91 = { contention: 0.0277285, coherency: 0.0001044 };
const measured = [
  [18, 995.9],
  [36, 1652.4],
  [72, 1853.2],
  [108, 1828.9],
  [144, 1775],
  [216, 1702.2],
] as const;

function contentionRows(): readonly AccuracyRow[] {
  const model = "universal scalability law";
  const chains = [2, 8, 32].flatMap((servers) =>
    [0.3, 0.8, 0.95].map((rho) => {
      const scalability = { contention: 0.05, coherency: 0.002 };
      const offered = rho * relativeCapacity(scalability, servers);
      const { meanQueueLength } = solveUnitStation({ servers, arrivalRatePerSecond: offered, scalability });
      let [weight, total, waiting] = [1, 1, 0];
      for (let n = 1; n < 3000; n += 1) {
        weight *= offered / relativeCapacity(scalability, Math.min(n, servers));
        total += weight;
        waiting += weight * Math.max(0, n - servers);
      }
      return { name: `c = ${servers}, ρ = ${rho}`, model: meanQueueLength ?? Number.NaN, truth: waiting / total };
    }),
  );
  return [
    accuracyRow(
      { model, exactness: "exact", against: "birth–death chain", figure: "queue length" },
      stationTolerances[model].mean,
      chains,
    ),
    accuracyRow(
      { model, exactness: "approximation", against: "SPEC SDM91, published fit", figure: "throughput" },
      stationTolerances[model].published,
      measured.map(([load, truth]) => ({
        name: `${load} load generators`,
        model: 89.9952 * relativeCapacity(sdm91, load),
        truth,
      })),
    ),
  ];
}

function ringRows(): readonly AccuracyRow[] {
  const largest = [
    [5, [2.27, 1.39, 1.12, 1.075]],
    [10, [2.88, 1.56, 1.16, 1.1]],
    [50, [4.55, 1.88, 1.24, 1.15]],
    [100, [5.23, 1.96, 1.27, 1.16]],
  ] as const;
  const model = "hash ring";
  return [
    accuracyRow(
      {
        model,
        exactness: "approximation",
        against: "seeded simulation",
        figure: "mean load fraction of the busiest target",
      },
      stationTolerances[model].largest,
      largest.flatMap(([targets, means]) =>
        [1, 10, 100, 256].map((points, k) => ({
          name: `${targets} targets, ${points} ${points === 1 ? "virtual node" : "virtual nodes"} each`,
          model: targets * Math.max(...hashRingFractions(targets, points)),
          truth: means[k] ?? Number.NaN,
        })),
      ),
    ),
  ];
}
