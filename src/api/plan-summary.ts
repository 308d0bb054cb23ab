import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatCostChange } from "#src/core/metrics/cost-text.ts";
import { formatSlo } from "#src/core/metrics/text/format-verdict.ts";
import {
  describeChangeReason,
  describePlan,
  describeSloMiss,
  findNonLatencyMisses,
  formatLatencyContributor,
  formatPlannedSlo,
} from "#src/core/planning/instances/describe-plan.ts";
import type { InstancePlan } from "#src/core/planning/instances/instance-plan.ts";
import {
  formatCount,
  formatDurationMs,
  formatMultiple,
  formatPercent,
  formatUtilization,
} from "#src/core/util/format.ts";
import { formatLimitChange } from "#src/core/util/format-limit.ts";
import { formatLatencyChange } from "#src/core/util/precision.ts";

/** True if the planned design meets its SLOs, the budget, and the headroom. */
export function isPlanMet({ stuck, after }: InstancePlan): boolean {
  return stuck.length === 0 && after.verdict.passed;
}

/** Formats an instance plan as text, with one line per change and per latency SLO. */
export function formatPlanSummary(design: Design, plan: InstancePlan): string {
  const lines = [
    `${design.name} at ${formatMultiple(plan.load)} peak load with ${formatPercent(plan.headroom)} headroom per component`,
    `${describePlan(plan)}.`,
    `Instances: ${formatCount(plan.before.instances)} → ${formatCount(plan.after.instances)}. Saturates at: ${formatLimitChange(plan.before.maxLoad, plan.after.maxLoad, { digits: plan.after.limitDigits, loads: [1, plan.load] }).join(" → ")} peak load. Cost: ${formatCostChange(plan.before, plan.after).join(" → ")}/month.`,
  ];
  for (const change of plan.changes) {
    lines.push(
      `  ${nodeName(design, change.node)}: ${formatCount(change.from)} → ${formatCount(change.to)}. ${describeChangeReason(design, change, plan.headroom)}`,
    );
  }
  for (const { title } of plan.unitChanges) lines.push(`  ${title}.`);
  for (const { node, utilization, reason } of plan.stuck) {
    lines.push(
      `  ${nodeName(design, node)} stays ${utilization === null ? "overloaded" : `at ${formatUtilization(utilization)} utilization`}. ${reason}`,
    );
  }
  for (const target of plan.targets) {
    const miss = describeSloMiss(design, target);
    lines.push(
      `  ${formatPlannedSlo(design, target)}: ${formatLatencyChange(target.beforeMs, target.afterMs, [target]).join(" → ")} (SLO: ${formatDurationMs(target.ms)})${miss === null ? "" : `. ${miss}`}`,
    );
    if (miss !== null)
      lines.push(
        ...target.contributors.slice(0, 3).map((contributor) => `    ${formatLatencyContributor(design, contributor)}`),
      );
  }
  for (const slo of findNonLatencyMisses(plan)) lines.push(`  Missed: ${formatSlo(design, slo)}`);
  return lines.join("\n");
}
