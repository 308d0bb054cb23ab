import { isEvaluated, isStalled } from "#src/core/compile/results/slo-verdict.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { connectionName, journeyName, nodeName, nodeNames } from "#src/core/design/names.ts";
import type { HeadlineReport, JourneyHeadline, NodeHeadline } from "#src/core/results/headline-report.ts";
import { isOverloaded, isThrottled } from "#src/core/results/loads-report.ts";
import type { Coverage, FailingTimeout, LoadLimit, SloResult, Verdict } from "#src/core/results/verdict-report.ts";
import { passesAsRead } from "#src/core/results/verdict-report.ts";
import { groupBy, maxBy } from "#src/core/util/collections.ts";
import {
  formatAvailability,
  formatDurationMs,
  formatMoney,
  formatMultiple,
  formatNumber,
  formatPercent,
  formatRateOf,
  formatRoughDuration,
} from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import { hasAssumedLimit } from "../assumed-limits.ts";
import { isFailing } from "../failed-requests.ts";
import {
  failsBelowLimit,
  formatLoadMultiple,
  formatThroughput,
  isLimitPending,
  isRaisedByScaling,
  limitsOf,
  maxLoadOf,
  peakRateOf,
  unlimitedUpTo,
} from "../headline-metrics.ts";
import { saturatingResource } from "./resource-text.ts";

/** Returns the measured quantity: "p99 latency", "availability", or "monthly cost". */
export function sloMetric(slo: SloResult): string {
  if (slo.type === "latency") return `p${formatNumber(slo.percentile, { digits: 15 })} latency`;
  return slo.type === "availability" ? "availability" : "monthly cost";
}

/** Whether a latency SLO is missed only because failed requests count as too slow. */
export function isMissedByErrors(slo: SloResult): slo is SloResult & { readonly errorRate: number } {
  return slo.type === "latency" && slo.errorRate !== undefined;
}

/** Formats an SLO and its result, with enough digits to compare them. */
export function formatSloValues(slo: SloResult): { readonly target: string; readonly actual: string } {
  const format = { latency: formatDurationMs, availability: formatPercent, budget: formatMoney }[slo.type];
  let digits = 3;
  while (!slo.met && digits < 9 && format(slo.actual, { digits }) === format(slo.target, { digits })) digits++;
  const target = format(slo.target, { digits });
  if (!isEvaluated(slo)) return { target, actual: "not evaluated" };
  if (isMissedByErrors(slo)) return { target, actual: `${formatPercent(slo.errorRate, { digits: 2 })} fail` };
  if (slo.actual === null) return { target, actual: slo.met ? "no traffic" : "unbounded" };
  if (slo.type === "latency") return { target, actual: formatLatency(slo.actual, [{ ms: slo.target }]) };
  if (slo.type === "budget") return { target, actual: formatMoney(slo.actual, { digits, ...slo }) };
  const isDistinct = formatAvailability(slo.actual) !== formatAvailability(slo.target);
  return { target, actual: isDistinct ? formatAvailability(slo.actual) : format(slo.actual, { digits }) };
}

/** Example: "p99 latency of Checkout is 310 ms (SLO: 200 ms)". */
export function formatSlo(design: Design, slo: SloResult): string {
  const { target, actual } = formatSloValues(slo);
  if (slo.type === "budget") return `${sloMetric(slo)} is ${actual} (budget: ${target})`;
  const subject = `${sloMetric(slo)} of ${journeyName(design, slo.journey)}`;
  if (isMissedByErrors(slo))
    return `${subject} misses its SLO because ${formatPercent(slo.errorRate, { digits: 2 })} of requests fail`;
  if (slo.type === "availability" && !slo.met && slo.actual >= slo.target)
    return `${subject} misses its SLO because the journey is overloaded`;
  return `${subject} is ${actual} (SLO: ${target})`;
}

