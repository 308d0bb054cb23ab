import { eventualOutcome, parallelOutcome } from "../flow/parallel-outcome.ts";
import { kthFastest } from "../latency/kth-fastest.ts";
import { slowestOf } from "../latency/slowest-of.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { failureRatio, mixWeighted, type Outcome, totalSuccessRatio, type WeightedDistribution } from "./outcome.ts";

interface ForkJoinBranch {
  /** Probability that the branch is skipped. */
  readonly absent: number;
  /** Outcome given that the branch runs. */
  readonly outcome: Outcome;
}

/**
 * If at most this many parallel branches can fail, latency is computed for each combination of successes and failures.
 */
const MAX_UNCERTAIN_BRANCHES = 5;

/**
 * Computes the outcome of a fork-join. It succeeds at the `needed`-th success (all branches if null) and fails as soon
 * as that becomes impossible. The latency is a mixture over the sets of successful branches. Branches count as independent.
 */
export function forkJoinOutcome(branches: readonly ForkJoinBranch[], needed: number | null): Outcome {
  const inTime = parallelOutcome(
    branches.map(({ absent, outcome }) => ({ absent, succeeded: outcome.succeeded, failed: outcome.failed })),
    needed,
  );
  const eventually = eventualOutcome(
    branches.map(({ absent, outcome }) => ({
      absent,
      succeeded: totalSuccessRatio(outcome),
      failed: failureRatio(outcome),
    })),
    needed,
  );
  const certain = branches.every(({ outcome }) => outcome.succeeded === 1);
  const answered = certain ? 1 : inTime.succeeded;
  return {
    succeeded: answered,
    distribution: answered > 0 ? successDistribution(branches, needed) : null,
    succeededLate: certain ? 0 : Math.max(0, eventually.succeeded - inTime.succeeded),
    failed: inTime.failed,
    failureDistribution: inTime.failed > 0 ? failureDistributionOf(branches, needed) : null,
    failedLate: Math.max(0, eventually.failed - inTime.failed),
  };
}

function successDistribution(branches: readonly ForkJoinBranch[], needed: number | null): LatencyDistribution | null {
  const uncertain = branches.filter(({ outcome }) => outcome.succeeded < 1);
  if (needed === null || uncertain.length === 0 || uncertain.length > MAX_UNCERTAIN_BRANCHES) {
    // Don't enumerate which branches succeeded if all of them must have, or if there are too many combinations.
    return orderStatistic(branches, needed);
  }
  const terms: WeightedDistribution[] = [];
  const certain = branches.filter(({ outcome }) => outcome.succeeded === 1);
  const choose = (
    index: number,
    weight: number,
    succeeded: readonly ForkJoinBranch[],
    unsuccessfulCount: number,
  ): void => {
    if (weight === 0) return;
    const branch = uncertain[index];
    if (branch === undefined) {
      const ran = certain.length + succeeded.length + unsuccessfulCount;
      const running = [...certain, ...succeeded];
      if (running.length >= Math.min(needed, ran))
        terms.push({ weight, distribution: orderStatistic(running, needed) });
      return;
    }
    const { absent, outcome } = branch;
    choose(index + 1, weight * absent, succeeded, unsuccessfulCount);
    choose(
      index + 1,
      weight * (1 - absent) * outcome.succeeded,
      [...succeeded, { absent: 0, outcome }],
      unsuccessfulCount,
    );
    choose(index + 1, weight * (1 - absent) * (1 - outcome.succeeded), succeeded, unsuccessfulCount + 1);
  };
  choose(0, 1, [], 0);
  return mixWeighted(terms) ?? orderStatistic(branches, needed);
}

function orderStatistic(branches: readonly ForkJoinBranch[], needed: number | null): LatencyDistribution | null {
  const distributions: LatencyDistribution[] = [];
  const runProbabilities: number[] = [];
  for (const { absent, outcome } of branches) {
    if (outcome.distribution === null) continue;
    distributions.push(outcome.distribution);
    runProbabilities.push(1 - absent);
  }
  if (distributions.length === 0) return null;
  return needed === null || needed >= distributions.length
    ? slowestOf(distributions, runProbabilities)
    : kthFastest(Math.max(1, needed), distributions, runProbabilities);
}

/**
 * Returns the time until enough branches have failed that the join can't succeed. One is enough if all are required.
 */
function failureDistributionOf(branches: readonly ForkJoinBranch[], needed: number | null): LatencyDistribution | null {
  const failing = branches.filter(({ outcome }) => outcome.failed > 0);
  const terms = failing.map(({ absent, outcome }) => ({
    weight: (1 - absent) * outcome.failed,
    distribution: outcome.failureDistribution,
  }));
  const fatalFailureCount = needed === null ? 1 : branches.length - needed + 1;
  if (fatalFailureCount <= 1 || failing.length < fatalFailureCount) return mixWeighted(terms);
  const distributions = terms.flatMap(({ distribution }) => (distribution === null ? [] : [distribution]));
  return distributions.length < fatalFailureCount ? mixWeighted(terms) : kthFastest(fatalFailureCount, distributions);
}
