import { Tape } from "./tape.ts";
import { Doubles, Int32s, List, wholeOf } from "./typed-arrays.ts";

/** The maximum number of spans per request, so that unbounded fan-out can't exhaust memory. */
const MAX_SPANS = 2000;
/** The fields of a span: parent, type, node, edge, start time, end time (NaN while open), and failure flag. */
const SPAN_LENGTH = 7;
const END = 5;
const FAILED = 6;

class Trace {
  /** A unique ID that is never reused. */
  id: i32;
  /** The arrival order across all journeys, or −1 if this trace is unused. */
  order: number = -1;
  /** The request's sequence number within its journey. */
  number: number = 0;
  arrivedMs: number = 0;
  endedMs: number = Number.NaN;
  /** 0 on success, the failure cause on failure, or −1 while the request is in flight. */
  outcome: i32 = -1;
  readonly spans: Tape = new Tape();

  constructor(id: i32) {
    this.id = id;
  }
}

/**
 * Samples request traces evenly over a run of any length. It records every nth request of each journey. When it holds
 * twice the requested number of traces, it doubles n and discards every other trace.
 */
export class TraceRecorder {
  /** The maximum number of traces stored per journey. 0 disables tracing. */
  readonly capacity: i32;
  private readonly journeys: i32;
  private readonly strides: Doubles;
  private readonly seen: Doubles;
  private readonly retained: Int32s;
  /** The stored traces, grouped by journey and allocated on first use. */
  private readonly traces: List<Trace>;
  private readonly allocated: Int32s;
  private arrived: number = 0;

  constructor(journeys: i32, maxTraces: i32) {
    this.capacity = 2 * maxTraces;
    this.journeys = journeys;
    this.strides = new Doubles(journeys);
    this.seen = new Doubles(journeys);
    this.retained = new Int32s(journeys);
    this.allocated = new Int32s(journeys);
    this.traces = new List<Trace>(journeys * 2 * maxTraces);
    this.strides.fill(1);
  }

  /** Starts a trace for an arriving request and returns its ID, or −1 if the request isn't sampled. */
  begin(journey: i32, nowMs: number): i32 {
    const number = this.seen[journey]!;
    this.seen[journey] = number + 1;
    if (!isMultiple(number, this.strides[journey]!)) return -1;
    if (this.retained[journey]! >= this.capacity) this.downsample(journey);
    if (!isMultiple(number, this.strides[journey]!)) return -1;
    const trace = this.allocateTrace(journey);
    trace.order = this.arrived++;
    trace.number = number;
    trace.arrivedMs = nowMs;
    trace.endedMs = Number.NaN;
    trace.outcome = -1;
    trace.spans.clear();
    this.retained[journey]! += 1;
    return trace.id;
  }

  private allocateTrace(journey: i32): Trace {
    const first = journey * this.capacity;
    const allocated = this.allocated[journey]!;
    for (let index = 0; index < allocated; index++) {
      const trace = this.traces[first + index]!;
      if (trace.order < 0) return trace;
    }
    const trace = new Trace(first + allocated);
    this.traces[first + allocated] = trace;
    this.allocated[journey] = allocated + 1;
    return trace;
  }

  private downsample(journey: i32): void {
    const stride = 2 * this.strides[journey]!;
    this.strides[journey] = stride;
    for (let index = 0; index < this.allocated[journey]!; index++) {
      const trace = this.traces[journey * this.capacity + index]!;
      if (trace.order < 0 || isMultiple(trace.number, stride)) continue;
      // Change the ID so that the discarded trace's request, if still in flight, can't add spans to a reused trace.
      trace.id += this.traces.length;
      trace.order = -1;
      this.retained[journey]! -= 1;
    }
  }

  private find(id: i32): Trace | null {
    if (id < 0) return null;
    const trace = this.traces[id % this.traces.length]!;
    return trace.id === id && trace.order >= 0 ? trace : null;
  }

  /** Opens a span and returns its index, or −1 if the trace doesn't exist or is full. */
  open(id: i32, parent: i32, type: i32, node: i32, edge: i32, nowMs: number): i32 {
    const trace = this.find(id);
    if (trace === null || trace.spans.length >= MAX_SPANS * SPAN_LENGTH) return -1;
    const spans = trace.spans;
    const span = wholeOf(spans.length / SPAN_LENGTH);
    spans.put(parent);
    spans.put(type);
    spans.put(node);
    spans.put(edge);
    spans.put(nowMs);
    spans.put(Number.NaN);
    spans.put(0);
    return span;
  }

  close(id: i32, span: i32, nowMs: number, failed: boolean): void {
    const trace = this.find(id);
    if (trace === null || span < 0) return;
    const values = trace.spans.values;
    const first = span * SPAN_LENGTH;
    if (!Number.isNaN(values[first + END]!)) return;
    values[first + END] = nowMs;
    values[first + FAILED] = failed ? 1 : 0;
  }

  end(id: i32, nowMs: number, outcome: i32): void {
    const trace = this.find(id);
    if (trace === null) return;
    trace.endedMs = nowMs;
    trace.outcome = outcome;
  }

  /** Serializes the trace count, then each trace's journey, order, arrival time, end time, outcome, and spans. */
  write(tape: Tape): void {
    let traces = 0;
    for (let journey = 0; journey < this.journeys; journey++) traces += this.retained[journey]!;
    tape.put(traces);
    for (let journey = 0; journey < this.journeys; journey++) {
      for (let index = 0; index < this.allocated[journey]!; index++) {
        const trace = this.traces[journey * this.capacity + index]!;
        if (trace.order < 0) continue;
        tape.put(journey);
        tape.put(trace.order);
        tape.put(trace.arrivedMs);
        tape.put(trace.endedMs);
        tape.put(trace.outcome);
        tape.putTape(trace.spans);
      }
    }
  }
}

function isMultiple(number: number, stride: number): boolean {
  return Math.floor(number / stride) * stride === number;
}
