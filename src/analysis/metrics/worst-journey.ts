import { hasSteadyState, maxErrorRate } from "#src/analysis/compile/results/slo-verdict.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import type { HeadlineReport, JourneyHeadline } from "#src/core/results/headline-report.ts";
import { findRow, rowsOf } from "#src/core/results/journey-rows.ts";
import type { SloResult, Verdict } from "#src/core/results/verdict-report.ts";
import { findById, idsOf, indexById, maxBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { missedSlos, sortWorstFirst } from "./text/format-verdict.ts";

type JourneyResults<Journey> = Pick<HeadlineReport, "verdict"> & { readonly journeys: readonly Journey[] };
type JourneyWithRows<Row> = JourneyHeadline & { readonly services?: readonly Row[] };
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

function failedShareOf({ outcome }: JourneyHeadline): number {
  return outcome === null ? 0 : roundToDigits(sharesOf(outcome).failed, 6);
}

function hasSlo({ slos }: Verdict, { id }: JourneyHeadline, metric: Metric): boolean {
  return slos.some((slo) => slo.type === metric && slo.journey === id);
}

/** Returns the journey or row with the largest share of failed requests. In a tie, it prefers one with an SLO. */
export function mostFailing<Journey extends JourneyHeadline>(
  verdict: Verdict,
  journeys: readonly Journey[],
  metric: Metric,
): Journey | undefined {
  const sloRank = (journey: Journey): number => Number(hasSlo(verdict, journey, metric));
  return journeys.toSorted((a, b) => failedShareOf(b) - failedShareOf(a) || sloRank(b) - sloRank(a))[0];
}

/**
 * Returns the selected journey, or else the one that does worst against its SLO. Without SLOs, that's the slowest or
 * least available journey. For latency, an overloaded journey comes first. Prefers journeys with traffic, and returns
 * null if the report has no journeys.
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
  const overloaded = metric === "latency" ? journeys.filter((journey) => lacksLatency(verdict, journey)) : [];
  if (overloaded.length > 0) return mostFailing(verdict, overloaded, metric) ?? null;
  // Availability is that of the design with its overload fixed, so an overload must not change which journey is shown.
  const countsErrors = !journeys.some((journey) => isFailing(verdict, journey));
  const active = indexById(journeys.filter(({ offeredPerSecond }) => offeredPerSecond > 0));
  const slos = verdict.slos
    .filter((slo) => slo.type === metric && active.has(slo.journey))
    .map((slo) => (countsErrors ? slo : withoutErrors(slo)));
  const [slo] = sortWorstFirst(slos);
  const unavailability = (journey: Journey): number =>
    1 - journey.availability + (countsErrors ? failedShareOf(journey) : 0);
  const badness = (journey: Journey): number =>
    metric === "availability" ? unavailability(journey) : (journey.latencyMs.p99 ?? 0);
  const worst = slo === undefined || slo.type === "budget" ? maxBy(active.values(), badness) : active.get(slo.journey);
  return worst ?? journeys[0] ?? null;
}

function withoutErrors(slo: SloResult): SloResult {
  return slo.type === "availability" ? { ...slo, actual: slo.outagesOnly ?? slo.actual } : slo;
}

/**
 * Like `selectedOrWorstJourney`, but picks among the rows of the journey table. A journey's total stands for its rows
 * only if it's selected or has an SLO.
 */
export function selectedOrWorstRow<Journey extends JourneyWithRows<Journey>>(
  report: JourneyResults<Journey>,
  selectedId: string | null,
  metric: Metric,
): Journey | null {
  const selected = findRow<Journey>(report.journeys, selectedId);
  return selected ?? selectedOrWorstJourney(byRow(report, metric), null, metric);
}

/** Returns the row that fails the most requests with all components up. Null if no row fails. */
export function mostFailingRow<Journey extends JourneyWithRows<Journey>>(
  report: JourneyResults<Journey>,
): Journey | null {
  const { verdict } = report;
  const rows = headlineJourneys(byRow(report, "availability"), "availability");
  const failing = rows.filter((row) => isFailing(verdict, row));
  // An overload can fail too few requests of any one row to single it out.
  const failingIds = idsOf(report.journeys.filter((journey) => isFailing(verdict, journey)));
  const affected = rows.filter(({ id }) => failingIds.includes(journeyIdOf(id)));
  // The verdict tolerates what some rate limits reject, but those requests still fail.
  const tolerated = rows.filter((row) => failedShareOf(row) > maxErrorRate);
  const candidates = [failing, affected, tolerated].find(({ length }) => length > 0) ?? [];
  return mostFailing(verdict, candidates, "availability") ?? null;
}

/** Returns the rows of the journey table that can stand for the design's latency. */
export function latencyRows(report: HeadlineReport): readonly JourneyHeadline[] {
  return headlineJourneys(byRow<JourneyHeadline>(report, "latency"), "latency");
}

function byRow<Journey extends JourneyWithRows<Journey>>(
  { journeys, verdict }: JourneyResults<Journey>,
  metric: Metric,
): JourneyResults<Journey> {
  const rows = journeys.flatMap((journey) =>
    hasSlo(verdict, journey, metric) ? [journey] : rowsOf<Journey>([journey]),
  );
  return { verdict, journeys: rows };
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
