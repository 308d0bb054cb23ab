import { tailProbability } from "../latency/tail-sampler.ts";
import type { AnalysisModel, DeliveryPolicy } from "../model/analysis-model.ts";
import type { LatencyDistribution } from "../model/latency-distribution.ts";
import { meanAttempts } from "./outcome-probabilities.ts";
import { forEachStep } from "./program-walk.ts";

/**
 * Returns the mean deliveries per message, and the fraction of messages that run out of attempts, if a delivery fails
 * with this probability. Without a limit, a failure that would repeat isn't retried, and the message stays queued.
 */
export function redeliver(
  { maxAttempts, repeatsFailures, overrun }: DeliveryPolicy,
  failure: number,
): { readonly attempts: number; readonly exhausted: number } {
  const { copies = 1, unfinished = 0 } = overrun ?? {};
  if (maxAttempts === null)
    return { attempts: repeatsFailures || failure >= 1 ? copies : copies / (1 - failure), exhausted: 0 };
  const attempts = repeatsFailures ? 1 + failure * (maxAttempts - 1) : meanAttempts(failure, maxAttempts - 1);
  const failed = repeatsFailures ? failure : failure ** maxAttempts;
  return { attempts: Math.min(maxAttempts, copies * attempts), exhausted: failed + (1 - failed) * unfinished };
}

/** Returns the time from a message's first delivery to its last, if all fail. Infinite without an attempt limit. */
export function retryWindowMs({ maxAttempts, redeliveryMs }: DeliveryPolicy): number {
  return ((maxAttempts ?? Number.POSITIVE_INFINITY) - 1) * redeliveryMs;
}

/** Returns the consumer's request handler, which a delivery can reach through a delay, a pool, or a link on its edge. */
export function consumerOf({ calls, routines }: AnalysisModel, delivery: number): number {
  let handler = calls[delivery]?.routine ?? -1;
  const outer = routines[handler];
  if (outer?.edge != null)
    forEachStep(outer.program, (step) => {
      if (step.op === "call") handler = calls[step.call]?.routine ?? handler;
    });
  return handler;
}

/** Another copy starts after each visibility timeout, until one of the running copies finishes. */
export function overrunOf(
  { maxAttempts, visibilityTimeoutMs }: DeliveryPolicy,
  jobTime: LatencyDistribution | null | undefined,
): DeliveryPolicy["overrun"] {
  if (visibilityTimeoutMs === null || !jobTime) return undefined;
  let [copies, running] = [0, 1];
  for (let round = 1; round <= (maxAttempts ?? 1000) && running > 1e-6; round++) {
    copies += running;
    running *= tailProbability(jobTime, round * visibilityTimeoutMs);
  }
  return copies > 1 || running > 1e-6 ? { copies, unfinished: running > 1e-6 ? running : 0 } : undefined;
}
