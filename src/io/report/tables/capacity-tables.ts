import { formatSlo, formatSloValues } from "#src/analysis/metrics/text/format-verdict.ts";
import {
  describeChangeReason,
  describeSloMiss,
  findNonLatencyMisses,
  formatLatencyContributor,
  formatPlannedSlo,
} from "#src/analysis/planning/instances/describe-plan.ts";
import type { InstancePlan, PlannedTarget } from "#src/analysis/planning/instances/instance-plan.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { Verdict } from "#src/core/results/verdict-report.ts";
import { formatCount, formatDurationMs, formatUtilization, NO_VALUE } from "#src/core/util/format.ts";
import { formatLimitChange } from "#src/core/util/format-limit.ts";
import { formatCostPair, formatLatencyChange } from "#src/core/util/precision.ts";
import { type Blocks, metricColumn, strong, titledList } from "../document.ts";
import { changeCell, dataTable, type TableRow } from "./data-table.ts";

const maxContributors = 3;

const formatBusy = (value: number | null): string => (value === null ? "unbounded" : formatUtilization(value));
const formatMetCount = ({ slos }: Verdict): string => `${slos.filter(({ met }) => met).length} of ${slos.length}`;

/** Says why an SLO has no latency, as the verdict does: "20% fail" or "unbounded". */
function formatMissingLatency({ slos }: Verdict, { journey, percentile }: PlannedTarget): string {
  const slo = slos.find(
    (each) => each.type === "latency" && each.journey === journey && each.percentile === percentile,
  );
  return slo === undefined ? NO_VALUE : formatSloValues(slo).actual;
}

/** Shows a capacity plan's effect on SLOs, its changes, and the problems that scaling out can't fix. */
export function capacityBlocks(design: Design, plan: InstancePlan): Blocks {
  const { before, after } = plan;
  const costs = formatCostPair(before.monthlyCost, after.monthlyCost, after.costDigits);
  const row = (metric: string, [first = "", second = ""]: readonly string[]): TableRow => ({
    [metricColumn]: metric,
    Now: first,
    Planned: changeCell(second),
  });
  return [
    ...dataTable("Now and planned", [
      row("Instances", [formatCount(before.instances), formatCount(after.instances)]),
      row(
        "Saturates at",
        formatLimitChange(before.maxLoad, after.maxLoad, { digits: after.limitDigits, loads: [1, plan.load] }),
      ),
      row("Monthly cost", [costs.before, costs.after]),
      ...(after.verdict.slos.length === 0
        ? []
        : [row("SLOs met", [before.verdict, after.verdict].map(formatMetCount))]),
      ...plan.targets.map((target) => {
        const [now, planned] = formatLatencyChange(target.beforeMs, target.afterMs, [target]);
        return row(`${formatPlannedSlo(design, target)} (SLO: ${formatDurationMs(target.ms)})`, [
          target.beforeMs === null ? formatMissingLatency(before.verdict, target) : now,
          target.afterMs === null ? formatMissingLatency(after.verdict, target) : planned,
        ]);
      }),
    ]),
    ...titledList("Planned changes", [
      ...plan.changes.map((change) => [
        strong(`${nodeName(design, change.node)}:`),
        ` ${formatCount(change.from)} → ${formatCount(change.to)} instances, ${formatBusy(change.utilizationBefore)} → ${formatBusy(change.utilizationAfter)} utilization. ${describeChangeReason(design, change, plan.headroom)}`,
      ]),
      ...plan.unitChanges.map(({ title }) => `${title}.`),
    ]),
    ...titledList("Remaining problems", [
      ...plan.stuck.map(({ node, utilization, reason }) => [
        strong(
          `${nodeName(design, node)} stays ${utilization === null ? "overloaded" : `at ${formatUtilization(utilization)} utilization`}.`,
        ),
        ` ${reason}`,
      ]),
      ...plan.targets
        .filter(({ outcome }) => outcome !== "met")
        .map((target) => [
          strong(`${formatPlannedSlo(design, target)} misses its SLO.`),
          ` ${describeSloMiss(design, target)}`,
          ...target.contributors.slice(0, maxContributors).map((each) => ` ${formatLatencyContributor(design, each)}.`),
        ]),
      ...findNonLatencyMisses(plan).map((slo) => `Missed: ${formatSlo(design, slo)}.`),
    ]),
  ];
}
