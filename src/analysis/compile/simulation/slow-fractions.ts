import {
  attemptOf,
  fixedTiming,
  followedBy,
  noTime,
  queuesWithoutBound,
  type Timing,
  type TimingSource,
  timingOf,
} from "#src/core/engine/flow/request-times.ts";
import type { AnalysisModel, Station } from "#src/core/engine/model/analysis-model.ts";
import { calledRoutine } from "#src/core/engine/model/model-queries.ts";
import { queueGroupsOf } from "#src/core/engine/solve/queue-groups.ts";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import { maxOf, sumBy } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { isBacklog } from "./run-totals.ts";

/** A station's means over one interval. */
interface StationSample {
  readonly queueLength: number;
  readonly busyServers: number;
  readonly arrivalsPerSecond: number;
  readonly servedPerSecond: number;
}

/** A failed path keeps a weight, in case the simulator routes around it. */
const minSuccess = 1e-9;

/**
 * Returns the fraction of each journey's successes that waited in a backlog during one interval. It applies the
 * timeline's rules to the measured queues, hit ratios, and outages, so the kernel doesn't have to track each request.
 */
export function slowFractions(
  model: AnalysisModel,
  nodes: SeriesPoint["nodes"],
  sampleOf: (station: number) => StationSample,
): readonly number[] {
  const waits = model.stations.map((station, index) => waitAt(station, sampleOf(index)));
  if (waits.every((wait) => wait === noTime)) return model.journeys.map(() => 0);
  const timings = new Map<number, Timing>();
  const calleeOf = (call: number) => nodes[calledRoutine(model, call)?.node ?? -1];
  const isFailing = (call: number): boolean => calleeOf(call)?.state === "down" || calleeOf(call)?.errorRate === 1;
  const source: TimingSource = {
    ofLimiter: () => noTime,
    ofQueue: ({ station }, service) => followedBy(waits[station] ?? noTime, service),
    hitRatioOf: (call) => (isFailing(call) ? 0 : (calleeOf(call)?.hitRatio ?? null)),
    ofCall(call) {
      const site = required(model.calls[call], "call");
      return isFailing(call) ? fixedTiming(0, minSuccess) : attemptOf(site, ofRoutine(site.routine), 0).timing;
    },
  };
  function ofRoutine(index: number): Timing {
    const known = timings.get(index);
    if (known !== undefined) return known;
    // This ends a call loop.
    timings.set(index, noTime);
    const timing = timingOf(required(model.routines[index], "request handler").program, source);
    timings.set(index, timing);
    return timing;
  }
  // A fixed number of users limits the queue.
  return model.journeys.map(({ routine, closed }) => (closed === null ? Math.min(1, ofRoutine(routine).slow) : 0));
}

function waitAt(station: Station, sample: StationSample): Timing {
  const { queueLength, busyServers, arrivalsPerSecond, servedPerSecond } = sample;
  if (!isBacklog(sample) || !queuesWithoutBound(station) || servedPerSecond === 0) return noTime;
  // With uneven load, only the hottest shard and the others that can't keep up have the backlog.
  const groups = queueGroupsOf(station);
  const hottest = maxOf(groups, ({ fraction }) => fraction);
  const onTimePerSecond = sumBy(groups, ({ fraction, count, servers }) => {
    const rate = fraction * arrivalsPerSecond;
    return fraction < hottest && rate * busyServers < servers * servedPerSecond ? count * rate : 0;
  });
  const slow = Math.max(0, 1 - onTimePerSecond / servedPerSecond);
  if (slow === 0) return noTime;
  const rate = Math.max(arrivalsPerSecond, servedPerSecond);
  const delayMs = (1000 * queueLength) / (rate - onTimePerSecond);
  const waitMs = slow * delayMs;
  return { success: servedPerSecond / rate, slow, meanMs: waitMs, baseMs: 0, waitMs, waitMs2: waitMs * delayMs };
}
