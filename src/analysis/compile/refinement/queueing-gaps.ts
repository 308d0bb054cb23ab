import { forEachStep, isFork, someStep, usesStation } from "#src/core/engine/flow/program-walk.ts";
import { samplerOf } from "#src/core/engine/latency/tail-sampler.ts";
import type { CallSite, Program } from "#src/core/engine/model/analysis-model.ts";
import { calledRoutine } from "#src/core/engine/model/model-queries.ts";
import type { StationResult } from "#src/core/engine/model/solution.ts";
import {
  distanceFromExponential,
  groupedTrafficErrors,
  rejectedFractionOf,
  shapedTrafficErrors,
} from "#src/core/engine/solve/arrival-errors.ts";
import { exactMeansAccuracy } from "#src/core/engine/solve/closed-network.ts";
import { required } from "#src/core/util/required.ts";
import type { GapContext, ModelGap } from "./model-gap.ts";
import { queueingShares } from "./queueing-shares.ts";

// The error estimates in this file only decide whether to simulate. No reported metric depends on them.

/** A wrong queueing delay matters if the queue accounts for at least this fraction of a journey's latency. */
const MIN_SHARE = 0.1;
/** If a delay can be off by a multiple, as with retries, a smaller queue matters too. */
const MIN_SHARE_WITH_LARGE_ERROR = 0.02;
/** Errors in a queueing delay below this fraction are normal for the formulas. */
const MIN_WAIT_ERROR = 0.05;
const MIN_REJECTED_FRACTION = 0.002;

interface BusyStation {
  readonly index: number;
  readonly node: number;
  readonly name: string;
  /** The fraction of a journey's latency that is spent queueing at the node. */
  readonly share: number;
  readonly result: StationResult;
}

/** Returns the server pools whose queueing delay is at least `minShare` of some journey's latency. */
export function busyStations({ compiled, solution }: GapContext, minShare = MIN_SHARE): readonly BusyStation[] {
  return [...queueingShares(solution)].flatMap(([node, nodeShare]) => {
    const index = compiled.stationOfNode[node] ?? -1;
    const result = solution.stations[index];
    if (result === undefined || result.meanWaitMs === null || nodeShare < minShare) return [];
    // A node's share also counts failed attempts and connection pools, so check that its own servers queue.
    const share = Math.min(nodeShare, result.meanWaitMs / result.meanServiceMs);
    return share >= minShare ? [{ index, node, name: compiled.model.nodeNames?.[node] ?? "", share, result }] : [];
  });
}

/**
 * Returns the stations at which correlated delays can move a percentile. The delay counts for more if service times
 * aren't exponential: with constant ones, it's the whole tail.
 */
function tailStations(context: GapContext): readonly BusyStation[] {
  return busyStations(context, MIN_SHARE_WITH_LARGE_ERROR).map((station) => ({
    ...station,
    share: Math.min(1, station.share * (1 + 2 * distanceOf(context, station.index))),
  }));
}

/** A request that waits long on its first visit also waits long on the next, which lengthens the tail. */
export function repeatedCallGaps(context: GapContext): readonly ModelGap[] {
  const { solution, compiled } = context;
  const isTailOnly = hasExactMeans(context);
  return tailStations(context).flatMap(({ index, node, name, share }) => {
    const visits = Math.max(
      ...solution.journeys.map(({ breakdown }) => breakdown.find((row) => row.node === node)?.visits ?? 0),
      ...compiled.model.routines.map(({ program }) => repeatsOf(program, context, node)),
    );
    const { queues = 1, dispatch } = compiled.model.stations[index] ?? {};
    // Two visits meet the same queue only if they reach the same instance.
    const sameQueue = dispatch === "random" || dispatch === "hash" ? 1 / queues : 1;
    const error = share * sameQueue * (1 - 1 / Math.sqrt(Math.max(1, visits)));
    const reason = `a request queues at ${name} several times, and those delays are correlated`;
    return [{ node, error, reason, isTailOnly }];
  });
}

/** Sequential visits to exponential queues have exact mean delays, however correlated those are (Jackson 1957). */
function hasExactMeans(context: GapContext): boolean {
  const isExact = busyStations(context, MIN_SHARE_WITH_LARGE_ERROR).every(
    ({ index, result: { accuracy, rejectedPerSecond } }) =>
      accuracy === exactMeansAccuracy ||
      (accuracy.kind === "exact" && rejectedPerSecond === 0 && distanceOf(context, index) === 0),
  );
  const blocksOrForks = (step: Program): boolean => step.op === "hold" || isFork(step);
  return isExact && !context.compiled.model.routines.some(({ program }) => someStep(program, blocksOrForks));
}

