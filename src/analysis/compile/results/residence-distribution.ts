import { constantDistribution } from "#src/core/engine/latency/basic-distributions.ts";
import { sequence } from "#src/core/engine/latency/sequence.ts";
import { distributionOfTime } from "#src/core/engine/latency/service-time-distribution.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import type { StationResult } from "#src/core/engine/model/solution.ts";
import { acceptMsOf } from "../link/rate-limits.ts";
import type { ResolvedNode } from "../resolve/resolved-design.ts";

/** Returns the distribution of a node's own queueing, service, and delay time, excluding downstream calls. */
export function residenceDistribution(
  node: ResolvedNode,
  station: StationResult | undefined,
  /** The node's fixed delay plus pauses such as cold starts. Omit it if the node has no such pauses. */
  pauses?: LatencyDistribution,
  /**
   * Processing time, excluding downstream calls, of a node that uses blocking I/O. Set only if it differs between
   * requests.
   */
  work?: LatencyDistribution,
): LatencyDistribution | null {
  const acceptMs = acceptMsOf(node);
  if (acceptMs !== undefined) return pauses ?? constantDistribution(acceptMs);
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
    ? sequence([station.servedWaitDistribution, work ?? distributionOfTime({ ...serving, meanMs: serviceTimeMs })])
    : station.sojournDistribution;
  if (pauses !== undefined) return sequence([served, pauses]);
  // Don't add a zero delay, because percentiles of a sum can't be computed with a direct formula.
  return delayMs > 0 ? sequence([served, constantDistribution(delayMs)]) : served;
}
