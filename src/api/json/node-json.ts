import type { SolverNode } from "#src/core/results/solver-report.ts";
import { definedFields } from "#src/core/util/collections.ts";
import type { AnalysedPart } from "../types.ts";

export function nodeJson(node: SolverNode): AnalysedPart {
  const peakBacklog = node.peakBacklog && {
    overloadMs: node.peakBacklog.overloadMs,
    maxBacklog: node.peakBacklog.maxBacklog,
    maxDelayMs: node.peakBacklog.maxDelayMs,
    drainMs: node.peakBacklog.drainMs,
  };
  return {
    id: node.id,
    state: node.state,
    arrivalsPerSecond: node.arrivalsPerSecond,
    rejectedPerSecond: node.rejectedPerSecond,
    utilization: node.utilization,
    demandPerSecond: node.demandPerSecond,
    demandUtilization: node.demandUtilization,
    saturated: node.saturated,
    capacityPerSecond: node.capacityPerSecond,
    headroom: node.headroom,
    retryZone: node.retryZone,
    retrySafeUpToLoad: node.retrySafeUpToLoad,
    queueLength: node.queueLength,
    waitMs: node.waitMs,
    residenceMs: node.residenceMs,
    instances: node.instances,
    instancesNeeded: node.instancesNeeded,
    availability: node.availability,
    monthlyCost: node.monthlyCost,
    ...definedFields({
      replicatedWritesPerSecond: node.replicatedWritesPerSecond,
      blockedBy: node.blockedBy,
      isNextLimit: node.isNextLimit,
      timeToCollapseSeconds: node.timeToCollapseSeconds,
      autoSized: node.autoSized,
      isLimitUnknown: node.isLimitUnknown,
      assumedMachine: node.assumedMachine,
      instancesRecommended: node.instancesRecommended,
      slaAvailability: node.slaAvailability,
      peakBacklog,
    }),
  };
}
