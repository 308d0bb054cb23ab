import { missedKeyBuckets } from "#src/core/engine/caching/missed-key-buckets.ts";
import { splitCalls } from "#src/core/engine/flow/program-flow.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { TCP_CONNECT_TIMEOUT_MS } from "#src/core/engine/model/upstream.ts";
import { clamp } from "#src/core/util/numbers.ts";

export const emptyProgram: Program = { op: "sequence", steps: [] };

export function sequenceOf(steps: readonly Program[]): Program {
  const flat = steps.some(({ op }) => op === "sequence")
    ? steps.flatMap((step) => (step.op === "sequence" ? step.steps : step))
    : steps;
  return flat.length === 1 && flat[0] !== undefined ? flat[0] : { op: "sequence", steps: flat };
}

export function ignoreFailure(attempt: Program): Program {
  return { op: "fallback", attempt, otherwise: emptyProgram };
}

/**
 * Spreads `meanCalls` calls evenly over at most `concurrency` parallel branches. `branch` builds one branch from its
 * mean call count.
 */
export function inParallel(meanCalls: number, concurrency: number, branch: (meanCalls: number) => Program): Program {
  const count = Math.min(concurrency, Math.ceil(meanCalls));
  if (count <= 1) return branch(meanCalls);
  const each = Math.floor(meanCalls / count);
  const remainder = meanCalls - each * count;
  const branches = Array.from({ length: count }, (_, index) => branch(each + clamp(remainder - index, 0, 1)));
  return { op: "parallel", branches, needed: null };
}

/**
 * Makes `meanCalls` calls on average, in sequential round trips of at most `perTrip` calls. `trip` builds one round
 * trip from its call count.
 */
export function inRoundTrips(meanCalls: number, perTrip: number, trip: (calls: number) => Program): Program {
  const repeated = (times: number, calls: number): Program =>
    times <= 0 ? emptyProgram : times === 1 ? trip(calls) : { op: "repeat", meanCalls: times, step: trip(calls) };
  if (perTrip === 1 || meanCalls <= 1) return repeated(meanCalls, 1);
  const exactly = (calls: number): Program =>
    sequenceOf([repeated(Math.floor(calls / perTrip), perTrip), repeated(Math.sign(calls % perTrip), calls % perTrip)]);
  const { whole, extra } = splitCalls(meanCalls);
  if (extra === 0) return exactly(whole);
  const options = [
    { probability: 1 - extra, step: exactly(whole) },
    { probability: extra, step: exactly(whole + 1) },
  ];
  return { op: "choice", options };
}

/**
 * Branches on how many keys of a cache lookup missed, given that at least one did. Set `isDrawnHere` to false if the
 * caller's lookup already decided the outcome.
 */
export function branchOnMisses(
  keys: number,
  hitRatio: number,
  then: (missed: number) => Program,
  isDrawnHere = true,
): Program {
  if (keys === 1) return then(1);
  const classes = missedKeyBuckets(keys, hitRatio);
  const options = classes.map(({ mean, probability }) => ({ probability, step: then(mean) }));
  return { op: "choice", options, ...(isDrawnHere && { maxMisses: classes.map(({ max }) => max) }) };
}

/** Randomly chooses the hits and misses for one lookup of `keys` keys. `cache` is the cache's node index. */
export function drawCacheOutcome(
  cache: number,
  keys: number,
  hitRatio: number,
  then: (missed: number) => Program,
): Program {
  const allHit = keys === 1 ? hitRatio : hitRatio ** keys;
  const options = [
    { probability: allHit, step: then(0) },
    { probability: 1 - allHit, step: branchOnMisses(keys, hitRatio, then) },
  ];
  return { op: "choice", options, cache, ...(keys > 1 && { keys: { count: keys, hitRatio } }) };
}

/** The steps of a call that a network partition drops: it waits for the TCP connect timeout and then fails. */
export const noResponse: Program = {
  op: "sequence",
  steps: [
    { op: "delay", time: { meanMs: TCP_CONNECT_TIMEOUT_MS, variability: 0 } },
    { op: "reject", probability: 1 },
  ],
};
