import type { CollapsedView } from "#src/core/design/geometry/collapsed-view.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { bySeverity, riskTopics } from "#src/core/results/finding.ts";
import { groupBy, maxOf } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { formatCountOf } from "#src/core/util/plurals.ts";
import {
  hangingDependencyKey,
  isHint,
  isMinorRisk,
  issueKeyOf,
  lastingHarmRules,
  unboundedLoopRuleId,
} from "./classify-risk.ts";

const noRisks: readonly Risk[] = [];

/**
 * Returns a report's risks, most harmful first, without accepted risks and hints. Lists show them through
 * `listedRisks`. The same input returns the same array, so store selectors can call it.
 */
export function openRisks(findings: readonly Risk[] = noRisks): readonly Risk[] {
  return rankOpenRisks(findings);
}

const rankOpenRisks = memoize((findings: readonly Risk[]) =>
  rankByHarm(findings.filter((finding) => finding.acknowledged === undefined && !isHint(finding))),
);
const groupByCause = memoize((risks: readonly Risk[]) => groupBy(risks, ({ nodes }) => nodes[0]));

/** Returns a component's open risks. A risk belongs to the component that causes it, not to those that it affects. */
export function openRisksOf(findings: readonly Risk[] | undefined, nodeId: string): readonly Risk[] {
  return groupByCause(openRisks(findings)).get(nodeId) ?? noRisks;
}

/** Like `openRisksOf`, but a collapsed group also has the risks of the components that it hides. */
export function openRisksOfCard(
  findings: readonly Risk[] | undefined,
  { members, shownAs }: CollapsedView,
  id: string,
): readonly Risk[] {
  if (!members.has(id)) return openRisksOf(findings, id);
  return openRisks(findings).filter(({ nodes: [cause = ""] }) => (shownAs.get(cause) ?? cause) === id);
}

/** Returns the notes about documentation and missing settings, except those that the user accepted. */
export function openHints(findings: readonly Risk[]): readonly Risk[] {
  return findings.filter((finding) => finding.acknowledged === undefined && isHint(finding));
}

const saturationRules: ReadonlySet<string> = new Set([
  "structure.saturated",
  "edge.connections-saturated",
  "edge.link-saturated",
]);

/** Whether the risk is that a component gets more traffic than it can serve. */
export function isOverload(risk: Risk): boolean {
  return saturationRules.has(risk.rule) || overloadOf(risk) > 0;
}

export function formatRiskCount(count: number): string {
  return formatCountOf(count, "risk");
}

/** Every list of risks has this order. */
export function rankByHarm(risks: readonly Risk[]): Risk[] {
  const timeoutPriority = maxOf(risks.filter(isMissingTimeout), priorityOf, 0);
  // These failures are rare, so their expected minutes understate them.
  const weightOf = (risk: Risk): number => priorityOf(risk) + (isLastingHarm(risk) ? timeoutPriority : 0);
  return risks.toSorted(
    (first, second) =>
      urgencyOf(second) - urgencyOf(first) ||
      bySeverity(first, second) ||
      rankWithinSeverity(first) - rankWithinSeverity(second) ||
      weightOf(second) - weightOf(first),
  );
}

/** An overload needs no trigger. An unbounded loop is worse, because all other findings count only one iteration. */
const urgencyOf = (risk: Risk): number => (risk.rule === unboundedLoopRuleId ? 2 : Number(isOverload(risk)));

/** Whether the risk is a missing timeout that's specific enough for an entry of its own. */
const isMissingTimeout = (risk: Risk): boolean => risk.topic === undefined && issueKeyOf(risk) === hangingDependencyKey;

const isLastingHarm = ({ rule, topic }: Risk): boolean => lastingHarmRules.has(rule) || topic === "poison-messages";

/** These rules suggest a saving, note something that sketches usually omit, or are negligible if they're low. */
const housekeepingRules: ReadonlySet<string> = new Set([
  "edge.connections-above-safe-line",
  "external.slow",
  "load-balancer.slow-backend",
  "queue.broker-down",
  "structure.data-outgrows-memory",
  "structure.dual-write",
  "structure.long-timeout",
  "structure.single-point-of-failure",
  "structure.repeated-side-effect",
  "structure.shared-database",
  "structure.shared-partner-queue",
  "structure.synchronous-chain",
  "structure.low-hit-ratio",
  "structure.not-watched",
  "structure.orchestrator-single",
  "structure.pool-size",
  "structure.unneeded-component",
  "structure.unneeded-part",
]);

/** Causes come before the missed SLOs that they lead to. Generic risks and housekeeping are last. */
function rankWithinSeverity({ rule, topic, severity }: Risk): number {
  const stopsConsumer = topic === "poison-messages" && severity !== "low";
  if (topic !== undefined && !stopsConsumer) return 2 + riskTopics.indexOf(topic);
  if (severity === "low" && housekeepingRules.has(rule)) return 2 + riskTopics.length;
  return Number(rule.startsWith("target.") && severity !== "medium");
}

/** An overload or a retry storm ranks higher if it's further above capacity. */
function priorityOf(risk: Risk): number {
  return (risk.priority ?? 0) * Math.max(1, overloadOf(risk), Number(risk.evidence["stormUtilization"] ?? 0));
}

/** Returns demand divided by capacity, or 0. */
function overloadOf({ evidence }: Risk): number {
  return Number(evidence["overloadFactor"] ?? 0);
}

/** Returns the open risks that the computed metrics confirm, excluding minor ones. */
export function confirmedRisks(risks: readonly Risk[]): readonly Risk[] {
  return openRisks(risks).filter((risk) => !risk.waitsForReview && !isMinorRisk(risk));
}
