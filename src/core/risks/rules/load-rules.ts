import type { PreparedAnalysis } from "#src/core/compile/analyze.ts";
import { limitsDelivery } from "#src/core/compile/link/rate-limits.ts";
import { minutesAboveLoad, minutesPerAverageYear } from "#src/core/component-api/rules/failure-impact.ts";
import { isCappedByTimeouts, upstreamNodes } from "#src/core/component-api/rules/node-queries.ts";
import type { DesignFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { describePeakBacklog } from "#src/core/metrics/text/utilization-text.ts";
import type { AnalysisReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { isHeldBack, isOverloaded } from "#src/core/results/loads-report.ts";
import { appendTo, sumBy } from "#src/core/util/collections.ts";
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
  const { expectations, serving } = compiled.resolved.nodes[compiled.model.nodeIds.indexOf(report.id)] ?? {};
  const { ejection = null, maxConnections = null } = expectations?.upstream ?? {};
  const hasOtherCause =
    maxConnections !== null || serving?.queueLimit != null || isMostlyRateLimited(report) || isMostlyAbandoned(report);
  return ejection !== null && !hasOtherCause;
}

/** Whether the node is a pooler whose utilization is that of its server pool, which has its own rule. */
function isLimitedByServerPool({ compiled }: PreparedAnalysis, report: NodeReport): boolean {
  const pooling = compiled.resolved.nodes[compiled.model.nodeIds.indexOf(report.id)]?.expectations.pooling;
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
  const limit = design.nodes.find((component) => component.id === id)?.settings["queueLimit"];
  return typeof limit === "number" && limit >= 30;
}

/** Maps each node ID to the names of the callers that are saturated because they block on it. */
function blockedCallersByNode(
  { nodes }: AnalysisReport,
  nameOf: (id: string) => string,
): ReadonlyMap<string, readonly string[]> {
  const blockedCallers = new Map<string, string[]>();
  for (const { id, waitsFor, saturated: isSaturated } of nodes) {
    if (!isSaturated || waitsFor === null) continue;
    appendTo(blockedCallers, waitsFor, nameOf(id));
  }
  return blockedCallers;
}

const saturated: StructuralRule = {
  id: "structure.saturated",
  title: "Overloaded component",
  waitsForReview: false,
  firesWhen: "A component, or a caller that blocks on it, reaches 100% utilization at the current load.",
  source: "Kleinrock 1975, Queueing Systems I: without spare capacity a queue has no steady state.",
  check: (context) => {
    const { design, report, nameOf } = context;
    const blockedCallers = blockedCallersByNode(report, nameOf);
    return report.nodes.flatMap((node) => {
      const others = blockedCallers.get(node.id);
      if (node.saturatedBy?.resource === "servers") {
        return [
          node.waitsFor === null ? overloadFinding(context, node, nameOf(node.id)) : blockedFinding(node, nameOf),
        ];
      }
      if (others !== undefined) return [blockingFinding(context, node, nameOf(node.id), others)];
      if (isLimitedByTimeouts(design, node)) return [timeoutFinding(context, node, nameOf(node.id))];
      return isHiddenOverload(node) ? [overloadFinding(context, node, nameOf(node.id))] : [];
    });
  },
};

function overloadFinding(context: StructureContext, node: NodeReport, name: string): StructuralFinding {
  const { overloadMs = 0, drainMs = null, cycleMs = 1 } = node.peakBacklog ?? {};
  const backloggedFraction = drainMs === null ? 1 : (overloadMs + drainMs) / cycleMs;
  return {
    nodes: [node.id],
    // While there's a backlog, every response is too late and counts as failed.
    budgetImpact: { lost: 1, minutesPerYear: backloggedFraction * minutesPerAverageYear },
    title: `${name} is ${isOverflowing(node) || isHeldBack(node) ? "overloaded" : "saturated"}${drainMs === null ? "" : " during peaks"}`,
    evidence: {
      arrivalsPerSecond: node.arrivalsPerSecond,
      capacityPerSecond: node.capacityPerSecond,
      backlogGrowthPerSecond: node.backlogGrowthPerSecond,
    },
    impact: describeOverload(node, limitsDelivery(context.analysis.compiled.resolved.nodeById.get(node.id))),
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

/** Reports a node that blocks its callers. Its own queue stays short because the excess requests queue upstream. */
function blockingFinding(
  context: StructureContext,
  node: NodeReport,
  name: string,
  others: readonly string[],
): StructuralFinding {
  return {
    nodes: [node.id],
    budgetImpact: { lost: 1, minutesPerYear: minutesPerAverageYear },
    title: `${name} is overloaded`,
    evidence: { askedUtilization: node.demandUtilization, capacityPerSecond: node.capacityPerSecond },
    impact: `Demand is ${formatUtilization(node.demandUtilization)} of its capacity. ${formatNameList(others)} ${others.length === 1 ? "blocks" : "block"} on it, so requests queue there${node.peakBacklog === undefined ? " without bound." : `. ${describePeakBacklog(node)}`}`,
    detection: `${name} is almost always busy, and all of its callers' threads are busy.`,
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

function timeoutFinding(context: StructureContext, node: NodeReport, name: string): StructuralFinding {
  return {
    nodes: [node.id],
    budgetImpact: { lost: 1 - 1 / node.unclippedUtilization, degraded: 1, minutesPerYear: minutesPerAverageYear },
    title: `${name} is overloaded`,
    evidence: { askedUtilization: node.demandUtilization, capacityPerSecond: node.capacityPerSecond },
    impact: `Demand is ${formatUtilization(node.demandUtilization)} of its capacity. Requests queue for ${formatDurationMs(node.waitMs.mean)}, and only caller timeouts limit the queue.`,
    detection: `${name} is almost always busy, and calls to it time out.`,
    response: "Shed load upstream, or reduce the work on this component.",
    ...capacityRemedy(context, node),
  };
}

function blockedFinding(node: NodeReport, nameOf: (id: string) => string): StructuralFinding {
  const [name, bottleneck] = [nameOf(node.id), nameOf(node.waitsFor ?? "")];
  return {
    nodes: [node.id, ...(node.waitsFor === null ? [] : [node.waitsFor])],
    // Report no downtime, because the finding for the downstream bottleneck already counts it.
    budgetImpact: { minutesPerYear: 0 },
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

const rejects: StructuralRule = {
  id: "node.rejects",
  title: "Rejected requests",
  waitsForReview: false,
  firesWhen: "More than 0.1% of requests are rejected or abandoned in the queue.",
  source: "Kleinrock 1975, Queueing Systems I: loss in a finite queue.",
  check: (context) => {
    const { analysis, design, report, nameOf } = context;
    const { down, errorRatio } = analysis.compiled.state;
    // Ignore failures that the scenario injects.
    const fails = (id: string): boolean => down.has(id) || errorRatio.has(id);
    return report.nodes
      .map((node) => withoutIntendedRejections(design, node))
      .filter((node) => rejectsNoticeably(node) && !fails(node.id) && !rejectsByEjection(analysis, node))
      .map((node) => {
        const fraction = node.rejectedPerSecond / node.arrivalsPerSecond;
        const { prevention, fix } = capacityRemedy(context, node);
        return {
          nodes: [node.id],
          budgetImpact: { lost: fraction, minutesPerYear: minutesPerAverageYear },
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

const highUtilization: StructuralRule = {
  id: "node.above-safe-line",
  title: "High utilization",
  waitsForReview: true,
  firesWhen: "Utilization is between 70% and 100%.",
  source: "Kleinrock 1975, Queueing Systems I: queueing delay grows as 1 / (1 − ρ).",
  check: (context) => {
    const { analysis, design, report, nameOf } = context;
    return report.nodes
      .filter(
        (node) =>
          isAboveUtilizationTarget(design, node) &&
          !isLimitedByServerPool(analysis, node) &&
          !hitsRateLimitFirst(node) &&
          !blockedCallersByNode(report, nameOf).has(node.id),
      )
      .map((node) => ({
        nodes: [node.id],
        budgetImpact: { lost: 1, minutesPerYear: minutesAboveLoad(node.headroom ?? Number.POSITIVE_INFINITY) },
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

const nearRateLimit: StructuralRule = {
  id: "node.near-rate-limit",
  title: "Traffic near a rate limit",
  waitsForReview: true,
  firesWhen: "Traffic exceeds 70% of a rate limit.",
  source: "Nygard 2018, Release It!: service limits are a form of capacity.",
  check: ({ design, report, nameOf }) =>
    report.nodes
      .filter((node) => isAboveUtilizationTarget(design, node) && hitsRateLimitFirst(node))
      .map((node) => ({
        nodes: [node.id],
        budgetImpact: { lost: 1, minutesPerYear: minutesAboveLoad(node.headroom ?? Number.POSITIVE_INFINITY) },
        title: `${nameOf(node.id)} is near its rate limit`,
        evidence: {
          askedPerSecond: node.rateLimit?.askedPerSecond ?? null,
          limitPerSecond: node.rateLimit?.ratePerSecond ?? null,
          utilization: node.demandUtilization,
          headroom: node.headroom,
        },
        impact: `It receives ${formatRateOf(node.demandPerSecond)} and allows ${formatRateOf(node.rateLimit?.ratePerSecond ?? null)}. Above ${formatLimit(node.headroom)} the current load, it rejects requests.`,
        detection: `Traffic to ${nameOf(node.id)} exceeds ${formatPercent(utilizationTarget)} of the limit for five minutes.`,
        response: "Throttle the callers, or request a higher limit.",
        prevention: "Cache responses or batch calls, and negotiate a limit with headroom for peak load.",
        ...itemById(design.nodes, node.id)?.quotaRemedy,
      })),
};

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

export const loadRules: readonly StructuralRule[] = [saturated, rejects, highUtilization, nearRateLimit];
