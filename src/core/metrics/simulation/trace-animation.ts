import type { SimulatedSpan, SimulatedTrace } from "#src/core/results/simulation-report.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { type NetworkTime, visitNetworkTimes } from "./visit-network-times.ts";

/** One leg of a request's animation, along an edge or at a node. Times are simulated ms since the request arrived. */
export interface AnimationLeg {
  readonly at:
    | { readonly type: "edge"; readonly id: string; readonly isReturn: boolean }
    | { readonly type: "node"; readonly id: string; readonly isWaiting: boolean };
  /** True if the attempt or step failed. */
  readonly failed: boolean;
  readonly from: number;
  readonly until: number;
}

/** The minimum duration of a leg, in wall-clock ms. */
const minWallClockMs = { edge: 260, node: 90 } as const;

/**
 * Converts a trace into animation legs at `speed` (simulated ms per wall-clock ms): out along each attempt's edge,
 * queueing and service at the node, and back. Short legs are stretched to stay visible, but order and concurrency are
 * preserved. An attempt that never reaches its target has only an outbound leg. `edgeBetween` finds the edge of a call
 * that has no span.
 */
export function buildAnimationLegs(
  trace: SimulatedTrace,
  speed: number,
  edgeBetween: EdgeBetween,
): readonly AnimationLeg[] {
  const scheduler = new LegScheduler(trace, speed, edgeBetween);
  for (const [index, span] of trace.spans.entries()) {
    if (span.parent < 0) scheduler.layOut(index, span.startMs - trace.arrivedMs);
  }
  return scheduler.legs;
}

export type EdgeBetween = (source: string, target: string) => string | null;

class LegScheduler {
  readonly legs: AnimationLeg[] = [];
  readonly #spans: readonly SimulatedSpan[];
  readonly #children: readonly (readonly number[])[];
  readonly #endMs: number;
  readonly #minLegMs: Readonly<Record<"edge" | "node", number>>;
  readonly #networkTimes: readonly (NetworkTime | null)[];
  readonly #edgeBetween: EdgeBetween;

  constructor(trace: SimulatedTrace, speed: number, edgeBetween: EdgeBetween) {
    const { spans, arrivedMs, endedMs } = trace;
    this.#networkTimes = visitNetworkTimes(trace);
    this.#edgeBetween = edgeBetween;
    this.#spans = spans;
    const children: number[][] = spans.map(() => []);
    for (const [index, { parent }] of spans.entries()) children[parent]?.push(index);
    this.#children = children;
    this.#endMs = endedMs ?? maxOf(spans, ({ startMs, endMs }) => endMs ?? startMs, arrivedMs);
    this.#minLegMs = { edge: minWallClockMs.edge * speed, node: minWallClockMs.node * speed };
  }

  /** Schedules a span starting at animation time `from`. Returns its end time. */
  layOut(index: number, from: number): number {
    const span = this.#spans[index];
    if (span === undefined) return from;
    switch (span.type) {
      case "wait":
      case "service":
      case "delay": {
        const until = from + Math.max(this.#endOf(span) - span.startMs, this.#minLegMs.node);
        const at = { type: "node", id: span.node, isWaiting: span.type === "wait" } as const;
        this.legs.push({ at, failed: span.failed, from, until });
        return until;
      }
      case "pause":
        return from + this.#endOf(span) - span.startMs;
      case "attempt":
      case "message":
        return this.#layOutAttempt(index, span, from);
      default:
        return this.#layOutInside(index, span, from);
    }
  }

  /** Schedules the outbound leg, the visit, and the return leg. */
  #layOutAttempt(index: number, span: SimulatedSpan, from: number): number {
    const childIndexes = this.#children[index] ?? [];
    const first = this.#spans[childIndexes[0] ?? -1];
    const last = maxOf(childIndexes, (child) => this.#endOf(this.#spans[child] ?? span), span.startMs);
    const end = this.#endOf(span);
    const { edge, failed } = span;
    const arrivalTime = this.#travel(edge, false, failed, from, (first?.startMs ?? end) - span.startMs);
    if (first === undefined) return arrivalTime;
    const returnTime = this.#layOutChildren(childIndexes, first.startMs, arrivalTime);
    // There's no return leg for an async message or after the caller times out.
    if (span.type === "message" || last > end || edge === null) return returnTime;
    return this.#travel(edge, true, failed, returnTime, end - last);
  }

  #layOutInside(index: number, span: SimulatedSpan, from: number): number {
    const childIndexes = this.#children[index] ?? [];
    if (childIndexes.length === 0) return from + Math.max(0, this.#endOf(span) - span.startMs);
    return this.#layOutChildren(childIndexes, span.startMs, from);
  }

  /** Schedules each child after the siblings that ended before it started, preserving the simulated gaps. */
  #layOutChildren(childIndexes: readonly number[], startMs: number, from: number): number {
    const done: { readonly endMs: number; readonly animationTime: number }[] = [];
    let end = from;
    for (const child of childIndexes) {
      const span = this.#spans[child];
      if (span === undefined) continue;
      const network = this.#directCallNetworkTime(child, span);
      const beforeMs = network?.beforeMs ?? 0;
      const sentMs = span.startMs - beforeMs;
      let animationTime = from + Math.max(0, sentMs - startMs);
      for (const earlier of done) {
        if (earlier.endMs <= sentMs + 1e-9)
          animationTime = Math.max(animationTime, earlier.animationTime + Math.max(0, sentMs - earlier.endMs));
      }
      const until =
        network === null ? this.layOut(child, animationTime) : this.#layOutCall(child, span, network, animationTime);
      // A message is async, so its sender continues immediately.
      const isAsync = span.type === "message";
      const endMs = this.#endOf(span) + (network?.afterMs ?? 0);
      done.push(isAsync ? { endMs: span.startMs, animationTime } : { endMs, animationTime: until });
      if (!isAsync) end = Math.max(end, until);
    }
    return end;
  }

  /** Returns the network times of a call that has no attempt span. */
  #directCallNetworkTime(index: number, span: SimulatedSpan): NetworkTime | null {
    return this.#spans[span.parent]?.type === "visit" ? (this.#networkTimes[index] ?? null) : null;
  }

  /** Schedules the outbound leg, the visit, and the return leg of a call that has no attempt span. */
  #layOutCall(index: number, span: SimulatedSpan, network: NetworkTime, from: number): number {
    const edge = this.#edgeBetween(this.#spans[span.parent]?.node ?? "", span.node);
    if (edge === null) return this.layOut(index, from + network.beforeMs) + network.afterMs;
    const arrivalTime = this.#travel(edge, false, false, from, network.beforeMs);
    return this.#travel(edge, true, span.failed, this.layOut(index, arrivalTime), network.afterMs);
  }

  /** Schedules a leg along an edge, if there is one. Returns its end time. */
  #travel(id: string | null, isReturn: boolean, failed: boolean, from: number, ms: number): number {
    const until = from + Math.max(ms, this.#minLegMs.edge);
    if (id !== null) this.legs.push({ at: { type: "edge", id, isReturn }, failed, from, until });
    return until;
  }

  #endOf({ endMs }: SimulatedSpan): number {
    return endMs ?? this.#endMs;
  }
}

/** Returns the end time of the last leg, in simulated ms since the request arrived. */
export function animationLengthMs(legs: readonly AnimationLeg[]): number {
  return maxOf(legs, ({ until }) => until, 0);
}
