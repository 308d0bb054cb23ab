import { componentState } from "#src/core/results/component-state.ts";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";

type NodePoint = SeriesPoint["nodes"][number];
type JourneyPoint = SeriesPoint["journeys"][number];

/** Returns an idle node with one server. `offeredUtilization` follows `utilization` unless it's set. */
export function nodePoint(id: string, overrides: Partial<NodePoint> = {}): NodePoint {
  return {
    id,
    state: componentState({ utilization: overrides.offeredUtilization ?? overrides.utilization ?? 0 }),
    arrivalsPerSecond: 0,
    errorRate: 0,
    queueLength: 0,
    utilization: 0,
    offeredUtilization: overrides.servers === 0 ? null : (overrides.utilization ?? 0),
    servers: 1,
    instancesUp: 1,
    instancesDown: 0,
    hitRatio: null,
    ...overrides,
  };
}

/** Returns a journey that completes all of its 1,000 req/s. */
export function journeyPoint(id: string, overrides: Partial<JourneyPoint> = {}): JourneyPoint {
  return {
    id,
    offeredPerSecond: 1000,
    completedPerSecond: 1000,
    slowPerSecond: 0,
    failedPerSecond: 0,
    latencyMs: { mean: 5, p50: 4, p99: 20 },
    ...overrides,
  };
}

export function seriesPoint(second: number, overrides: Partial<SeriesPoint> = {}): SeriesPoint {
  return { second, isWarmUp: false, journeys: [], nodes: [], edges: [], ...overrides };
}
