import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import { erlangC, meanWaitMMc } from "../erlang-formulas.ts";
import { solveMDc } from "./m-d-c.ts";
import { waitDistributionMDc } from "./m-d-c-wait-distribution.ts";
import { solveMPHc } from "./m-ph-c.ts";
import { type ExponentialTerm, waitDistributionMPHc, waitTermsMPHc } from "./m-ph-c-wait-distribution.ts";
import { erlangPhases, hyperexponentialPhases, type PhaseType } from "./phase-type.ts";
import { phaseStateCount } from "./server-phase-states.ts";

/** Server limit that keeps the numerical M/G/c solver interactive: 5 servers take 0.1 ms, and 16 take 1 ms. */
const MAX_SERVERS_INTERACTIVE = 16;
/** Server limit for constant service times, which are cheaper to solve: 64 servers take 0.3 ms. */
const MAX_SERVERS_CONSTANT = 64;
/**
 * Closed-form approximations are used if the delay is below `MIN_WAIT` service times or the utilization is within
 * `MIN_HEADROOM` of 1.
 */
const MIN_WAIT = 1e-11;
const MIN_HEADROOM = 1e-7;
/**
 * Below this wait probability, the delay is negligible, and its exact formula loses precision for low-variability
 * service.
 */
const MIN_PROBABILITY = 1e-9;

/** A server pool's delay metrics (M/G/c), in mean service times. */
export interface NumericalMGc {
  readonly waitProbability: number;
  readonly meanWait: number;
  readonly secondMomentOfWait: number;
  readonly exactness: Accuracy;
  /** Builds the delay distribution. Null if it must be fitted to the moments. */
  readonly waitDistribution: ((serviceTimeMs: number) => LatencyDistribution) | null;
}

const cache = new Map<string, NumericalMGc>();
const MAX_CACHE_SIZE = 1000;

/**
 * Numerically solves a server pool with any service distribution and an unbounded queue (M/G/c), and caches the result.
 *
 * - Constant service: exact M/D/c, up to 64 servers.
 * - Two-phase hyperexponential (variability above 1) or Erlang-2 (variability 1/√2) service: exact M/PH/c.
 * - Erlang service with more phases: exact moments and fitted percentiles, if that's no more expensive.
 * - Other gamma shapes: Kimura's form, (1 + c²)·W_M/M/c / W, is nearly linear in c². It's interpolated quadratically
 * between constant, Erlang-2, and exponential service. Mean delays are within 0.4% of exact and simulated values,
 * compared with 0.2–0.7% for a two-moment mixed Erlang fit (Tijms 1994).
 * @param servers c, an integer of 2 or more
 * @param utilization ρ, above 0 and below 1
 * @param variability coefficient of variation of the service time, 0 or more, except 1
 * @param maxServers server limit for non-constant service. Raise it only for measurements: 32 servers take 15 ms.
 * @returns null if a formula is as accurate or the solve would be too slow
 */
export function solveMGcNumerically(
  servers: number,
  utilization: number,
  variability: number,
  maxServers: number = MAX_SERVERS_INTERACTIVE,
): NumericalMGc | null {
  const serverLimit = variability === 0 ? MAX_SERVERS_CONSTANT : maxServers;
  if (servers > serverLimit || 1 - utilization < MIN_HEADROOM) return null;
  if (meanWaitMMc(servers, servers * utilization) < MIN_WAIT) return null;
  const key = `${servers} ${utilization} ${variability}`;
  const cached = cache.get(key);
  if (cached !== undefined) return cached;
  if (cache.size >= MAX_CACHE_SIZE) cache.clear();
  const solution = solve(servers, utilization, variability, maxServers);
  cache.set(key, solution);
  return solution;
}

function solve(servers: number, utilization: number, variability: number, maxServers: number): NumericalMGc {
  if (variability === 0) return constantService(servers, utilization);
  const scv = variability * variability;
  if (scv > 1) {
    return twoPhases(servers, utilization, hyperexponentialPhases(scv), exact("M/H2/c"));
  }
  const phases = Math.round(1 / scv);
  if (Math.abs(phases * scv - 1) < SHAPE_TOLERANCE && phaseStateCount(servers, phases) <= maxServers + 1) {
    const service = erlangPhases(phases);
    if (phases === 2) return twoPhases(servers, utilization, service, exact("M/E2/c"));
    const { waitProbability, meanWait, secondMomentOfWait } = solveMPHc(servers, utilization, service);
    return { waitProbability, meanWait, secondMomentOfWait, exactness: fittedErlang(phases), waitDistribution: null };
  }
  return interpolateExactSolutions(servers, utilization, scv, maxServers);
}

