import { clamp } from "#src/core/util/numbers.ts";
import { consumerFractions } from "../messaging/partition-load.ts";
import type { Autoscaling, Scalability, Station } from "../model/analysis-model.ts";
import { relativeCapacity } from "../queueing/universal-scalability.ts";

/** Keeps rounding error from adding an instance. */
const ROUNDING = 1e-9;

/**
 * Steady-state instance count: ⌈busy servers / (servers per instance · target)⌉, clamped to the autoscaler's limits.
 * This is the fixed point of desired = ⌈current · utilization / target⌉ (Kubernetes documentation, "Horizontal Pod
 * Autoscaling", 2024). A real autoscaler can differ because of its 10% tolerance and scale-down delay.
 * @param busyServers arrival rate × service time, 0 or more. Infinity gives the maximum.
 */
export function instancesFor(scaling: Autoscaling, busyServers: number): number {
  const { minInstances, maxInstances, instanceServers, targetUtilization } = scaling;
  const desired = Math.ceil(busyServers / (instanceServers * targetUtilization) - ROUNDING);
  return clamp(desired - (scaling.unavailableInstances ?? 0), minInstances, maxInstances);
}

/** The fraction of a fully busy instance's ideal throughput that remains after contention. */
function effectivenessOf(scalability: Scalability | null, { instanceServers }: Autoscaling): number {
  return scalability === null ? 1 : relativeCapacity(scalability, instanceServers) / instanceServers;
}

/** Returns the resource scaled to its steady-state instance count, or unchanged if it has no autoscaling. */
export function scaledStation(station: Station, busyServers: number): Station {
  const scaling = station.autoscaling;
  if (scaling === undefined) return station;
  const instances = instancesFor(scaling, busyServers / effectivenessOf(station.scalability, scaling));
  // Contention occurs within each instance, so keep the instances separate instead of merging their servers.
  if (station.dispatch === "shared-queue" && station.scalability !== null)
    return { ...station, servers: scaling.instanceServers, queues: instances };
  if (station.dispatch === "shared-queue")
    return { ...station, servers: scaling.instanceServers * instances, queues: 1 };
  const fractions =
    scaling.partitionFractions === null ? null : consumerFractions(scaling.partitionFractions, instances);
  return { ...station, queues: fractions?.length ?? instances, queueFractions: fractions };
}

/** A sudden load increase on an autoscaled component. Rates are per second. */
interface LoadStep {
  readonly instancesBefore: number;
  readonly instancesAfter: number;
  readonly instanceCapacityPerSecond: number;
  /** Total request rate after the load increase. */
  readonly ratePerSecond: number;
  /** Time until new instances serve traffic: the metric window, sync period, and startup time. */
  readonly reactionMs: number;
}

/** The backlog that a load step causes before the new instances are ready. */
interface StepResponse {
  /**
   * Requests queued before scaling: (request rate − old capacity) × reaction time, or 0 if the old capacity is enough.
   */
  readonly backlog: number;
  /** Time to drain the backlog after scaling. Null if the new capacity is also insufficient. */
  readonly drainMs: number | null;
}

/**
 * Computes the backlog from a sudden load increase with a fluid approximation (Newell 1982, ch. 2). The means are exact
 * if the backlog is much larger than √n for n instances.
 */
export function responseToStep(step: LoadStep): StepResponse {
  const before = step.instancesBefore * step.instanceCapacityPerSecond;
  const after = step.instancesAfter * step.instanceCapacityPerSecond;
  const backlog = Math.max(0, step.ratePerSecond - before) * (step.reactionMs / 1000);
  const surplus = after - step.ratePerSecond;
  const drainMs = backlog === 0 ? 0 : surplus > 0 ? (backlog / surplus) * 1000 : null;
  return { backlog, drainMs };
}
