import { replaceLatency } from "#src/analysis/metrics/definitions/journey-metrics.ts";
import {
  formatShare,
  formatWorstShare,
  hasNegligibleErrors,
  isNotableFailure,
} from "#src/analysis/metrics/text/outcome-text.ts";
import { selectedOrWorstRow } from "#src/analysis/metrics/worst-journey.ts";
import type { TimedResult } from "#src/analysis/transient/timed-impact.ts";
import { offeredRateOf } from "#src/analysis/what-if/outcome-change.ts";
import type { SolvedState } from "#src/analysis/what-if/solved-state.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { type OutcomeChange, sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import type { AnswerCell, AnswerRow, TimedImpact, TimedJourney } from "#src/core/results/what-if-answer.ts";
import { maxBy, sumBy } from "#src/core/util/collections.ts";
import { formatDurationMs, NO_VALUE } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import { formatCostDelta, formatLatency } from "#src/core/util/precision.ts";
import { count, duration } from "./estimate-text.ts";
import type { RowImpact } from "./row-impact.ts";

export interface FixedResult extends TimedResult {
  /** The cost of temporary fixes during a spike, plus the monthly cost of those that stay. */
  readonly price?: string;
}

export const failedShareOf = ({ after }: OutcomeChange): number => sharesOf(after).failed;

/** Whether a notable share of requests fails without the question's effects. */
export const alreadyFails = ({ before }: OutcomeChange): boolean => sharesOf(before).failed >= minErrorRate;

/** Counts all failed requests in the question's period. `failedRequests` excludes the normal error rate. */
export function failedCountOf(journey: TimedJourney, side: keyof OutcomeChange = "after"): number {
  if (!alreadyFails(journey)) return side === "after" ? journey.failedRequests : 0;
  return Math.round(journey.requests * ratioOrZero(journey[side].failedPerSecond, offeredRateOf(journey[side])));
}

export function totalFailed({ journeys }: TimedImpact, side?: keyof OutcomeChange): number {
  return sumBy(journeys, (each) => failedCountOf(each, side));
}

/** Whether the slow requests matter more than the errors, so that an answer and its comparison cell lead with them. */
export function isMostlySlow({ journeys, before, after }: TimedImpact): boolean {
  const hasRareErrors = journeys.every((each) => !isNotableFailure(failedShareOf(each)));
  return hasRareErrors && sharesOf(after).slow - sharesOf(before).slow > tailShare;
}

export function missedP99Slo({ targets }: JourneyReport, p99Ms: number): JourneyReport["targets"][number] | undefined {
  return targets.find(({ percentile, ms }) => percentile === 99 && p99Ms > ms);
}

/** A p99 that grows by more than this factor is marked as worse. */
const worseP99Factor = 1.5;

/** The p99 covers only successes, so it can even fall if this share of requests fails. */
const tailShare = 0.01;

const failsTail = (journey: TimedJourney): boolean => journey.failedRequests > 1 && failedShareOf(journey) > tailShare;

/** Whether a backlog grows even without the question. The timeline drops the requests in it that have timed out. */
function isGrowing({ growing, normal }: TimedResult): boolean {
  if (growing.length > 0) return true;
  return normal.loads().some(isOverloaded) && normal.report().nodes.some((node) => node.backlogGrowthPerSecond > 0);
}

/** Returns the row whose p99 grows the most. If none does, returns the one that fails most often, or the slowest. */
export function mostSlowed({ report }: SolvedState, { rows }: RowImpact): TimedJourney | undefined {
  const growthOf = ({ id, p99Ms, failedRequests }: TimedJourney): number => {
    const beforeMs = findRow(report.journeys, id)?.latencyMs.p99 ?? Number.POSITIVE_INFINITY;
    return (p99Ms ?? 1e9 * (1 + failedRequests)) / beforeMs;
  };
  const used = rows.filter(({ requests }) => requests > 0);
  const grown = maxBy(used, growthOf);
  // Rows that are down, or that time out, are equally bad, so the latency tile's row stands for them.
  const ofTile = itemById(used, selectedOrWorstRow(report, null, "latency")?.id);
  if (grown?.p99Ms === null && ofTile?.p99Ms === null && ofTile.isDown === grown.isDown) return ofTile;
  if (grown && growthOf(grown) > (used.some(failsTail) ? worseP99Factor : 1.001)) return grown;
  const failing = used.filter(({ failedRequests }) => failedRequests > 1);
  return maxBy(failing, failedShareOf) ?? maxBy(used, ({ p99Ms }) => p99Ms ?? 0);
}

