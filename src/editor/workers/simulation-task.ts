import type { SimulationMessage } from "./simulation-protocol.ts";

/** A simulation that runs in time slices. */
export interface SimulationTask {
  /** Simulates for a short time. Returns the delay before the next call in ms, or null to wait for the next message. */
  step(): number | null;
  receive(message: SimulationMessage): void;
}

const minSliceMs = 5;
const maxSliceMs = 15;
const minEvents = 100;
const maxEvents = 1_000_000;

/**
 * Adapts the number of simulation events per batch (slice) so that a batch takes about 10 ms. The worker handles
 * messages only between batches.
 */
export class SliceSize {
  private size = 1000;

  get events(): number {
    return this.size;
  }

  recordDuration(ms: number): void {
    if (ms > maxSliceMs) this.size = Math.max(minEvents, Math.round(this.size / 2));
    else if (ms < minSliceMs) this.size = Math.min(maxEvents, this.size * 2);
  }
}