/** Formats a journey's availability, by default at this load, with enough digits to compare it with its SLO. */
export function formatJourneyAvailability(
  { slos }: Verdict,
  { id, answeredRatio }: Pick<JourneyHeadline, "id" | "answeredRatio">,
  actual = answeredRatio,
): string {
  const slo = slos.find((each) => each.type === "availability" && each.journey === id);
  return slo === undefined ? formatAvailability(actual) : formatSloValues({ ...slo, actual }).actual;
}

/** Returns the fraction of the allowed latency, downtime, or cost that the design uses. Above 1, the SLO is missed. */
export function sloUsage({ type, target, actual }: SloResult): number {
  if (actual === null) return Number.POSITIVE_INFINITY;
  return type === "availability" ? (1 - actual) / (1 - target) : actual / target;
}

export function sortWorstFirst(slos: readonly SloResult[]): readonly SloResult[] {
  // `|| 0` handles two unbounded results, whose difference is NaN.
  return slos.toSorted((a, b) => sloUsage(b) - sloUsage(a) || 0);
}

/** Returns the missed SLOs, worst first. */
export function missedSlos({ slos }: Verdict): readonly SloResult[] {
  return sortWorstFirst(slos.filter((slo) => !slo.met && isEvaluated(slo)));
}

/** Returns the ID of the overloaded dependency that a consumer waits for. */
function limitOfConsumer(node: NodeHeadline | undefined): string | undefined {
  return node?.backlog && node.backlog.growthPerSecond > 0 ? (node.blockedBy ?? node.backlog.limitedBy) : undefined;
}

/** Finds the first component to saturate, preferring one with a user-set capacity over one with an assumed capacity. */
function findOverloadedNode(
  design: Design,
  report: HeadlineReport,
  isPreferred: (id: string) => boolean = () => true,
  prefersSet = true,
): { readonly node: string; readonly isAssumed: boolean } | null {
  // If a caller is saturated only because it blocks on a callee, the callee is the cause.
  const causes = new Map(
    report.nodes.flatMap((node) => (isOverloaded(node) ? [[node.id, node.blockedBy ?? node.id]] : [])),
  );
  const overloads = [...report.breaksFirst, ...causes.keys()].flatMap((node) => {
    const cause = causes.get(node);
    if (cause === undefined) return [];
    return { node: cause, isAssumed: hasAssumedLimit(design, report, cause) };
  });
  const preferred = overloads.filter(({ node }) => isPreferred(node));
  return preferred.find(({ isAssumed }) => prefersSet && !isAssumed) ?? preferred[0] ?? overloads[0] ?? null;
}

/** Returns the overloaded component to name first. Failed requests matter more than delayed messages. */
export function mainOverloadOf(design: Design, report: HeadlineReport, prefersSet = true): NodeHeadline | undefined {
  const background = new Set(report.nodes.flatMap((node) => (node.backlog ? [node.id, limitOfConsumer(node)] : [])));
  const callers = groupBy(design.edges.values(), ({ target }) => target);
  const isBackground = (id: string): boolean =>
    background.has(id) || callers.get(id)?.every(({ source }) => background.has(source)) === true;
  const failsRequests = report.journeys.some((journey) => isFailing(report.verdict, journey));
  const overload = findOverloadedNode(design, report, (id) => !failsRequests || !isBackground(id), prefersSet);
  return itemById(report.nodes, overload?.node);
}

/** Whether the design is overloaded only at components whose capacity is a default or a guess. */
function isOverloadAssumed(design: Design, report: HeadlineReport): boolean {
  return report.verdict.overloaded && findOverloadedNode(design, report)?.isAssumed === true;
}

/** Whether the component that's about to collapse has a capacity that is only a default or a guess. */
function isCollapseAssumed(design: Design, report: HeadlineReport): boolean {
  const { collapse } = report.verdict;
  return collapse !== undefined && hasAssumedLimit(design, report, collapse.node);
}

