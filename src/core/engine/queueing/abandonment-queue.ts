import { approximation, fittedPoisson, poisson, type StationAccuracy } from "../model/accuracy.ts";
import { type ErlangA, solveErlangA, type WaitStats } from "./erlang-a.ts";
import { type AbandonmentDistributions, erlangAWaitDistributions } from "./erlang-a-wait-distributions.ts";
import { effectiveQueueLimit } from "./mgck-effective-queue-limit.ts";
import type { QueueSolution, QueueSpec } from "./solve-queue.ts";

/** Abandonment metrics of a queue. Times are in units of the mean service time. */
export interface Abandonment {
  readonly abandonedFraction: number;
  readonly served: WaitStats;
  readonly abandoned: WaitStats;
  /** Builds the delay distributions. Null if they must be fitted to the moments. */
  readonly distributions: ((serviceTimeMs: number) => AbandonmentDistributions) | null;
}

/** Lower bound on the delay multiplier `stretch`, which would be 0 for constant service and interarrival times. */
const MIN_STRETCH = 1e-3;

/**
 * Solves a queue whose requests time out after a random, exponential time (patience). The Erlang-A model is exact for
 * Poisson arrivals and exponential service. Otherwise, service and interarrival times are scaled by g, and patience is
 * unchanged.
 *
 * The approximation has the correct limits: the no-abandonment delay for long patience, Erlang B for zero patience, the
 * fluid limit in overload, and the reflected Ornstein–Uhlenbeck limit for one busy server (Ward and Glynn 2003).
 * Against Markov chains with Erlang-2 and hyperexponential service (c = 1–8, ρ = 0.7–1.4, patience of 0.5–10 service
 * times), the abandonment rate is off by 5% on average and 18% at most.
 * @param spec a queue with abandonment
 * @param stretch g, the mean delay without abandonment divided by that of M/M/c
 */
export function solveAbandonmentQueue(spec: QueueSpec, patience: number, stretch: number): QueueSolution {
  const g = Math.max(MIN_STRETCH, stretch);
  const isExact = spec.variability === 1 && spec.arrivalScv === 1;
  const effectiveLimit =
    spec.queueLimit === null || isExact ? spec.queueLimit : effectiveQueueLimit(spec.servers, spec.queueLimit, 1 / g);
  const solve = (queueLimit: number | null): ErlangA =>
    solveErlangA({
      servers: spec.servers,
      offeredLoad: spec.offeredLoad,
      queueLimit,
      patience: patience / g,
      scalability: spec.scalability ?? null,
      instances: spec.instances ?? 1,
    });
  const queue = solve(effectiveLimit === null ? null : Math.round(effectiveLimit));
  const lower = effectiveLimit === null || Number.isInteger(effectiveLimit) ? queue : solve(Math.floor(effectiveLimit));
  const upper = effectiveLimit === null || Number.isInteger(effectiveLimit) ? queue : solve(Math.ceil(effectiveLimit));
  const fraction = effectiveLimit === null ? 0 : effectiveLimit - Math.floor(effectiveLimit);
  const interpolate = (select: (solved: ErlangA) => number): number =>
    (1 - fraction) * select(lower) + fraction * select(upper);
  const interpolateWait = (select: (solved: ErlangA) => WaitStats): WaitStats => ({
    waitProbability: interpolate((solved) => select(solved).waitProbability),
    conditionalMean: g * interpolate((solved) => select(solved).conditionalMean),
    conditionalScv: interpolate((solved) => select(solved).conditionalScv),
  });
  const accepted = interpolateWait((solved) => solved.accepted);
  const rejectedFraction = interpolate((solved) => solved.rejectedFraction);
  const abandonedFraction = interpolate((solved) => solved.abandonedFraction);
  const servedLoad = spec.offeredLoad * (1 - rejectedFraction - abandonedFraction);
  return {
    rejectedFraction,
    waitProbability: accepted.waitProbability,
    // If the queue limit is fractional, solve for the delay from Little's law (Little 1961): abandonment rate = mean
    // queue length / patience.
    conditionalMeanWait:
      fraction === 0 || accepted.waitProbability === 0
        ? accepted.conditionalMean
        : (abandonedFraction * patience) / ((1 - rejectedFraction) * accepted.waitProbability),
    conditionalScv: accepted.conditionalScv,
    ...(spec.scalability == null ? {} : { serviceStretch: interpolate((solved) => solved.busy) / servedLoad }),
    abandonment: {
      abandonedFraction,
      served: interpolateWait((solved) => solved.served),
      abandoned: interpolateWait((solved) => solved.abandoned),
      distributions: fraction === 0 ? (serviceTimeMs) => erlangAWaitDistributions(queue, g * serviceTimeMs) : null,
    },
    exactness: exactnessOf(spec, isExact),
  };
}

function exactnessOf(spec: QueueSpec, isExact: boolean): StationAccuracy {
  const notation = spec.queueLimit === null ? "c" : "c/K";
  const contended = spec.scalability == null ? "" : ", server contention";
  if (isExact) {
    return poisson({
      kind: spec.scalability == null ? "exact" : "approximation",
      model: `M/M/${notation}+M (Erlang-A${contended})`,
      source: "Palm 1957; Garnett, Mandelbaum, and Reiman 2002",
      typicalErrorPercent: spec.scalability == null ? null : 1,
    });
  }
  const isPoisson = spec.arrivalScv === 1;
  const accuracy = approximation(
    `${isPoisson ? "M" : "GI"}/G/${notation}+M via time-scaled Erlang-A${contended}`,
    "Garnett, Mandelbaum, and Reiman 2002; scaling from Ward and Glynn 2003",
    5,
  );
  return isPoisson ? fittedPoisson(accuracy) : accuracy;
}
