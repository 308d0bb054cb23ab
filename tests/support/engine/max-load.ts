import { searchMaxLoadWithinSlos } from "#src/core/engine/solve/limits/slo-load-limit.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { runToEnd } from "#src/core/util/collections.ts";

/**
 * Returns the largest multiple of peak load, up to saturation, at which all journeys meet their latency SLOs (relative
 * tolerance 1e-4). Returns 0 if an SLO is missed at every load, and null if there are no SLOs or the load is unlimited.
 */
export function findMaxLoadWithinSlos(prepared: PreparedModel): number | null {
  return runToEnd(searchMaxLoadWithinSlos(prepared))?.load ?? null;
}
