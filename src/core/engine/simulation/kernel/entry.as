// The kernel's WebAssembly exports. Several runs can share one memory, and each is wrapped by a `CompiledRun`.
import { Kernel } from "./kernel.ts";
import { Doubles } from "./typed-arrays.ts";
import { PlanReader } from "./plan-reader.ts";
import { Tape } from "./tape.ts";

/** Allocates a float64 array of `count` elements for the caller to fill. */
export function allocate(count: i32): Doubles {
  return new Doubles(count);
}

export function start(plan: Doubles): Kernel {
  return new Kernel(new PlanReader(plan));
}

export function timeMs(kernel: Kernel): f64 {
  return kernel.machine.nowMs;
}

export function events(kernel: Kernel): f64 {
  return kernel.machine.events;
}

export function inFlight(kernel: Kernel): i32 {
  return kernel.machine.inFlight;
}

export function visits(kernel: Kernel): i32 {
  return kernel.machine.frames.live;
}

export function advance(kernel: Kernel, untilMs: f64, maxEvents: i32): bool {
  return kernel.advance(untilMs, maxEvents);
}

export function startMeasuring(kernel: Kernel): void {
  kernel.machine.startMeasuring();
}

export function disturb(kernel: Kernel, effect: Doubles): void {
  kernel.disturb(new PlanReader(effect));
}

export function recover(kernel: Kernel, effect: Doubles): void {
  kernel.recover(new PlanReader(effect));
}

export function encodeResults(kernel: Kernel): Tape {
  return kernel.encodeResults();
}

export function encodeTimeSeries(kernel: Kernel): Tape {
  return kernel.encodeTimeSeries();
}

export function lengthOf(tape: Tape): i32 {
  return tape.length;
}

export function addressOf(tape: Tape): Doubles {
  return tape.values;
}
