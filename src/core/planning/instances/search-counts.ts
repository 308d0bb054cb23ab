import type { Progress } from "#src/core/util/work-budget.ts";
import {
  findFirstViolation,
  type InstanceCounts,
  type PlanConstraints,
  sloExcess,
  type Trial,
  type TrialSolver,
} from "./trial-solver.ts";

/** A search step that yields progress after each trial. */
export type Search<Output> = Generator<Progress, Output, undefined>;

/** Maximum rounds for blocking callers and their dependencies to converge. */
const maxRounds = 100;
/** Step size as a fraction of the instance count, at least 1. Trimming later removes any overshoot. */
const stepFraction = 1 / 32;
/** A step that closes less than this fraction of the gap to the SLOs counts as no gain. */
const minGain = 1e-7;
/**
 * With more scalable components than this, trading instances between them is skipped: there are too many combinations.
 */
const maxExchangeNodes = 8;

function withCount(counts: InstanceCounts, index: number, value: number): InstanceCounts {
  return counts.map((count, position) => (position === index ? value : count));
}

/** Raises each component's count from `start` to the minimum that meets its utilization limit. */
export function* raiseForCapacity(
  solver: TrialSolver,
  constraints: PlanConstraints,
  start: InstanceCounts,
): Search<InstanceCounts> {
  let counts = start;
  for (let round = 0; round < maxRounds; round++) {
    const trial = solver.solve(counts);
    yield searchProgress(solver);
    const raised = counts.map((count, index) => {
      const scalableNode = constraints.scalableNodes[index];
      if (scalableNode === undefined) return count;
      const utilization = trial.utilization[scalableNode.node] ?? 0;
      const maxUtilization = constraints.maxUtilization[index] ?? 1;
      if (!(utilization > maxUtilization * (1 + 1e-9))) return count;
      // A caller that blocks on an overloaded dependency has infinite utilization. Size it after the dependency.
      const needed = Number.isFinite(utilization) ? Math.ceil((count * utilization) / maxUtilization - 1e-9) : 0;
      return Math.min(scalableNode.maxInstances, Math.max(count + (needed > 0 ? 1 : 0), needed));
    });
    if (raised.every((count, index) => count === counts[index])) {
      const doubled = doubleUnbounded(trial, constraints, counts);
      if (doubled === null) return counts;
      counts = doubled;
    } else counts = raised;
  }
  return counts;
}

/** Doubles the count of every component with infinite utilization. Returns null if no count changes. */
function doubleUnbounded(trial: Trial, constraints: PlanConstraints, counts: InstanceCounts): InstanceCounts | null {
  const doubled = counts.map((count, index) => {
    const scalableNode = constraints.scalableNodes[index];
    const isUnbounded = scalableNode !== undefined && trial.utilization[scalableNode.node] === Number.POSITIVE_INFINITY;
    return isUnbounded ? Math.min(scalableNode.maxInstances, 2 * count) : count;
  });
  return doubled.every((count, index) => count === counts[index]) ? null : doubled;
}

/** Restores instances, up to the current counts, until the previously met availability SLOs are met again. */
export function* raiseForAvailability(
  solver: TrialSolver,
  constraints: PlanConstraints,
  start: InstanceCounts,
  currentCounts: InstanceCounts,
): Search<InstanceCounts> {
  const shortfallOf = (counts: InstanceCounts): number => {
    const { availability } = solver.solve(counts);
    return constraints.availability.reduce(
      (sum, { journey, target }) => sum + Math.max(0, target - (availability[journey] ?? 1)),
      0,
    );
  };
  let counts = start;
  for (let missed = shortfallOf(counts); missed > 0; ) {
    let best: { readonly counts: InstanceCounts; readonly missed: number } | null = null;
    for (const [index, count] of counts.entries()) {
      if (count >= (currentCounts[index] ?? 1)) continue;
      const changed = withCount(counts, index, count + 1);
      const remaining = shortfallOf(changed);
      yield searchProgress(solver);
      if (best === null || remaining < best.missed) best = { counts: changed, missed: remaining };
    }
    if (best === null) return counts;
    ({ counts, missed } = best);
  }
  return counts;
}

/** Greedily adds the instances that reduce missed percentiles most, until all active SLOs are met or no step helps. */
export function* raiseForTargets(
  solver: TrialSolver,
  constraints: PlanConstraints,
  start: InstanceCounts,
): Search<InstanceCounts> {
  let counts = start;
  for (;;) {
    const missed = sloExcess(solver.solve(counts), constraints);
    if (missed === 0) return counts;
    let best: { readonly counts: InstanceCounts; readonly gain: number } | null = null;
    for (const [index, scalableNode] of constraints.scalableNodes.entries()) {
      const count = counts[index] ?? 1;
      const step = Math.max(1, Math.floor(count * stepFraction));
      if (count + step > scalableNode.maxInstances) continue;
      const changed = withCount(counts, index, count + step);
      const gain = (missed - sloExcess(solver.solve(changed), constraints)) / step;
      yield searchProgress(solver);
      if (gain > minGain * missed && (best === null || gain > best.gain)) best = { counts: changed, gain };
    }
    if (best === null) return counts;
    counts = best.counts;
  }
}

