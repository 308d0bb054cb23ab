import { tailProbability } from "#src/core/engine/latency/tail-sampler.ts";
import type { LatencyDistribution } from "#src/core/engine/model/latency-distribution.ts";
import { groupCallsByUpstream, type Upstream, type UpstreamTarget } from "#src/core/engine/model/upstream.ts";
import { unqueuedTimeoutRatio } from "../link/connection-limits.ts";
import { unhealthyFractionAt } from "../link/deep-health-checks.ts";
import type { GapCheck, GapContext, ModelGap } from "./model-gap.ts";

/** Finds the proxy behaviors that depend on the state of single instances, which the formulas only approximate. */
export const proxyGaps: GapCheck = (context) => {
  const { model } = context.compiled;
  const ejections = (context.solution.ejections ?? []).map(({ node, activeFraction, durationMs }) => ({
    reason: `failed requests eject instances of ${model.nodeNames?.[node]}`,
    node,
    // Even rare ejections decide the tail, because p99 is set by the worst 1% of the time.
    error: Math.min(1, 10 * activeFraction),
    cycleMs: durationMs,
  }));
  const others = groupCallsByUpstream(model).flatMap(({ upstream }) =>
    upstream.targets.flatMap((target) => [limitGap(context, upstream, target), healthGap(context, upstream, target)]),
  );
  return [...ejections, ...others.filter((gap) => gap !== null)];
};

const tailOf = (distribution: LatencyDistribution | null | undefined, ms: number): number =>
  distribution === undefined ? 0 : distribution === null ? 1 : tailProbability(distribution, ms);

function limitGap(
  { compiled, solution }: GapContext,
  upstream: Upstream,
  { edge: index, node }: UpstreamTarget,
): ModelGap | null {
  const { resolved, model } = compiled;
  const edge = resolved.edges[index];
  const { maxConnections, queueTimeoutMs, ejection, targets } = upstream;
  const serving = edge?.target.serving;
  if (maxConnections === null || edge === undefined || serving == null) return null;
  const pool = solution.stations[compiled.stationsOfEdge.get(index)?.pool ?? -1];
  const station = solution.stations[compiled.stationOfNode[node] ?? -1];
  const wait = (pool ?? station)?.waitDistribution;
  if (wait == null || station === undefined) return null;
  // A request that finds its instance at the limit would have waited at least this long without the limit.
  const limitMs =
    pool === undefined ? Math.max(0, maxConnections / serving.concurrency - 1) * station.meanServiceMs : 0;
  const isOneQueue = pool === undefined && limitMs === 0 && targets.length === 1;
  const timeouts = (unqueuedTimeoutRatio(resolved, edge) ?? 0) * (ejection === null ? 10 : 1000);
  const expired = queueTimeoutMs === null ? 0 : 10 * tailOf(wait, limitMs + queueTimeoutMs / 2);
  const rejected = (pool ?? station).rejectedPerSecond / Math.max(1e-9, (pool ?? station).arrivalsPerSecond);
  return {
    reason: `requests reach the connection limit of ${model.nodeNames?.[node]}`,
    node,
    error: Math.min(
      1,
      Math.max(isOneQueue ? 0 : Math.max(tailOf(wait, limitMs / 2), 10 * rejected), timeouts, expired),
    ),
  };
}

function healthGap(
  { compiled, solution }: GapContext,
  { healthCheck }: Upstream,
  { node, dependencies }: UpstreamTarget,
): ModelGap | null {
  if (healthCheck === null || dependencies.length === 0 || healthCheck.timeoutMs === Number.MAX_VALUE) return null;
  const passed = [node, ...dependencies.map((dependency) => dependency.node)].reduce((product, each) => {
    const station = solution.stations[compiled.stationOfNode[each] ?? -1];
    const time = each === node ? station?.waitDistribution : station?.sojournDistribution;
    return product * (1 - tailOf(time, healthCheck.timeoutMs));
  }, 1);
  return {
    reason: `slow health checks remove instances of ${compiled.model.nodeNames?.[node]}`,
    node,
    error: unhealthyFractionAt(healthCheck, 1 - passed),
    cycleMs: healthCheck.intervalMs * (healthCheck.failedChecks + healthCheck.passedChecks),
  };
}
