import { kernelBinary } from "./kernel-binary.ts";
import { type KernelRun, ScriptRun } from "./kernel-run.ts";

/** The WebAssembly exports of `entry.as`. Runs, arrays, and output buffers (`tape`) are passed as pointers. */
interface KernelExports {
  readonly memory: WebAssembly.Memory;
  allocate(count: number): number;
  start(plan: number): number;
  timeMs(run: number): number;
  events(run: number): number;
  inFlight(run: number): number;
  visits(run: number): number;
  advance(run: number, untilMs: number, maxEvents: number): number;
  startMeasuring(run: number): void;
  disturb(run: number, effect: number): void;
  recover(run: number, effect: number): void;
  encodeResults(run: number): number;
  encodeTimeSeries(run: number): number;
  lengthOf(tape: number): number;
  addressOf(tape: number): number;
}

/** Starts a run from a plan serialized by `writePlan`. */
export type KernelRunFactory = (plan: Float64Array<ArrayBuffer>) => KernelRun;

/** Runs share a WebAssembly memory (up to 4 GB) because browsers allow only about 100, however small. */
const RUNS_PER_MEMORY = 16;

/** The kernel module. Undefined until first use, and null if the binary is missing or WebAssembly is blocked. */
let compiled: WebAssembly.Module | null | undefined;

/** Creates runs in WebAssembly if possible. The runs share memory, which is freed when all of them are unreachable. */
export function createKernelRunFactory(): KernelRunFactory {
  if (compiled === undefined) compiled = loadKernelModule();
  return compiled === null ? startScript : createWasmRunFactory(compiled);
}

const startScript: KernelRunFactory = (plan) => new ScriptRun(plan);

function loadKernelModule(): WebAssembly.Module | null {
  if (kernelBinary.base64 === "") return null;
  try {
    return new WebAssembly.Module(Uint8Array.fromBase64(kernelBinary.base64));
  } catch {
    // A content security policy can block WebAssembly. The JavaScript kernel is slower but gives identical results.
    return null;
  }
}

export function createWasmRunFactory(module: WebAssembly.Module): KernelRunFactory {
  let shared: KernelExports | null = null;
  let runs = 0;
  return (plan) => {
    if (runs++ % RUNS_PER_MEMORY === 0) shared = instantiateKernel(module);
    return shared === null ? startScript(plan) : new CompiledRun(shared, plan);
  };
}

/** Returns null if the browser can't allocate another WebAssembly memory. */
function instantiateKernel(module: WebAssembly.Module): KernelExports | null {
  try {
    const { exports } = new WebAssembly.Instance(module, {
      env: { abort: (message: number) => throwKernelError(kernel.memory, message) },
    });
    // The module is compiled from `entry.as`, which has these exports.
    const kernel = exports as unknown as KernelExports;
    return kernel;
  } catch {
    // If memory allocation fails, some browsers throw a RangeError, and Firefox throws a string.
    return null;
  }
}

/** Throws a kernel error. `message` points to a UTF-16 string that is preceded by its length in bytes. */
function throwKernelError(memory: WebAssembly.Memory, message: number): never {
  const bytes = new DataView(memory.buffer);
  const length = bytes.getInt32(message - 4, true) / 2;
  const charCodes = Array.from({ length }, (_, index) => bytes.getUint16(message + 2 * index, true));
  throw new Error(String.fromCharCode(...charCodes));
}

export class CompiledRun implements KernelRun {
  private readonly kernel: KernelExports;
  private readonly run: number;

  constructor(kernel: KernelExports, plan: Float64Array<ArrayBuffer>) {
    this.kernel = kernel;
    this.run = kernel.start(this.copyToKernel(plan));
  }

  /** Copies the values into kernel memory and returns a pointer to them. */
  private copyToKernel(values: Float64Array<ArrayBuffer>): number {
    const pointer = this.kernel.allocate(values.length);
    new Float64Array(this.kernel.memory.buffer, pointer, values.length).set(values);
    return pointer;
  }

  private readTape(tape: number): Float64Array<ArrayBuffer> {
    const { memory } = this.kernel;
    return new Float64Array(memory.buffer, this.kernel.addressOf(tape), this.kernel.lengthOf(tape)).slice();
  }

  get timeMs(): number {
    return this.kernel.timeMs(this.run);
  }

  get events(): number {
    return this.kernel.events(this.run);
  }

  get inFlight(): number {
    return this.kernel.inFlight(this.run);
  }

  get visits(): number {
    return this.kernel.visits(this.run);
  }

  advance(untilMs: number, maxEvents: number): boolean {
    return this.kernel.advance(this.run, untilMs, maxEvents) !== 0;
  }

  startMeasuring(): void {
    this.kernel.startMeasuring(this.run);
  }

  disturb(effect: Float64Array<ArrayBuffer>): void {
    this.kernel.disturb(this.run, this.copyToKernel(effect));
  }

  recover(effect: Float64Array<ArrayBuffer>): void {
    this.kernel.recover(this.run, this.copyToKernel(effect));
  }

  record(): Float64Array<ArrayBuffer> {
    return this.readTape(this.kernel.encodeResults(this.run));
  }

  timeSeries(): Float64Array<ArrayBuffer> {
    return this.readTape(this.kernel.encodeTimeSeries(this.run));
  }
}
