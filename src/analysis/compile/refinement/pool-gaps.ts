import { tailProbability } from "#src/core/engine/latency/tail-sampler.ts";
import { sessionFailures } from "#src/core/engine/queueing/session-failures.ts";
import { layeredAccuracy, twoMomentLayeredAccuracy } from "#src/core/engine/solve/pools/pool-limited-delays.ts";
import { throttledAccuracy } from "#src/core/engine/solve/throttled-station.ts";
import { nameOf } from "../resolve/display-names.ts";
import type { GapCheck, ModelGap } from "./model-gap.ts";

/** Calls that exceed a wait timeout more rarely than this don't change the error rate or the percentiles. */
const MIN_TIMEOUT_FRACTION = 1e-4;

/** Finds session pools that clients can exhaust, and wait timeouts that fire. */
export const poolGaps: GapCheck = ({ compiled: { resolved, model, stationsOfEdge }, solution }) =>
  [...stationsOfEdge].flatMap(([index, { pool }]): ModelGap | [] => {
    const [edge, result] = [resolved.edges[index], solution.stations[pool ?? -1]];
    if (edge === undefined || result === undefined || result.arrivalsPerSecond === 0) return [];
    const { source, target, idleTimeoutMs } = edge;
    const { sessionShare, maxWaitMs } = model.stations[pool ?? -1] ?? {};
    if (sessionShare !== undefined) {
      const reason = `idle client connections keep the server connections of ${nameOf(target)}`;
      const isUnstable = sessionFailures(sessionShare, result).starved >= MIN_TIMEOUT_FRACTION;
      return { reason, node: target.index, error: 1, isUnstable, cycleMs: idleTimeoutMs ?? 0 };
    }
    // If the result has timeouts, its formula already includes them. That's not so behind another pool or in overload.
    if (maxWaitMs === undefined || result.abandonedPerSecond > 0) return [];
    const late = result.waitDistribution === null ? 1 : tailProbability(result.waitDistribution, maxWaitMs);
    const reason = `calls time out while they wait for a connection from ${nameOf(source)}`;
    return late < MIN_TIMEOUT_FRACTION ? [] : { reason, node: source.index, error: 1, cycleMs: maxWaitMs };
  });

/**
 * Finds poolers that queue behind their clients' threads or pools. The formulas for nested pools are off by up to 30% if
 * the time on a connection isn't exponential, and they ignore that a longer queue reaches further upstream.
 */
export const nestedPoolGaps: GapCheck = ({ compiled: { resolved, stationsOfEdge }, solution }) =>
  [...stationsOfEdge].flatMap(([index, { pool }]): ModelGap | [] => {
    const [pooler, result] = [resolved.edges[index]?.source, solution.stations[pool ?? -1]];
    if (pooler?.expectations.pooling === undefined || result === undefined) return [];
    if (result.accuracy !== layeredAccuracy && result.accuracy !== twoMomentLayeredAccuracy) return [];
    const waitMs = result.meanWaitMs ?? 0;
    const reason = `calls queue at ${nameOf(pooler)} while they occupy their own pools`;
    return { reason, node: pooler.index, error: waitMs / (waitMs + result.meanServiceMs) || 0 };
  });

/** Finds CPU quotas that throttle, or that the formulas treat as slowing every request. */
export const quotaGaps: GapCheck = ({ compiled: { resolved, model, stationOfNode }, solution }) =>
  resolved.nodes.flatMap((node): ModelGap | [] => {
    const station = stationOfNode[node.index] ?? -1;
    const result = solution.stations[station];
    if (node.serving?.cpuQuota === undefined || result === undefined || result.arrivalsPerSecond === 0) return [];
    const isSlowed = model.stations[station]?.cpuQuota === undefined && model.journeys.some(({ closed }) => closed);
    if (!isSlowed && !result.formula.isThrottled) return [];
    const error = isSlowed ? 1 : (throttledAccuracy.typicalErrorPercent ?? 0) / 100;
    const isBackgroundDelay = !solution.journeys.some(({ breakdown }) =>
      breakdown.some((row) => row.node === node.index),
    );
    const { cpus, earnsCredits } = node.serving.cpuQuota;
    const hasQuota = earnsCredits || node.settings["cpuLimit"] === cpus;
    const cause = hasQuota ? "pauses if it uses up its CPU quota" : "has workers that compete for its vCPUs";
    return { reason: `${nameOf(node)} ${cause}`, node: node.index, error, isBackgroundDelay };
  });
