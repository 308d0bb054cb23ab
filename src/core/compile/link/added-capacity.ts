import type { AnalysisModel, Limiter, Station } from "#src/core/engine/model/analysis-model.ts";
import { countAtTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { CompiledDesign } from "../compiled-design.ts";

/** Identifies a node's rate limit or quota in `ScenarioState.relief`. */
export function limitKey(model: AnalysisModel, node: number): string {
  return `limit ${model.nodeIds[node]}`;
}

/** Identifies a station by IDs, so that the key also fits a subgraph or an edited design. */
export function stationKey(compiled: CompiledDesign, { node, edge }: Station, index: number): string {
  const { model, stationsOfEdge, stationOfNode } = compiled;
  if (edge === null) return stationOfNode[node] === index ? `servers ${model.nodeIds[node]}` : limitKey(model, node);
  const resource = stationsOfEdge.get(edge)?.link === index ? "link" : "pool";
  return `${resource} ${model.edgeIds[edge]}`;
}

/** Applies `ScenarioState.relief`. Instance counts and service times stay the same. */
export function withAddedCapacity(compiled: CompiledDesign): CompiledDesign {
  const { model, state } = compiled;
  const { relief } = state;
  if (relief === undefined) return compiled;
  const limitFactor = (node: number): number => relief.get(limitKey(model, node)) ?? 1;
  const stations = model.stations.map((station, index) => {
    const factor = relief.get(stationKey(compiled, station, index));
    return factor === undefined ? station : widenStation(station, factor);
  });
  const limiters = model.limiters.map((limiter) => raiseLimit(limiter, limitFactor(limiter.node)));
  const rateLimits = new Map(compiled.rateLimits);
  for (const [node, ref] of rateLimits)
    if (ref.type === "shaper") rateLimits.set(node, { ...ref, limit: raiseLimit(ref.limit, limitFactor(node)) });
  return { ...compiled, model: { ...model, stations, limiters }, rateLimits };
}

function raiseLimit<Limit extends Pick<Limiter, "ratePerSecond" | "burst">>(limit: Limit, factor: number): Limit {
  return { ...limit, ratePerSecond: limit.ratePerSecond * factor, burst: Math.ceil(limit.burst * factor) };
}

function widenStation(station: Station, minFactor: number): Station {
  const { autoscaling, scalability, cpuQuota } = station;
  const before = autoscaling?.instanceServers ?? station.servers;
  const after = countAtTarget(before * minFactor, 1);
  const factor = after / before;
  return {
    ...station,
    servers: Math.round(station.servers * factor),
    scalability: scalability && {
      contention: scalability.contention / factor,
      coherency: scalability.coherency / factor ** 2,
    },
    ...(autoscaling && { autoscaling: { ...autoscaling, instanceServers: after } }),
    ...(cpuQuota && { cpuQuota: { ...cpuQuota, cpus: cpuQuota.cpus * factor } }),
  };
}
