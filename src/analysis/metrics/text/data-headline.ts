import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import type { DataReport } from "#src/core/results/data-report.ts";
import { minBy } from "#src/core/util/collections.ts";
import { formatCount, formatDays, formatDurationMs } from "#src/core/util/format.ts";
import { groupSimilarRows, summarizeNames } from "#src/core/util/group-similar-rows.ts";
import { namesBySet } from "../equal-components.ts";
import { describeFullRecovery, growthLimitTitles } from "./data-text.ts";

/** A summary of data risks: the most severe as a headline without a period, and the others as sentences. */
export interface DataHeadline {
  readonly summary: string;
  readonly details: readonly string[];
  readonly isWarning: boolean;
}

const smallNumbers = ["No", "One", "Two", "Three", "Four", "Five", "Six"];

export function dataHeadline(design: Design, data: DataReport): DataHeadline {
  const warnings = [
    ...consistencyWarnings(data),
    ...stalenessWarnings(design, data),
    ...storageWarnings(design, data),
    ...splitBrainWarnings(design, data),
    ...missedRecovery(design, data, true),
    ...missedFailover(design, data),
  ];
  const [first, ...others] = warnings;
  const notes = [...missedRecovery(design, data, false), ...withoutBackup(design, data)];
  const details = [...others, ...notes].map((text) => `${text}.`);
  return first === undefined
    ? { summary: consistencySummary(design, data), details, isWarning: false }
    : { summary: first, details, isWarning: true };
}

function consistencySummary(design: Design, { journeys }: DataReport): string {
  const strict = journeys.filter(({ consistency }) => consistency !== "eventual");
  if (strict.length === 0) return "Every journey allows eventual consistency";
  const unchecked = strict.filter(
    ({ staleness }) => staleness.type === "not-checked" && staleness.cause !== "no-writer",
  );
  const unknown = unchecked.flatMap(({ id, stalestNode }) => (stalestNode === null ? [] : journeyPhrase(design, id)));
  if (unknown.length === 0) return "All journeys meet their consistency requirements";
  return `Staleness isn't checked for ${summarizeNames(unknown)}`;
}

function stalenessWarnings(design: Design, { journeys }: DataReport): readonly string[] {
  const behind = journeys.filter(({ staleness }) => staleness.type === "unbounded" && staleness.cause !== "no-expiry");
  if (behind.length === 0) return [];
  return [`Staleness is unbounded for ${summarizeNames(behind.map(({ id }) => journeyPhrase(design, id)))}`];
}

function consistencyWarnings({ journeys }: DataReport): readonly string[] {
  const violationCount = journeys.filter(({ keepsConsistency }) => !keepsConsistency).length;
  if (violationCount === 0) return [];
  const countText = smallNumbers[violationCount] ?? formatCount(violationCount);
  return [
    violationCount === 1
      ? "One journey needs stronger consistency than its data stores provide"
      : `${countText} journeys need stronger consistency than their data stores provide`,
  ];
}

function storageWarnings(design: Design, { growth }: DataReport): readonly string[] {
  const exhausted = growth.limits.filter(
    ({ resource, fullAfterDays }) =>
      resource !== "capacity" && fullAfterDays !== null && fullAfterDays <= growth.horizonDays,
  );
  const first = minBy(exhausted, (item) => item.fullAfterDays ?? 0);
  if (first === undefined) return [];
  const name = nodeName(design, first.node);
  const resourceName = growthLimitTitles[first.resource].toLowerCase();
  return [
    first.fullAfterDays === 0
      ? `${name} has no ${resourceName} left`
      : `${name} runs out of ${resourceName} in ${formatDays(first.fullAfterDays)}`,
  ];
}

function splitBrainWarnings(design: Design, { stores }: DataReport): readonly string[] {
  const atRisk = stores.filter(({ splitBrain }) => splitBrain !== null && splitBrain !== "even-members");
  if (atRisk.length === 0) return [];
  const names = summarizeNames(atRisk.map(({ node }) => nodeName(design, node)));
  return [`${names} can accept conflicting writes (split brain)`];
}

/**
 * A design without regions might not need to survive a region outage, so a missed objective is a note, not a warning.
 */
function missedRecovery(design: Design, { recovery }: DataReport, hasRegion: boolean): readonly string[] {
  return recovery.flatMap(({ region, strategy, meetsTime, meetsLoss }) => {
    if ((region !== null) !== hasRegion || (meetsTime !== false && meetsLoss !== false)) return [];
    const regionName = region === null ? "the only region" : nodeName(design, region);
    if (strategy === "none") return [`No recovery strategy covers an outage of ${regionName}`];
    const missed = [...(meetsTime === false ? ["RTO"] : []), ...(meetsLoss === false ? ["RPO"] : [])];
    return [`An outage of ${regionName} misses the ${missed.join(" and ")}`];
  });
}

function missedFailover(design: Design, { stores }: DataReport): readonly string[] {
  const slowGroups = groupSimilarRows(
    stores.filter(({ oneLost }) => oneLost.meetsTime === false),
    ["node"],
  );
  return slowGroups.map(({ row, all }) => {
    const names = summarizeNames(all.map(({ node }) => nodeName(design, node)));
    const recoveryText = describeFullRecovery(row.oneLost);
    const are = all.length === 1 ? "is" : "are";
    const failure = row.partitionReason === "managed" ? "In a provider outage" : "If one replica fails";
    const downtime = recoveryText || `down for ${formatDurationMs(row.oneLost.downMs)}`;
    return `${failure}, ${names} ${are} ${downtime}, which misses the RTO`;
  });
}

function withoutBackup(design: Design, { stores }: DataReport): readonly string[] {
  const unprotected = stores.filter(({ allLost }) => allLost?.lossMs === null);
  if (unprotected.length === 0) return [];
  const ids = unprotected.map(({ node }) => node);
  return [`No backup is set for ${summarizeNames(namesBySet(design, ids))}`];
}
