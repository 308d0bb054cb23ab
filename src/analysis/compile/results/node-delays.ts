import { serviceTimeMs } from "#src/core/component-api/serving-settings.ts";
import { constantDistribution } from "#src/core/engine/latency/basic-distributions.ts";
import { type MixtureMember, mixture } from "#src/core/engine/latency/mixture.ts";
import { scaleDistribution } from "#src/core/engine/latency/scale-distribution.ts";
import { sequence } from "#src/core/engine/latency/sequence.ts";
import { distributionOfTime } from "#src/core/engine/latency/service-time-distribution.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { appendTo, mapValues, sumBy } from "#src/core/util/collections.ts";
import type { CompiledDesign } from "../compile-design.ts";
import { quotaSpeedup } from "../link/cpu-quotas.ts";
import { findSharedCoreUsage } from "../link/shared-cores.ts";
import { serviceDemandOf } from "../link/visit-request.ts";
import { stationResultOf } from "./solved-design.ts";

/**
 * Returns, by node index, the time per request that uses no capacity, across all journeys: the fixed delay plus pauses
 * such as cold starts and window waits. Omits nodes that have no such pauses.
 */
export function pausesByNode(compiled: CompiledDesign, solution: Solution): ReadonlyMap<number, LatencyDistribution> {
  const members = new Map<number, MixtureMember[]>();
  const paused = new Set<number>();
  compiled.model.routines.forEach((routine, index) => {
    const visits = solution.routines[index]?.visitsPerSecond ?? 0;
    if (compiled.unreachable.has(index) || routine.edge !== null || visits === 0) return;
    const delays = delaysOf(routine.program);
    const pureDelayMs = pureDelayOf(compiled, routine.node);
    if (delays.some((step) => hasPause(step, pureDelayMs))) paused.add(routine.node);
    const distribution = sequence(delays.map(delayDistributionOf));
    appendTo(members, routine.node, { probability: visits, distribution });
  });
  return new Map(
    [...members].filter(([node]) => paused.has(node)).map(([node, nodeMembers]) => [node, mixByVisitRate(nodeMembers)]),
  );
}

/**
 * Returns, by node index, the processing time of nodes that use blocking I/O, if it differs from the configured time.
 * That happens if calls share a round trip, their work multipliers vary, or the node shares cores or has a CPU quota.
 */
export function variableWorkByNode(
  compiled: CompiledDesign,
  solution: Solution,
): ReadonlyMap<number, LatencyDistribution> {
  const { model, resolved } = compiled;
  const sharedCoresByNode = findSharedCoreUsage(resolved);
  const sized = model.routines.filter(({ calls, work, payloadWork }) => (calls ?? work ?? payloadWork) !== undefined);
  const limited = model.stations.filter(({ cpuQuota }) => cpuQuota !== undefined);
  const unequal = new Set([...[...sized, ...limited].map(({ node }) => node), ...sharedCoresByNode.keys()]);
  const members = new Map<number, MixtureMember[]>();
  model.routines.forEach((routine, index) => {
    const node = resolved.nodes[routine.node];
    if (!unequal.has(routine.node) || routine.edge !== null || node?.serving?.holdsWorkerWhileWaiting !== true) return;
    const probability = solution.routines[index]?.visitsPerSecond ?? 0;
    if (probability === 0) return;
    const speedup = quotaSpeedup(node, model.stations[compiled.stationOfNode[node.index] ?? -1], "analysis");
    const demand = serviceDemandOf(node, node.serving, routine, 1 / speedup);
    const { machine, fraction = 0 } = sharedCoresByNode.get(node.index) ?? {};
    const { servedWaitDistribution = null, meanServiceMs = 1 } =
      stationResultOf(compiled, solution, machine?.index ?? -1) ?? {};
    // Under processor sharing, queueing delay is proportional to a request's CPU time.
    const shared =
      servedWaitDistribution === null
        ? []
        : [scaleDistribution(servedWaitDistribution, (fraction * demand.meanMs) / meanServiceMs)];
    const distribution = sequence([distributionOfTime(demand), ...shared]);
    appendTo(members, node.index, { probability, distribution });
  });
  return mapValues(members, mixByVisitRate);
}

type Delay = Extract<Program, { readonly op: "delay" }>;
type Choice = Extract<Program, { readonly op: "choice" }>;

/**
 * Returns the steps that are or contain a delay. Skips the first delay after acquiring a thread (`hold`), which
 * represents processing time.
 */
function delaysOf(program: Program): readonly (Delay | Choice)[] {
  switch (program.op) {
    case "delay":
      return program.isService ? [] : [program];
    case "sequence":
      return program.steps.flatMap(delaysOf);
    case "choice":
      return program.options.some(({ step }) => delaysOf(step).length > 0) ? [program] : [];
    case "hold": {
      const [first] = program.body.op === "sequence" ? program.body.steps : [program.body];
      return delaysOf(program.body).slice(first?.op === "delay" && first.isService !== true ? 1 : 0);
    }
    default:
      return [];
  }
}

/** Relative rounding error below which a delay counts as the configured delay. */
const roundingTolerance = 1e-6;

function pureDelayOf(compiled: CompiledDesign, node: number): number {
  const serving = compiled.resolved.nodes[node]?.serving ?? null;
  return serving === null ? 0 : serving.latencyMs - serviceTimeMs(serving);
}

/** Whether a step contains a delay, such as a cold start, other than the node's configured fixed delay. */
function hasPause(step: Delay | Choice, pureDelayMs: number): boolean {
  if (step.op === "choice")
    return step.options.some((option) => delaysOf(option.step).some((inner) => hasPause(inner, pureDelayMs)));
  const { meanMs, variability } = step.time;
  return variability > 0 || Math.abs(meanMs - pureDelayMs) > roundingTolerance * Math.max(meanMs, pureDelayMs);
}

function delayDistributionOf(step: Delay | Choice): LatencyDistribution {
  if (step.op === "delay") return distributionOfTime(step.time);
  return mixture(
    step.options.map(({ probability, step: option }) => ({
      probability,
      distribution: sequence(delaysOf(option).map(delayDistributionOf)),
    })),
  );
}

function mixByVisitRate(members: readonly MixtureMember[]): LatencyDistribution {
  const total = sumBy(members, ({ probability }) => probability);
  return total > 0
    ? mixture(members.map(({ probability, distribution }) => ({ probability: probability / total, distribution })))
    : constantDistribution(0);
}
