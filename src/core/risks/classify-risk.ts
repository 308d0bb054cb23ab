import { findingKey } from "#src/core/design/accepted-findings.ts";
import { slowRecoveryRuleId } from "#src/core/metrics/slow-recoveries.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { missingSettingsRuleId } from "./evaluation/missing-settings-risk.ts";

export const unboundedLoopRuleId = "structure.unbounded-loop";

export const insufficientRedundancyRuleId = "structure.insufficient-redundancy";

export const zoneOutageRuleId = "structure.zone-outage";

/** Rules that describe the outage of the element in `at[0]`. */
export const outageRules: ReadonlySet<string> = new Set([
  "cache.down",
  "database.primary-down",
  "external.down",
  "load-balancer.down",
  "queue.broker-down",
  "storage.region-outage",
  "structure.recovery-target",
  "structure.survivors-overloaded",
  slowRecoveryRuleId,
]);

/** These rules report lost data, or requests that can't do without a registry or control plane. */
export const lastingHarmRules: ReadonlySet<string> = new Set([
  "database.corruption",
  "queue.message-loss",
  "storage.accidental-deletion",
  "structure.data-dies-with-instance",
  "structure.failover-data-loss",
  "structure.shared-coordinator",
  "structure.write-behind-loss",
]);

export const hangingDependencyKey = "hanging-dependency";
const spofKey = "single-point-of-failure";

const rulesByIssue = {
  [spofKey]: [
    "structure.single-point-of-failure",
    insufficientRedundancyRuleId,
    "database.primary-down",
    "load-balancer.down",
    "queue.broker-down",
    "cache.down",
  ],
  overloaded: ["structure.saturated", "storage.throttling", "structure.push-overload"],
  [hangingDependencyKey]: [
    "gateway.cascade",
    "external.slow",
    "cache.partition",
    "structure.no-circuit-breaker",
    "structure.long-timeout",
  ],
  "poison-message": ["queue.poison", "stream.poison"],
  "slow-recovery": [slowRecoveryRuleId, "gateway.breaker-stuck"],
  "missed-slo": ["target.latency-missed", "target.availability-missed"],
  "low-headroom": ["structure.survivors-overloaded", "node.above-safe-line", "gateway.bottleneck"],
  "too-many-connections": ["database.pool-exhausted", "structure.pool-size"],
};

const issueByRule: ReadonlyMap<string, string> = new Map(
  Object.entries(rulesByIssue).flatMap(([issue, rules]) => rules.map((rule) => [rule, issue] as const)),
);

/** Returns a key shared by findings that describe the same issue, even across components or rules. */
export function issueKeyOf(risk: Risk): string {
  const { rule, nodes, waitsForReview } = risk;
  if (isDesignGap(risk)) return findingKey(risk);
  if (rule === "cache.miss-storm" || (rule === "cache.down" && nodes.length > 1)) return "cache-dependency";
  // If the database has a replica, the issue is a missed recovery objective, not a single point of failure.
  if (rule === "database.primary-down" && Number(risk.evidence["copies"]) > 1) return rule;
  // A broker or cache with two replicas isn't a single point of failure.
  if ((rule === "queue.broker-down" || rule === "cache.down") && waitsForReview) return rule;
  return issueByRule.get(rule) ?? rule;
}

/** Whether `cause` explains the hang that triggers the cascading failure in `effect`. */
export function isCauseOf(cause: Risk, effect: Risk): boolean {
  if (cause.rule !== "structure.shared-disk" || effect.rule !== "gateway.cascade") return false;
  return cause.nodes.some((node) => effect.nodes.slice(1).includes(node));
}

const hintRules: ReadonlySet<string> = new Set([missingSettingsRuleId, "structure.unjustified-component"]);

/** Whether the finding is a note about the design's documentation or missing settings. Hints aren't risks. */
export function isHint({ rule }: Pick<Risk, "rule">): boolean {
  return hintRules.has(rule);
}

const sketchRules: ReadonlySet<string> = new Set([...hintRules, "structure.no-rate-limit"]);

/** Whether the finding only reflects details missing from the design, so it may not apply to the real system. */
export function isDesignGap({ rule, evidence, missing }: Risk): boolean {
  if (rule === "queue.poison") return missing.length > 0;
  if (rule === "database.corruption") return missing.length > 0 && evidence["recoveryPointObjectiveMs"] === null;
  return sketchRules.has(rule) || (rule === "structure.no-circuit-breaker" && evidence["callsWithTimeout"] === 0);
}

/** These rules' only impact is temporary disruption, so their risks are minor if they use little error budget. */
const durationOnlyRules: ReadonlySet<string> = new Set([
  "database.slow-query",
  "database.disk-full",
  "node.above-safe-line",
  "gateway.bottleneck",
  "queue.poison",
  "stream.poison",
]);

/** A risk is minor below this fraction of the error budget (a convention). */
const minorBudgetFraction = 0.001;
/** A single point of failure is minor below this fraction of the error budget. */
const minorSpofBudgetFraction = 0.01;
/** A cache that saves this fraction of read latency is worthwhile at any hit ratio. */
const minLatencySaving = 0.1;
/** An unneeded component is minor below this fraction of the monthly cost. */
const minorCostFraction = 0.05;

/** Whether a risk is too rare or too small to mention in a review. */
export function isMinorRisk(risk: Risk): boolean {
  const { rule, budgetShare, waitsForReview, evidence, missing } = risk;
  if (!waitsForReview) return budgetShare < minorSpofBudgetFraction && issueKeyOf(risk) === spofKey;
  if (rule === "structure.low-hit-ratio")
    return Number(evidence["readMsWithCache"]) <= (1 - minLatencySaving) * Number(evidence["readMsWithoutCache"]);
  if (rule === "structure.unneeded-component") return Number(evidence["shareOfCost"] ?? 1) < minorCostFraction;
  // Full-text and similarity searches have no shard key, so scatter-gather is expected.
  if (rule === "structure.scatter-gather") return evidence["shardKind"] === "search-index";
  // These risks are minor because they require two simultaneous failures.
  if (rule === "queue.broker-down" || rule === "structure.orchestrator-single") return true;
  // A slow backend is minor if all requests still succeed and the load balancer's settings are only defaults.
  if (rule === "load-balancer.slow-backend") return missing.length > 0 && evidence["latencyWithSlowTargetMs"] !== null;
  if (rule === "structure.dual-write") return "jobsPerSecond" in evidence;
  return durationOnlyRules.has(rule) && budgetShare < minorBudgetFraction;
}
