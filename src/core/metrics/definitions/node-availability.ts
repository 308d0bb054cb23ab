import { nodeFailures } from "#src/core/compile/results/availability/failure-components.ts";
import type { ReliabilitySpec } from "#src/core/component-api/kind.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import { formatDurationMs, formatNumber, formatPercent } from "#src/core/util/format.ts";
import { availabilityCaveat } from "../text/availability-text.ts";
import type { ReportedNode } from "./element-lookup.ts";
import type { Explanation, ExplanationContext } from "./explanation.ts";
import { approximate, buildExplanation, type DisplayMetric, exact } from "./metric-definition.ts";

export const nodeAvailabilityMetric = {
  title: "uptime",
  shortTitle: "Uptime",
  unit: "availability",
  read: ({ availability }) => availability,
} as const satisfies DisplayMetric<NodeReport>;

/** Explains availability from the MTBF and MTTR of one unit, the number of units required, and the failover time. */
export function explainNodeAvailability(context: ExplanationContext, component: ReportedNode): Explanation {
  const { kind, report } = component;
  const settings = { ...component.node.settings, ...(report.autoSized && { instances: report.instances }) };
  const reliability = kind.reliability(settings);
  const { failover } = nodeFailures(kind, settings);
  const hasSla = reliability.basis === "service-level";
  const commonCauseFraction = hasSla || reliability.units === 1 ? 0 : (reliability.commonCauseShare ?? 0);
  const partitions = formatNumber(report.partitions);
  const partitionTerm =
    report.partitions === 1 ? "" : `, to the power of ${partitions}, because every partition must be up`;
  const unitFormula = hasSla
    ? "A = MTBF / (MTBF + MTTR), from the provider's SLA for the whole service, regardless of its size"
    : `a = MTBF / (MTBF + MTTR) per unit; P(at least k of n units are up${commonCauseFraction === 0 ? "" : " and there's no common-cause failure"})`;
  return buildExplanation<NodeReport>(
    context,
    {
      ...nodeAvailabilityMetric,
      formula: `${unitFormula}${failover === null ? "" : " × P(no failover is in progress)"}${partitionTerm}`,
      substituted: `${hasSla ? "" : `k = ${report.unitsNeeded} of n = ${report.units}: `}${formatPercent(report.availability)}${describeAvailabilitySource(report, reliability)}`,
    },
    {
      ...component,
      row: report,
      values: [
        {
          symbol: "MTBF",
          meaning: `mean time between failures of ${hasSla ? "the service" : "one unit"}`,
          value: `${formatNumber(reliability.mtbfHours)} h`,
        },
        {
          symbol: "MTTR",
          meaning: "mean time to repair, which scaling doesn't shorten",
          value: `${formatNumber(reliability.mttrMinutes)} min`,
        },
        ...(commonCauseFraction === 0
          ? []
          : [
              {
                symbol: "β",
                meaning: "fraction of failures that affect all units (common cause)",
                value: formatPercent(commonCauseFraction),
              },
            ]),
        ...(failover === null
          ? []
          : [
              {
                symbol: "failover",
                meaning: `failover time (${formatNumber(failover.metrics.failuresPerHour * 8766)} failovers per year)`,
                value: formatDurationMs(failover.hours * 3_600_000),
              },
            ]),
      ],
      settings: [
        "instances",
        "standbys",
        "mtbfHours",
        "mttrMinutes",
        "promisedAvailability",
        "commonCauseShare",
        ...(failover === null ? [] : ["failureDetectionMs", "promotionMs", "manualPromotionMinutes"]),
      ],
      exactness:
        failover === null
          ? exact("Independent repairable units, steady state", "Trivedi and Bobbio 2017, ch. 4")
          : approximate(
              "Independent repairable units, with failover independent of repair",
              "Trivedi and Bobbio 2017, ch. 4",
              1,
            ),
    },
  );
}

function describeAvailabilitySource(
  { availabilityFrom }: NodeReport,
  { source, commonCauseShare = 0 }: ReliabilitySpec,
): string {
  switch (availabilityFrom) {
    case "definition":
      return ". This component never fails by definition.";
    case "service-level":
      return `. Based on an SLA: ${source}`;
    case "failures-and-repairs":
      return `. Based on MTBF and MTTR. ${commonCauseShare > 0 ? availabilityCaveat : "Excludes bad deployments, misconfiguration, and expired certificates, which affect all replicas together."}`;
  }
}