/** Only an SLO or a budget can be passed. Without one, a healthy design gets no "Pass" label or check mark. */
export function passingStatus({ slos }: Verdict): "met" | "info" {
  return slos.length > 0 ? "met" : "info";
}

/**
 * Rates the verdict for display. Only "met" earns a check mark. A failure that depends only on an assumed capacity is
 * a reason to check that capacity, so it's "near".
 */
export function verdictStatus(design: Design, report: HeadlineReport): "met" | "near" | "missed" | "info" {
  const { verdict, loadLimit, load, nodes } = report;
  if (passesAsRead(verdict)) {
    if (verdict.coverage.isPartial || verdict.unread) return "info";
    const status = passingStatus(verdict);
    return nodes.some(isThrottled) || (status === "info" && (loadLimit?.load ?? load) < load) ? "near" : status;
  }
  if (verdict.unboundedLoopEdge !== undefined) return "missed";
  if (verdict.overloaded) return isOverloadAssumed(design, report) ? "near" : "missed";
  if (verdict.collapse !== undefined) return isCollapseAssumed(design, report) ? "near" : "missed";
  return verdict.failing === undefined && missedSlos(verdict).length === 0 ? "info" : "missed";
}

/** Example: "covers 1 of 6 components". */
export function formatCoverage({ reached, total }: Coverage): string {
  return total === 0 ? "covers no components" : `covers ${reached} of ${formatQuantity(total, "component")}`;
}

/** Returns a sentence that names the components without traffic, or null if the analysis covers the design. */
export function describePartialCoverage(design: Design, { coverage }: Verdict): string | null {
  if (!coverage.isPartial) return null;
  const names = nodeNames(design, coverage.unreached);
  return `The analysis ${formatCoverage(coverage)}${names.length === 0 ? "" : `: no traffic reaches ${formatNameList(names)}`}.`;
}

const limitNames = { quota: "quota", estimate: "estimated limit", configured: "rate limit" } as const;

export function formatExceededLimit(
  design: Design,
  { id, rateLimit, arrivalsPerSecond, demandPerSecond, limitBasis = "quota", resources = [] }: NodeHeadline,
  subject = nodeName(design, id),
): string {
  // An overloaded caller holds back part of the demand, and the card shows only what arrives.
  const verb = arrivalsPerSecond < 0.99 * demandPerSecond ? "would get" : "gets";
  const quota = maxBy(resources, ({ utilization }) => utilization);
  const limit =
    quota?.resource === "quota" && quota.unit !== "req/s"
      ? `of ${formatNumber(quota.available)} ${quota.unit} allows`
      : "is";
  return `${subject} ${verb} ${formatRateOf(demandPerSecond)}, and its ${limitNames[limitBasis]} ${limit} ${formatRateOf(rateLimit?.ratePerSecond ?? null)}`;
}

export function mostThrottledOf({ nodes }: HeadlineReport): NodeHeadline | undefined {
  return maxBy(nodes.filter(isThrottled), (node) => node.offeredUtilization);
}

/** Returns a sentence about the most throttled component, or null if there is none. */
export function describeThrottling(design: Design, report: HeadlineReport): string | null {
  const node = mostThrottledOf(report);
  return node === undefined ? null : `${formatExceededLimit(design, node)}.`;
}

/** Returns a sentence about the most messages that a consumer never processes, or null if there are none. */
export function describeUnprocessed(design: Design, { verdict, nodes }: HeadlineReport): string | null {
  const { messages = [] } = verdict;
  const worst = messages.find(({ outcome }) => outcome !== "backlog") ?? messages[0];
  if (worst === undefined) return null;
  const [name, rate] = [nodeName(design, worst.node), formatRateOf(worst.perSecond, "messages")];
  const cause = limitOfConsumer(itemById(nodes, worst.node));
  const reason = cause === undefined ? "" : `, because ${nodeName(design, cause)} can't keep up`;
  return worst.outcome === "backlog"
    ? `The backlog for ${name} grows by ${rate}${reason}.`
    : `${rate} for ${name} are ${worst.outcome}${reason}.`;
}

