import { quantiles } from "#src/core/engine/latency/quantile.ts";
import { erlangB } from "#src/core/engine/queueing/erlang-formulas.ts";
import type { StationLoad, StationSolution } from "#src/core/engine/queueing/solve-station.ts";
import { meanWaitOf, solveUnitStation } from "../station-helpers.ts";
import erlangBTable from "../tables/erlang-b.json" with { type: "json" };
import ggcTable from "../tables/ggc-simulated.json" with { type: "json" };
import mgcTable from "../tables/mgc.json" with { type: "json" };
import mgckTable from "../tables/mgck.json" with { type: "json" };
import mmcTable from "../tables/mmc.json" with { type: "json" };
import multiServerTable from "../tables/multi-server-queues.json" with { type: "json" };
import roundRobinTable from "../tables/round-robin.json" with { type: "json" };
import policyTable from "../tables/shortest-queue-and-two-choices.json" with { type: "json" };
import { stationTolerances } from "../tolerances.ts";
import type { AccuracyRow } from "./row.ts";
import { measureSpecialStationAccuracy } from "./special-stations.ts";
import { accuracyRow } from "./station-row.ts";
import type { Comparison } from "./summarize-errors.ts";

const levels = [0.5, 0.9, 0.95, 0.99, 0.999];
const closedForm = "closed-form formula, computed independently";
const simulated = "discrete-event simulation with 95% confidence intervals";

/** Compares every single-resource model with theory, simulations, and the reference tables. */
export function measureStationAccuracy(): readonly AccuracyRow[] {
  return [
    ...mmcRows(),
    ...mgcRows(),
    ...ggcRows(),
    ...policyRows(),
    ...boundedQueueRows(),
    ...measureSpecialStationAccuracy(),
  ];
}

function mmcRows(): readonly AccuracyRow[] {
  const { "M/M/c": tolerance } = stationTolerances;
  const cases = mmcTable.rows.map((row) => ({
    ...row,
    name: `c = ${row.c}, ρ = ${row.rho}`,
    solution: solveUnitStation({ servers: row.c, arrivalRatePerSecond: row.c * row.rho }),
  }));
  const description = { model: "M/M/c", exactness: "exact", against: closedForm } as const;
  const waitPercentiles = cases.flatMap(({ name, solution, c, rho, erlangC }) =>
    levels.map((level) => {
      const model = percentile(solution, level, "waiting");
      const truth = Math.max(0, Math.log(erlangC / (1 - level)) / (c * (1 - rho)));
      return { name: `${name}, p${100 * level}`, model, truth };
    }),
  );
  return [
    accuracyRow(
      { ...description, figure: "probability of queueing" },
      tolerance.probability,
      cases.map(({ name, solution, erlangC }) => ({ name, model: solution.waitProbability, truth: erlangC })),
    ),
    accuracyRow(
      { ...description, figure: "mean queueing delay" },
      tolerance.mean,
      cases.map(({ name, solution, Wq }) => ({ name, model: meanWaitOf(solution), truth: Wq })),
    ),
    accuracyRow(
      { ...description, figure: "mean latency" },
      tolerance.mean,
      cases.map(({ name, solution, T }) => ({
        name,
        model: (solution.sojournDistribution?.meanMs ?? Number.NaN) / 1000,
        truth: T,
      })),
    ),
    accuracyRow({ ...description, figure: "queueing delay percentiles" }, tolerance.percentile, waitPercentiles),
    accuracyRow(
      { ...description, figure: "tail probability at each latency percentile" },
      tolerance.percentile,
      cases.flatMap(({ name, solution, c, rho, erlangC }) =>
        levels.map((level) => ({
          name: `${name}, p${100 * level}`,
          model: sojournTail(c, rho, erlangC, percentile(solution, level, "sojourn")),
          truth: 1 - level,
        })),
      ),
    ),
    accuracyRow(
      { model: "Erlang B", exactness: "exact", against: closedForm, figure: "rejection rate" },
      stationTolerances["Erlang B"].probability,
      erlangBTable.rows.map(({ c, a, B }) => ({ name: `c = ${c}, a = ${a}`, model: erlangB(c, a), truth: B })),
    ),
  ];
}

/** Returns the probability that latency exceeds t, for c servers with a mean service time of 1 (M/M/c). */
function sojournTail(c: number, rho: number, erlangC: number, t: number): number {
  const d = c * (1 - rho);
  if (Math.abs(d - 1) < 1e-9) return (1 + erlangC * t) * Math.exp(-t);
  return (1 - erlangC) * Math.exp(-t) + (erlangC * (d * Math.exp(-t) - Math.exp(-d * t))) / (d - 1);
}

/** Queueing delays below this fraction of the service time are compared only as part of the total latency. */
const negligible = 0.01;

