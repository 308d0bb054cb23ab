import type { Autoscaling, Station } from "../model/analysis-model.ts";
import { queueCountOf } from "../model/model-queries.ts";
import type { Code } from "./bytecode/instructions.ts";
import * as operation from "./kernel/operations.ts";
import { policyCodes } from "./kernel-codes.ts";
import type { NodeBehavior, SimulationPlan } from "./plan.ts";
import type { PlanWriter } from "./plan-writer.ts";
import { writeAutoscaler } from "./write-kernel-settings.ts";

export function writeStations(plan: PlanWriter, { model, behavior, deadlinesMs }: SimulationPlan, code: Code): void {
  const nodesSeen = new Set<number>();
  const blockingStationIds = findBlockingStations(code);
  plan.putEach(model.stations, (station, index) => {
    const isMain = station.edge === null && station.isMachine !== true && !nodesSeen.has(station.node);
    if (station.edge === null) nodesSeen.add(station.node);
    const owner = station.edge === null ? model.nodeIds[station.node] : model.edgeIds[station.edge];
    const node = isMain ? behavior.nodes[station.node] : undefined;
    plan.put(station.node, station.edge ?? -1, isMain);
    writeServers(plan, station, blockingStationIds.has(index));
    plan.put(node?.queueDiscipline === "last-come", node?.shedAfterMs ?? Number.POSITIVE_INFINITY);
    plan.put(deadlinesMs?.[index] ?? Number.POSITIVE_INFINITY);
    plan.put(station.priorities?.ranks ?? 0);
    plan.putList(station.priorities?.rankOfJourney ?? []);
    plan.put(node === undefined ? 1 : station.queues > 1 ? station.queues : node.instances);
    const suffix = isMain ? "" : streamSuffixOf(station);
    const name = owner ?? `station ${index}`;
    plan.putStream(name, `service time${suffix}`);
    plan.putStream(name, `patience${suffix}`);
    plan.put(policyCodes[station.dispatch]);
    plan.putStream(name, `dispatch${suffix}`);
    writeScaling(plan, station, node?.autoscaling ?? null);
    // The number of connection pools that start inactive because autoscaling hasn't added their caller instances yet.
    const caller = model.stations[station.scalesWith ?? -1]?.autoscaling;
    plan.put(caller === undefined ? 0 : station.queues - startInstancesOf(caller));
  });
}

/**
 * Returns a suffix that gives each of a node's extra resources its own random numbers. These strings are part of the
 * seed, so changing them changes simulation results.
 */
function streamSuffixOf({ edge, servers }: Station): string {
  if (edge === null) return " of the line in front";
  return servers > 1 ? " of connections" : " of the link";
}

function writeServers(plan: PlanWriter, station: Station, isBlocking: boolean): void {
  const { queues, servers, queueLimit, patienceMs, scalability, sessions, cpuQuota } = station;
  const isProcessorSharing = station.discipline === "processor-sharing";
  // At a pacer, the first waiting request occupies the server until its turn, so the queue has one slot less.
  const isPacer = station.isPacer === true;
  plan.put(queues, servers, queueCountOf(station), (queueLimit ?? Number.POSITIVE_INFINITY) - Number(isPacer), isPacer);
  plan.put(patienceMs ?? Number.POSITIVE_INFINITY, station.maxWaitMs ?? Number.POSITIVE_INFINITY);
  plan.put(sessions !== undefined, sessions?.idleTimeoutMs ?? Number.POSITIVE_INFINITY);
  plan.put(cpuQuota?.cpus ?? 0, cpuQuota?.slowdown ?? 0, cpuQuota?.earnsCredits === true);
  plan.put(isProcessorSharing, isProcessorSharing || scalability !== null || cpuQuota !== undefined);
  plan.put(scalability?.contention ?? 0, scalability?.coherency ?? 0);
  // Batching doesn't apply to servers that use blocking I/O or time slicing.
  const batch = isBlocking || isProcessorSharing ? undefined : station.batch;
  plan.put(batch?.size ?? 0, batch?.lingerMs ?? 0, batch?.fixedMs ?? 0);
}

/** Serializes a resource's load balancing weights and autoscaling settings. */
function writeScaling(plan: PlanWriter, station: Station, timing: NodeBehavior["autoscaling"]): void {
  const scaling = timing === null ? undefined : station.autoscaling;
  plan.putList(scaling === undefined ? weightsOf(station) : []);
  plan.put(scaling?.instanceServers ?? 0);
  plan.putList(scaling === undefined || queueCountOf(station) === 1 ? [] : (scaling.partitionFractions ?? []));
  plan.put(scaling !== undefined);
  if (scaling !== undefined && timing !== null) writeAutoscaler(plan, scaling, timing, startInstancesOf(scaling));
  plan.put(scaling === undefined ? 0 : startInstancesOf(scaling));
}

function startInstancesOf({ startInstances, minInstances }: Autoscaling): number {
  return startInstances ?? minInstances;
}

/** Throws a RangeError unless there is one non-negative weight per instance. */
function weightsOf({ queues, queueFractions }: Station): readonly number[] {
  if (queueFractions !== null) assertWeights(queueFractions, queues);
  return queueFractions ?? [];
}

export function assertWeights(shares: readonly number[], count: number): void {
  if (shares.length === count && shares.every((share) => share >= 0 && share < 1e300)) return;
  throw new RangeError(`Expected ${count} non-negative weights, got ${shares.join(", ")}`);
}

function findBlockingStations({ operation: operations, a }: Code): ReadonlySet<number> {
  const blockingStationIds = new Set<number>();
  for (const [address, opcode] of operations.entries())
    if (opcode === operation.hold) blockingStationIds.add(a[address] ?? -1);
  return blockingStationIds;
}