/** Examples: "Meets all 4 SLOs", "Misses 1 of 2 SLOs", "Overloaded", "May be overloaded", "Unstable". */
export function formatVerdict(design: Design, report: HeadlineReport): string {
  const { verdict } = report;
  if (verdict.unboundedLoopEdge !== undefined) return "Unbounded loop";
  if (verdict.overloaded && verdict.failing !== undefined) return "Failing";
  if (verdict.overloaded) return isOverloadAssumed(design, report) ? "May be overloaded" : "Overloaded";
  if (verdict.collapse !== undefined) return isCollapseAssumed(design, report) ? "May be unstable" : "Unstable";
  if (verdict.failing !== undefined && missedSlos(verdict).length === 0) return "Failing";
  const count = verdict.slos.length;
  if (count === 0) return "No SLOs are set";
  const skipped = verdict.slos.filter((slo) => !isEvaluated(slo)).length;
  if (skipped > 0 && missedSlos(verdict).length === 0)
    return count === 1 ? "SLO not evaluated" : `${skipped} of ${count} SLOs not evaluated`;
  if (!passesAsRead(verdict))
    return count === 1 ? "Misses its SLO" : `Misses ${missedSlos(verdict).length} of ${count} SLOs`;
  return count === 1 ? "Meets its SLO" : count === 2 ? "Meets both SLOs" : `Meets all ${count} SLOs`;
}

/** Returns why the check failed, or null if it passed. */
export function formatFailure(design: Design, report: HeadlineReport): string | null {
  const symptom = formatSymptom(design, report);
  const timeout = report.verdict.failing?.timeout;
  if (symptom === null || timeout === undefined) return symptom;
  return `${symptom}. ${formatTimeout(design, timeout)}`;
}

export function formatTimeout(design: Design, { caller, callee, ms }: FailingTimeout): string {
  return `Calls from ${nodeName(design, caller)} to ${nodeName(design, callee)} time out after ${formatDurationMs(ms)}`;
}

function formatSymptom(design: Design, report: HeadlineReport): string | null {
  const { verdict, journeys } = report;
  const loopEdge = design.edges.get(verdict.unboundedLoopEdge ?? "");
  if (loopEdge !== undefined)
    return `${connectionName(design, loopEdge)} repeats forever, and the metrics count only one iteration`;
  if (verdict.collapse !== undefined) {
    const { node, meanSeconds } = verdict.collapse;
    const condition = isCollapseAssumed(design, report) ? ", at its assumed capacity" : "";
    return `${nodeName(design, node)} collapses in a retry storm after ${formatRoughDuration(meanSeconds)}${condition}`;
  }
  if (!verdict.overloaded) {
    if (verdict.failing !== undefined && missedSlos(verdict).length === 0)
      return `${journeyName(design, verdict.failing.journey)} has an error rate of ${formatPercent(verdict.failing.errorRate, { digits: 2 })}`;
    const worst = missedSlos(verdict)[0] ?? verdict.slos.find((slo) => !isEvaluated(slo));
    return worst === undefined ? null : formatSlo(design, worst);
  }
  const overloaded = mainOverloadOf(design, report);
  if (overloaded?.limitBasis !== undefined && !overloaded.saturated) return formatExceededLimit(design, overloaded);
  if (overloaded !== undefined)
    return `${nodeName(design, overloaded.id)} is saturated${hasAssumedLimit(design, report, overloaded.id) ? " at its assumed capacity" : ""}`;
  const { id = "", answeredRatio = 0 } = journeys.find(isStalled) ?? {};
  return `${journeyName(design, id)} ${answeredRatio > 0 ? "is overloaded" : "completes no requests"}`;
}

