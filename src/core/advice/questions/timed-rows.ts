import { journeyName } from "#src/core/design/names.ts";
import type { AnswerCell, AnswerRow, TimedImpact, TimedJourney } from "#src/core/results/what-if-answer.ts";
import type { TimedResult } from "#src/core/transient/timed-impact.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatMoney, formatPercent, NO_VALUE } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { estimateDigits as digits, formatLatency } from "#src/core/util/precision.ts";
import type { SolvedState } from "#src/core/what-if/affected-subgraph.ts";

export interface FixedResult extends TimedResult {
  /** The cost of temporary fixes during a spike, plus the monthly cost of those that stay. */
  readonly price?: string;
}

type Requests = Pick<TimedJourney, "requests" | "failedRequests">;

export function failedFraction({ requests, failedRequests }: Requests): number {
  return requests > 0 ? Math.min(1, failedRequests / requests) : 0;
}

export function formatErrorRate(fraction: number): string {
  return fraction > 0 && fraction < 1e-4 ? "< 0.01%" : formatPercent(fraction > 0.995 ? 1 : fraction, { digits });
}

/** Includes the requests that fail under normal traffic. */
export function totalErrorRate({ impact, usual }: TimedResult): number {
  return usual.errorRate + failedFraction(impact);
}

/** A p99 that grows by more than this factor is marked as worse. */
const worseP99Factor = 1.5;

/** The p99 covers only successes, so it can even fall if the slowest 1% of requests fail. */
const failsTail = (journey: Requests): boolean => failedFraction(journey) > 0.01;

/** Returns the journey whose p99 grows the most. If none does, returns the one that fails most often, or the slowest. */
export function mostSlowed({ report }: SolvedState, { journeys }: TimedImpact): TimedJourney | undefined {
  const growthOf = ({ id, p99Ms, failedRequests }: TimedJourney): number => {
    const beforeMs = itemById(report.journeys, id)?.latencyMs.p99 ?? Number.POSITIVE_INFINITY;
    return (p99Ms ?? 1e9 * (1 + failedRequests)) / beforeMs;
  };
  const used = journeys.filter(({ requests }) => requests > 0);
  const grown = maxBy(used, growthOf);
  if (grown && growthOf(grown) > (used.some(failsTail) ? worseP99Factor : 1.001)) return grown;
  return maxBy(
    used,
    used.some(({ failedRequests }) => failedRequests > 1) ? failedFraction : ({ p99Ms }) => p99Ms ?? 0,
  );
}

export function timedRows(state: SolvedState, result: TimedResult, fixed?: FixedResult): readonly AnswerRow[] {
  const row = (
    label: string,
    now: string,
    cellOf: (impact: TimedImpact, of: FixedResult) => readonly [string, isBad: boolean],
  ): AnswerRow => {
    const [text, isBad] = cellOf(result.impact, result);
    const whatIf: AnswerCell = { text, ...(isBad && { change: "worse" }) };
    return { label, now: { text: now }, whatIf, ...(fixed && { withFixes: { text: cellOf(fixed.impact, fixed)[0] } }) };
  };
  const count = (amount: number): readonly [string, boolean] => [formatCount(amount, { digits }), amount > 0];
  const rowIfAny = (label: string, key: "lostMessages" | "deadLetters"): readonly AnswerRow[] =>
    result.impact[key] || fixed?.impact[key] ? [row(label, "0", (impact) => count(impact[key]))] : [];
  const before = itemById(state.report.journeys, mostSlowed(state, result.impact)?.id);
  const latency = before && {
    ...row(
      "p99 latency",
      before.latencyMs.p99 === null ? "Overloaded" : formatLatency(before.latencyMs.p99, before.targets),
      ({ journeys }) => {
        const after = itemById(journeys, before.id);
        const { p99Ms = null, isDown } = after ?? {};
        if (p99Ms === null) return [isDown ? "Down" : "Timeout", true];
        const text = formatLatency(p99Ms, before.targets);
        if (after && failsTail(after)) return [`${text} (${formatErrorRate(failedFraction(after))} fail)`, true];
        const missed = before.targets.find(({ percentile, ms }) => percentile === 99 && p99Ms > ms);
        const isWorse = missed?.met === true || p99Ms > worseP99Factor * (before.latencyMs.p99 ?? 0);
        return [missed ? `${text} (misses ${formatDurationMs(missed.ms)} SLO)` : text, isWorse];
      },
    ),
    subject: journeyName(state.design, before.id),
  };
  const { usual } = result;
  return [
    ...(latency === undefined ? [] : [latency]),
    row("Failed requests", formatErrorRate(usual.errorRate), (impact, of) => [
      formatErrorRate(totalErrorRate(of)),
      impact.failedRequests > 1,
    ]),
    row("Peak backlog", usual.growing.length > 0 ? "Growing" : "0", ({ peakBacklog }, of) =>
      peakBacklog === 0 && of.usual.growing.length > 0 ? ["Growing", false] : count(peakBacklog),
    ),
    ...rowIfAny("Lost messages", "lostMessages"),
    ...rowIfAny("Dead-lettered messages", "deadLetters"),
    row("Recovery after it ends", NO_VALUE, ({ recoveryMs }) => {
      if (recoveryMs === null) return ["Never", true];
      return recoveryMs < 1000 ? ["Immediate", false] : [formatDurationMs(recoveryMs, { digits }), true];
    }),
    row("Extra cost", NO_VALUE, ({ extraCost }) => [formatMoney(Math.round(100 * extraCost) / 100, { digits }), false]),
    ...(fixed?.price ? [row("Cost of fixes", NO_VALUE, (_, { price = NO_VALUE }) => [price, false])] : []),
  ];
}
