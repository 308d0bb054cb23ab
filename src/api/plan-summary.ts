import { formatUnread } from "#src/analysis/metrics/text/describe-unread.ts";
import { describePlan } from "#src/analysis/planning/instances/describe-plan.ts";
import type { InstancePlan } from "#src/analysis/planning/instances/instance-plan.ts";
import type { Design } from "#src/core/design/document.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { text } from "#src/io/report/document.ts";
import { capacityBlocks } from "#src/io/report/tables/capacity-tables.ts";
import { writeText } from "#src/io/report/write-text.ts";
import { formatSubject } from "./prepare.ts";

/** True if the planned design meets its SLOs, the budget, and the headroom. */
export function isPlanMet({ stuck, after }: InstancePlan): boolean {
  return stuck.length === 0 && after.verdict.passed;
}

export function formatPlanSummary(design: Design, plan: InstancePlan): string {
  return writeText([
    ...formatUnread(design).flatMap((line) => text(line)),
    ...text(`${formatSubject(design, plan.load)} (utilization target: ${formatPercent(1 - plan.headroom)})`),
    ...text(`${describePlan(plan)}.`),
    ...capacityBlocks(design, plan),
  ]).join("\n");
}
