import { type RetryStability, searchRetryStability } from "#src/core/engine/solve/limits/retry-stability.ts";
import { type LatencyLimit, searchMaxLoadWithinSlos } from "#src/core/engine/solve/limits/slo-load-limit.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { sharedBudget, stepsForModel } from "#src/core/engine/solve/solver-budget.ts";

interface LoadSearches {
  readonly latency: LatencyLimit | null;
  readonly retries: RetryStability | null;
  /** False if a search exceeded its compute budget. That search's result is then null. */
  readonly isComplete: boolean;
}

/**
 * Searches for the loads at which a latency SLO is missed and a retry storm starts. Yields after each solve.
 * @param saturationLoads in ascending order, or undefined if they take too much computation
 */
export function* searchLoads(
  prepared: PreparedModel,
  saturationLoads: () => readonly { readonly load: number }[] | undefined,
  retrySafeLoads: () => ReadonlyMap<number, number>,
): Generator<undefined, LoadSearches, undefined> {
  const loads = saturationLoads();
  if (loads === undefined) return { latency: null, retries: null, isComplete: false };
  const limit = loads[0]?.load ?? null;
  const latency = yield* withinBudget(prepared, searchMaxLoadWithinSlos(prepared, limit));
  let retries: RetryStability | null | undefined = null;
  if (retrySafeLoads().size > 0) {
    yield;
    retries = yield* withinBudget(prepared, searchRetryStability(prepared, limit, retrySafeLoads()));
  }
  const isComplete = latency !== undefined && retries !== undefined;
  return { latency: latency ?? null, retries: retries ?? null, isComplete };
}

function* withinBudget<Found>(
  prepared: PreparedModel,
  search: Generator<unknown, Found, undefined>,
): Generator<undefined, Found | undefined, undefined> {
  const budget = sharedBudget();
  for (;;) {
    const step = budget.run(() => search.next(), stepsForModel(prepared));
    if (step === undefined) return undefined;
    if (step.done === true) return step.value;
    yield;
  }
}
