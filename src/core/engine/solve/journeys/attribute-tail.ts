import { addTo } from "#src/core/util/collections.ts";
import type { PreparedModel } from "../prepared-model.ts";
import type { SolvedFlows } from "../solve-flows.ts";
import { RequestSampler, type SampledRun } from "./request-sampler.ts";

const TAIL_FRACTION = 0.01;
const MAX_REQUESTS = 50_000;
const MAX_TAIL = TAIL_FRACTION * MAX_REQUESTS;
/** A journey with many calls gets fewer requests. */
const MAX_STEPS = 2e6;
/** A smaller tail would be mostly noise. */
const MIN_TAIL = 10;

/**
 * Splits the mean latency of a journey's slowest 1% of successful requests among nodes. Returns null if too few sampled
 * requests succeed. The sample is seeded, so a model always gets the same result.
 */
export function attributeTail(
  prepared: PreparedModel,
  flows: SolvedFlows,
  journey: number,
): ReadonlyMap<number, number> | null {
  const routine = prepared.model.journeys[journey]?.routine ?? -1;
  const sampler = new RequestSampler(prepared, flows, MAX_STEPS);
  let slowest: SampledRun[] = [];
  let thresholdMs = -1;
  let successes = 0;
  while (successes < MAX_REQUESTS && !sampler.isExhausted) {
    const request = sampler.sample(routine);
    if (!request.isSuccess || !Number.isFinite(request.ms)) continue;
    successes++;
    if (request.ms > thresholdMs) slowest.push(request);
    if (slowest.length < 2 * MAX_TAIL) continue;
    slowest = slowestOf(slowest, MAX_TAIL);
    thresholdMs = slowest.at(-1)?.ms ?? thresholdMs;
  }
  const tail = slowestOf(slowest, Math.round(TAIL_FRACTION * successes));
  if (tail.length < MIN_TAIL) return null;
  const byNode = new Map<number, number>();
  for (const { path } of tail) for (const { node, ms } of path) addTo(byNode, node, ms / tail.length);
  return byNode;
}

function slowestOf(requests: SampledRun[], count: number): SampledRun[] {
  return requests.sort((a, b) => b.ms - a.ms).slice(0, count);
}
