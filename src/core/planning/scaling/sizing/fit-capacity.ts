import type { Catalog } from "#src/core/compile/resolved-design.ts";
import type { Architecture } from "./architecture.ts";
import { rounding, type Scaler, type SizeValues } from "./scaler.ts";
import { createTrial, modelOf, type Trial, type Usage, type Usages } from "./trial.ts";

/** A computation that yields after each trial, so that its caller can count trials and cancel. */
export type Search<Value> = Generator<undefined, Value, undefined>;

export interface CapacityProblem {
  readonly architecture: Architecture;
  readonly catalog: Catalog;
  readonly load: number;
  readonly ceiling: SizeValues | null;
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

/** If twice the capacity leaves more than this fraction of the utilization, a hot key or a lock is the limit. */
const stalledFraction = 0.9;

/**
 * Sizes every resource at once with the utilization law, starting from any sizes. Blocking calls and uneven load make
 * capacity nonlinear, so it repeats until nothing needs to grow, and then tries once more to shrink.
 */
export function* fitCapacity(problem: CapacityProblem, start: SizeValues): Search<Fit> {
  const first = (yield* tryValues(problem, start)) ?? (yield* smallest(problem));
  const estimate = resize(problem, first, first.trial.minimumUsages(), "both");
  const grown = yield* grow(problem, (estimate && (yield* tryValues(problem, estimate))) ?? first);
  if (grown.overloads.size > 0) return grown;
  const smaller = resize(problem, grown, grown.trial.usages(), "down");
  const shrunk = smaller && (yield* tryValues(problem, smaller));
  const regrown = shrunk && (yield* grow(problem, shrunk));
  return regrown?.overloads.size === 0 && monthlyCostOf(regrown) <= monthlyCostOf(grown) ? regrown : grown;
}

export function monthlyCostOf({ trial }: Pick<Fit, "trial">): number {
  return trial.cost().monthlyTotal ?? 0;
}

/** Grows sizes until every resource is within its limit or can't grow any further. */
export function* grow(problem: CapacityProblem, start: Fit): Search<Fit> {
  const checkpoints = new Map<string, { capacity: number; utilization: number }>();
  const stalled = new Set<string>();
  let fit = start;
  for (let round = 0; ; round++) {
    const minimum = fit.trial.minimumUsages();
    // A solution is meaningful only after the overloads that need no solution are gone.
    const usages = overloadsOf(problem, minimum).size > 0 ? minimum : boundedUsages(fit.trial);
    const overloads = overloadsOf(problem, usages);
    for (const scaler of problem.architecture.scalers) {
      const now = { capacity: scaler.capacityOf(fit.values), utilization: utilizationOf(scaler, minimum) };
      const before = checkpoints.get(scaler.resource);
      if (before !== undefined && now.capacity < 2 * before.capacity) continue;
      if (before !== undefined && now.utilization > stalledFraction * before.utilization) stalled.add(scaler.resource);
      checkpoints.set(scaler.resource, now);
    }
    // Overshoot more in each round, because capacity that grows sublinearly would otherwise converge slowly.
    const overshoot = 1 + 0.01 * Math.max(0, round - 2) ** 2;
    const growable = new Map(
      [...usages]
        .filter(([key]) => !stalled.has(key))
        .map(([key, usage]) => [
          key,
          { ...usage, utilization: usage.utilization * (overloads.has(key) ? overshoot : 1) },
        ]),
    );
    const values = round < maxRounds ? resize(problem, fit, growable, "up") : null;
    const next = values && (yield* tryValues(problem, values));
    if (!next) return { ...fit, overloads };
    fit = next;
  }
}

function utilizationOf({ resource }: Scaler, usages: Usages): number {
  return usages.get(resource)?.utilization ?? 0;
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
    [...usages].filter(([key, usage]) => usage.utilization > problem.maxUtilizationOf(key, usage) * (1 + rounding)),
  );
}

/** Returns the sizes that the utilization law gives, or null if nothing changes in the given direction. */
function resize(
  { architecture, ceiling, maxUtilizationOf }: CapacityProblem,
  { values, trial }: Fit,
  usages: Usages,
  direction: "up" | "down" | "both",
): SizeValues | null {
  const next = new Map(values);
  const growth = new Map<string, number>();
  for (const scaler of architecture.scalers) {
    const usage = usages.get(scaler.resource);
    if (usage === undefined || !Number.isFinite(usage.utilization)) continue;
    const utilization = usage.utilization / (growth.get(scaler.follows ?? "") ?? 1);
    const maxUtilization = maxUtilizationOf(scaler.resource, usage);
    const resized = scaler.resize({ trial, values, utilization, maxUtilization, ceiling });
    const factor = scaler.capacityOf(resized) / scaler.capacityOf(values);
    const isUp = factor > 1 && utilization > maxUtilization * (1 + rounding);
    if (factor === 1 || (direction === "up" && !isUp) || (direction === "down" && factor > 1)) continue;
    growth.set(scaler.resource, factor);
    for (const [key, value] of resized) next.set(key, value);
  }
  return growth.size === 0 ? null : next;
}

/** Returns null if the sizes make the design invalid. */
function* tryValues({ architecture, catalog, load }: CapacityProblem, given: SizeValues): Search<Fit | null> {
  yield;
  const { design, values } = architecture.withSizes(given);
  const model = design === architecture.design ? architecture : modelOf(design, catalog);
  return model && { values, trial: createTrial(design, catalog, load, model), overloads: new Map() };
}

function* smallest({ architecture, catalog, load }: CapacityProblem): Search<Fit> {
  yield;
  return {
    values: new Map(),
    trial: createTrial(architecture.design, catalog, load, architecture),
    overloads: new Map(),
  };
}
