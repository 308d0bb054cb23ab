import * as eventCode from "./event-codes.ts";
import * as logEventType from "./log-event-codes.ts";
import type { Machine } from "./machine.ts";
import { rebalance } from "./outages.ts";
import type { StationState } from "./station-state.ts";
import { setServers, startWaitingInAllGroups } from "./stations.ts";
import { reassignMessages } from "./wait-queues.ts";

/** Runs one autoscaler evaluation. Scale-up takes effect after the startup time, and scale-down is immediate. */
export function evaluateAutoscaler(machine: Machine, station: StationState): void {
  const autoscaler = station.autoscaler!;
  station.touch(machine.nowMs);
  const targetInstances = autoscaler.decide(machine.nowMs);
  machine.queue.schedule(machine.nowMs + autoscaler.periodMs, eventCode.scalingCheck, station.index, 0);
  requestInstances(machine, station, targetInstances);
}

/** Sets a minimum instance count regardless of load. At time 0, the instances are available immediately. */
export function setMinInstances(machine: Machine, station: StationState, instances: number): void {
  const targetInstances = station.autoscaler!.setScheduledMinimum(instances);
  requestInstances(machine, station, targetInstances);
  if (machine.nowMs <= 0) scaleTo(machine, station, targetInstances);
}

/** Drains the given number of instances: they receive no new requests but finish their current work. */
export function drainInstances(machine: Machine, station: StationState, instances: i32): void {
  station.drainedInstances = instances;
  useInstances(machine, station, station.instances);
}

function requestInstances(machine: Machine, station: StationState, targetInstances: i32): void {
  if (targetInstances === station.requestedInstances) return;
  station.requestedInstances = targetInstances;
  if (targetInstances > station.instances) {
    machine.queue.schedule(machine.nowMs + station.node.startUpMs, eventCode.scaled, station.index, targetInstances);
  } else scaleTo(machine, station, targetInstances);
}

/** Puts newly started instances in service, up to the most recently requested count. */
export function onInstancesStarted(machine: Machine, station: StationState, instances: i32): void {
  const used = instances < station.requestedInstances ? instances : station.requestedInstances;
  if (used > station.instances) scaleTo(machine, station, used);
}

function scaleTo(machine: Machine, station: StationState, instances: i32): void {
  if (instances !== station.instances) useInstances(machine, station, instances);
}

function useInstances(machine: Machine, station: StationState, instances: i32): void {
  station.useInstances(instances, machine.nowMs);
  if (station.groupCount === 1) setServers(machine, station, station.groups[0]!, station.workingServers());
  machine.logEvent(logEventType.scaled, station.node.index, -1, station.serving);
  resizeConnectionPools(machine, station);
  rebalance(machine, station.node);
  if (station.node.rebalancePauseMs <= 0) reassignMessages(machine, station);
  startWaitingInAllGroups(machine, station);
}

/** Resizes the caller's connection pools to one per serving instance. */
function resizeConnectionPools(machine: Machine, caller: StationState): void {
  for (let index = 0; index < machine.stationCount; index++) {
    const pool = machine.stations[index]!;
    if (pool.node !== caller.node || pool.edge < 0 || pool.groupCount === 1) continue;
    pool.drainedInstances = pool.groupCount - caller.serving;
    pool.updateRouting(machine.nowMs);
  }
}
