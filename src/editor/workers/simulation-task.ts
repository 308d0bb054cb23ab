import type { SimulationMessage } from "./simulation-protocol.ts";

/** A simulation that runs in time slices. */
export interface SimulationTask {
  /** Simulates for a short time. Returns the delay before the next call in ms, or null to wait for the next message. */
  step(): number | null;
  receive(message: SimulationMessage): void;
}