/** Returns a phrase that names the cause and can follow "limited by". */
export function formatLimitCause(
  design: Design,
  report: HeadlineReport,
  { cause, node, journey, load }: LoadLimit,
): string {
  if (cause === "latency")
    return journey === null ? "a latency SLO" : `the latency SLO of ${journeyName(design, journey)}`;
  const name = node === null ? "a component" : nodeName(design, node);
  const limitBasis = itemById(report.nodes, node)?.limitBasis;
  if (cause === "saturation" && limitBasis !== undefined) return `the ${limitNames[limitBasis]} of ${name}`;
  if (cause === "saturation" && load < 1 && node !== null && hasAssumedLimit(design, report, node))
    return `the assumed capacity of ${name}`;
  const point = limitsOf(report).breakingLoads.find((each) => each.node === node && each.load <= 1.001 * load);
  if (cause === "saturation" && point?.isOnePerPartition) return `the partitions that ${name} consumes`;
  if (cause === "ejection") return `passive ejection of ${name} instances`;
  if (cause !== "saturation") return `a retry storm at ${name}`;
  const resource = saturatingResource(report, node);
  return resource === null ? `saturation of ${name}` : `the ${resource} of ${name}`;
}

/** Formats a multiple of peak load as the editor's total request rate, rounded down: "70,000 req/s". */
export function formatRateAtLoad(report: HeadlineReport, load: number): string {
  return formatThroughput(report, load * peakRateOf(report));
}

/** Example: "70,000 req/s (1.8× peak)". */
export function formatRateAndLoad(report: HeadlineReport, load: number): string {
  return `${formatRateAtLoad(report, load)} (${formatLoadMultiple(report, load)} peak)`;
}

/** Returns "at most " if the search for max throughput stopped early, and otherwise an empty string. */
export function upperBoundPrefix(report: HeadlineReport): string {
  return limitsOf(report).loadLimit?.isUpperBound === true ? "at most " : "";
}

/** Example: "Max throughput: 70,000 req/s (1.8× peak), set by the latency SLO of Checkout." */
export function formatLoadLimit(design: Design, report: HeadlineReport): string {
  const [{ loadLimit }, maxLoad, checked] = [limitsOf(report), maxLoadOf(report), unlimitedUpTo(report)];
  if (isLimitPending(report)) return "Computing max throughput.";
  if (failsBelowLimit(report)) return `No max throughput: ${formatFailure(design, report)}.`;
  if (checked !== null)
    return `Max throughput: over ${formatRateAtLoad(report, checked)}. With auto-sizing, there's no limit up to ${formatMultiple(checked)} peak.`;
  if (loadLimit === null || maxLoad === null)
    return "Max throughput is unlimited: no journey reaches a component with limited capacity.";
  const cause = formatLimitCause(design, report, loadLimit);
  if (maxLoad === 0) return `No load meets ${cause}.`;
  return `Max throughput: ${upperBoundPrefix(report)}${formatRateAndLoad(report, maxLoad)}${isUnscaled(report) ? " without scaling" : ""}, set by ${cause}.`;
}

/** Whether max throughput is that of today's counts, although auto-sizing could raise it. */
export function isUnscaled(report: HeadlineReport): boolean {
  const node = itemById(report.nodes, report.loadLimit?.node);
  return limitsOf(report) === report && node?.autoSized === true && node.blockedBy === undefined;
}

/** Returns a sentence with the limit of today's counts and machines. It's empty unless that's below max throughput. */
export function describeLimitWithoutScaling(design: Design, report: HeadlineReport): string {
  const [{ loadLimit }, maxLoad] = [report, maxLoadOf(report, report)];
  if (loadLimit === null || maxLoad === null || !isRaisedByScaling(report)) return "";
  return `Without scaling: ${formatRateAtLoad(report, maxLoad)}, set by ${formatLimitCause(design, report, loadLimit)}.`;
}
