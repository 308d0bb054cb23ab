import { hasSteadyState, maxErrorRate } from "#src/analysis/compile/results/slo-verdict.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import type { HeadlineReport, JourneyHeadline } from "#src/core/results/headline-report.ts";
import { findRow, rowsOf } from "#src/core/results/journey-rows.ts";
import type { Verdict } from "#src/core/results/verdict-report.ts";
import { findById, indexById, maxBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { missedSlos, sortWorstFirst } from "./text/format-verdict.ts";

type JourneyResults<Journey> = Pick<HeadlineReport, "verdict"> & { readonly journeys: readonly Journey[] };
type Metric = "latency" | "availability";

interface JourneyTraffic {
  readonly isScheduled?: boolean;
  readonly offeredPerSecond: number;
}

/** Returns the journeys that can stand for the design. Beside users' traffic, a job counts only if it misses its SLO. */
export function withoutScheduledJobs<Journey extends JourneyTraffic>(
  journeys: readonly Journey[],
  missesSlo: (job: Journey) => boolean,
): readonly Journey[] {
  if (!journeys.some(({ isScheduled, offeredPerSecond }) => !isScheduled && offeredPerSecond > 0)) return journeys;
  return journeys.filter((journey) => !journey.isScheduled || missesSlo(journey));
}

export function headlineJourneys<Journey extends JourneyHeadline>(
  { journeys, verdict }: JourneyResults<Journey>,
  metric: Metric,
): readonly Journey[] {
  return withoutScheduledJobs(journeys, ({ id }) =>
    missedSlos(verdict).some((slo) => slo.type === metric && slo.journey === id),
  );
}

/**
 * Returns the selected journey, or else a failing or overloaded one, or else the one that does worst against its SLO.
 * Without SLOs, that's the slowest or least available journey. Prefers journeys with traffic, and returns null if the
 * report has no journeys.
 */
export function selectedOrWorstJourney<Journey extends JourneyHeadline>(
  report: JourneyResults<Journey>,
  selectedId: string | null,
  metric: Metric,
): Journey | null {
  const selected = findById(report.journeys, selectedId);
  if (selected !== undefined) return selected;
  const { verdict } = report;
  const journeys = headlineJourneys(report, metric);
  const hasSlo = (id: string): number => Number(verdict.slos.some((slo) => slo.type === metric && slo.journey === id));
  const failedShare = ({ outcome }: Journey): number =>
    outcome === null ? 0 : roundToDigits(sharesOf(outcome).failed, 6);
  const [failing] = journeys
    .filter((journey) => (metric === "latency" ? lacksLatency(verdict, journey) : isFailing(verdict, journey)))
    .sort((a, b) => failedShare(b) - failedShare(a) || hasSlo(b.id) - hasSlo(a.id));
  if (failing !== undefined) return failing;
  const active = indexById(journeys.filter(({ offeredPerSecond }) => offeredPerSecond > 0));
  const [slo] = sortWorstFirst(verdict.slos.filter((each) => each.type === metric && active.has(each.journey)));
  const badness = (journey: Journey): number =>
    metric === "availability" ? 1 - journey.availability + failedShare(journey) : (journey.latencyMs.p99 ?? 0);
  const worst = slo === undefined || slo.type === "budget" ? maxBy(active.values(), badness) : active.get(slo.journey);
  return worst ?? journeys[0] ?? null;
}

/**
 * Like `selectedOrWorstJourney`, but picks among the rows of the journey table. A journey's total stands for its rows
 * only if it's selected or has an SLO.
 */
export function selectedOrWorstRow<Journey extends JourneyHeadline & { readonly services?: readonly Journey[] }>(
  report: JourneyResults<Journey>,
  selectedId: string | null,
  metric: Metric,
): Journey | null {
  const selected = findRow<Journey>(report.journeys, selectedId);
  if (selected !== undefined) return selected;
  const hasSlo = ({ id }: Journey): boolean =>
    report.verdict.slos.some((slo) => slo.type === metric && slo.journey === id);
  const journeys = report.journeys.flatMap((journey) => (hasSlo(journey) ? [journey] : rowsOf<Journey>([journey])));
  return selectedOrWorstJourney({ verdict: report.verdict, journeys }, null, metric);
}

/** Whether a journey has no latency, or an overload fails so many requests that the latency of the rest misleads. */
export function lacksLatency({ overloads }: Verdict, journey: JourneyHeadline): boolean {
  const failed = journey.outcome === null ? 0 : sharesOf(journey.outcome).failed;
  return !hasSteadyState(journey) || (overloads !== undefined && failed > maxErrorRate);
}

/** Whether a journey's failed or slow requests are a reason that the design doesn't pass. */
export function isFailing(verdict: Verdict, journey: JourneyHeadline): boolean {
  const { failing, overloads = [], slos } = verdict;
  const { outcome } = journey;
  if (outcome === null) return false;
  const id = journeyIdOf(journey.id);
  // A row can be healthy while its journey fails at another service.
  if (id !== journey.id && 1 - sharesOf(outcome).ok <= maxErrorRate) return false;
  return (
    lacksLatency(verdict, journey) ||
    id === failing?.journey ||
    overloads.some(({ journeys }) => journeys.includes(id)) ||
    slos.some((slo) => slo.type === "availability" && slo.journey === id && slo.outcome !== undefined)
  );
}
