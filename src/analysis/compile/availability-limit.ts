import { availabilityTargetOf } from "#src/core/design/slo-targets.ts";
import {
  BELOW_SATURATION,
  type LatencyLimit,
  searchMaxLoadWithinSlos,
} from "#src/core/engine/solve/limits/slo-load-limit.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { solveJourneys } from "#src/core/engine/solve/solve-model.ts";
import type { CompiledDesign } from "./compiled-design.ts";
import type { LoadIndependent } from "./results/solved-design.ts";

/** Returns each journey's availability SLO, by index. */
export function availabilityTargetsOf({
  model,
  resolved: { design },
}: CompiledDesign): readonly (number | undefined)[] {
  return model.journeyIds.map((id) => availabilityTargetOf(design, design.journeys.get(id)));
}

/**
 * Finds the load at which failed requests use up the error budget that outages leave. Returns null if that's not below
 * `upperLoad`, or if an SLO is missed at any load, which says nothing about capacity. Yields after each solve.
 */
export function* searchAvailabilityLimit(
  compiled: CompiledDesign,
  prepared: PreparedModel,
  facts: Pick<LoadIndependent, "journeyAvailability">,
  upperLoad: number | null,
): Generator<undefined, LatencyLimit | null, undefined> {
  const targets = availabilityTargetsOf(compiled);
  if (upperLoad === null || upperLoad === 0 || targets.every((target) => target === undefined)) return null;
  const totalsOf = solveJourneys(prepared, upperLoad * BELOW_SATURATION);
  const journeys = prepared.model.journeys.map((entry, index) => {
    const unconstrained = { ...entry, latencyTargets: [] };
    const target = targets[index];
    if (target === undefined) return unconstrained;
    const { successFraction } = totalsOf(index);
    // Outages take long to compute, and matter only if requests fail.
    if (successFraction === 1) return unconstrained;
    const neededFraction = target / (facts.journeyAvailability[index] ?? 1);
    if (neededFraction > 1 || successFraction >= neededFraction) return unconstrained;
    // Only failed requests miss a latency SLO that has no deadline.
    return { ...entry, latencyTargets: [{ percentile: 100 * neededFraction, ms: Number.POSITIVE_INFINITY }] };
  });
  yield;
  const limit = yield* searchMaxLoadWithinSlos({ ...prepared, model: { ...prepared.model, journeys } }, upperLoad);
  return limit === null || limit.journey === null || limit.load === 0 ? null : limit;
}
