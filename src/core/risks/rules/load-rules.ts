import type { PreparedAnalysis } from "#src/core/compile/analyze.ts";
import { limitsDelivery } from "#src/core/compile/link/rate-limits.ts";
import {
  fails,
  failsConstantly,
  minutesAboveLoad,
  minutesPerAverageYear,
} from "#src/core/component-api/rules/failure-impact.ts";
import { isCappedByTimeouts, upstreamNodes } from "#src/core/component-api/rules/node-queries.ts";
import type { DesignFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { describePeakBacklog } from "#src/core/metrics/text/utilization-text.ts";
import type { AnalysisReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { isHeldBack, isOverloaded } from "#src/core/results/loads-report.ts";
import { groupBy, sumBy } from "#src/core/util/collections.ts";
import {
  formatCount,
  formatDurationMs,
  formatPercent,
  formatRateOf,
  formatUtilization,
} from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { StructuralFinding, StructuralRule, StructureContext } from "../evaluation/structural-rule.ts";
import { nodeRule } from "../evaluation/structural-rule.ts";
import { capacityRemedy } from "./capacity-remedy.ts";

/**
 * Whether arrivals exceed throughput. A saturated node behind an upstream bottleneck can run at exactly its capacity.
 */
function isOverflowing(node: NodeReport): boolean {
  return node.backlogGrowthPerSecond > 1e-6 * node.arrivalsPerSecond;
}

/** Report a component only if it rejects more than this fraction of requests. */
const minRejectedFraction = 0.001;

function rejectsNoticeably(node: NodeReport): boolean {
  return node.rejectedPerSecond > minRejectedFraction * node.arrivalsPerSecond;
}

/** Whether the node keeps up only because an upstream bottleneck holds back its traffic. */
function isHiddenOverload(node: NodeReport): boolean {
  return isOverloaded(node) && isHeldBack(node) && !node.saturated && !rejectsNoticeably(node);
}

/** Excludes intentional rejections: unauthorized requests, blocked attacks, and users over their quota. */
function withoutIntendedRejections(design: DesignFacts, node: NodeReport): NodeReport {
  const settings = itemById(design.nodes, node.id)?.settings;
  const ratio = settings?.["unauthorizedRatio"] ?? settings?.["blockedRatio"] ?? 0;
  const overQuota = sumBy(node.quotas ?? [], ({ refusedPerSecond }) => refusedPerSecond);
  const intended = Math.min(node.rejectedPerSecond, overQuota + Number(ratio) * (node.arrivalsPerSecond - overQuota));
  const others = node.rejectedPerSecond - intended;
  return { ...node, rejectedPerSecond: others < 1e-9 * node.arrivalsPerSecond ? 0 : others };
}

/** Whether most rejected requests were abandoned in the queue. */
function isMostlyAbandoned({ abandonedPerSecond, rejectedPerSecond }: NodeReport): boolean {
  return abandonedPerSecond > rejectedPerSecond / 2;
}

/** Whether most rejections are caused by the rate limit rather than by a full queue. */
function isMostlyRateLimited({ rateLimit, rejectedPerSecond }: NodeReport): boolean {
  return rateLimit !== null && rateLimit.rejectedPerSecond > rejectedPerSecond / 2;
}

/** Whether the node will reach its rate limit before its capacity. */
function hitsRateLimitFirst({ rateLimit, offeredUtilization }: NodeReport): boolean {
  return rateLimit !== null && rateLimit.utilization >= offeredUtilization;
}

/** Whether the node is a proxy without a bounded queue, whose rejections therefore come from ejecting every target. */
function rejectsByEjection({ compiled }: PreparedAnalysis, report: NodeReport): boolean {
  const { expectations, serving } = compiled.resolved.nodeById.get(report.id) ?? {};
  const { ejection = null, maxConnections = null } = expectations?.upstream ?? {};
  const hasOtherCause =
    maxConnections !== null || serving?.queueLimit != null || isMostlyRateLimited(report) || isMostlyAbandoned(report);
  return ejection !== null && !hasOtherCause;
}

/** Whether the node is a pooler whose utilization is that of its server pool, which has its own rule. */
function isLimitedByServerPool({ compiled }: PreparedAnalysis, report: NodeReport): boolean {
  const pooling = compiled.resolved.nodeById.get(report.id)?.expectations.pooling;
  return pooling !== undefined && report.unclippedUtilization <= utilizationTarget;
}

/** Returns the reason that the node can't scale out, or undefined if it can. */
const scalingBlockerOf = (design: DesignFacts, node: NodeReport): string | undefined =>
  (itemById(design.nodes, node.id) ?? { fixedInstances: "It's a single machine." }).fixedInstances;

/**
 * At 70% utilization, a 30-slot queue is full less than 0.1% of the time. Shorter queues reject requests even after
 * scaling out.
 */
function hasLongQueue(design: DesignFacts, { id }: NodeReport): boolean {
  const limit = itemById(design.nodes, id)?.settings["queueLimit"];
  return typeof limit === "number" && limit >= 30;
}

/** Groups the saturated nodes by the node that they block on. */
const blockedCallersOf = ({ nodes }: AnalysisReport) =>
  groupBy(
    nodes.filter((node) => node.saturated),
    (node) => node.waitsFor,
  );

/** A component, or a caller that blocks on it, reaches 100% utilization at the current load. */
export const saturated: StructuralRule = {
  id: "structure.saturated",
  waitsForReview: false,
  source: "Kleinrock 1975, Queueing Systems I: without spare capacity a queue has no steady state.",
  check: (context) => {
    const { design, report, nameOf } = context;
    const blockedCallers = blockedCallersOf(report);
    return report.nodes.flatMap((node) => {
      if (node.saturatedBy?.resource === "servers")
        return node.waitsFor === null ? overloadFinding(context, node) : blockedFinding(node, node.waitsFor, nameOf);
      const callers = blockedCallers.get(node.id)?.map(({ id }) => nameOf(id));
      if (callers !== undefined || isLimitedByTimeouts(design, node)) return demandFinding(context, node, callers);
      return isHiddenOverload(node) ? overloadFinding(context, node) : [];
    });
  },
};

function overloadFinding(context: StructureContext, node: NodeReport): StructuralFinding {
  const name = context.nameOf(node.id);
  const { overloadMs = 0, drainMs = null, cycleMs = 1 } = node.peakBacklog ?? {};
  const backloggedFraction = drainMs === null ? 1 : (overloadMs + drainMs) / cycleMs;
  return {
    nodes: [node],
    // While there's a backlog, every response is too late and counts as failed.
    budgetImpact: fails(backloggedFraction * minutesPerAverageYear),
    title: `${name} is ${isOverflowing(node) || isHeldBack(node) ? "overloaded" : "saturated"}${drainMs === null ? "" : " during peaks"}`,
    evidence: {
      arrivalsPerSecond: node.arrivalsPerSecond,
      capacityPerSecond: node.capacityPerSecond,
      backlogGrowthPerSecond: node.backlogGrowthPerSecond,
    },
    impact: describeOverload(node, limitsDelivery(context.resolved.nodeById.get(node.id))),
    detection: `${name} is always busy, and its queue is growing${node.saturated ? "" : " once the upstream bottleneck is fixed"}.`,
    response: `Shed load upstream${scalingBlockerOf(context.design, node) === undefined ? " or add instances" : ""}.`,
    ...capacityRemedy(context, node),
  };
}

function describeOverload(node: NodeReport, isDispatcher: boolean): string {
  const [arrivals, capacity] = [formatRateOf(node.demandPerSecond), formatRateOf(node.capacityPerSecond)];
  const peak = describePeakBacklog(node);
  if (peak !== null) return `It receives ${arrivals} at peak but can handle only ${capacity}. ${peak}`;
  if (isHeldBack(node))
    return `Demand is ${arrivals}, but it can handle only ${capacity}. An upstream bottleneck holds back some of that traffic.${describeBacklogGrowth(node)}`;
  if (!isOverflowing(node))
    return `It receives ${arrivals}, which is its entire capacity, so its queue grows without bound.`;
  if (isDispatcher)
    return `It accepts ${arrivals} but dispatches only ${capacity}. Its backlog grows by ${formatCount(Math.round(node.backlogGrowthPerSecond * 3600))} messages/hour.`;
  return node.backlog === null
    ? `It receives ${arrivals} but can handle only ${capacity}. Its queue grows by ${formatRateOf(node.backlogGrowthPerSecond)}, and latency rises without bound.`
    : `It receives ${arrivals} but can handle only ${capacity}.${describeBacklogGrowth(node)}`;
}

/** Describes how fast a consumer's backlog grows, or returns an empty string if it doesn't. */
function describeBacklogGrowth(node: NodeReport): string {
  if (node.peakBacklog !== undefined) return ` ${describePeakBacklog(node)}`;
  const perHour = Math.round((node.backlog?.growthPerSecond ?? 0) * 3600);
  return perHour > 0 ? ` Its backlog grows by ${formatCount(perHour)} messages/hour.` : "";
}

/** Reports an overloaded node whose own queue stays short, because its `callers` block on it or else time out. */
function demandFinding(context: StructureContext, node: NodeReport, callers?: readonly string[]): StructuralFinding {
  const name = context.nameOf(node.id);
  const effect = callers
    ? `${formatNameList(callers)} ${callers.length === 1 ? "blocks" : "block"} on it, so requests queue there${node.peakBacklog === undefined ? " without bound." : `. ${describePeakBacklog(node)}`}`
    : `Requests queue for ${formatDurationMs(node.waitMs.mean)}, and only caller timeouts limit the queue.`;
  return {
    nodes: [node],
    budgetImpact: callers ? failsConstantly() : { ...failsConstantly(1 - 1 / node.unclippedUtilization), degraded: 1 },
    title: `${name} is overloaded`,
    evidence: { askedUtilization: node.demandUtilization, capacityPerSecond: node.capacityPerSecond },
    impact: `Demand is ${formatUtilization(node.demandUtilization)} of its capacity. ${effect}`,
    detection: `${name} is almost always busy, and ${callers ? "all of its callers' threads are busy" : "calls to it time out"}.`,
    response: "Shed load upstream, or reduce the work on this component.",
    ...capacityRemedy(context, node),
  };
}

function isLimitedByTimeouts(design: DesignFacts, node: NodeReport): boolean {
  const component = isCappedByTimeouts(node) && !rejectsNoticeably(node) ? itemById(design.nodes, node.id) : undefined;
  return (
    component !== undefined &&
    [...upstreamNodes(component)].some(({ callers }) => callers.some(({ timeoutMs }) => timeoutMs !== null))
  );
}

/** Reports no downtime, because the finding for the downstream bottleneck already counts it. */
function blockedFinding(node: NodeReport, waitsFor: string, nameOf: (id: string) => string): StructuralFinding {
  const [name, bottleneck] = [nameOf(node.id), nameOf(waitsFor)];
  return {
    nodes: [node, waitsFor],
    title: `${name} is saturated because it blocks on ${bottleneck}`,
    evidence: { arrivalsPerSecond: node.arrivalsPerSecond, backlogGrowthPerSecond: node.backlogGrowthPerSecond },
    impact: `Its threads block on ${bottleneck}, so adding threads won't help.${describeBacklogGrowth(node)}`,
    detection: `All threads in ${name} are busy while its CPU is idle.`,
    response: `Reduce the load on ${bottleneck}.`,
    prevention: `Bring ${bottleneck} below ${formatPercent(utilizationTarget)} utilization.${node.resources?.[0]?.quotaType ? "" : ` ${name} then needs ${formatQuantity(node.instancesRecommended ?? node.instances ?? 1, "instance")}.`}`,
  };
}

/** The rejection rate assumes a lasting peak, but a long enough queue absorbs a real one. */
function describeAbsorbedPeak(node: NodeReport): string {
  if (node.peakBacklog?.drainMs == null || node.offeredUtilization <= 1 || isMostlyRateLimited(node)) return "";
  return ` That happens only if the peak lasts until the queue is full. ${describePeakBacklog(node)}`;
}

/** More than 0.1% of requests are rejected or abandoned in the queue. */
export const rejects: StructuralRule = {
  id: "node.rejects",
  waitsForReview: false,
  source: "Kleinrock 1975, Queueing Systems I: loss in a finite queue.",
  check: (context) => {
    const { analysis, design, report, nameOf } = context;
    const { down, errorRatio } = analysis.compiled.state;
    // Ignore failures that the scenario injects.
    const isInjected = (id: string): boolean => down.has(id) || errorRatio.has(id);
    return report.nodes
      .map((node) => withoutIntendedRejections(design, node))
      .filter((node) => rejectsNoticeably(node) && !isInjected(node.id) && !rejectsByEjection(analysis, node))
      .map((node) => {
        const fraction = node.rejectedPerSecond / node.arrivalsPerSecond;
        const { prevention, fix } = capacityRemedy(context, node);
        return {
          nodes: [node],
          budgetImpact: failsConstantly(fraction),
          title: `${nameOf(node.id)} rejects requests`,
          evidence: {
            rejectedPerSecond: node.rejectedPerSecond,
            arrivalsPerSecond: node.arrivalsPerSecond,
            share: fraction,
            offeredUtilization: node.offeredUtilization,
          },
          impact: `${isHeldBack(node) ? `Demand is ${formatRateOf(node.demandPerSecond)}, but an upstream bottleneck holds back some of it. ` : ""}Out of ${formatRateOf(node.arrivalsPerSecond)}, ${formatRateOf(node.rejectedPerSecond)} fail because ${isMostlyRateLimited(node) ? "they exceed its rate limit" : isMostlyAbandoned(node) ? "they time out in its queue" : "its queue is full"}.${describeAbsorbedPeak(node)}`,
          detection: `${nameOf(node.id)} rejects more than ${formatPercent(minRejectedFraction)} of requests.`,
          response: isMostlyRateLimited(node)
            ? node.limitBasis === "quota"
              ? "Throttle the callers, and retry with backoff."
              : "Raise the rate limit or burst size, or throttle the callers."
            : `Throttle the callers${scalingBlockerOf(design, node) === undefined ? " or add instances" : ""}.`,
          prevention: isMostlyRateLimited(node)
            ? `Raise the limit to ${formatRateOf((node.rateLimit?.askedPerSecond ?? 0) / utilizationTarget)} to allow for spikes.`
            : prevention,
          ...(fix !== undefined && hasLongQueue(design, node) && !isMostlyRateLimited(node) && { fix }),
          ...itemById(design.nodes, node.id)?.quotaRemedy,
        };
      });
  },
};

/** Utilization is between 70% and 100%. */
export const highUtilization: StructuralRule = {
  id: "node.above-safe-line",
  source: "Kleinrock 1975, Queueing Systems I: queueing delay grows as 1 / (1 − ρ).",
  check: (context) => {
    const { analysis, design, report, nameOf } = context;
    return report.nodes
      .filter(
        (node) =>
          isAboveUtilizationTarget(design, node) &&
          !isLimitedByServerPool(analysis, node) &&
          !hitsRateLimitFirst(node) &&
          !blockedCallersOf(report).has(node.id),
      )
      .map((node) => ({
        nodes: [node],
        budgetImpact: fails(minutesAboveLoad(node.headroom ?? Number.POSITIVE_INFINITY)),
        title: `${nameOf(node.id)} is above the utilization target`,
        evidence: {
          utilization: node.demandUtilization,
          waitMsMean: node.waitMs.mean,
          waitMsP99: node.waitMs.p99,
          headroom: node.headroom,
        },
        impact: `It runs at ${formatUtilization(node.demandUtilization)} utilization and saturates at ${formatLimit(node.headroom)} the current load. Requests queue for ${formatDurationMs(node.waitMs.mean)} on average and ${formatDurationMs(node.waitMs.p99)} at p99.`,
        detection: `${nameOf(node.id)} exceeds ${formatPercent(utilizationTarget)} utilization for five minutes.`,
        response: `${scalingBlockerOf(design, node) === undefined ? "Add an instance" : "Reduce its load"} before the next peak.`,
        ...capacityRemedy(context, node),
      }));
  },
};

/** Traffic exceeds 70% of a rate limit. */
export const nearRateLimit = nodeRule({
  id: "node.near-rate-limit",
  source: "Nygard 2018, Release It!: service limits are a form of capacity.",
  check({ name, metrics, quotaRemedy }, { design }) {
    const { rateLimit, headroom, demandUtilization, demandPerSecond } = metrics;
    if (rateLimit === null || !hitsRateLimitFirst(metrics) || !isAboveUtilizationTarget(design, metrics)) return null;
    const { askedPerSecond, ratePerSecond: limitPerSecond } = rateLimit;
    return {
      budgetImpact: fails(minutesAboveLoad(headroom ?? Number.POSITIVE_INFINITY)),
      title: `${name} is near its rate limit`,
      evidence: { askedPerSecond, limitPerSecond, utilization: demandUtilization, headroom },
      impact: `It receives ${formatRateOf(demandPerSecond)} and allows ${formatRateOf(limitPerSecond)}. Above ${formatLimit(headroom)} the current load, it rejects requests.`,
      detection: `Traffic to ${name} exceeds ${formatPercent(utilizationTarget)} of the limit for five minutes.`,
      response: "Throttle the callers, or request a higher limit.",
      prevention: "Cache responses or batch calls, and negotiate a limit with headroom for peak load.",
      ...quotaRemedy,
    };
  },
});

function isAboveUtilizationTarget(design: DesignFacts, node: NodeReport): boolean {
  return (
    !node.saturated &&
    !isLimitedByTimeouts(design, node) &&
    node.offeredUtilization > utilizationTarget &&
    !isHiddenOverload(node) &&
    node.blockedBy === undefined &&
    !rejectsNoticeably(withoutIntendedRejections(design, node))
  );
}
