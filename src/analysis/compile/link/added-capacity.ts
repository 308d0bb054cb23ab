import type { Station } from "#src/core/engine/model/analysis-model.ts";
import { countAtTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { CompiledDesign } from "../compiled-design.ts";

/** Identifies a node's rate limit or quota in `ScenarioState.relief`. */
export function limitKey(nodeId: string | undefined): string {
  return `limit ${nodeId}`;
}

/** Identifies a station by IDs, so that the key also fits a subgraph or an edited design. */
export function stationKey(compiled: CompiledDesign, { node, edge }: Station, index: number): string {
  const { model, stationsOfEdge, stationOfNode } = compiled;
  const id = model.nodeIds[node];
  if (edge === null) return stationOfNode[node] === index ? `servers ${id}` : limitKey(id);
  const resource = stationsOfEdge.get(edge)?.link === index ? "link" : "pool";
  return `${resource} ${model.edgeIds[edge]}`;
}

/** Applies `ScenarioState.relief`, with the same counts and service times. `addRateLimit` applies it to rate limits. */
export function withAddedCapacity(compiled: CompiledDesign): CompiledDesign {
  const { model, state } = compiled;
  const { relief } = state;
  if (relief === undefined) return compiled;
  const stations = model.stations.map((station, index) => {
    const key = stationKey(compiled, station, index);
    const factor = key === limitKey(model.nodeIds[station.node]) ? undefined : relief.get(key);
    return factor === undefined ? station : widenStation(station, factor);
  });
  return { ...compiled, model: { ...model, stations } };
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