/** Relative tolerance for treating a gamma shape as an integer. */
const SHAPE_TOLERANCE = 1e-9;

function constantService(servers: number, utilization: number): NumericalMGc {
  const queue = solveMDc(servers, utilization);
  return {
    waitProbability: queue.waitProbability,
    meanWait: queue.meanWait,
    secondMomentOfWait: queue.secondMomentOfWait,
    exactness: {
      kind: "exact",
      model: "M/D/c",
      source: "Crommelin 1932; waiting time: Franx 2001",
      typicalErrorPercent: null,
    },
    waitDistribution: (serviceTimeMs) => waitDistributionMDc(queue, serviceTimeMs),
  };
}

function twoPhases(servers: number, utilization: number, service: PhaseType, exactness: Accuracy): NumericalMGc {
  const queue = solveMPHc(servers, utilization, service);
  const { waitProbability, meanWait, secondMomentOfWait } = queue;
  let terms: readonly ExponentialTerm[] | null = null;
  const termsOnce = (): readonly ExponentialTerm[] => {
    terms ??= waitTermsMPHc(servers, utilization, service, queue);
    return terms;
  };
  const waitDistribution =
    waitProbability < MIN_PROBABILITY
      ? null
      : (serviceTimeMs: number): LatencyDistribution => waitDistributionMPHc(queue, termsOnce, serviceTimeMs);
  return { waitProbability, meanWait, secondMomentOfWait, exactness, waitDistribution };
}

function interpolateExactSolutions(
  servers: number,
  utilization: number,
  scv: number,
  maxServers: number,
): NumericalMGc {
  const constant = solveMGcNumerically(servers, utilization, 0);
  const half = solveMGcNumerically(servers, utilization, Math.SQRT1_2, maxServers);
  if (constant === null || half === null) throw new Error("interpolateExactSolutions: an exact solution is missing");
  const load = servers * utilization;
  const exponential = meanWaitMMc(servers, load);
  const form = quadratic(scv, exponential / constant.meanWait, (1.5 * exponential) / half.meanWait, 2);
  const meanWait = ((1 + scv) * exponential) / form;
  const { waitProbability: atConstant } = constant;
  const waitProbability = quadratic(scv, atConstant, half.waitProbability, erlangC(servers, load));
  const shape = quadratic(scv, conditionalScvOf(constant), conditionalScvOf(half), 1);
  return {
    waitProbability,
    meanWait,
    secondMomentOfWait: ((1 + shape) * meanWait * meanWait) / waitProbability,
    exactness: INTERPOLATED,
    waitDistribution: null,
  };
}

/** Variance / mean² of the delay of requests that wait. */
export function conditionalScvOf({ waitProbability, meanWait, secondMomentOfWait }: NumericalMGc): number {
  return (waitProbability * secondMomentOfWait) / (meanWait * meanWait) - 1;
}

function quadratic(x: number, atZero: number, atHalf: number, atOne: number): number {
  return 2 * (x - 0.5) * (x - 1) * atZero - 4 * x * (x - 1) * atHalf + 2 * x * (x - 0.5) * atOne;
}

const LOGARITHMIC_REDUCTION = "quasi-birth-death process; Latouche and Ramaswami 1993";

function exact(model: string): Accuracy {
  return { kind: "exact", model, source: LOGARITHMIC_REDUCTION, typicalErrorPercent: null };
}

function fittedErlang(phases: number): Accuracy {
  return {
    kind: "approximation",
    model: `M/E${phases}/c, exact moments`,
    source: LOGARITHMIC_REDUCTION,
    typicalErrorPercent: 0.2,
  };
}

const INTERPOLATED: Accuracy = {
  kind: "approximation",
  model: "M/G/c interpolated from M/D/c, M/E2/c, and M/M/c",
  source: "Kimura 1986, fitted to exact values",
  typicalErrorPercent: 0.3,
};
