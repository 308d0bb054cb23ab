import { primaryOf } from "#src/core/compile/resolve/replica-reads.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { maxReplicasPerShard, maxShards } from "#src/core/component-api/sharding.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { addTo, descending, sumBy } from "#src/core/util/collections.ts";
import type { Bottleneck, SizeType } from "../scaling-plan.ts";
import type { Architecture } from "./architecture.ts";
import { type CapacityProblem, type Fit, fitCapacity, grow, monthlyCostOf, type Search } from "./fit-capacity.ts";
import { computeLatencyContributors } from "./latency-breakdown.ts";
import { type SizeBounds, type SizeValues, sizeKey, valueOfSize } from "./scaler.ts";
import { excessOf, findSloMisses, type SloMiss, sloKey } from "./slo-misses.ts";
import type { Trial, Usage } from "./trial.ts";

export interface Constraints {
  readonly catalog: Catalog;
  readonly maxUtilization: number;
  /** Higher limits, by resource key, for resources that exceed the target today and that no move relieves. */
  readonly relaxed: ReadonlyMap<string, number>;
  /** `sloKey` of each SLO that no move meets even at today's load. */
  readonly waived: ReadonlySet<string>;
  readonly shards?: SizeBounds["shards"];
  readonly floor?: SizeValues;
}

/** An architecture at its cheapest sizes for a load. */
export interface Sizing extends Fit {
  readonly architecture: Architecture;
  /** The constraints that no size meets, worst first. SLOs are checked only if nothing is overloaded. */
  readonly violations: readonly Bottleneck[];
}

/** Below this utilization, queueing is negligible, so more capacity can't meet an SLO. */
const minUtilization = 0.05;

const maxSloRounds = 30;
const maxConnectionRounds = 4;

/** Each shard is one more thing that can fail, so these premiums for fewer machines can meet an availability SLO. */
const availabilityPremiums = [0.25, 1, 10];

export function maxUtilizationOf({ relaxed, maxUtilization }: Constraints, key: string, { resource }: Usage): number {
  // Connection usage is already a worst case: it counts every connection that the pools can open.
  return relaxed.get(key) ?? (resource === "connections" ? 1 : maxUtilization);
}

/** Finds the cheapest sizes that keep an architecture within the utilization target and its SLOs. */
export function* sizeArchitecture(
  architecture: Architecture,
  load: number,
  constraints: Constraints,
  ceiling?: SizeValues,
): Search<Sizing> {
  yield;
  const { shards, floor, waived } = constraints;
  let problem: CapacityProblem = {
    architecture,
    smallest: architecture.smallestAt(load),
    bounds: { ...(ceiling && { ceiling }), ...(shards && { shards }), ...(floor && { floor }) },
    maxUtilizationOf: (key, usage) => maxUtilizationOf(constraints, key, usage),
  };
  let sizing = yield* solve(problem, waived);
  for (let round = 0; round < maxConnectionRounds; round++) {
    const bounds = withMoreServers(problem.bounds, sizing, constraints.maxUtilization);
    if (bounds === null) break;
    const spread = yield* solve({ ...problem, bounds }, waived);
    if (totalExcessOf(spread.violations) >= totalExcessOf(sizing.violations) && spread.overloads.size > 0) break;
    [problem, sizing] = [{ ...problem, bounds }, spread];
  }
  const canScaleUp = architecture.moves.some(({ type }) => type === "larger-machine");
  for (const premium of canScaleUp ? availabilityPremiums : []) {
    if (!sizing.violations.some(({ type }) => type === "availability")) break;
    const compact = yield* solve({ ...problem, bounds: { ...problem.bounds, premium } }, waived);
    if (compact.overloads.size > 0) break;
    sizing = compact;
  }
  return sizing;
}

/**
 * Each server has its own connection limit. Returns bounds with more shards, or else more replicas, for each database
 * that runs out of connections, and with more shards if its drawn replica is overloaded. Returns null if none can have
 * more.
 */
function withMoreServers(
  bounds: SizeBounds,
  { architecture, overloads, values }: Sizing,
  maxUtilization: number,
): SizeBounds | null {
  const raised = [...overloads.values()].flatMap(({ node, resource, utilization }) => {
    const { resolved } = architecture.compiled;
    const overloaded = resolved.nodeById.get(node);
    const database = overloaded === undefined ? node : primaryOf(resolved, overloaded).node.id;
    const sizeOf = (type: SizeType) =>
      architecture.sizes.find(({ key, min }) => key === sizeKey(type, database) && min > 0);
    const size =
      resource === "connections"
        ? (sizeOf("shards") ?? sizeOf("replicas"))
        : resource === "capacity" && database !== node
          ? sizeOf("shards")
          : undefined;
    if (size === undefined) return [];
    const [primaries, limit] = size.type === "shards" ? [0, maxShards] : [1, maxReplicasPerShard];
    const count = valueOfSize(size, values);
    const max = (bounds.ceiling ?? bounds.shards?.max)?.get(size.key) ?? limit;
    const excess = resource === "connections" ? utilization : utilization / maxUtilization;
    const needed = Math.min(Math.ceil((count + primaries) * excess * 1.05) - primaries, max);
    return needed > count ? [[size.key, needed] as const] : [];
  });
  return raised.length === 0 ? null : { ...bounds, floor: new Map([...(bounds.floor ?? []), ...raised]) };
}

