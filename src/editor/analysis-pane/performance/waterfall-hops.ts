import type { Design } from "#src/core/design/document.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { appendTo } from "#src/core/util/collections.ts";

export interface TimedHop {
  readonly id: string;
  readonly visits: number;
  readonly startMs: number;
  readonly networkMs: number;
  readonly waitingMs: number;
  readonly serviceMs: number;
  readonly depth: number;
  /** True if requests call this node instead of an earlier one with the same caller. */
  readonly isAlternative: boolean;
}

type NodeBreakdown = JourneyReport["breakdown"][number];

/**
 * Lays out a journey's mean time per node in call order. Calls with the same order run in parallel. A node that's
 * called twice appears once, at its first call, with its total time. Alternatives start together, and the next call
 * starts after their sum, because each time is already weighted by its fraction of the requests.
 */
export function waterfallHops(design: Design, journey: JourneyReport): readonly TimedHop[] {
  const source = design.journeys.get(journey.id)?.source;
  if (source === undefined) return [];
  const remaining = new Map<string, NodeBreakdown>(journey.breakdown.map((entry) => [entry.node, entry]));
  const hops: TimedHop[] = [];

  /** Adds a node and its downstream calls, and returns the time at which the last one finishes. */
  function addHop(nodeId: string, startMs: number, depth: number, isAlternative = false): number {
    const entry = remaining.get(nodeId);
    if (entry === undefined) return startMs;
    remaining.delete(nodeId);
    const hop: TimedHop = {
      id: nodeId,
      visits: entry.visits,
      startMs,
      networkMs: entry.networkMs,
      waitingMs: entry.waitMs ?? 0,
      serviceMs: entry.serviceMs,
      depth,
      isAlternative,
    };
    const selfMs = hop.networkMs + hop.waitingMs + hop.serviceMs;
    // Skip a node that takes no time, such as the client.
    if (selfMs > 0) hops.push(hop);
    const innerDepth = selfMs > 0 ? depth + 1 : depth;
    let endMs = startMs + selfMs;
    const starts: { readonly target: string; readonly atMs: number }[] = [];
    for (const group of callGroups(design, nodeId)) {
      const groupStartMs = endMs;
      for (const target of group.filter((id) => remaining.has(id))) {
        const other = starts.find((earlier) => areAlternatives(journey, earlier.target, target));
        const atMs = other?.atMs ?? groupStartMs;
        starts.push({ target, atMs });
        const finishMs = addHop(target, atMs, innerDepth, other !== undefined);
        endMs = other === undefined ? Math.max(endMs, finishMs) : endMs + finishMs - atMs;
      }
    }
    return endMs;
  }

  let endMs = addHop(source, 0, 0);
  // Append the nodes that take time but aren't reachable from the source by synchronous calls.
  for (const entry of journey.breakdown) endMs = addHop(entry.node, endMs, 0);
  return hops;
}

/** Parallel calls share a step too, but they're on the same path. */
function areAlternatives({ flow, paths }: JourneyReport, ...ids: readonly [string, string]): boolean {
  const [first, second] = ids.map((id) => flow?.steps.find(({ node }) => node === id)?.position);
  if (first === undefined || first !== second || paths.length === 0) return false;
  return !paths.some(({ nodes }) => ids.every((id) => nodes.includes(id)));
}

/** Groups a node's call targets by call order, earliest first. */
function callGroups(design: Design, nodeId: string): readonly (readonly string[])[] {
  const groups = new Map<number, string[]>();
  callsFrom(design, nodeId).forEach((edge, index) => {
    const order = edgeSettingsOf(edge).order ?? index;
    appendTo(groups, order, edge.target);
  });
  return [...groups].sort(([first], [second]) => first - second).map(([, targets]) => targets);
}