/**
 * Removes unneeded instances, starting with the largest component, until no single instance can be removed. In small
 * designs, also trades any two instances for one instance of another component.
 */
export function* trimInstances(
  solver: TrialSolver,
  constraints: PlanConstraints,
  start: InstanceCounts,
  floor: InstanceCounts,
): Search<InstanceCounts> {
  const isFeasible = (counts: InstanceCounts): boolean =>
    findFirstViolation(solver.solve(counts), constraints) === null;
  let counts = start;
  for (;;) {
    const before = counts;
    for (const index of bySize(counts)) {
      const minCount = yield* findMinCount(solver, isFeasible, counts, index, floor[index] ?? 1);
      counts = withCount(counts, index, minCount);
    }
    if (counts.every((count, index) => count === before[index])) {
      const exchanged = yield* exchange(solver, constraints, isFeasible, counts, floor);
      if (exchanged === null) return counts;
      counts = exchanged;
    }
  }
}

function bySize(counts: InstanceCounts): readonly number[] {
  return [...counts.keys()].sort((a, b) => (counts[b] ?? 0) - (counts[a] ?? 0) || a - b);
}

/** Finds one component's minimum feasible count by binary search, with the other counts fixed. */
function* findMinCount(
  solver: TrialSolver,
  isFeasible: (counts: InstanceCounts) => boolean,
  counts: InstanceCounts,
  index: number,
  floor: number,
): Search<number> {
  let minCount = counts[index] ?? 1;
  let low = floor;
  // Try one fewer instance first, because that usually ends the search.
  let guess = minCount - 1;
  while (guess >= low) {
    const isEnough = isFeasible(withCount(counts, index, guess));
    yield searchProgress(solver);
    if (isEnough) minCount = guess;
    else low = guess + 1;
    if (guess === minCount - 1 && !isEnough) break;
    guess = Math.floor((low + minCount) / 2);
    if (guess >= minCount) guess = minCount - 1;
  }
  return minCount;
}

/** Trading instances between components can help only with latency SLOs. */
function mayTrade({ active, maxTradedInstances }: PlanConstraints, counts: InstanceCounts): boolean {
  const total = counts.reduce((sum, count) => sum + count, 0);
  return active.size > 0 && counts.length <= maxExchangeNodes && total <= maxTradedInstances;
}

function* exchange(
  solver: TrialSolver,
  constraints: PlanConstraints,
  isFeasible: (counts: InstanceCounts) => boolean,
  counts: InstanceCounts,
  floor: InstanceCounts,
): Search<InstanceCounts | null> {
  if (!mayTrade(constraints, counts)) return null;
  for (let removed = 0; removed < counts.length; removed++) {
    for (let other = removed; other < counts.length; other++) {
      const fewer = counts.map(
        (count, position) => count - (position === removed ? 1 : 0) - (position === other ? 1 : 0),
      );
      if (fewer.some((count, position) => count < (floor[position] ?? 1))) continue;
      for (let added = 0; added < counts.length; added++) {
        if (added === removed || added === other) continue;
        const changed = withCount(fewer, added, (fewer[added] ?? 0) + 1);
        const isEnough = isFeasible(changed);
        yield searchProgress(solver);
        if (isEnough) return changed;
      }
    }
  }
  return null;
}

/** Swaps expensive instances for cheaper ones, one for one, as long as all constraints are met. */
export function* reduceCost(
  solver: TrialSolver,
  constraints: PlanConstraints,
  start: InstanceCounts,
  floor: InstanceCounts,
): Search<InstanceCounts> {
  const { scalableNodes } = constraints;
  const priceOf = (index: number): number => scalableNodes[index]?.monthlyCost ?? 0;
  const byPrice = [...scalableNodes.keys()].sort((a, b) => priceOf(a) - priceOf(b) || a - b);
  let counts = start;
  for (let isChanged = mayTrade(constraints, counts); isChanged; ) {
    isChanged = false;
    for (const expensive of [...byPrice].reverse()) {
      for (const cheap of byPrice) {
        const [from = 1, to = 1] = [counts[expensive], counts[cheap]];
        if (priceOf(cheap) >= priceOf(expensive)) break;
        if (from <= (floor[expensive] ?? 1) || to >= (scalableNodes[cheap]?.maxInstances ?? 1)) continue;
        const changed = withCount(withCount(counts, expensive, from - 1), cheap, to + 1);
        const isEnough = findFirstViolation(solver.solve(changed), constraints) === null;
        yield searchProgress(solver);
        if (!isEnough) continue;
        counts = changed;
        isChanged = true;
      }
    }
  }
  return counts;
}

/** The total is null because the length of a search is unknown in advance. */
export function searchProgress(solver: TrialSolver): Progress {
  return { done: solver.evaluations, total: null };
}
