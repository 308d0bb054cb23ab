import { constantDistribution } from "#src/core/engine/latency/constant-distribution.ts";
import { sequence } from "#src/core/engine/latency/sequence.ts";
import { serviceTimeDistribution } from "#src/core/engine/latency/service-time-distribution.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import type { StationResult } from "#src/core/engine/model/solution.ts";
import type { ResolvedNode } from "../resolved-design.ts";

/** Returns the distribution of a node's own queueing, service, and delay time, excluding downstream calls. */
export function residenceDistribution(
  node: ResolvedNode,
  station: StationResult | undefined,
  /** The configured delay plus type-specific pauses. Omit it if the node has no such pauses. */
  pauses?: LatencyDistribution,
  /** A blocking node's own work time, if it varies between visits. */
  work?: LatencyDistribution,
): LatencyDistribution | null {
  const { serving } = node;
  if (
    serving === null ||
    station === undefined ||
    station.servedWaitDistribution === null ||
    station.sojournDistribution === null
  )
    return null;
  const serviceTimeMs = (serving.concurrency / serving.capacityPerSecond) * 1000;
  const delayMs = Math.max(0, serving.latencyMs - serviceTimeMs);
  const served = serving.holdsWorkerWhileWaiting
    ? sequence([station.servedWaitDistribution, work ?? serviceTimeDistribution(serviceTimeMs, serving.variability)])
    : station.sojournDistribution;
  if (pauses !== undefined) return sequence([served, pauses]);
  // Skip `sequence` if there is no delay, so that the distribution's percentiles still have a closed form.
  return delayMs > 0 ? sequence([served, constantDistribution(delayMs)]) : served;
}
