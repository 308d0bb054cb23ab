import type { Journey } from "#src/core/design/document.ts";
import type { Accuracy } from "#src/core/engine/model/accuracy.ts";
import type { Limiter } from "#src/core/engine/model/analysis-model.ts";
import { evaluatePerUserLimit } from "#src/core/engine/rate-limiting/per-user-limit.ts";
import { limiterExactness } from "#src/core/engine/rate-limiting/rate-limiter.ts";
import { appendTo, lookUpAll } from "#src/core/util/collections.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { journeyRatePerSecond } from "../journey-rates.ts";
import { meanCalls } from "../resolve/call-plan.ts";
import type { ResolvedDesign, ResolvedNode } from "../resolve/resolved-design.ts";

/**
 * A journey's per-user quota at the node that enforces it. Higher load adds identical users, so the rejected fraction
 * doesn't change.
 */
export interface EnforcedQuota {
  readonly journey: number;
  readonly rejectedFraction: number;
  /** Users over the quota at 1× load, with no scenario applied. */
  readonly usersOverLimit: number;
  readonly exactness: Accuracy;
}

const recentSolutions = new GenerationalCache<ReturnType<typeof evaluatePerUserLimit>>(64);

/** Returns the enforced quotas by node index. Nodes that enforce a quota in parallel are assumed to share counters. */
export function enforcedQuotas(
  resolved: ResolvedDesign,
  trafficFactors?: ReadonlyMap<string, number>,
): ReadonlyMap<number, readonly EnforcedQuota[]> {
  const quotasByNode = new Map<number, EnforcedQuota[]>();
  [...resolved.design.journeys.values()].forEach((definition, journey) => {
    if (definition.quota === undefined || definition.users !== undefined) return;
    const { requests, windowMs, users, skew = 0 } = definition.quota;
    const demand = {
      users,
      skew,
      ratePerSecond: journeyRatePerSecond(resolved.design, definition) / (trafficFactors?.get(definition.id) || 1),
    };
    for (const { index: node, expectations } of findEnforcers(resolved, definition)) {
      const { quotaPolicy = "token-bucket" } = expectations;
      // A leaky bucket and a token bucket reject the same fraction of requests.
      const policy = quotaPolicy === "leaky-bucket" ? "token-bucket" : quotaPolicy;
      const limiter: Limiter = { node, policy, ratePerSecond: (1000 * requests) / windowMs, burst: requests, windowMs };
      const rejections = recentSolutions.getOrCreate(JSON.stringify([limiter, demand]), () =>
        evaluatePerUserLimit(limiter, demand),
      );
      appendTo(quotasByNode, node, { journey, ...rejections, exactness: limiterExactness(limiter) });
    }
  });
  return quotasByNode;
}

/** Returns the first node that enforces quotas on each path of a journey. */
function findEnforcers({ nodeById, outgoing }: ResolvedDesign, { id, source }: Journey): readonly ResolvedNode[] {
  const enforces = (node: ResolvedNode): boolean => node.expectations.quotaPolicy !== undefined;
  const reached = reachableFrom(lookUpAll(nodeById, [source]), (node) =>
    enforces(node) ? [] : outgoing[node.index]?.filter((edge) => meanCalls(edge, id) > 0).map(({ target }) => target),
  );
  return [...reached].filter(enforces);
}
