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
 * requests, which are the same ones, so a group that needs every branch keeps the pace of the slowest.
 */
export function eventualOutcome(branches: readonly BranchOutcome[], needed: number | null): ParallelOutcome {
  const backlogged = branches.filter(({ absent, succeeded, failed }) => absent === 0 && succeeded + failed < 1 - 1e-12);
  if (needed !== null || backlogged.length < 2) return parallelOutcome(branches, needed);
  const paces = backlogged.map(({ succeeded, failed }) => succeeded / (1 - failed));
  const served = branches.map((each) => (backlogged.includes(each) ? { ...each, succeeded: 1 - each.failed } : each));
  const { succeeded, failed } = parallelOutcome(served, needed);
  return { succeeded: succeeded * Math.min(...paces), failed };
}

/**
 * Like `eventualOutcome` for a group that needs every branch, if backlogs drop the requests that wait too long. They
 * drop the same requests, so the group loses only as many as its slowest branch.
 * @param expired By branch, the part of `failed` that a backlog drops.
 */
export function expiringOutcome(branches: readonly BranchOutcome[], expired: readonly number[]): ParallelOutcome {
  const waiting = branches.map((each, index) =>
    each.absent === 0 ? { ...each, failed: each.failed - (expired[index] ?? 0) } : each,
  );
  const drained = waiting.map((each, index) => ({ ...each, succeeded: 1 - (branches[index]?.failed ?? 0) }));
  return {
    succeeded: eventualOutcome(waiting, null).succeeded,
    failed: 1 - eventualOutcome(drained, null).succeeded,
  };
}
