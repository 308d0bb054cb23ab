import * as eventCode from "./event-codes.ts";
import type { Frame } from "./frame.ts";
import * as frameState from "./frame-states.ts";
import type { Machine } from "./machine.ts";
import type { NodeState } from "./node-state.ts";
import { changeSharedSpeed } from "./stations.ts";

/** The minimum slowdown factor, which keeps service times above zero. */
const MIN_FACTOR = 1e-9;

/** Sets the node's slowdown factor and rescales the remaining time of work in progress. */
export function applySlowFactor(machine: Machine, node: NodeState, requestedFactor: number): void {
  const factor = Math.max(MIN_FACTOR, requestedFactor);
  const change = factor / node.slowFactor;
  node.slowFactor = factor;
  if (change === 1) return;
  for (let index = 0; index < machine.frames.used; index++) {
    const frame = machine.frames.at(index);
    if (frame.state === frameState.delayed) {
      if (frame.node === node) rescaleEvent(machine, frame, change, eventCode.delayed, 0);
    } else if (frame.state === frameState.served) {
      const stationState = frame.station!;
      if (stationState.edge >= 0 || stationState.node !== node) continue;
      rescaleEvent(machine, frame, change, eventCode.served, stationState.batchSize === 0 ? 0 : 1);
    }
  }
  for (let station = 0; station < node.stationCount; station++) {
    changeSharedSpeed(machine, node.stations[station]!, factor);
  }
}

function rescaleEvent(machine: Machine, frame: Frame, change: number, code: i32, second: i32): void {
  const endMs = machine.queue.timeOf(frame.event);
  // The work finishes now, so there is no remaining time to rescale.
  if (!(endMs > machine.nowMs)) return;
  machine.queue.cancel(frame.event, frame.reference);
  const newEndMs = machine.nowMs + (endMs - machine.nowMs) * change;
  frame.event = machine.queue.schedule(newEndMs, code, frame.reference, second);
}
