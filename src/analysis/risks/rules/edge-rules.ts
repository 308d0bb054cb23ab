import { fails, failsConstantly, minutesAboveLoad } from "#src/core/component-api/rules/failure-impact.ts";
import type { Finding } from "#src/core/component-api/rules/failure-rule.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import {
  formatDurationMs,
  formatNumber,
  formatPercent,
  formatRateOf,
  formatUtilization,
} from "#src/core/util/format.ts";
import type { StructuralRule } from "../evaluation/structural-rule.ts";

function eachEdge(
  check: (edge: EdgeReport, caller: string, callee: string) => Finding | null,
): StructuralRule["check"] {
  return ({ resolved, report, nameOf }) =>
    report.edges.flatMap((edge) => {
      const ends = resolved.design.edges.get(edge.id);
      const finding = ends && check(edge, nameOf(ends.source), nameOf(ends.target));
      return finding ? { ...finding, nodes: [ends.source], edges: [edge] } : [];
    });
}

const resources = {
  connections: {
    label: "connection pool",
    prevention: "Enlarge the pool if the downstream component has capacity, or make the calls faster.",
  },
  link: { label: "link", prevention: "Reduce or compress the payload, or add bandwidth." },
};

/** Reports a connection pool or a network link that's saturated, or else above the utilization target. */
function resourceRule(id: string, resource: keyof typeof resources, isSaturated: boolean): StructuralRule {
  const { label, prevention } = resources[resource];
  const check = eachEdge((edge, caller, callee) => {
    const usage = edge[resource];
    if (usage?.state !== (isSaturated ? "overloaded" : "busy")) return null;
    const { demandUtilization: utilization, capacityPerSecond, waitMs, backlogGrowthPerSecond } = usage;
    const subject = `The ${label} from ${caller} to ${callee}`;
    const evidence = {
      utilization,
      capacityPerSecond,
      waitMsMean: waitMs.mean,
      waitMsP99: waitMs.p99,
      backlogGrowthPerSecond,
    };
    if (isSaturated)
      return {
        budgetImpact: failsConstantly(),
        title: `${subject} is overloaded`,
        evidence: { ...evidence, overloadFactor: Math.max(utilization, 1) },
        impact: `With ${"size" in usage ? `${formatNumber(usage.size)} connections` : `${formatDurationMs(usage.transmissionMs)} per call`}, it handles ${formatRateOf(capacityPerSecond, "calls")}. Demand is ${formatUtilization(utilization)} of that, so calls queue up.`,
        detection: "The number of calls waiting to be sent keeps growing.",
        response: "Shed load, or make the calls faster.",
        prevention,
      };
    return {
      budgetImpact: fails(minutesAboveLoad(1 / utilization)),
      ...((waitMs.p99 ?? 1) < 1 && { harm: "hygiene" }),
      title: `${subject} is above the utilization target`,
      evidence,
      impact: `At ${formatPercent(utilization)} utilization, calls queue for ${formatDurationMs(waitMs.mean)} on average and ${formatDurationMs(waitMs.p99)} at p99.`,
      detection: `Utilization exceeds ${formatPercent(utilizationTarget)} for five minutes.`,
      response: "Monitor the queueing delay of these calls.",
      prevention,
    };
  });
  return {
    id,
    source: "Kleinrock 1975, Queueing Systems I.",
    category: "connections",
    harm: isSaturated ? "failing" : "degradation",
    ...(isSaturated && { waitsForReview: false, reads: "today" }),
    check,
  };
}

/** Report a circuit breaker only if it rejects more than this fraction of calls. */
const minRejectedFraction = 0.001;

const breakerOpen: StructuralRule = {
  id: "edge.breaker-open",
  category: "configuration",
  harm: "failing",
  reads: "today",
  waitsForReview: false,
  source: "Nygard 2018, Release It!: circuit breaker.",
  check: eachEdge(({ circuitBreaker }, caller, callee) => {
    if (circuitBreaker === null || circuitBreaker.refusedShare <= minRejectedFraction) return null;
    const { refusedShare, rejectedPerSecond, failureRatio, meanClosedMs } = circuitBreaker;
    return {
      budgetImpact: failsConstantly(refusedShare),
      title: `The circuit breaker from ${caller} to ${callee} opens`,
      evidence: { refusedShare, rejectedPerSecond, failureRatio, meanClosedMs },
      impact: `It rejects ${formatPercent(refusedShare)} of calls, and ${formatPercent(failureRatio)} of the remaining calls fail.`,
      detection: `Alert when the breaker for ${callee} opens. Track its open time and rejected calls.`,
      response: `Find out why calls to ${callee} fail. The breaker closes automatically when they succeed.`,
      prevention: "Add a fallback for rejected calls, and provision the downstream component for peak load.",
    };
  }),
};

export const edgeRules: readonly StructuralRule[] = [
  resourceRule("edge.connections-saturated", "connections", true),
  resourceRule("edge.connections-above-safe-line", "connections", false),
  resourceRule("edge.link-saturated", "link", true),
  resourceRule("edge.link-above-safe-line", "link", false),
  breakerOpen,
];
