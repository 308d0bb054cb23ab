import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName, nodeNames } from "#src/core/design/names.ts";
import type { AnalysisReport, JourneyReport, NodeReport } from "#src/core/results/analysis-report.ts";
import type { CutSetReport, ImprovementReport, OutageReport } from "#src/core/results/outage-report.ts";
import { descending, findById, minBy } from "#src/core/util/collections.ts";
import { formatAvailability, formatDurationMs } from "#src/core/util/format.ts";

/** The caveat that accompanies a design's overall availability. */
export const availabilityCaveat =
  "Excludes bad deployments, misconfiguration, and expired certificates, beyond the replicas' common-cause failure rate.";

/** Timeouts and short queues fail a few requests at any load, so error rates below this fraction are ignored. */
const negligibleErrorRate = 0.001;

/** Whether a journey's requests also fail while every component is up. */
export function failsWithoutOutage({ availability, answeredRatio, saturated }: JourneyReport): boolean {
  return answeredRatio < availability - (saturated ? 0 : negligibleErrorRate);
}

/**
 * Returns a caveat for downtime, which counts only component failures. Empty unless requests also fail while everything
 * is up.
 */
export function formatLoadCaveat(design: Design, { journeys }: AnalysisReport): string {
  const worst = minBy(journeys.filter(failsWithoutOutage), (item) => item.answeredRatio);
  if (worst === undefined) return "";
  const name = journeyName(design, worst.id);
  const state = worst.saturated
    ? `${name} is overloaded`
    : `the availability of ${name} is ${formatAvailability(worst.answeredRatio)}`;
  return `This counts only component failures. At this load, ${state}.`;
}

/** Names a failed component and how many of its units must fail: "api, all 3". */
function describeFailedNode(design: Design, nodes: readonly NodeReport[], id: string): string {
  const { units = 1, unitsNeeded = 1, partitions = 1, failsOver = false, availabilityFrom } = findById(nodes, id) ?? {};
  const name = nodeName(design, id);
  const failed = units - unitsNeeded + 1;
  if (partitions > 1) return `${name}, any one partition`;
  // Omit the instance count if availability comes from an SLA, which covers the whole service.
  if (units === 1 || availabilityFrom === "service-level") return name;
  const failedText = failed === units ? (units === 2 ? "both" : `all ${units}`) : `${failed} of ${units}`;
  return `${name}, ${failedText}${failsOver ? ", or during failover" : ""}`;
}

/** Describes components whose joint failure causes an outage: "primary during failover + api, both". */
export function describeCutSet(design: Design, nodes: readonly NodeReport[], cutSet: CutSetReport): string {
  const commonCauseGroups = (cutSet.copies ?? []).map((copies) => copies.nodes).filter((ids) => ids.length > 1);
  const independent = cutSet.nodes
    .filter((node) => !commonCauseGroups.some((ids) => ids.includes(node)))
    .map((node) =>
      cutSet.awaitingCopy.includes(node)
        ? `${nodeName(design, node)} during failover`
        : describeFailedNode(design, nodes, node),
    );
  return [...independent, ...commonCauseGroups.map((ids) => describeCommonCause(design, ids))].join(" + ");
}

/** Returns text such as "Web A and Web B (common cause)". */
function describeCommonCause(design: Design, ids: readonly string[]): string {
  return `${formatNameList(nodeNames(design, ids))} (common cause)`;
}

/** Returns text such as "3 instances" or "1 standby". */
export const formatImprovementUnits = ({ count, setting }: ImprovementReport): string =>
  `${count} ${count === 1 ? setting.slice(0, -1) : setting}`;

/** Sorts improvements by downtime saved per dollar. Free ones are first, and unpriced ones are last. */
export function sortByCostEffectiveness(improvements: readonly ImprovementReport[]): readonly ImprovementReport[] {
  return improvements.toSorted(
    descending(({ downtimeSavedMinutesPerYear: saved, monthlyCost }) =>
      monthlyCost === null ? -1 : saved / monthlyCost,
    ),
  );
}

/** Formats a journey's yearly downtime, in every view: "2 h", or "at most 2 h" if only a bound is known. */
export function formatDowntime({ downtimeMinutesPerYear, downtimeRangeMinutesPerYear }: OutageReport): string {
  const duration = formatDurationMs(downtimeMinutesPerYear * 60_000, { digits: 2 });
  return downtimeRangeMinutesPerYear === null ? duration : `at most ${duration}`;
}
