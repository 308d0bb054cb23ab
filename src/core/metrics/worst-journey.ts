import { isStalled } from "#src/core/compile/results/slo-verdict.ts";
import type { HeadlineReport, JourneyHeadline } from "#src/core/results/headline-report.ts";
import { findById, indexById, maxBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { failedFractionOf, isFailing } from "./failed-requests.ts";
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
  const [{ verdict }, journeys] = [report, headlineJourneys(report, metric)];
  const worst = worstJourney({ verdict, journeys }, metric);
  if (metric === "latency" || worst === null || !isFailing(verdict, worst)) return worst;
  // All overloaded journeys are equally unavailable, even one that fails no requests.
  const failing = journeys.filter((journey) => isFailing(verdict, journey));
  return maxBy([worst, ...failing], (journey) => roundToDigits(failedFractionOf([journey]), 2)) ?? worst;
}

function worstJourney<Journey extends JourneyHeadline>(
  { verdict, journeys }: JourneyResults<Journey>,
  metric: Metric,
): Journey | null {
  const hasSlo = (id: string): number => Number(verdict.slos.some((slo) => slo.type === metric && slo.journey === id));
  const [failing] = journeys
    .filter((journey) => isStalled(journey) || (metric === "availability" && journey.id === verdict.failing?.journey))
    .sort((a, b) => a.answeredRatio - b.answeredRatio || hasSlo(b.id) - hasSlo(a.id));
  if (failing !== undefined) return failing;
  const active = indexById(journeys.filter(({ offeredPerSecond }) => offeredPerSecond > 0));
  const [slo] = sortWorstFirst(verdict.slos.filter((each) => each.type === metric && active.has(each.journey)));
  const badness = (journey: JourneyHeadline): number =>
    metric === "availability" ? 1 - journey.answeredRatio : (journey.latencyMs.p99 ?? 0);
  const worst = slo === undefined || slo.type === "budget" ? maxBy(active.values(), badness) : active.get(slo.journey);
  return worst ?? journeys[0] ?? null;
}
