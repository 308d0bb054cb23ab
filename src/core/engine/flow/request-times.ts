import { ascending } from "#src/core/util/collections.ts";
import { clamp, ratioOrZero } from "#src/core/util/numbers.ts";
import type { CallSite, Program, Station } from "../model/analysis-model.ts";

/** The outcome and latency of a step for a request that starts now. */
export interface Timing {
  readonly success: number;
  /** The fraction of the successes that wait in a backlog. */
  readonly slow: number;
  /** Until it succeeds or fails. */
  readonly meanMs: number;
  /** For a success: the mean time without backlogs, and the first two moments of the time in them. */
  readonly baseMs: number;
  readonly waitMs: number;
  readonly waitMs2: number;
}

export interface TimingSource {
  ofCall(call: number): Timing;
  ofLimiter(limiter: number): Timing;
  /** Replaces the model's hit ratio for the cache that a call reads. */
  hitRatioOf?(call: number): number | null;
  /** Replaces the success of a group that needs every branch, if its branches don't fail independently. */
  successOfGroup?(group: Program): number | null;
  /** `service` is the time from when the step gets a server. */
  ofQueue(step: Program & { readonly op: "work" | "hold" }, service: Timing): Timing;
}

/** A queue with a limit on its length or its wait has a steady latency, so no solver counts its requests as slow. */
export function queuesWithoutBound({ queueLimit, patienceMs, maxWaitMs }: Station): boolean {
  return queueLimit === null && patienceMs === null && maxWaitMs === undefined;
}

export function fixedTiming(ms: number, success = 1): Timing {
  return { success, slow: 0, meanMs: ms, baseMs: ms, waitMs: 0, waitMs2: 0 };
}

export const noTime = fixedTiming(0);

export function followedBy(first: Timing, second: Timing): Timing {
  if (first === noTime || second === noTime) return first === noTime ? second : first;
  return {
    success: first.success * second.success,
    slow: 1 - (1 - first.slow) * (1 - second.slow),
    meanMs: first.meanMs + first.success * second.meanMs,
    baseMs: first.baseMs + second.baseMs,
    waitMs: first.waitMs + second.waitMs,
    waitMs2: first.waitMs2 + 2 * first.waitMs * second.waitMs + second.waitMs2,
  };
}

function oneOf(options: readonly (readonly [probability: number, Timing])[]): Timing {
  let [success, meanMs, baseMs, waitMs, waitMs2] = [0, 0, 0, 0, 0];
  let slow = 0;
  for (const [probability, timing] of options) {
    const weight = probability * timing.success;
    success += weight;
    slow += weight * timing.slow;
    meanMs += probability * timing.meanMs;
    baseMs += weight * timing.baseMs;
    waitMs += weight * timing.waitMs;
    waitMs2 += weight * timing.waitMs2;
  }
  const scale = ratioOrZero(1, success);
  return {
    success,
    slow: slow * scale,
    meanMs,
    baseMs: baseMs * scale,
    waitMs: waitMs * scale,
    waitMs2: waitMs2 * scale,
  };
}

function repeated(once: Timing, count: number): Timing {
  if (count < 1)
    return oneOf([
      [count, once],
      [1 - count, noTime],
    ]);
  const success = once.success ** count;
  return {
    success,
    slow: 1 - Math.max(0, 1 - once.slow) ** count,
    meanMs: once.meanMs * (once.success < 1 - 1e-9 ? (1 - success) / (1 - once.success) : count),
    baseMs: count * once.baseMs,
    waitMs: count * once.waitMs,
    waitMs2: count * once.waitMs2 + count * (count - 1) * once.waitMs ** 2,
  };
}

export function timingOf(program: Program, source: TimingSource): Timing {
  const of = (step: Program): Timing => timingOf(step, source);
  switch (program.op) {
    case "sequence":
      return program.steps.reduce((all, step) => followedBy(all, of(step)), noTime);
    case "work":
      return source.ofQueue(program, fixedTiming(program.demand.meanMs));
    case "hold":
      return source.ofQueue(program, of(program.body));
    case "delay":
      return fixedTiming(program.time.meanMs);
    case "call":
      return source.ofCall(program.call);
    case "send":
      return noTime;
    case "parallel": {
      const fastestFirst = program.branches.map(of).sort(ascending(({ meanMs }) => meanMs));
      if (program.needed !== null)
        return fastestFirst.filter(({ success }) => success > 0)[program.needed - 1] ?? fixedTiming(0, 0);
      const { success, slow } = fastestFirst.reduce(followedBy, noTime);
      return { ...(fastestFirst.at(-1) ?? noTime), success: source.successOfGroup?.(program) ?? success, slow };
    }
    case "choice":
      return oneOf(program.options.map(({ probability, step }) => [probability, of(step)]));
    case "route":
      return oneOf(program.options.map(({ fraction, step }) => [fraction, of(step)]));
    case "repeat":
      return repeated(of(program.step), program.meanCalls);
    case "lookup": {
      const hitRatio = source.hitRatioOf?.(program.callOnHit) ?? program.hitRatio;
      return oneOf([
        [hitRatio, followedBy(source.ofCall(program.callOnHit), of(program.hit))],
        [1 - hitRatio, followedBy(source.ofCall(program.callOnMiss), of(program.miss))],
      ]);
    }
    case "fallback": {
      const attempt = of(program.attempt);
      return oneOf([
        [attempt.success, { ...attempt, success: 1 }],
        [
          1 - attempt.success,
          followedBy({ ...fixedTiming(attempt.meanMs), slow: attempt.slow }, of(program.otherwise)),
        ],
      ]);
    }
    case "reject":
      return fixedTiming(0, 1 - program.probability);
    case "limit":
      return source.ofLimiter(program.limiter);
  }
}

/**
 * Applies a call's timeout to one attempt. The two moments of the wait give the fraction of requests that meet a backlog
 * and their delay, so a backlog behind a cache makes only the misses time out.
 * @param steadyTimeouts the probability of a timeout without a backlog, if the solver has it
 */
export function attemptOf(
  { timeoutMs, networkMs }: CallSite,
  callee: Timing,
  steadyTimeouts: number | null,
): { readonly timeouts: number; readonly timing: Timing } {
  const timing = followedBy(fixedTiming(networkMs), callee);
  if (timeoutMs === null) return { timeouts: 0, timing };
  const { success, meanMs, baseMs, waitMs, waitMs2 } = timing;
  // The time without backlogs is taken as uniform from half to 1.5 times its mean.
  const exceeds = (delayMs: number): number => clamp(1.5 + (delayMs - timeoutMs) / Math.max(baseMs, 1e-3), 0, 1);
  const delayed = waitMs2 > 0 ? Math.min(1, waitMs ** 2 / waitMs2) : 0;
  const steady = steadyTimeouts ?? exceeds(0);
  const late = delayed > 0 ? Math.max(steady, exceeds(waitMs / delayed)) : 0;
  const timeouts = delayed * late + (1 - delayed) * steady;
  const inTime = timeouts < 1 ? (1 - late) / (1 - timeouts) : 0;
  const cutMs = late > steady ? timeouts * timeoutMs + (1 - timeouts) * (baseMs + inTime * waitMs) : timeoutMs;
  return {
    timeouts,
    timing: {
      success: success * (1 - timeouts),
      slow: Math.min(1, inTime * timing.slow),
      meanMs: Math.min(meanMs, timeoutMs, cutMs),
      baseMs: Math.min(baseMs, timeoutMs),
      waitMs: inTime * waitMs,
      waitMs2: inTime * waitMs2,
    },
  };
}
