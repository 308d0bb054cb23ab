import { balancedHyperexponential } from "#src/core/engine/latency/service-moments.ts";

/** A service time with mean 1, modeled as a chain of exponentially distributed steps (phases). */
export interface PhaseType {
  /** Probability of starting in each phase. */
  readonly initial: readonly number[];
  /** Completion rate of each service phase. */
  readonly rates: readonly number[];
  /** Successor of each phase, or null if service ends there. */
  readonly next: readonly (number | null)[];
}

/**
 * A highly variable service time: one of two exponential phases (balanced hyperexponential; Tijms 2003, appendix B).
 * @param scv variance / mean², 1 or more
 */
export function hyperexponentialPhases(scv: number): PhaseType {
  const { probabilities, means } = balancedHyperexponential(scv);
  return { initial: probabilities, rates: means.map((mean) => 1 / mean), next: [null, null] };
}

/**
 * A service time of `count` equal exponential phases in sequence (Erlang distribution).
 * @param count an integer, 1 or more
 */
export function erlangPhases(count: number): PhaseType {
  const phases = Array.from({ length: count }, (_, k) => k);
  return {
    initial: phases.map((k) => (k === 0 ? 1 : 0)),
    rates: phases.map(() => count),
    next: phases.map((k) => (k + 1 < count ? k + 1 : null)),
  };
}
