import { exceedsTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { Architecture } from "./architecture.ts";
import type { Scaler, SizeBounds, SizeValues } from "./scaler.ts";
import type { Trial, Usage, Usages } from "./trial.ts";

/** A computation that yields after each trial, so that its caller can count trials and cancel. */
export type Search<Value> = Generator<undefined, Value, undefined>;

export interface CapacityProblem {
  readonly architecture: Architecture;
  /** The architecture at its smallest sizes and the load to size it for. */
  readonly smallest: Trial;
  readonly bounds: SizeBounds;
  maxUtilizationOf(resource: string, usage: Usage): number;
}

export interface Fit {
  readonly values: SizeValues;
  readonly trial: Trial;
  /** Resources that stay above their utilization limit, by key. */
  readonly overloads: Usages;
}

const maxRounds = 20;

/** A blocked resource's utilization is unbounded if a callee saturates, so it at most doubles in one round. */
const maxBlockedGrowth = 2;

/** A resource that needs this multiple of the capacity that linear scaling predicts has a hot key or a serial limit. */
const maxInefficiency = 3;

/**
 * Sizes every resource at once with the utilization law. Blocking calls and uneven load make capacity nonlinear, so it
 * repeats until nothing needs to grow, and then tries once to shrink.
 */
export function* fitCapacity(problem: CapacityProblem): Search<Fit> {
  const smallest: Fit = { values: new Map(), trial: problem.smallest, overloads: new Map() };
  const estimate = resize(problem, smallest, problem.smallest.minimumUsages(), "both");
  const grown = yield* grow(problem, (yield* tryValues(problem, estimate)) ?? smallest);
  if (grown.overloads.size > 0) return grown;
  const shrunk = yield* tryValues(problem, resize(problem, grown, grown.trial.usages(), "down"));
  const regrown = shrunk && (yield* grow(problem, shrunk));
  return regrown?.overloads.size === 0 && monthlyCostOf(regrown) <= monthlyCostOf(grown) ? regrown : grown;
}

export function monthlyCostOf({ trial }: Pick<Fit, "trial">): number {
  return trial.cost().monthlyTotal ?? 0;
}

/** Grows sizes until every resource is within its limit or can't grow any further. */
export function* grow(problem: CapacityProblem, start: Fit): Search<Fit> {
  let fit = start;
  for (let round = 0; ; round++) {
    const minimum = fit.trial.minimumUsages();
    // A solution is meaningful only after the overloads that need no solution are gone.
    const isSolvable = overloadsOf(problem, minimum).size === 0;
    const usages = isSolvable ? boundedUsages(fit.trial) : minimum;
    const overloads = overloadsOf(problem, usages);
    // Overshoot more in each round, because capacity that grows sublinearly would otherwise converge slowly.
    const overshoot = 1 + 0.01 * Math.max(0, round - 2) ** 2;
    const wanted = new Map(usages);
    for (const scaler of problem.architecture.scalers) {
      const usage = overloads.get(scaler.resource);
      if (usage === undefined) continue;
      const bound = isSolvable ? Number.POSITIVE_INFINITY : maxInefficiency * linearUtilization(problem, scaler, fit);
      wanted.set(scaler.resource, { ...usage, utilization: Math.min(usage.utilization * overshoot, bound) });
    }
    const next = round < maxRounds ? yield* tryValues(problem, resize(problem, fit, wanted, "up")) : null;
    if (next === null) return { ...fit, overloads };
    fit = next;
  }
}

/** Returns the utilization that a resource would have if its capacity grew in proportion to its sizes. */
function linearUtilization({ smallest }: CapacityProblem, scaler: Scaler, { values }: Fit): number {
  const utilization = smallest.minimumUsages().get(scaler.resource)?.utilization ?? 0;
  return (utilization * scaler.capacityOf(new Map())) / scaler.capacityOf(values);
}

function boundedUsages(trial: Trial): Usages {
  return new Map(
    [...trial.usages()].map(([key, usage]) => {
      const bound = Math.max(1, maxBlockedGrowth * (trial.minimumUsages().get(key)?.utilization ?? 0));
      return [key, { ...usage, utilization: Math.min(usage.utilization, bound) }];
    }),
  );
}

function overloadsOf(problem: CapacityProblem, usages: Usages): Usages {
  return new Map(
    [...usages].filter(([key, usage]) => exceedsTarget(usage.utilization, problem.maxUtilizationOf(key, usage))),
  );
}

/** Returns the sizes that the utilization law gives, or null if nothing changes in the given direction. */
function resize(
  { architecture, bounds, maxUtilizationOf }: CapacityProblem,
  { values }: Fit,
  usages: Usages,
  direction: "up" | "down" | "both",
): SizeValues | null {
  const resized = new Map(values);
  let hasChanged = false;
  for (const scaler of architecture.scalers) {
    const usage = usages.get(scaler.resource);
    if (usage === undefined || !Number.isFinite(usage.utilization)) continue;
    const inherited = [...(scaler.follows ?? [])].reduce(
      (factor, [key, initial]) => (factor * (resized.get(key) ?? initial)) / (values.get(key) ?? initial),
      1,
    );
    const utilization = usage.utilization / inherited;
    const maxUtilization = maxUtilizationOf(scaler.resource, usage);
    const chosen = scaler.resize({ values, resized, utilization, maxUtilization, bounds });
    const factor = scaler.capacityOf(chosen) / scaler.capacityOf(values);
    const isNeeded =
      factor > 1 && (exceedsTarget(utilization, maxUtilization) || scaler.lacksSpare?.(values, utilization));
    const isAllowed = direction === "both" || inherited !== 1 || (direction === "up" ? isNeeded : factor < 1);
    if (factor === 1 || !isAllowed) continue;
    hasChanged = true;
    for (const [key, value] of chosen) resized.set(key, value);
  }
  return hasChanged ? resized : null;
}

/** Returns null if there are no sizes to try, or they make the design invalid. */
function* tryValues({ architecture, smallest }: CapacityProblem, given: SizeValues | null): Search<Fit | null> {
  if (given === null) return null;
  yield;
  const sized = architecture.tryValues(given, smallest.load);
  return sized && { ...sized, overloads: new Map() };
}
