import { toleratedShortfall } from "#src/core/compile/simulation/run-totals.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import type { SeriesPoint, SimulationReport } from "#src/core/results/simulation-report.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { formatCount, formatPercent, formatRate, formatRateOf } from "#src/core/util/format.ts";
import { describeCollapse, formatCollapse } from "./format-collapse.ts";

/** Completed and offered request rates over a period of simulated time. */
export interface Completion {
  readonly offeredPerSecond: number;
  readonly completedPerSecond: number;
  readonly failedPerSecond: number;
  /** The growth rate of in-flight requests, or 0 if it's within sampling noise. */
  readonly backlogPerSecond: number;
  /** Completed divided by offered, capped at 1. Null if no requests arrived. */
  readonly fraction: number | null;
  /** If too few requests complete, names the larger cause: errors or backlog. */
  readonly status: "ok" | "failing" | "falling-behind";
}

interface JourneyCompletion extends Completion {
  readonly id: string;
}

interface RunCompletion {
  /** The status is "ok" only if every journey's status is. */
  readonly total: Completion;
  readonly journeys: readonly JourneyCompletion[];
}

type Rates = Pick<Completion, "offeredPerSecond" | "completedPerSecond" | "failedPerSecond" | "backlogPerSecond">;

interface Sample extends Omit<Rates, "backlogPerSecond"> {
  readonly id: string;
  readonly meanLatencyMs: number | null;
}

interface TimeWindow {
  readonly startSeconds: number;
  readonly seconds: number;
  readonly replications: number;
}

export const statusLabels = { failing: "Failing", "falling-behind": "Falling behind" } as const;

/** A Poisson count n has a standard deviation of √n, so a backlog below this multiple of √n can be noise. */
const noiseDeviations = 3;
export const maxRecentPoints = 10;
/** During a run, the averaging window grows from `minPoints` to `maxPoints` samples until it has enough requests. */
const liveWindow = { minPoints: 2, maxPoints: maxRecentPoints, requests: 1000 };
const maxNamedJourneys = 3;

export function reportCompletion(report: SimulationReport): RunCompletion {
  const { journeys, replications, warmUp } = report;
  const seconds = measuredSecondsOf(report) / replications;
  const samples = journeys.map(({ id, offeredPerSecond, completedPerSecond, backlogGrowthPerSecond, latencyMs }) => ({
    id,
    offeredPerSecond,
    completedPerSecond,
    failedPerSecond: Math.max(0, roundRate(offeredPerSecond - completedPerSecond - backlogGrowthPerSecond)),
    meanLatencyMs: latencyMs.mean.value,
  }));
  return runCompletion(samples, { startSeconds: warmUp.seconds, seconds, replications });
}

/** Returns the simulated time that the metrics cover, summed over all runs. */
export function measuredSecondsOf({ collapse, seconds, replications }: SimulationReport): number {
  return collapse?.steadySeconds ?? seconds * replications;
}

/** Removes the floating-point error from a difference of rates. */
function roundRate(perSecond: number): number {
  return Math.round(perSecond * 1e8) / 1e8;
}

/** Computes the completion rate over the last few seconds of a run that has no report yet. */
export function recentCompletion(points: readonly SeriesPoint[]): RunCompletion {
  const [first, second] = points;
  const pointSeconds = first === undefined || second === undefined ? 1 : second.second - first.second;
  const requestsIn = (count: number): number =>
    sumBy(points.slice(-count), ({ journeys }) => sumBy(journeys, (journey) => journey.offeredPerSecond)) *
    pointSeconds;
  let count = liveWindow.minPoints;
  while (count < liveWindow.maxPoints && requestsIn(count) < liveWindow.requests) count += 1;
  const recent = points.slice(-count);
  const samples = (recent.at(-1)?.journeys ?? []).map(({ id, latencyMs }, index) => {
    const mean = (rate: keyof Omit<Rates, "backlogPerSecond">): number =>
      sumBy(recent, ({ journeys }) => journeys[index]?.[rate] ?? 0) / recent.length;
    return {
      id,
      offeredPerSecond: mean("offeredPerSecond"),
      completedPerSecond: mean("completedPerSecond"),
      failedPerSecond: mean("failedPerSecond"),
      meanLatencyMs: latencyMs.mean,
    };
  });
  const startSeconds = recent[0]?.second ?? 0;
  return runCompletion(samples, { startSeconds, seconds: recent.length * pointSeconds, replications: 1 });
}

