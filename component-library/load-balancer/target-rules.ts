import { detectionMsOf } from "#src/core/component-api/health-checks.ts";
import { checklistRule } from "#src/core/component-api/rules/checklist-rule.ts";
import { failureMinutesPerYear, minutesAboveLoad } from "#src/core/component-api/rules/failure-impact.ts";
import { type FailureRule, solveWhatIf, type WhatIfQuery } from "#src/core/component-api/rules/failure-rule.ts";
import { findTightestSlo, instancesOf, isMet, latencySlosOf } from "#src/core/component-api/rules/node-queries.ts";
import { countTargetInstances, targetsOf } from "#src/core/component-api/rules/proxy/targets.ts";
import type { CallFacts, JourneyFacts, NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { nodeFix } from "#src/core/component-api/rules/rule-helpers.ts";
import { checksDependencies } from "#src/core/component-api/upstream-settings.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { maxBy, minOf, sumBy } from "#src/core/util/collections.ts";
import {
  formatDurationMs,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatUtilization,
} from "#src/core/util/format.ts";
import { formatLatencyChange } from "#src/core/util/precision.ts";
import { effectivePolicy } from "./behavior.ts";
import type { LoadBalancerSettings } from "./settings.ts";

/** Estimated time for an operator to notice and restart a hung target. */
const minutesToNotice = 30;

export const shallowHealthCheckRule = checklistRule<LoadBalancerSettings>({
  id: "load-balancer.shallow-health-check",
  category: "hang",
  harm: "degradation",
  title: "Hung target still receives requests",
  firesWhen: "Health checks test only the connection, or are disabled, and there is no passive ejection.",
  source: "Beyer et al. 2016, Site Reliability Engineering, ch. 20: unhealthy tasks and lame duck state.",
  setting: "healthCheck",
  safe: ["request"],
  fix: "Use an application-level health check",
  describe({ node, settings }) {
    const instances = countTargetInstances(node);
    if (checksDependencies(settings) || instances === 0) return null;
    // Passive ejection removes an instance whose requests time out.
    if (settings.ejectAfterFailures > 0) return null;
    const perInstance = node.metrics.demandPerSecond / instances;
    const detectionMs = detectionMsOf(settings);
    const mtbfHours = minOf(targetsOf(node), ({ to }) => Number(to.settings["mtbfHours"]));
    return {
      title: `${node.name} can't detect a hung instance`,
      nodes: targetsOf(node).map(({ to }) => to),
      budgetImpact: {
        lost: 1 / instances,
        minutesPerYear: failureMinutesPerYear(mtbfHours / instances, minutesToNotice),
      },
      evidence: {
        requestsToHangingTargetPerSecond: perInstance,
        instances,
        ejectionMs: detectionMs,
        requestsLostWithRequestChecks: (perInstance * detectionMs) / 1000,
      },
      impact: `If one of the ${instances} instances hangs, its requests fail until an operator notices. An application-level health check would remove it after ${formatDurationMs(detectionMs)}.`,
      detection: "One target's error rate exceeds 5% while the others have no errors.",
      response: "Remove the target manually and restart it.",
      prevention: "Use an application-level health check with a short timeout.",
    };
  },
});

/** Load counts as uneven if the busiest instance exceeds the mean utilization by this factor. */
const unevenFactor = 1.2;

export const unevenLoadRule: FailureRule<LoadBalancerSettings> = {
  id: "load-balancer.uneven",
  category: "headroom",
  harm: "degradation",
  reads: "today",
  title: "Load is uneven across targets",
  firesWhen: "Among copies of the same type, the busiest is more than 20% above the mean and above 50% utilization.",
  source: "Beyer et al. 2016, Site Reliability Engineering, ch. 20: load balancing in the datacenter.",
  supersedes: ["node.above-safe-line"],
  check({ node, settings }) {
    const hottest = maxBy(targetsOf(node), (item) => item.to.metrics.demandUtilization);
    const loads = targetsOf(node)
      .filter(({ copyGroup }) => copyGroup === hottest?.copyGroup)
      .map(({ to }) => ({
        to,
        mean: to.metrics.demandUtilization / (to.metrics.imbalance?.busiestOverMean ?? 1),
        hottest: to.metrics.demandUtilization,
      }));
    const busiest = maxBy(loads, (load) => load.hottest);
    // Targets of different types aren't expected to have equal utilization.
    if (busiest === undefined || loads.some(({ to }) => to.kind !== busiest.to.kind)) return null;
    const mean = sumBy(loads, (load) => load.mean) / loads.length;
    if (busiest.hottest <= unevenFactor * mean || busiest.hottest <= 0.5) return null;
    return {
      title: `${node.name} sends disproportionate load to ${busiest.to.name}`,
      nodes: [busiest.to],
      cause: busiest.to,
      budgetImpact: { lost: 1 / loads.length, minutesPerYear: minutesAboveLoad(1 / busiest.hottest) },
      evidence: {
        busiestOverMean: busiest.hottest / mean,
        hottestUtilization: busiest.hottest,
        meanUtilization: mean,
        policy: effectivePolicy(settings),
      },
      impact: `With ${effectivePolicy(settings)} routing, the busiest instance is at ${formatUtilization(busiest.hottest)} utilization and the mean is ${formatPercent(mean)}. That instance saturates first, while others have headroom.`,
      detection: `One target's load exceeds ${formatMultiple(unevenFactor)} the mean.`,
      response: "Lower the weight of the busiest target.",
      prevention:
        "Set weights in proportion to capacity, add virtual nodes to the hash ring, or use least-connections routing.",
    };
  },
};

/** Routing policies that ignore target load. The other policies send less traffic to a slow target. */
const loadUnawarePolicies: ReadonlySet<LoadBalancerSettings["policy"]> = new Set(["round-robin", "random", "hash"]);
const slowFactor = 10;

export const slowBackendRule: FailureRule<LoadBalancerSettings> = {
  id: "load-balancer.slow-backend",
  category: "hang",
  harm: "degradation",
  readsTotals: true,
  title: "One slow instance breaks a latency SLO",
  firesWhen: "A journey that meets its latency SLO misses it if one target instance is 10 times slower.",
  source: "Dean and Barroso 2013, The Tail at Scale (CACM).",
  *check({ node, settings }) {
    const mainTarget = maxBy(targetsOf(node), (item) => item.callsPerSecond);
    const instances = countTargetInstances(node, mainTarget);
    if (!loadUnawarePolicies.has(effectivePolicy(settings)) || instances < 2 || mainTarget === undefined) return null;
    // If no request queues at an instance, a slow one gets new requests only as it finishes others, under any policy.
    const connections = (settings.maxConnectionsPerInstance ?? Number.POSITIVE_INFINITY) * settings.instances;
    if (connections <= Number(mainTarget.to.settings["concurrency"])) return null;
    const atRiskVisits = node.visits.filter(({ journey }) => mayMissSlo(journey, mainTarget.to));
    const slowed = atRiskVisits.length === 0 ? null : yield* solveWhatIf(buildSlowInstanceScenario(mainTarget));
    if (slowed === null) return null;
    const worst = findTightestSlo(
      latencySlosOf(atRiskVisits).filter(isMet),
      ({ journey, percentile }) => slowed.journey(journey.id)?.latencyMs(percentile) ?? null,
    );
    if (!worst?.isMissed) return null;
    const { journey, percentile, ms, actualMs, afterMs: degradedMs } = worst;
    const consequence =
      degradedMs === null
        ? "Its queue grows without bound."
        : `p${formatNumber(percentile)} latency rises from ${formatLatencyChange(actualMs, degradedMs, [{ ms }]).join(" to ")}, and the SLO is ${formatDurationMs(ms)}.`;
    return {
      title:
        degradedMs === null
          ? `A slow instance of ${mainTarget.to.name} still receives its full traffic`
          : `One slow instance of ${mainTarget.to.name} makes ${journey.name} miss ${journey.isPlural ? "their" : "its"} SLO`,
      nodes: [mainTarget.to],
      // Almost any design has this risk, because round robin is the default.
      ...((node.definition.guessed || (!node.isSet("policy") && degradedMs !== null)) && { harm: "hygiene" }),
      assumes: effectivePolicy(settings) === settings.policy && !node.isSet("policy") ? ["policy"] : [],
      budgetImpact: {
        degraded: 1 / instances,
        // Assumes that an instance slows down as often as it fails.
        minutesPerYear: failureMinutesPerYear(Number(mainTarget.to.settings["mtbfHours"]) / instances, minutesToNotice),
      },
      evidence: {
        percentile,
        latencyMs: actualMs,
        latencyWithSlowTargetMs: degradedMs,
        targetMs: ms,
        instances,
        policy: effectivePolicy(settings),
      },
      impact: `If one of the ${instances} instances becomes ${slowFactor} times slower, ${effectivePolicy(settings)} routing still sends it ${formatPercent(1 / instances)} of the requests. ${consequence}`,
      detection: "One target's latency exceeds 3× the median of all targets.",
      response: "Remove the slow target.",
      prevention:
        "Use least-connections routing, and eject failing targets. Otherwise, a target that fails fast has the fewest connections and attracts all traffic.",
      fix: nodeFix("Use least-connections routing", node, { policy: "least-connections" }),
    };
  },
};

/** Returns false if one slow instance can't make the journey miss an SLO. This cheap check avoids a full analysis. */
function mayMissSlo({ targets }: JourneyFacts, { metrics }: NodeFacts): boolean {
  const slowedMs = (metrics.residenceMs.p99 ?? Number.POSITIVE_INFINITY) * slowFactor * 2;
  const isSteady = metrics.demandUtilization * slowFactor < 0.7;
  return targets.some(
    ({ actualMs, ms }) => actualMs !== null && actualMs <= ms && !(isSteady && actualMs + slowedMs <= ms),
  );
}

/**
 * Builds a what-if scenario in which one instance is 10 times slower. If the target has several instances, the slow one
 * becomes a separate node.
 */
function buildSlowInstanceScenario({ id, from, to, definition, weight }: CallFacts): WhatIfQuery {
  const instances = instancesOf(to);
  if (instances < 2) return { effects: [{ type: "slow", target: to.id, amount: slowFactor }] };
  const slowNodeId = `${to.id}-slow`;
  const { latencyMs, capacityPerSecond } = to.settings;
  const cloneEdge = (edge: DesignEdge): DesignEdge => ({ ...edge, id: `${edge.id}-slow` });
  return {
    edit: {
      newNodes: [
        {
          ...to.definition,
          id: slowNodeId,
          settings: {
            ...to.definition.settings,
            instances: 1,
            latencyMs: Number(latencyMs) * slowFactor,
            capacityPerSecond: Number(capacityPerSecond) / slowFactor,
          },
        },
      ],
      newEdges: [
        {
          ...cloneEdge(definition),
          source: from.id,
          target: slowNodeId,
          settings: { ...definition.settings, weight: weight / instances },
        },
        ...to.callees.map((call) => ({ ...cloneEdge(call.definition), source: slowNodeId })),
      ],
      routeCalls: to.visits.flatMap(({ journey }) => {
        const calls = listedCalls(journey.definition, to.id)?.map((call) => ({ ...call, edge: `${call.edge}-slow` }));
        return calls === undefined ? [] : [{ journey: journey.id, caller: slowNodeId, calls }];
      }),
      nodeSettings: { [to.id]: { instances: instances - 1 } },
      edgeSettings: { [id]: { weight: (weight * (instances - 1)) / instances } },
    },
  };
}
