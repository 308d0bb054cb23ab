import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { isDown } from "#src/core/engine/model/journey-outcome.ts";
import { describeOutcome } from "#src/core/metrics/text/outcome-text.ts";
import { minErrorRate } from "#src/core/results/outage-report.ts";
import { excluding, sumBy } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import type { Consequence, Interruption, JourneyConsequence } from "./outage-impact-types.ts";

export function hasStalls(journeys: readonly JourneyConsequence[]): boolean {
  return journeys.some(({ stalls }) => stalls);
}

/** Explains why more requests stall than a timed answer counts as failed. */
export function describeStall(design: Design, { journeys, saturated, backlogs }: Consequence): readonly string[] {
  const growing = saturated.filter(({ growthPerSecond, isDropped }) => growthPerSecond > 0 && !isDropped);
  // A consumer has its own sentence, and is the cause only if nothing else is.
  const servers = growing.filter(({ node }) => !backlogs.some((backlog) => backlog.node === node));
  const queues = (servers.length > 0 ? servers : growing).map(
    ({ node, growthPerSecond }) => `${formatRateOf(growthPerSecond)} at ${nodeName(design, node)}`,
  );
  if (!hasStalls(journeys) || queues.length === 0) return [];
  return [
    `Requests stall because the backlog grows by ${formatNameList(queues)}. If a full queue drops requests, only that excess fails, and the rest succeed late.`,
  ];
}

/** Describes a journey's impact as a clause, such as "12% of Checkout requests fail (120 req/s)." */
export function describeJourneyImpact(design: Design, journey: JourneyConsequence): string {
  const name = journeyName(design, journey.id);
  const { failedPerSecond, offeredPerSecond, verdict } = journey;
  const fail = journey.stalls ? "fail or stall" : "fail";
  const rate = formatRateOf(failedPerSecond);
  if (verdict === "lost") return `${name} is down (${rate} ${fail})`;
  // If successful requests have a bounded latency, a percentile is missing only because failures count as too slow.
  const missedByErrors = journey.missedTargets.filter(
    ({ actualMs }) => actualMs === null && journey.p99AfterMs !== null,
  );
  const percentiles = joinWithAnd(missedByErrors.map(({ percentile }) => `p${percentile}`));
  const percent = formatPercent(failedPerSecond / offeredPerSecond);
  const errors = percentiles
    ? [
        `${name} misses its ${percentiles} latency ${missedByErrors.length === 1 ? "SLO" : "SLOs"} because ${percent} of requests ${fail} (${rate})`,
      ]
    : failedPerSecond > minErrorRate * offeredPerSecond
      ? [`${percent} of ${name} requests ${fail} (${rate})`]
      : [];
  const slow = excluding(journey.missedTargets, missedByErrors).map(
    ({ percentile, ms, actualMs }) =>
      `the p${percentile} latency of ${name} is ${actualMs === null ? "unbounded" : formatLatency(actualMs, [{ ms }])} (SLO: ${formatDurationMs(ms)})`,
  );
  return joinWithAnd([...errors, ...slow]);
}

/** The one statement of an outage's impact, as a clause: "Checkout is down, so 20% of requests fail". */
export function describeOutageImpact(design: Design, { journeys, after }: Consequence | Interruption): string {
  const down = journeys.filter((journey) => isDown(journey.after)).map(({ id }) => journeyName(design, id));
  if (down.length === 0) return describeOutcome(after);
  return `${formatNameList(down)} ${down.length === 1 ? "is" : "are"} down, and ${describeOutcome(after)}`;
}

/** Describes the errors that end when failovers and health checks do. */
export function describeTransition(design: Design, consequence: Consequence): readonly string[] {
  const { transition, interruption, detectionMs, failedPerSecond } = consequence;
  const brief = transition ?? interruption;
  if (brief === null) return [];
  const sentences = (brief.phases ?? [brief]).map((phase, index, { length }) => {
    const time = formatDurationMs(phase.lastsMs);
    const first = transition ? `first ${time}` : length === 1 ? `${time} failover` : `first ${time} of failover`;
    const impacts = joinWithAnd(
      phase.journeys.map((each) => describeJourneyImpact(design, { ...each, missedTargets: [] })),
    );
    return `During the ${index === 0 ? first : `next ${time}`}, ${impacts}.`;
  });
  if (transition !== undefined) {
    const failover = interruption === null ? "" : `, and failover takes ${formatDurationMs(interruption.lastsMs)}`;
    sentences.push(`Health checks take up to ${formatDurationMs(detectionMs)} to remove failed instances${failover}.`);
    const total = Math.round(countErrors(transition));
    if (failedPerSecond === 0 && total > 1) sentences.push(`In total, ${formatCount(total)} requests fail.`);
  }
  return [sentences.join(" ")];
}

export function countErrors(interruption: Interruption): number {
  return sumBy(interruption.phases ?? [interruption], (phase) => phase.failedPerSecond * phase.lastsMs) / 1000;
}
