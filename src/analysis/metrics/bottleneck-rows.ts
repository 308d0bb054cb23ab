import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { saturates } from "#src/core/engine/sizing/sizing-policy.ts";
import type { SaturationPointReport } from "#src/core/results/analysis-report.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { isThrottled } from "#src/core/results/loads-report.ts";
import { findById, indexById, unique } from "#src/core/util/collections.ts";
import { formatRateOf, formatUtilization } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { blockedCallerOf } from "./blocked-caller.ts";
import { equallyLoaded, limitSubject, startSentence, subjectOfAll } from "./equal-components.ts";
import { formatThroughput, limitsOf, peakRateOf, unlimitedUpTo } from "./headline-metrics.ts";
import { describeLimitWithoutScaling, formatLimitCause, formatLoadLimit } from "./text/format-verdict.ts";
import { formatLimitingResource, type LoadState, loadStateOf } from "./text/utilization-text.ts";

export interface BottleneckRow {
  /** The ID in the report, which can belong to a database's replicas. */
  readonly id: string;
  /** The IDs of the equally loaded members of its set, which share this row. It includes `id`. */
  readonly members: readonly string[];
  /** The component's or set's name, followed by the limiting resource if that isn't its servers. */
  readonly name: string;
  readonly utilization: number;
  readonly state: LoadState;
  /** The name of the overloaded component that this one waits for. Show it instead of the utilization. */
  readonly blockedBy?: string;
  /** The higher utilization that the saturation point implies, if a rate limit's rejections lower the actual one. */
  readonly unthrottledUtilization: number | null;
  /** The total request rate at which the component saturates. Null if it's unknown, or if it assumes other traffic. */
  readonly saturatesAtPerSecond: number | null;
}

/** Returns the first components to saturate as load grows. The first row is that of `bottleneckOf`. */
export function bottleneckRows(
  design: Design,
  report: HeadlineReport,
  count: number,
  { isInSentence = false } = {},
): readonly BottleneckRow[] {
  const peakRate = peakRateOf(report);
  const nodes = indexById(report.nodes);
  const [rejecting] = rejectingLimits(report);
  return firstToSaturate(design, report, count).map((point) => {
    const node = nodes.get(point.node);
    const resource = formatLimitingResource(design, point, node);
    const members = equallyLoaded(design, report, point.node);
    const name = subjectOfAll(design, members)[isInSentence ? "name" : "capitalized"];
    const limiting =
      point.resource === "servers" || point.resource === "rate-limit"
        ? node
        : findById(report.edges, point.edge)?.[point.resource];
    const utilization = limiting?.demandUtilization ?? 0;
    const isRelieved = rejecting !== undefined && utilization < (0.9 * report.load) / point.load;
    // A saturation point assumes that no request is rejected, so it's exact only up to the first rate limit.
    const isUnknown = isRelieved && point.load > rejecting.load;
    // Blocking also puts a saturation point below what the utilization implies.
    const impliesUtilization = isRelieved && blockedCallerOf(point, report) === undefined;
    return {
      id: point.node,
      members,
      name: resource === null ? name : `${name}: ${resource}`,
      utilization,
      state: limiting ? loadStateOf(limiting) : "ok",
      ...(node?.blockedBy !== undefined && { blockedBy: limitSubject(design, report, node.blockedBy).name }),
      unthrottledUtilization: impliesUtilization ? report.load / point.load : null,
      saturatesAtPerSecond: isUnknown ? null : point.load * peakRate,
    };
  });
}

/** If a row's saturation point is unknown, says which side of the current load it's on. */
export function formatSaturationPoint(
  report: HeadlineReport,
  { saturatesAtPerSecond, utilization }: Pick<BottleneckRow, "saturatesAtPerSecond" | "utilization">,
): string {
  return saturatesAtPerSecond === null
    ? `${saturates(utilization) ? "under" : "over"} ${formatRateOf(report.load * peakRateOf(report))}`
    : formatThroughput(report, saturatesAtPerSecond);
}

/** Returns the rate limits that lower the demand behind them, lowest first. A vendor's quota never does. */
function rejectingLimits(report: HeadlineReport): readonly SaturationPointReport[] {
  const limits = indexById(report.nodes.filter((node) => isThrottled(node) && node.limitBasis !== "quota"));
  return limitsOf(report).breakingLoads.filter(({ node }) => limits.has(node));
}

/** Returns one saturation point per component or set, so that a database and its replicas don't take two rows. */
export function firstToSaturate(
  design: Design,
  report: HeadlineReport,
  count: number,
): readonly SaturationPointReport[] {
  const points: SaturationPointReport[] = [];
  const listed = new Set<string>();
  for (const point of limitsOf(report).breakingLoads) {
    if (points.length === count) break;
    if (listed.has(ownerId(point.node))) continue;
    points.push(point);
    for (const id of equallyLoaded(design, report, point.node)) listed.add(ownerId(id));
  }
  return points;
}

/** Explains why max throughput differs from the first row, or why two rows saturate at the same rate. */
export function describeBottlenecks(
  design: Design,
  report: HeadlineReport,
  count: number,
  namesLimit = true,
): readonly string[] {
  const { loadLimit } = limitsOf(report);
  const sentences = namesLimit && unlimitedUpTo(report) !== null ? [formatLoadLimit(design, report)] : [];
  if (namesLimit && loadLimit !== null && loadLimit.cause !== "saturation") {
    sentences.push(
      loadLimit.load === 0
        ? formatLoadLimit(design, report)
        : `Max throughput is limited by ${formatLimitCause(design, report, loadLimit)}.`,
    );
  }
  const withoutScaling = describeLimitWithoutScaling(design, report);
  if (withoutScaling !== "") sentences.push(withoutScaling);
  const rows = bottleneckRows(design, report, count);
  const rejecting = nodeNames(design, unique(rejectingLimits(report).map(({ node }) => node)));
  const relieved = rows.flatMap(({ members, unthrottledUtilization }) =>
    unthrottledUtilization === null
      ? []
      : `${subjectOfAll(design, members).name} would be at ${formatUtilization(unthrottledUtilization)}`,
  );
  if (relieved.length > 0)
    sentences.push(
      `Utilization excludes the requests that ${joinWithAnd(rejecting)} ${rejecting.length === 1 ? "rejects" : "reject"}.`,
      `With them, ${joinWithAnd(relieved)}.`,
    );
  const victims = rows.filter(({ blockedBy }) => blockedBy !== undefined);
  for (const { members, blockedBy } of victims)
    sentences.push(`${startSentence(subjectOfAll(design, members), "is", "are")} blocked by ${blockedBy}.`);
  const blocked = firstToSaturate(design, report, count).find(({ waitsFor }) => waitsFor !== undefined);
  if (victims.length === 0 && blocked?.waitsFor !== undefined) {
    const subject = startSentence(limitSubject(design, report, blocked.node), "saturates", "saturate");
    sentences.push(`${subject} by waiting for ${limitSubject(design, report, blocked.waitsFor).name}.`);
  }
  return sentences;
}