function runCompletion(samples: readonly Sample[], period: TimeWindow): RunCompletion {
  const journeys = samples.map((sample) => ({
    id: sample.id,
    ...completionOf({ ...sample, backlogPerSecond: significantBacklog(sample, period) }),
  }));
  const total = completionOf({
    offeredPerSecond: sumBy(journeys, (journey) => journey.offeredPerSecond),
    completedPerSecond: sumBy(journeys, (journey) => journey.completedPerSecond),
    failedPerSecond: sumBy(journeys, (journey) => journey.failedPerSecond),
    backlogPerSecond: sumBy(journeys, (journey) => journey.backlogPerSecond),
  });
  const status =
    total.status === "ok" ? (journeys.find((journey) => journey.status !== "ok")?.status ?? "ok") : total.status;
  return { total: { ...total, status }, journeys };
}

function significantBacklog(sample: Sample, { startSeconds, seconds, replications }: TimeWindow): number {
  const { offeredPerSecond, completedPerSecond, failedPerSecond, meanLatencyMs } = sample;
  const growthPerSecond = offeredPerSecond - completedPerSecond - failedPerSecond;
  // A run starts empty, so don't count the first rate × latency in-flight requests as backlog (Little's law).
  const rampUp = offeredPerSecond * Math.max(0, (meanLatencyMs ?? 0) / 1000 - startSeconds);
  const noise = noiseDeviations * Math.sqrt((offeredPerSecond * seconds) / replications);
  return growthPerSecond * seconds > rampUp + noise ? growthPerSecond : 0;
}

function completionOf({ offeredPerSecond, completedPerSecond, failedPerSecond, backlogPerSecond }: Rates): Completion {
  const tolerated = toleratedShortfall * offeredPerSecond;
  const ended = completedPerSecond + failedPerSecond;
  // Some requests are always in flight at the end of the window. Counting them would make a healthy run read 99.98%.
  const base = backlogPerSecond === 0 && offeredPerSecond - ended < tolerated ? ended : offeredPerSecond;
  const cause = failedPerSecond >= backlogPerSecond ? "failing" : "falling-behind";
  return {
    offeredPerSecond,
    completedPerSecond,
    failedPerSecond,
    backlogPerSecond,
    fraction: base > 0 ? Math.min(1, completedPerSecond / base) : null,
    status: failedPerSecond + backlogPerSecond > tolerated ? cause : "ok",
  };
}

/** Returns text such as "Falling behind: 27% of requests completed". */
function formatCompletion({ fraction, status }: Completion): string {
  if (fraction === null) return "No requests arrived";
  return `${status === "ok" ? "" : `${statusLabels[status]}: `}${formatPercent(fraction)} of requests completed`;
}

/** Lists the rates that `formatCompletion` summarizes and the affected journeys. */
function describeCompletion(design: Design, { total, journeys }: RunCompletion): string {
  const { offeredPerSecond, completedPerSecond, failedPerSecond, backlogPerSecond } = total;
  const rates = [
    `Offered ${formatRateOf(offeredPerSecond)}`,
    `completed ${formatRate(completedPerSecond)}`,
    ...(failedPerSecond > 0 ? [`failed ${formatRate(failedPerSecond)}`] : []),
    ...(backlogPerSecond > 0 ? [`backlog growth ${formatRate(backlogPerSecond)}`] : []),
  ].join(", ");
  const affected = journeys.length === 1 ? [] : journeys.filter(({ status }) => status !== "ok");
  if (affected.length === 0) return `${rates}.`;
  const names = affected
    .slice(0, maxNamedJourneys)
    .map(({ id, fraction }) => `${journeyName(design, id)} (${formatPercent(fraction)} completed)`);
  const more = affected.length > names.length ? `, and ${affected.length - names.length} more` : "";
  return `${rates}. Affected journeys: ${names.join(", ")}${more}.`;
}

/** Returns the headline and its details as one line of plain text. */
export function summarizeCompletion(design: Design, report: SimulationReport): string {
  const completion = reportCompletion(report);
  const { deadLetters, lostMessages } = report.totals;
  const messages = Object.entries({ "dead-lettered": deadLetters, lost: lostMessages }).flatMap(([outcome, count]) =>
    count > 1 ? `${formatCount(Math.round(count))} messages were ${outcome}. ` : [],
  );
  const summary = `${messages.join("")}${formatCompletion(completion.total)}. ${describeCompletion(design, completion)}`;
  const { collapse } = report;
  return collapse === undefined
    ? summary
    : `${formatCollapse(collapse)}. ${describeCollapse(design, collapse)} ${summary}`;
}
