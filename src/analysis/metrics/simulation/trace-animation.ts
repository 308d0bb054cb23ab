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
  const legs: AnimationLeg[] = [];
  const { spans, arrivedMs, endedMs } = trace;
  const networkTimes = visitNetworkTimes(trace);
  const children: number[][] = spans.map(() => []);
  for (const [index, { parent }] of spans.entries()) children[parent]?.push(index);
  const traceEndMs = endedMs ?? maxOf(spans, ({ startMs, endMs }) => endMs ?? startMs, arrivedMs);
  const minLegMs = { edge: minWallClockMs.edge * speed, node: minWallClockMs.node * speed };

  /** Schedules a span starting at animation time `from`. Returns its end time. */
  function layOut(index: number, from: number): number {
    const span = spans[index];
    if (span === undefined) return from;
    switch (span.type) {
      case "wait":
      case "service":
      case "delay": {
        const until = from + Math.max(endOf(span) - span.startMs, minLegMs.node);
        const at = { type: "node", id: span.node, isWaiting: span.type === "wait" } as const;
        legs.push({ at, failed: span.failed, from, until });
        return until;
      }
      case "pause":
        return from + endOf(span) - span.startMs;
      case "attempt":
      case "message":
        return layOutAttempt(index, span, from);
      default:
        return layOutInside(index, span, from);
    }
  }

  /** Schedules the outbound leg, the visit, and the return leg. */
  function layOutAttempt(index: number, span: SimulatedSpan, from: number): number {
    const childIndexes = children[index] ?? [];
    const first = spans[childIndexes[0] ?? -1];
    const last = maxOf(childIndexes, (child) => endOf(spans[child] ?? span), span.startMs);
    const end = endOf(span);
    const { edge, failed } = span;
    const arrivalTime = travel(edge, false, failed, from, (first?.startMs ?? end) - span.startMs);
    if (first === undefined) return arrivalTime;
    const returnTime = layOutChildren(childIndexes, first.startMs, arrivalTime);
    // There's no return leg for an async message or after the caller times out.
    if (span.type === "message" || last > end || edge === null) return returnTime;
    return travel(edge, true, failed, returnTime, end - last);
  }

  function layOutInside(index: number, span: SimulatedSpan, from: number): number {
    const childIndexes = children[index] ?? [];
    if (childIndexes.length === 0) return from + Math.max(0, endOf(span) - span.startMs);
    return layOutChildren(childIndexes, span.startMs, from);
  }

  /** Schedules each child after the siblings that ended before it started, preserving the simulated gaps. */
  function layOutChildren(childIndexes: readonly number[], startMs: number, from: number): number {
    const done: { readonly endMs: number; readonly animationTime: number }[] = [];
    let end = from;
    for (const child of childIndexes) {
      const span = spans[child];
      if (span === undefined) continue;
      const network = directCallNetworkTime(child, span);
      const beforeMs = network?.beforeMs ?? 0;
      const sentMs = span.startMs - beforeMs;
      let animationTime = from + Math.max(0, sentMs - startMs);
      for (const earlier of done) {
        if (earlier.endMs <= sentMs + 1e-9)
          animationTime = Math.max(animationTime, earlier.animationTime + Math.max(0, sentMs - earlier.endMs));
      }
      const until = network === null ? layOut(child, animationTime) : layOutCall(child, span, network, animationTime);
      // A message is async, so its sender continues immediately.
      const isAsync = span.type === "message";
      const endMs = endOf(span) + (network?.afterMs ?? 0);
      done.push(isAsync ? { endMs: span.startMs, animationTime } : { endMs, animationTime: until });
      if (!isAsync) end = Math.max(end, until);
    }
    return end;
  }

  /** Returns the network times of a call that has no attempt span. */
  function directCallNetworkTime(index: number, span: SimulatedSpan): NetworkTime | null {
    return spans[span.parent]?.type === "visit" ? (networkTimes[index] ?? null) : null;
  }

  /** Schedules the outbound leg, the visit, and the return leg of a call that has no attempt span. */
  function layOutCall(index: number, span: SimulatedSpan, network: NetworkTime, from: number): number {
    const edge = edgeBetween(spans[span.parent]?.node ?? "", span.node);
    if (edge === null) return layOut(index, from + network.beforeMs) + network.afterMs;
    const arrivalTime = travel(edge, false, false, from, network.beforeMs);
    return travel(edge, true, span.failed, layOut(index, arrivalTime), network.afterMs);
  }

  /** Schedules a leg along an edge, if there is one. Returns its end time. */
  function travel(id: string | null, isReturn: boolean, failed: boolean, from: number, ms: number): number {
    const until = from + Math.max(ms, minLegMs.edge);
    if (id !== null) legs.push({ at: { type: "edge", id, isReturn }, failed, from, until });
    return until;
  }

  function endOf({ endMs }: SimulatedSpan): number {
    return endMs ?? traceEndMs;
  }

  for (const [index, span] of spans.entries()) {
    if (span.parent < 0) layOut(index, span.startMs - arrivedMs);
  }
  return legs;
}

export type EdgeBetween = (source: string, target: string) => string | null;

/** Returns the end time of the last leg, in simulated ms since the request arrived. */
export function animationLengthMs(legs: readonly AnimationLeg[]): number {
  return maxOf(legs, ({ until }) => until, 0);
}