/** @param showsCounts true if the lead quotes the outage table, whose percentages a mean would seem to contradict */
export function timedRows(
  state: SolvedState,
  result: RowImpact,
  showsCounts: boolean,
  fixed?: FixedResult & RowImpact,
): readonly AnswerRow[] {
  const row = (
    label: string,
    now: string,
    cellOf: (impact: TimedImpact, of: FixedResult & RowImpact) => readonly [string, isBad: boolean],
  ): AnswerRow => {
    const [text, isBad] = cellOf(result.impact, result);
    const whatIf: AnswerCell = { text, ...(isBad && text !== now && { change: "worse" }) };
    return { label, now: { text: now }, whatIf, ...(fixed && { withFixes: { text: cellOf(fixed.impact, fixed)[0] } }) };
  };
  const countCell = (amount: number): readonly [string, boolean] => [count(amount), amount > 0];
  const rowIfAny = (label: string, key: "slowRequests" | "lostMessages" | "deadLetters"): readonly AnswerRow[] =>
    result.impact[key] || fixed?.impact[key] ? [row(label, "0", (impact) => countCell(impact[key]))] : [];
  const before = findRow(state.report.journeys, mostSlowed(state, result)?.id ?? null);
  const usualFailures = before ? replaceLatency(before, "p99", state.report) : null;
  const latency = before && {
    ...row(
      "p99 latency",
      before.latencyMs.p99 === null
        ? "Overloaded"
        : (usualFailures ?? formatLatency(before.latencyMs.p99, before.targets)),
      (_, { rows }) => {
        const after = itemById(rows, before.id);
        // A fix can change where a journey branches.
        if (after === undefined) return [NO_VALUE, false];
        const { p99Ms, isDown } = after;
        if (p99Ms === null) return [isDown ? "Down" : "Timeout", true];
        const text = formatLatency(p99Ms, before.targets);
        const failsAsUsual = usualFailures !== null && failedShareOf(after) > tailShare;
        if (failsAsUsual) return [formatWorstShare(after.after), failsTail(after)];
        // If the slowest requests fail, the p99 of the others would read as an improvement.
        const showsShare = !showsCounts && p99Ms < (before.latencyMs.p99 ?? 0);
        if (failsTail(after) && showsShare) return [formatWorstShare(after.after), true];
        const missed = missedP99Slo(before, p99Ms);
        const isWorse = missed?.met === true || p99Ms > worseP99Factor * (before.latencyMs.p99 ?? 0);
        if (failsTail(after)) return [`${text} (excludes errors)`, isWorse];
        return [missed ? `${text} (misses ${formatDurationMs(missed.ms)} SLO)` : text, isWorse];
      },
    ),
    subject: journeyLabel(state.design, before.id),
  };
  const shareRow = (label: string, key: "failed" | "slow"): AnswerRow => {
    const now = sharesOf(result.impact.before)[key];
    // Less than one request in the whole period is none.
    const format = (share: number): string => formatShare(share * result.impact.requests < 1 ? 0 : share);
    return row(label, format(now), ({ after, failedRequests }) => {
      const share = sharesOf(after)[key];
      const hasErrors = failedRequests > 1 && !hasNegligibleErrors(result.impact);
      return [format(share), key === "failed" ? hasErrors : share > now + minErrorRate];
    });
  };
  const [usualCount] = countCell(totalFailed(result.impact, "before"));
  const outcomeRows = showsCounts
    ? [
        row("Failed requests", usualCount, (impact) => countCell(totalFailed(impact))),
        ...rowIfAny("Slow requests", "slowRequests"),
      ]
    : [
        shareRow("Failed requests", "failed"),
        ...(result.impact.slowRequests > 0 ? [shareRow("Slow requests", "slow")] : []),
      ];
  const costRow = row("Extra cost", NO_VALUE, ({ extraCost }) => [formatCostDelta(extraCost), false]);
  // Above the cost of fixes, a row of zeros would say that they're free.
  const hidesCost = Boolean(fixed?.price) && result.impact.extraCost === 0 && fixed?.impact.extraCost === 0;
  return [
    ...(latency === undefined ? [] : [latency]),
    ...outcomeRows,
    row("Peak backlog", isGrowing(result) ? "Growing" : "0", ({ peakBacklog }, of) =>
      peakBacklog === 0 && isGrowing(of) ? ["Growing", false] : countCell(peakBacklog),
    ),
    ...rowIfAny("Lost messages", "lostMessages"),
    ...rowIfAny("Dead-lettered messages", "deadLetters"),
    row("Recovery after it ends", NO_VALUE, (impact, { normal }) => {
      const { recoveryMs } = impact;
      if (recoveryMs === null) return ["Never", true];
      if (alreadyFails(impact) && normal.loads().some(isOverloaded)) return ["Still overloaded", true];
      return recoveryMs < 1000 ? ["Immediate", false] : [duration(recoveryMs), true];
    }),
    ...(hidesCost ? [] : [costRow]),
    ...(fixed?.price ? [row("Cost of fixes", NO_VALUE, (_, { price = NO_VALUE }) => [price, false])] : []),
  ];
}
