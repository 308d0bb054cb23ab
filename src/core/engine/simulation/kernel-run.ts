import { Kernel } from "./kernel/kernel.ts";
import { PlanReader } from "./kernel/plan-reader.ts";
import type { Tape } from "./kernel/tape.ts";

/** A simulation run in JavaScript or WebAssembly. All inputs and outputs are numeric. */
export interface KernelRun {
  readonly timeMs: number;
  readonly events: number;
  readonly inFlight: number;
  readonly visits: number;
  /** `maxEvents` must be an integer below 2³¹. */
  advance(untilMs: number, maxEvents: number): boolean;
  startMeasuring(): void;
  /** `disturb` starts a fault or load change, and `recover` ends it. Both take the output of `serializeEffect`. */
  disturb(effect: Float64Array<ArrayBuffer>): void;
  recover(effect: Float64Array<ArrayBuffer>): void;
  record(): Float64Array<ArrayBuffer>;
  timeSeries(): Float64Array<ArrayBuffer>;
}

export class ScriptRun implements KernelRun {
  readonly kernel: Kernel;

  constructor(plan: Float64Array<ArrayBuffer>) {
    this.kernel = new Kernel(new PlanReader(plan));
  }

  get timeMs(): number {
    return this.kernel.machine.nowMs;
  }

  get events(): number {
    return this.kernel.machine.events;
  }

  get inFlight(): number {
    return this.kernel.machine.inFlight;
  }

  get visits(): number {
    return this.kernel.machine.frames.live;
  }

  advance(untilMs: number, maxEvents: number): boolean {
    return this.kernel.advance(untilMs, maxEvents);
  }

  startMeasuring(): void {
    this.kernel.machine.startMeasuring();
  }

  disturb(effect: Float64Array<ArrayBuffer>): void {
    this.kernel.disturb(new PlanReader(effect));
  }

  recover(effect: Float64Array<ArrayBuffer>): void {
    this.kernel.recover(new PlanReader(effect));
  }

  record(): Float64Array<ArrayBuffer> {
    return readTape(this.kernel.encodeResults());
  }

  timeSeries(): Float64Array<ArrayBuffer> {
    return readTape(this.kernel.encodeTimeSeries());
  }
}

function readTape({ values, length }: Tape): Float64Array<ArrayBuffer> {
  return values.slice(0, length);
}
