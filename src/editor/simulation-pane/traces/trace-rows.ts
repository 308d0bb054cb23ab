import { type NetworkTime, visitNetworkTimes } from "#src/analysis/metrics/simulation/visit-network-times.ts";
import type { SimulatedSpan, SimulatedTrace } from "#src/core/results/simulation-report.ts";
import { appendTo, maxOf, sumBy } from "#src/core/util/collections.ts";

/** A time segment within a waterfall row. */
interface TraceSegment {
  readonly type: "waiting" | "service" | "delay" | "pause" | "network";
  readonly startMs: number;
  readonly endMs: number;
  readonly failed: boolean;
}

/**
 * A waterfall row: a call to a node, a failed or retried attempt, or a message. Times are relative to the request's
 * arrival.
 */
export interface TraceRow {
  readonly key: number;
  readonly kind: "visit" | "attempt" | "message";
  readonly node: string;
  readonly edge: string | null;
  /** The nesting depth in the call tree. */
  readonly depth: number;
  readonly startMs: number;
  readonly endMs: number;
  readonly segments: readonly TraceSegment[];
  readonly waitingMs: number;
  readonly serviceMs: number;
  readonly failed: boolean;
  /** The attempt number within its call, starting at 1. */
  readonly attempt: number;
  /** True if the span hadn't ended when recording stopped. */
  readonly isOpen: boolean;
}

const segmentTypes = { wait: "waiting", service: "service", delay: "delay", pause: "pause" } as const;

/**
 * Converts a trace to rows in chronological order, with queueing delay separate from service time. Attempts get a row
 * only if they failed or their call was retried.
 */
export function traceRows(trace: SimulatedTrace): readonly TraceRow[] {
  const { spans, arrivedMs } = trace;
  const last = trace.endedMs ?? maxOf(spans, (span) => span.endMs ?? span.startMs, arrivedMs);
  const endOf = (span: SimulatedSpan) => (span.endMs ?? last) - arrivedMs;
  const visitOf: number[] = [];
  const attemptsOf = new Map<number, number>();
  const segments = new Map<number, TraceSegment[]>();
  const networkDelays = visitNetworkTimes(trace);
  const rows: Omit<TraceRow, "segments" | "waitingMs" | "serviceMs">[] = [];
  for (const [index, span] of spans.entries()) {
    const isVisit = span.type === "visit";
    visitOf[index] = isVisit ? index : (visitOf[span.parent] ?? -1);
    const row = {
      key: index,
      node: span.node,
      edge: span.edge,
      depth: depthOf(spans, index),
      startMs: span.startMs - arrivedMs,
      endMs: endOf(span),
      failed: span.failed,
      isOpen: span.endMs === null,
    };
    switch (span.type) {
      case "visit":
        rows.push({ ...row, kind: "visit", attempt: 0 });
        segments.set(index, networkSegments(row.startMs, row.endMs, networkDelays[index] ?? null));
        break;
      case "attempt": {
        const number = (attemptsOf.get(span.parent) ?? 0) + 1;
        attemptsOf.set(span.parent, number);
        rows.push({ ...row, kind: "attempt", attempt: number });
        break;
      }
      case "message":
        rows.push({ ...row, kind: "message", attempt: 0 });
        break;
      case "call":
        break;
      default:
        appendTo(segments, visitOf[index] ?? -1, {
          type: segmentTypes[span.type],
          startMs: row.startMs,
          endMs: row.endMs,
          failed: span.failed,
        });
    }
  }
  return rows
    .filter(
      ({ kind, key, failed }) => kind !== "attempt" || failed || (attemptsOf.get(spans[key]?.parent ?? -1) ?? 0) > 1,
    )
    .map((row) => {
      const rowSegments = segments.get(row.key) ?? [];
      return {
        ...row,
        segments: rowSegments,
        waitingMs: totalDurationMs(rowSegments, "waiting"),
        serviceMs: totalDurationMs(rowSegments, "service"),
      };
    })
    .sort((one, other) => one.startMs - other.startMs || one.key - other.key);
}

/** Returns the waterfall segments for a call's network time: the request before it and the response after it. */
function networkSegments(startMs: number, endMs: number, networkDelay: NetworkTime | null): TraceSegment[] {
  if (networkDelay === null) return [];
  const segment = (from: number, to: number): TraceSegment[] =>
    to > from ? [{ type: "network", startMs: from, endMs: to, failed: false }] : [];
  return [...segment(startMs - networkDelay.beforeMs, startMs), ...segment(endMs, endMs + networkDelay.afterMs)];
}

function depthOf(spans: readonly SimulatedSpan[], index: number): number {
  let depth = 0;
  for (let at = spans[index]?.parent ?? -1; at >= 0; at = spans[at]?.parent ?? -1) {
    if (spans[at]?.type === "visit") depth += 1;
  }
  return depth;
}

function totalDurationMs(segments: readonly TraceSegment[], type: TraceSegment["type"]): number {
  return sumBy(segments, (segment) => (segment.type === type ? segment.endMs - segment.startMs : 0));
}
