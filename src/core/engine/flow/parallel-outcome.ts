import { ascending, unique } from "#src/core/util/collections.ts";

/**
 * One branch of a parallel group. It's skipped with probability `absent`. The other probabilities assume that it runs.
 */
export interface BranchOutcome {
  readonly absent: number;
  readonly succeeded: number;
  readonly failed: number;
}

interface ParallelOutcome {
  readonly succeeded: number;
  readonly failed: number;
}

/**
 * Returns the probabilities that a group of parallel calls succeeds and that it fails. `needed` is the number of
 * successes required, capped at the number of branches that run, or null for all. A branch stuck in a backlog neither
 * succeeds nor fails.
 */
export function parallelOutcome(branches: readonly BranchOutcome[], needed: number | null): ParallelOutcome {
  if (branches.every(({ succeeded, failed }) => succeeded === 1 && failed === 0)) return { succeeded: 1, failed: 0 };
  if (needed === null) {
    let succeeded = 1;
    let noFailure = 1;
    for (const { absent, succeeded: success, failed } of branches) {
      succeeded *= absent + (1 - absent) * success;
      noFailure *= 1 - (1 - absent) * failed;
    }
    return { succeeded, failed: 1 - noFailure };
  }
  // Probability of each combination of how many branches ran, succeeded, and failed, as a flattened 3D array. Branches
  // are independent and are added one at a time.
  const size = branches.length + 1;
  let probabilities = new Float64Array(size ** 3);
  probabilities[0] = 1;
  for (const { absent, succeeded, failed } of branches) {
    const next = new Float64Array(size ** 3);
    const runs = 1 - absent;
    for (let index = 0; index < probabilities.length; index++) {
      const before = probabilities[index] ?? 0;
      if (before === 0) continue;
      const add = (to: number, probability: number): void => {
        if (probability > 0) next[to] = (next[to] ?? 0) + before * probability;
      };
      const ran = index + size * size;
      add(index, absent);
      add(ran + size, runs * succeeded);
      add(ran + 1, runs * failed);
      add(ran, runs * Math.max(0, 1 - succeeded - failed));
    }
    probabilities = next;
  }
  let successProbability = 0;
  let failureProbability = 0;
  for (let index = 0; index < probabilities.length; index++) {
    const ran = Math.floor(index / (size * size));
    const succeeded = Math.floor(index / size) % size;
    const failed = index % size;
    const target = Math.min(needed, ran);
    if (succeeded >= target) successProbability += probabilities[index] ?? 0;
    else if (failed > ran - target) failureProbability += probabilities[index] ?? 0;
  }
  return { succeeded: successProbability, failed: failureProbability };
}

/**
 * Like `parallelOutcome`, for probabilities that include responses from a backlog. Each backlog serves its oldest
 * requests, which are the same ones, so a group keeps the pace of the slowest branch that it needs.
 */
export function eventualOutcome(branches: readonly BranchOutcome[], needed: number | null): ParallelOutcome {
  const backlogged = branches.filter(({ absent, succeeded, failed }) => absent === 0 && succeeded + failed < 1 - 1e-12);
  if (backlogged.length < 2) return parallelOutcome(branches, needed);
  const paceOf = ({ succeeded, failed }: BranchOutcome): number => succeeded / (1 - failed);
  /** Returns the outcome of a request that only the backlogs with at least this pace reach. */
  const outcomeAt = (pace: number): ParallelOutcome => {
    const reached = branches.map((each) =>
      backlogged.includes(each) ? { ...each, succeeded: paceOf(each) >= pace ? 1 - each.failed : 0 } : each,
    );
    return parallelOutcome(reached, needed);
  };
  const paces = unique([...backlogged.map(paceOf), 1]).sort(ascending((pace) => pace));
  let succeeded = 0;
  let failed = 0;
  let previousPace = 0;
  for (const pace of paces) {
    const outcome = outcomeAt(pace);
    succeeded += (pace - previousPace) * outcome.succeeded;
    // A backlog fails no request, so this is the same at every pace.
    failed = outcome.failed;
    previousPace = pace;
    if (outcome.succeeded === 0) break;
  }
  return { succeeded, failed };
}

/**
 * Like `eventualOutcome`, if backlogs drop the requests that wait too long. They drop the same requests, so the group
 * loses only as many as the slowest branch that it needs.
 * @param expired By branch, the part of `failed` that a backlog drops.
 */
export function expiringOutcome(
  branches: readonly BranchOutcome[],
  expired: readonly number[],
  needed: number | null,
): ParallelOutcome {
  const waiting = branches.map((each, index) =>
    each.absent === 0 ? { ...each, failed: each.failed - (expired[index] ?? 0) } : each,
  );
  const drained = waiting.map((each, index) => ({ ...each, succeeded: 1 - (branches[index]?.failed ?? 0) }));
  return {
    succeeded: eventualOutcome(waiting, needed).succeeded,
    failed: 1 - eventualOutcome(drained, needed).succeeded,
  };
}
