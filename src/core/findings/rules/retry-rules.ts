import { minutesPerAverageYear } from "#src/core/component-api/rules/failure-impact.ts";
import type { Finding } from "#src/core/component-api/rules/failure-rule.ts";
import { circuitBreakerFix } from "#src/core/component-api/rules/fixes.ts";
import { upstreamNodes } from "#src/core/component-api/rules/node-queries.ts";
import type { CallFacts, DesignFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { formatMultiple, formatRateOf } from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import type { StructuralRule } from "../evaluation/structural-rule.ts";

const source = "Bronson et al. 2021, Metastable Failures in Distributed Systems (HotOS).";

/** Estimated downtime: one retry storm per year that takes an hour to stop manually. */
const stormMinutesPerYear = 60;

/**
 * Whether retries can pile up at the node: a caller neither cancels on timeout nor has a retry budget within the node's
 * headroom. The analytic model ignores both safeguards.
 */
function canPileUp({ nodes }: DesignFacts, id: string): boolean {
  const component = nodes.find((candidate) => candidate.id === id);
  if (component === undefined || !canSaturate(component)) return false;
  const headroom = 1 / component.metrics.offeredUtilization - 1;
  const isUnbounded = ({ retries, definition }: CallFacts): boolean => {
    const { cancelOnTimeout = false, retryBudget = Number.POSITIVE_INFINITY } = edgeSettingsOf(definition);
    return retries > 0 && !cancelOnTimeout && Math.min(retries, retryBudget) >= headroom;
  };
  return [...upstreamNodes(component)].some(({ callers }) => callers.some(isUnbounded));
}

/**
 * Whether retries can saturate the node. False for a third party of unknown capacity, or with a rate limit below
 * capacity.
 */
function canSaturate(component: NodeFacts): boolean {
  const { rateLimit, capacityPerSecond } = component.metrics;
  const isKnown = component.role !== "external" || component.isSet("capacityPerSecond");
  return isKnown && !(rateLimit !== null && rateLimit.ratePerSecond < (capacityPerSecond ?? 0));
}

function breakerFixFor(design: DesignFacts, id: string): Pick<Finding, "fix"> {
  const component = design.nodes.find((candidate) => candidate.id === id);
  return component === undefined ? {} : circuitBreakerFix(component);
}

const potentialRetryStorm: StructuralRule = {
  id: "structure.retry-storm",
  title: "Retry storm after a stall",
  waitsForReview: true,
  firesWhen: "Traffic would exceed a component's capacity if every call used all of its retries.",
  source,
  check: ({ report, design, nameOf }) => {
    const amplification = new Map(report.journeys.map(({ id, retryAmplification }) => [id, retryAmplification]));
    const visits = new Map(design.nodes.map((component) => [component.id, component.visits]));
    return report.nodes
      .filter(({ id, retryZone }) => retryZone === "vulnerable" && canPileUp(design, id))
      .map((node) => ({
        nodes: [node.id],
        budgetImpact: { lost: 1, minutesPerYear: stormMinutesPerYear },
        title: `${nameOf(node.id)} is vulnerable to a retry storm`,
        evidence: {
          safeUpToLoad: node.retrySafeUpToLoad,
          stableUpToLoad: node.retryStableUpToLoad,
          mostAttemptsPerRequest: Math.max(
            1,
            ...(visits.get(node.id) ?? []).map(({ journey }) => amplification.get(journey.id) ?? 1),
          ),
        },
        impact: `After a brief stall, retries raise its load to ${formatMultiple(report.load / (node.retrySafeUpToLoad ?? report.load))} its capacity. The retries also time out, so it stays down after the stall ends.`,
        detection: `Attempts per call to ${nameOf(node.id)} stay high after a stall.`,
        response: "Shed load or disable retries until the queue drains. Adding instances may not be enough.",
        prevention:
          "Use fewer retries, a retry budget, a circuit breaker, or a shorter queue, or cancel calls on timeout.",
        ...breakerFixFor(design, node.id),
      }));
  },
};

const activeRetryStorm: StructuralRule = {
  id: "retries.unstable",
  title: "Sustained retry storm",
  waitsForReview: false,
  firesWhen:
    "The component could handle the load without retries, but has no steady state in which most first attempts succeed.",
  source,
  check: ({ report, design, nameOf }) => {
    const saturationLoads = new Map([...report.breakingLoads].reverse().map(({ node, load }) => [node, load]));
    return report.nodes
      .filter(
        // Skip a node that's past its saturation load, because it's overloaded even without retries.
        ({ id, retryZone }) =>
          retryZone === "unstable" &&
          report.load < (saturationLoads.get(id) ?? Number.POSITIVE_INFINITY) &&
          canPileUp(design, id),
      )
      .map((node) => ({
        nodes: [node.id],
        budgetImpact: { lost: 1, minutesPerYear: minutesPerAverageYear },
        title: `${nameOf(node.id)} is overloaded by retries`,
        evidence: {
          load: report.load,
          stableUpToLoad: node.retryStableUpToLoad,
          arrivalsPerSecond: node.arrivalsPerSecond,
        },
        impact: `It could handle the original traffic, but retries of timed-out calls raise its load to ${formatRateOf(node.arrivalsPerSecond)}.${node.retryStableUpToLoad === null ? "" : ` The retry storm starts at ${formatLimit(node.retryStableUpToLoad)} peak load and is self-sustaining.`}`,
        detection: `Calls to ${nameOf(node.id)} time out, and it receives more requests than its callers do.`,
        response: "Disable retries or shed load until the queue drains.",
        prevention: "Use fewer retries, a retry budget, a circuit breaker, a longer timeout, or more capacity.",
        ...breakerFixFor(design, node.id),
      }));
  },
};

export const retryRules: readonly StructuralRule[] = [potentialRetryStorm, activeRetryStorm];