/** Counts a handler's direct calls to a node, which a mean over all requests would hide on a rare path. */
function repeatsOf(program: Program, { compiled: { model } }: GapContext, node: number): number {
  let most = 0;
  forEachStep(program, (step) => {
    if (step.op !== "repeat" || step.step.op !== "call") return;
    if (calledRoutine(model, step.step.call)?.node === node) most = Math.max(most, step.meanCalls);
  });
  return most;
}

/** Parallel branches get the same requests at the same moments, so their queues are long together. */
export function parallelCallGaps(context: GapContext): readonly ModelGap[] {
  const { compiled, solution } = context;
  const busy = tailStations(context);
  const gaps: ModelGap[] = [];
  if (busy.length === 0) return gaps;
  for (const [index, routine] of compiled.model.routines.entries()) {
    if ((solution.routines[index]?.visitsPerSecond ?? 0) === 0) continue;
    forEachStep(routine.program, (step) => {
      if (step.op !== "parallel") return;
      const reached = step.branches.map((branch) => nodesReachedFrom(context, branch, routine.node));
      const busyBranches = reached.filter((nodes) => busy.some(({ node }) => nodes.has(node))).length;
      const isQuorum = step.needed !== null && step.needed < step.branches.length;
      // The wait for all of k busy branches is shorter than if they were independent (Nelson and Tantawi 1988).
      const weight = isQuorum ? 1 / 2 : Math.log(busyBranches) / 4;
      const peers = isQuorum ? "the rest of its quorum" : "the other parallel calls";
      for (const { node, name, share } of busy.filter((station) => reached.some((nodes) => nodes.has(station.node))))
        gaps.push({ node, error: weight * share, reason: `${name} and ${peers} are slow at the same time` });
    });
  }
  return gaps;
}

/** Retries and hedged requests are sent if a queue is long, so they arrive at the worst time. */
export function retryGaps(context: GapContext): readonly ModelGap[] {
  const { compiled, solution } = context;
  const busy = busyStations(context, MIN_SHARE_WITH_LARGE_ERROR);
  if (busy.length === 0) return [];
  return compiled.model.calls.flatMap((site, call) => {
    const afterMs = site.hedgeAfterMs ?? (site.retries > 0 ? site.timeoutMs : null);
    const attemptsPerSecond = solution.calls[call]?.attemptsPerSecond ?? 0;
    if (afterMs === null || attemptsPerSecond === 0) return [];
    const reached = nodesReachedFrom(context, { op: "call", call }, -1);
    const what = site.hedgeAfterMs === null ? "retries" : "hedged requests";
    return busy
      .filter(({ node }) => reached.has(node))
      .map(({ node, name, result }) => {
        const extra = lateFraction(context, site, afterMs) * Math.min(1, attemptsPerSecond / result.arrivalsPerSecond);
        // While a queue is long, every call is repeated, so the effect is many times the mean share of repeats.
        return { node, error: Math.min(1, 20 * extra), reason: `${what} reach ${name} while its queue is still long` };
      });
  });
}

/** Returns the fraction of a call's attempts that have no response after `afterMs`. */
export function lateFraction({ solution }: GapContext, site: CallSite, afterMs: number): number {
  const distribution = solution.routines[site.routine]?.distribution ?? null;
  return distribution === null ? 1 : samplerOf(distribution).at(afterMs - site.networkMs, "after");
}

/** Returns the nodes that do work for a step, directly or through synchronous calls. */
function nodesReachedFrom({ compiled: { model } }: GapContext, start: Program, owner: number): ReadonlySet<number> {
  const nodes = new Set<number>();
  const seen = new Set<number>();
  const pending = [{ program: start, node: owner }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { program, node } = next;
    forEachStep(program, (step) => {
      if (usesStation(step)) nodes.add(node);
      const calls = step.op === "call" ? [step.call] : step.op === "lookup" ? [step.callOnHit, step.callOnMiss] : [];
      for (const call of calls) {
        const index = model.calls[call]?.routine ?? -1;
        const routine = model.routines[index];
        if (routine !== undefined && !seen.has(index)) pending.push(routine);
        seen.add(index);
      }
    });
  }
  return nodes;
}

/** The formulas assume Poisson arrivals, even behind a queue that reshapes the traffic. */
export function shapedTrafficGaps(context: GapContext): readonly ModelGap[] {
  const busy = busyStations(context, MIN_SHARE_WITH_LARGE_ERROR);
  if (busy.length === 0) return [];
  const errors = shapedTrafficErrors(context.prepared, context.solution.stations);
  return busy.flatMap(({ index, node, name, share }) => {
    const error = required(errors[index], "station");
    const reason = `the queues before ${name} make its traffic smoother or burstier than random`;
    return error < MIN_WAIT_ERROR || error * share < MIN_WAIT_ERROR * MIN_SHARE ? [] : [{ node, error, reason }];
  });
}