function mgcRows(): readonly AccuracyRow[] {
  const cases = mgcTable.rows.map((row) => {
    const solution = solveUnitStation({
      servers: row.c,
      arrivalRatePerSecond: row.c * row.rho,
      serviceVariability: Math.sqrt(row.cs2),
    });
    return { ...row, name: `${row.G}, c = ${row.c}, ρ = ${row.rho}`, truth: row.Wq, model: meanWaitOf(solution) };
  });
  const against = "embedded Markov chain and quasi-birth-death process, computed independently";
  const largeStations = cases.filter(({ c, cs2 }) => c > 16 && cs2 !== 0 && cs2 !== 1);
  const significant = largeStations.filter(({ Wq }) => Wq > negligible);
  const { "M/G/c beyond 16 servers": formulas } = stationTolerances;
  const formula = { model: "M/G/c beyond 16 servers", exactness: "approximation", against } as const;
  return [
    accuracyRow(
      { model: "M/G/1", exactness: "exact", against, figure: "mean queueing delay" },
      stationTolerances["M/G/1"].mean,
      cases.filter(({ c }) => c === 1),
    ),
    accuracyRow(
      { ...formula, figure: "mean queueing delay, c² up to 4" },
      formulas.mean,
      significant.filter(({ cs2 }) => cs2 <= 4),
    ),
    accuracyRow(
      { ...formula, figure: "mean queueing delay, c² = 9" },
      formulas.irregular,
      significant.filter(({ cs2 }) => cs2 > 4),
    ),
    accuracyRow(
      { ...formula, figure: "mean latency, if queueing is under 1% of it" },
      formulas.negligible,
      largeStations
        .filter(({ Wq }) => Wq <= negligible)
        .map(({ name, model, truth }) => ({ name, model: 1 + model, truth: 1 + truth })),
    ),
  ];
}

/**
 * Variance / mean² of each simulated distribution: constant, Erlang, exponential, hyperexponential, lognormal, and
 * Pareto.
 */
const scvOf = new Map([
  ["D", 0],
  ["E4", 0.25],
  ["E2", 0.5],
  ["M", 1],
  ["H2", 2],
  ["H4", 4],
  ["L1", 1],
  ["L4", 4],
  ["P2.5", 0.8],
]);

function ggcRows(): readonly AccuracyRow[] {
  const cases = ggcTable.rows.map((row) => {
    const solution = solveUnitStation({
      servers: row.c,
      arrivalRatePerSecond: row.c * row.rho,
      serviceVariability: Math.sqrt(scvOf.get(row.S) ?? Number.NaN),
      arrivalScv: scvOf.get(row.A) ?? Number.NaN,
    });
    return { ...row, name: `${row.A}/${row.S}/${row.c}, ρ = ${row.rho}`, solution };
  });
  type Case = (typeof cases)[number];
  const isPhaseType = ({ S }: Case): boolean => !/^[LP]/.test(S);
  const isSingle = ({ c, S }: Case): boolean => c === 1 || S === "M";
  const groups = [
    ["M/G/1", "exact", (row: Case) => row.A === "M" && isPhaseType(row) && isSingle(row)],
    [
      "M/G/c beyond 16 servers",
      "approximation",
      (row: Case) => row.A === "M" && isPhaseType(row) && !isSingle(row) && row.c > 16,
    ],
    ["M/G/c, lognormal service by two moments", "approximation", ({ A, S }: Case) => A === "M" && /^L/.test(S)],
    ["M/G/c, Pareto service by two moments", "approximation", ({ A, S }: Case) => A === "M" && /^P/.test(S)],
    ["GI/G/1, GI/G/c", "approximation", (row: Case) => row.A !== "M"],
  ] as const;
  return groups.flatMap(([model, exactness, matches]) => {
    const groupCases = cases.filter(matches);
    const tolerance = stationTolerances[model];
    const description = { model, exactness, against: simulated } as const;
    return [
      ...("mean" in tolerance && exactness === "approximation" && model !== "M/G/c beyond 16 servers"
        ? [
            accuracyRow(
              { ...description, figure: "mean queueing delay (error beyond the confidence interval)" },
              tolerance.mean,
              groupCases
                .map(({ name, solution, Wq, ci95 }) => ({
                  name,
                  model: meanWaitOf(solution),
                  truth: Wq,
                  slack: 2 * ci95 + 1e-3,
                }))
                .map(withSlack),
            ),
          ]
        : []),
      ...("percentile" in tolerance
        ? [
            accuracyRow(
              { ...description, figure: "p50, p90, p95, p99, and p999 latency" },
              tolerance.percentile,
              groupCases.flatMap(({ name, solution, T_p50_90_95_99_999: truths }) =>
                levels.map((level, k) => ({
                  name: `${name}, p${100 * level}`,
                  model: percentile(solution, level, "sojourn"),
                  truth: truths[k] ?? Number.NaN,
                })),
              ),
            ),
          ]
        : []),
    ];
  });
}