function totalExcessOf(violations: readonly Bottleneck[]): number {
  return sumBy(violations, (violation) => excessOf(violation));
}

function* solve(problem: CapacityProblem, waived: ReadonlySet<string>): Search<Sizing> {
  const sized = yield* fitCapacity(problem);
  const overloads = [...sized.overloads.values()].map((usage) => ({ type: "utilization" as const, ...usage }));
  const { fit, misses } = overloads.length > 0 ? { fit: sized, misses: [] } : yield* meetSlos(problem, sized, waived);
  const violations = [...overloads, ...misses].sort(descending(excessOf));
  return { ...fit, architecture: problem.architecture, violations };
}

interface SloFit {
  readonly fit: Fit;
  readonly misses: readonly SloMiss[];
}

/**
 * Lowers the utilization limit of the resources that cause the most queueing per dollar until the SLOs are met. Then
 * undoes each reduction that the later ones made unnecessary.
 */
function* meetSlos(problem: CapacityProblem, start: Fit, waived: ReadonlySet<string>): Search<SloFit> {
  const check = (fit: Fit): SloFit => ({ fit, misses: findSloMisses(fit.trial, fit.trial.solution(), waived) });

  const initial = check(start);
  if (initial.misses.length === 0) return initial;
  const idle = start.trial.at(start.trial.load * 1e-6).solution();
  const hopeless = new Set(findSloMisses(start.trial, idle, waived).map(sloKey));
  if (hopeless.size > 0) return { fit: start, misses: initial.misses.filter((miss) => hopeless.has(sloKey(miss))) };

  const limits = new Map<string, number>();
  const limited: CapacityProblem = {
    ...problem,
    maxUtilizationOf: (key, usage) => limits.get(key) ?? problem.maxUtilizationOf(key, usage),
  };
  const exhausted = new Set<string>();
  let current = initial;
  for (let round = 0; round < maxSloRounds && current.misses.length > 0; round++) {
    const { trial } = current.fit;
    const keys = mostQueued(problem.architecture, trial, current.misses, exhausted);
    if (keys.length === 0) return current;
    const factor = Math.max(0.6, 0.92 - 0.03 * round);
    for (const key of keys) limits.set(key, factor * (trial.usages().get(key)?.utilization ?? 0));
    const grown = yield* grow(limited, current.fit);
    for (const key of keys) {
      if (grown.overloads.has(key)) limits.delete(key);
      if (grown.overloads.has(key) || (limits.get(key) ?? 0) < minUtilization) exhausted.add(key);
    }
    const next = [...grown.overloads.keys()].every((key) => keys.includes(key)) ? check(grown) : null;
    if (next !== null && totalExcessOf(next.misses) < totalExcessOf(current.misses)) current = next;
    else for (const key of keys) exhausted.add(key);
  }
  if (current.misses.length > 0) return current;
  for (const [key, limit] of limits.size > 1 ? [...limits] : []) {
    limits.delete(key);
    const relaxed = yield* fitCapacity(limited);
    const isCheaper = relaxed.overloads.size === 0 && monthlyCostOf(relaxed) < monthlyCostOf(current.fit);
    if (isCheaper && check(relaxed).misses.length === 0) current = { fit: relaxed, misses: [] };
    else limits.set(key, limit);
  }
  return current;
}

/** Resources whose queueing delay per dollar is at least this fraction of the highest grow in the same round. */
const similarFraction = 0.5;

/** Returns the keys of the scalable resources whose growth is likely to help the missed SLOs most for its cost. */
function mostQueued(
  { scalers }: Architecture,
  trial: Trial,
  misses: readonly SloMiss[],
  exhausted: ReadonlySet<string>,
): readonly string[] {
  const waits = new Map<string, number>();
  for (const miss of misses) if (miss.type === "retry-storm") waits.set(miss.node, Number.MAX_SAFE_INTEGER);
  const { journeyIds } = trial.compiled.model;
  for (const journey of new Set(misses.flatMap((miss) => ("journey" in miss ? miss.journey : []))))
    for (const { node, waitMs } of computeLatencyContributors(trial, trial.load, journeyIds.indexOf(journey)))
      addTo(waits, ownerId(node), waitMs ?? Number.MAX_SAFE_INTEGER);
  const { lines, monthlyTotal } = trial.cost();
  const longest = Math.max(0, ...waits.values());
  const candidates = scalers.flatMap(({ resource: key }) => {
    const usage = trial.usages().get(key);
    const wait = waits.get(usage?.node ?? "") ?? 0;
    if (usage === undefined || exhausted.has(key) || wait <= 0.01 * longest || usage.utilization < minUtilization)
      return [];
    const own = usage.resource === "capacity" ? lines.filter(({ id }) => ownerId(id) === usage.node) : [];
    const cost = sumBy(own, (line) => (line.paidFor === "use" ? 0 : (line.monthlyCost ?? 0)));
    return [{ key, value: wait / (cost + 0.05 * (monthlyTotal ?? 0) + 1) }];
  });
  const best = Math.max(...candidates.map(({ value }) => value));
  return candidates.filter(({ value }) => value >= similarFraction * best).map(({ key }) => key);
}
