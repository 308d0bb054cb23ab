import type { SimulatedSpan, SimulatedTrace } from "#src/core/results/simulation-report.ts";

/** The network time before and after a visit, in ms. */
export interface NetworkTime {
  readonly beforeMs: number;
  readonly afterMs: number;
}

/**
 * Returns the network time of each visit span, or null for the root and other spans. If the parent is an attempt or
 * message span, it's the gap at each end of the visit. Otherwise, the gap since the previous step covers both
 * directions.
 */
export function visitNetworkTimes({ spans }: SimulatedTrace): readonly (NetworkTime | null)[] {
  const networkTimes: (NetworkTime | null)[] = spans.map(() => null);
  for (const [index, span] of spans.entries()) {
    const parent = spans[span.parent];
    if (parent === undefined || span.type !== "visit") continue;
    if (parent.type === "visit") {
      const before = Math.max(parent.startMs, latestEnd(spans, networkTimes, span));
      const gapMs = Math.max(0, span.startMs - before);
      networkTimes[index] = { beforeMs: gapMs, afterMs: gapMs };
    } else {
      const backMs = parent.endMs === null || span.endMs === null ? 0 : parent.endMs - span.endMs;
      networkTimes[index] = { beforeMs: Math.max(0, span.startMs - parent.startMs), afterMs: Math.max(0, backMs) };
    }
  }
  return networkTimes;
}

/** Returns the latest end time, including the response, of the siblings that finished before this span started. */
function latestEnd(
  spans: readonly SimulatedSpan[],
  networkTimes: readonly (NetworkTime | null)[],
  { parent, startMs }: SimulatedSpan,
): number {
  let latest = Number.NEGATIVE_INFINITY;
  for (const [index, span] of spans.entries()) {
    if (span.parent !== parent || span.startMs > startMs || span.type === "message") continue;
    const end = span.endMs === null ? Number.POSITIVE_INFINITY : span.endMs + (networkTimes[index]?.afterMs ?? 0);
    if (end <= startMs + 1e-9 && end > latest) latest = end;
  }
  return latest;
}