/** Requests that arrive together queue behind each other, even at a station that's otherwise idle. */
export function groupedTrafficGaps({ compiled: { model }, prepared, solution }: GapContext): readonly ModelGap[] {
  return [...groupedTrafficErrors(prepared, solution.stations)].map(([index, stationError]) => {
    const { node } = required(model.stations[index], "station");
    const { meanWaitMs, meanServiceMs } = required(solution.stations[index], "station");
    const latenciesMs = solution.journeys.flatMap(({ breakdown, distribution }) =>
      distribution !== null && breakdown.some((row) => row.node === node) ? distribution.meanMs : [],
    );
    const isBackgroundDelay = latenciesMs.length === 0;
    const stationMs = ((meanWaitMs ?? 0) + meanServiceMs) / (1 - stationError);
    const share = isBackgroundDelay ? 1 : Math.min(1, stationMs / Math.min(...latenciesMs));
    const reason = `several requests reach ${model.nodeNames?.[node]} at the same time`;
    return { node, error: share * stationError, reason, isBackgroundDelay };
  });
}

/** With several servers, the delay's percentiles are fitted to two moments. That fails if service times vary widely. */
export function variableServiceGaps(context: GapContext): readonly ModelGap[] {
  return busyStations(context, MIN_WAIT_ERROR).flatMap(({ index, node, name, share, result }) => {
    const { formula, sojournDistribution: latency, servedWaitDistribution: wait, meanServiceMs } = result;
    const isFitted = formula.isFitted && context.prepared.stations[index]?.hasShape === false;
    if (!isFitted || latency === null || wait === null) return [];
    const variability = Math.sqrt(Math.max(0, latency.varianceMs2 - wait.varianceMs2)) / meanServiceMs;
    const error = share * Math.min(1, (variability - 1) / 6);
    return [{ node, error, reason: `${name} has several servers and highly variable service times` }];
  });
}

/** The formulas for a bounded queue are exact only for exponential service times. */
export function boundedQueueGaps(context: GapContext): readonly ModelGap[] {
  return busyStations(context).flatMap(({ index, node, name, share, result }) => {
    if (rejectedFractionOf(result) < MIN_REJECTED_FRACTION) return [];
    const error = (share * distanceOf(context, index)) / 3;
    return [{ node, error, reason: `${name} has a bounded queue and service times that aren't exponential` }];
  });
}

/**
 * The formulas are within about 2% for one pool of blocking threads. They're less close for nested pools, several
 * instances, or a fixed number of users near saturation.
 */
export function blockingPoolGaps(context: GapContext): readonly ModelGap[] {
  const { prepared } = context;
  const busy = busyStations(context, MIN_WAIT_ERROR);
  const blocks = (index: number): boolean => (prepared.stations[index]?.holds.length ?? 0) > 0;
  const blockingReason = (name = "a caller"): string => `the threads of ${name} block on busy components`;
  const hasUsers = (node: number): boolean =>
    prepared.model.routines.some(
      (routine) => routine.node === node && prepared.model.journeys[routine.journey]?.closed,
    );
  const nearSaturation = busy
    .filter(({ index, node, share }) => blocks(index) && share > 2 * MIN_SHARE && hasUsers(node))
    .map(({ node, name }) => ({ node, error: MIN_WAIT_ERROR, reason: blockingReason(name) }));
  const layered = prepared.outerPools.flatMap(({ station: root, members }) => {
    const pool = prepared.model.stations[root];
    const stations = [root, ...members.map(({ station }) => station)];
    const isNested = members.some(({ parentPool }) => parentPool !== root);
    const isSplit = pool !== undefined && pool.queues > 1 && pool.dispatch !== "shared-queue";
    const isIrregular = members.some(({ station }) => distanceOf(context, station) > 0);
    // A pool limits the queues behind it only if it's sometimes exhausted.
    const queueing = busy.filter(({ index }) => stations.includes(index));
    const isLimiting = queueing.some(({ index }) => blocks(index));
    if (!isLimiting || !(isNested || isSplit || isIrregular)) return [];
    const reason = blockingReason(prepared.model.nodeNames?.[pool?.node ?? -1]);
    return queueing.map(({ node }) => ({ node, error: MIN_WAIT_ERROR, reason }));
  });
  return [...layered, ...nearSaturation];
}

/** Covers the remaining queueing models whose measured error is large, such as load-aware routing to unequal targets. */
export function coarseModelGaps(context: GapContext): readonly ModelGap[] {
  const isTailOnly = hasExactMeans(context);
  return busyStations(context).flatMap(({ node, name, result }) => {
    const error = (result.accuracy.typicalErrorPercent ?? 0) / 100;
    const reason = `no formula for the queue at ${name} is close`;
    return error < 2 * MIN_WAIT_ERROR ? [] : [{ node, error, reason, isTailOnly }];
  });
}

function distanceOf({ prepared, solution }: GapContext, index: number): number {
  return distanceFromExponential(prepared, index, required(solution.stations[index], "station"));
}
