import type { EjectionResult } from "#src/core/engine/model/solution.ts";
import { type Ejection, maxEjected } from "#src/core/engine/model/upstream.ts";

/** Identical instances behind a proxy that ejects them. */
interface EjectionLoad {
  readonly ejection: Ejection;
  readonly instances: number;
  /** The proxy ignores ejections if fewer instances than this are left. 0 if it never does. */
  readonly minHealthy: number;
  /** First attempts per ms, over all instances. */
  readonly ratePerMs: number;
  readonly timeoutMs: number | null;
  /** Probability that an attempt counts as a failure even if it doesn't queue. */
  readonly baseFailureRatio: number;
  /** Returns the state of one instance's queue if this many instances share the proxy's traffic. */
  queueAt(instances: number): InstanceQueue;
}

export interface InstanceQueue {
  readonly utilization: number;
  /** Variance that arriving work adds to the queueing delay, in ms² per ms. */
  readonly variancePerMs: number;
  /** The queueing delay at which a typical request times out. */
  readonly slackMs: number;
  /** Probability that an attempt counts as a failure in steady state. */
  readonly failureRatio: number;
}

/** A state that is reached less than once a day is an incident rather than part of the steady state. */
const MIN_ENTRIES_PER_MS = 1 / 86_400_000;

/**
 * Estimates the steady state of passive ejection as a birth-death process in the number of ejected instances. Each
 * ejection moves load to the other instances, which shortens their time to fail. The distribution depends only on the
 * mean times in and out of rotation (as in the Engset model), so a fixed ejection time is no error.
 */
export function estimateEjection(load: EjectionLoad): Pick<EjectionResult, "failedFraction" | "activeFraction"> {
  const { ejection, instances, minHealthy, timeoutMs } = load;
  const most = maxEjected(ejection, instances);
  // In nginx, the requests in flight keep timing out, and each failure restarts the ejection. Its clock adds half a second.
  const ejectedMs = ejection.durationMs + (ejection.trigger === "window" ? (timeoutMs ?? 0) + 500 : 0);
  let [weight, total, failed, idle] = [1, 0, 0, 1];
  for (let ejected = 0; ejected <= most; ejected++) {
    total += weight;
    const left = instances - ejected;
    if (left === 0) {
      if (minHealthy === 0) failed += weight;
      break;
    }
    const serving = left < minHealthy ? instances : left;
    const queue = load.queueAt(serving);
    const inRotationMs = 1 / ejectionsPerMs(load, queue, load.ratePerMs / serving) + (timeoutMs ?? 0);
    // An overloaded instance gets requests for one more timeout before the proxy notices, and they fail.
    if (serving < instances && queue.utilization >= 1)
      failed += weight * (ejected === most ? 1 - 1 / queue.utilization : (timeoutMs ?? 0) / inRotationMs);
    const entriesPerMs = (weight * left) / inRotationMs;
    if (entriesPerMs < MIN_ENTRIES_PER_MS * total) break;
    weight = (entriesPerMs * ejectedMs) / (ejected + 1);
    // Rescale, because the weights of a large pool can overflow.
    if (weight > 1e100) [weight, total, failed, idle] = [1, total / weight, failed / weight, idle / weight];
  }
  return { failedFraction: failed / total, activeFraction: 1 - idle / total };
}

/** Timeouts in a long queue come in bursts, so a burst counts once. Other failures are independent. */
function ejectionsPerMs(
  { ejection, baseFailureRatio: ratio, timeoutMs }: EjectionLoad,
  queue: InstanceQueue,
  ratePerMs: number,
): number {
  const { failures, durationMs, trigger } = ejection;
  // Probability that one failure is followed by another before the count resets.
  const chained = trigger === "consecutive" ? ratio : -Math.expm1(-ratePerMs * ratio * durationMs);
  const independent =
    ratio === 0 ? 0 : (ratePerMs * ratio * chained ** (failures - 1)) / sumOfPowers(chained, failures);
  if (timeoutMs === null) return independent;
  return independent + Math.min(1 / timeToBacklogMs(queue), ratePerMs * Math.max(0, queue.failureRatio - ratio));
}

function sumOfPowers(base: number, count: number): number {
  return base >= 1 ? count : (1 - base ** count) / (1 - base);
}

/** Mean time for an empty queue's delay to reach `slackMs`, as reflected Brownian motion (Harrison 1985). */
function timeToBacklogMs({ utilization, variancePerMs, slackMs, failureRatio }: InstanceQueue): number {
  const drift = utilization - 1;
  // In steady state, e^−exponent is the probability of a timeout, which the queueing model gives more accurately.
  const exponent = Math.min((-2 * drift * slackMs) / variancePerMs, -Math.log(failureRatio));
  if (!(Math.abs(exponent) > 1e-6)) return (slackMs * slackMs) / variancePerMs;
  return (variancePerMs / (2 * drift * drift)) * (Math.expm1(exponent) - exponent);
}