/** Counts only the part of the error that's outside the simulation's confidence interval. */
function withSlack({ name, model, truth, slack }: Comparison & { readonly slack: number }): Comparison {
  const excess = Math.max(0, Math.abs(model - truth) - slack);
  return { name, model: truth + Math.sign(model - truth) * excess, truth };
}

function policyRows(): readonly AccuracyRow[] {
  const sojournOf = (load: Partial<StationLoad>): number => meanWaitOf(solveUnitStation(load)) + 1;
  const single = policyTable.rows.map(({ N, rho, d, T, ci95 }) => {
    const dispatch = d === "JSQ" ? ("least-connections" as const) : ("power-of-two" as const);
    const model = sojournOf({ queues: N, arrivalRatePerSecond: N * rho, dispatch });
    return { name: `N = ${N}, ρ = ${rho}`, dispatch, ci95, model, truth: T, slack: 1.5 * ci95 };
  });
  const multiServer = multiServerTable.rows.map(({ N, c, rho, d, Wq, ci95 }) => {
    const dispatch = d === "JSQ" ? ("least-connections" as const) : ("power-of-two" as const);
    const model = sojournOf({ queues: N, servers: c, arrivalRatePerSecond: N * c * rho, dispatch });
    return { name: `N = ${N}, c = ${c}, ρ = ${rho}`, dispatch, model, truth: 1 + Wq, slack: 2 * ci95 };
  });
  const roundRobin = roundRobinTable.rows.flatMap(({ N, T }) =>
    roundRobinTable.rhos.map((rho, k) => ({
      name: `N = ${N}, ρ = ${rho}`,
      model: sojournOf({ queues: N, arrivalRatePerSecond: N * rho, dispatch: "round-robin" }),
      truth: T[k] ?? Number.NaN,
    })),
  );
  const policies = [
    ["join the shortest queue", "least-connections"],
    ["power of two choices", "power-of-two"],
  ] as const;
  return [
    accuracyRow(
      { model: "E_N/M/1", exactness: "exact", against: closedForm, figure: "mean latency, round robin" },
      stationTolerances["E_N/M/1"].mean,
      roundRobin,
    ),
    accuracyRow(
      {
        model: "join the shortest queue",
        exactness: "approximation",
        against: "truncated Markov chain",
        figure: "mean latency, two queues",
      },
      stationTolerances["join the shortest queue"].exact,
      single.filter(({ dispatch, ci95 }) => dispatch === "least-connections" && ci95 === 0),
    ),
    ...policies.flatMap(([model, policy]) => [
      accuracyRow(
        { model, exactness: "approximation", against: simulated, figure: "mean latency, one server per queue" },
        stationTolerances[model].mean,
        single
          .filter(({ dispatch, ci95 }) => dispatch === policy && (ci95 > 0 || policy === "power-of-two"))
          .map(withSlack),
      ),
      accuracyRow(
        { model, exactness: "approximation", against: simulated, figure: "mean latency, multiple servers per queue" },
        stationTolerances[model].servers,
        multiServer.filter(({ dispatch }) => dispatch === policy).map(withSlack),
      ),
    ]),
  ];
}

function boundedQueueRows(): readonly AccuracyRow[] {
  const cases = mgckTable.rows.map(({ G, c, rho, scv, places, rejected, Wq }) => {
    const arrivals = { servers: c, arrivalRatePerSecond: c * rho };
    const solution = solveUnitStation({ ...arrivals, serviceVariability: Math.sqrt(scv), queueLimit: places });
    return { name: `${G}, c = ${c}, max queue length ${places}, ρ = ${rho}`, solution, rejected, Wq };
  });
  const description = { model: "M/G/c/K", exactness: "approximation", against: "finite Markov chain" } as const;
  return [
    accuracyRow(
      { ...description, figure: "rejection rate" },
      stationTolerances["M/G/c/K"].loss,
      cases
        .map(({ name, solution, rejected }) => ({
          name,
          model: solution.rejectedFraction,
          truth: rejected,
          slack: 1e-4,
        }))
        .map(withSlack),
    ),
    accuracyRow(
      { ...description, figure: "mean queueing delay" },
      stationTolerances["M/G/c/K"].mean,
      cases.map(({ name, solution, Wq }) => ({ name, model: meanWaitOf(solution), truth: Wq })),
    ),
  ];
}

/** Returns the percentile as a multiple of the mean service time. */
function percentile(solution: StationSolution, level: number, of: "waiting" | "sojourn"): number {
  const distribution = of === "waiting" ? solution.waitDistribution : solution.sojournDistribution;
  if (distribution === null) throw new Error("The station has no steady state");
  return (quantiles(distribution, [level])[0] ?? Number.NaN) / 1000;
}
