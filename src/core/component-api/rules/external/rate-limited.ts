import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { failsConstantly } from "../failure-impact.ts";
import type { FailureRule } from "../failure-rule.ts";

/** Rejection rates at or below this aren't reported. */
const minRejectionRate = 0.001;

export const rateLimitedRule: FailureRule<object> = {
  id: "external.rate-limited",
  title: "Third-party rate limiting",
  waitsForReview: false,
  firesWhen: "More than 0.1% of calls exceed the service's quota.",
  source: "Beyer et al. 2016, Site Reliability Engineering, ch. 21: handling overload, client quotas.",
  supersedes: ["node.rejects", "node.near-rate-limit"],
  check({ node }) {
    const { rateLimit } = node.metrics;
    const setting = node.settings["model"] ? "tokensPerMinute" : "rateLimitPerSecond";
    if (rateLimit === null) return node.isSet(setting) ? null : { needs: [setting] };
    const { askedPerSecond, ratePerSecond, rejectedPerSecond } = rateLimit;
    if (rejectedPerSecond <= minRejectionRate * askedPerSecond) return null;
    const shareRefused = rejectedPerSecond / askedPerSecond;
    // A sufficient quota ends the retries that its rejections cause.
    const demand = Math.min(askedPerSecond, Math.max(ratePerSecond, node.readsPerSecond + node.writesPerSecond));
    return {
      title: `${node.name} rate limits ${formatPercent(shareRefused)} of calls`,
      budgetImpact: failsConstantly(shareRefused),
      evidence: {
        callsPerSecond: askedPerSecond,
        quotaPerSecond: ratePerSecond,
        refusedPerSecond: rejectedPerSecond,
        shareRefused,
      },
      impact: `The service receives ${formatRateOf(askedPerSecond)}, including retries, but its quota is ${formatRateOf(ratePerSecond)}. It rejects ${formatRateOf(rejectedPerSecond)}.`,
      detection: `HTTP 429 responses from ${node.name}, and traffic above ${formatRateOf(utilizationTarget * ratePerSecond)}.`,
      response: "Back off according to Retry-After, and defer non-urgent calls.",
      prevention: `Raise the quota to ${formatRateOf(demand / utilizationTarget)}, cache responses, batch calls, or pace them with a queue.`,
      ...node.quotaRemedy,
    };
  },
};
