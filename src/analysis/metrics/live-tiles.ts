import type { Design } from "#src/core/design/document.ts";
import { journeyLabel } from "#src/core/design/names.ts";
import { sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { formatDurationMs, formatRateOf, NO_VALUE } from "#src/core/util/format.ts";
import { emptyTile, type MetricTile, type MetricTiles, splitUnit } from "./metric-tile.ts";
import { successRateOf } from "./simulation/completion-rate.ts";
import type { LiveState } from "./simulation/live-state.ts";
import { isJourneyDown, type LiveTraffic, liveFailedShare } from "./simulation/live-traffic.ts";
import { formatOutcome, formatShare } from "./text/outcome-text.ts";
import { headlineJourneys, selectedOrWorstJourney } from "./worst-journey.ts";

/** Returns the tiles that change during a simulation, for the moment at the playhead. */
export function liveTiles(
  design: Design,
  report: HeadlineReport,
  selectedJourneyId: string | null,
  live: Pick<LiveState, "total" | "journeys">,
): Omit<MetricTiles, "cost"> {
  const { total } = live;
  return {
    throughput: {
      label: "Throughput",
      ...splitUnit(formatRateOf(total.successfulPerSecond)),
      status: total.status === "ok" ? "met" : "missed",
      detail: `${formatRateOf(total.offeredPerSecond)} offered`,
    },
    latency: latencyTile(design, liveJourneyId(report, selectedJourneyId, live.journeys), live),
    availability: successTile(design, live),
  };
}

/** Returns the selected journey, or else one that's down, or else one that's failing, or else the analysis's worst. */
export function liveJourneyId(
  report: HeadlineReport,
  selectedId: string | null,
  journeys: ReadonlyMap<string, LiveTraffic>,
): string {
  const usualId = selectedOrWorstJourney(report, selectedId, "latency")?.id ?? "";
  if (usualId === selectedId) return usualId;
  // Error rates would reorder the journeys every second.
  const severity = (id: string): number => {
    const traffic = journeys.get(id);
    return traffic === undefined || traffic.status === "ok" ? 0 : isJourneyDown(traffic) ? 2 : 1;
  };
  const worstId = maxBy(headlineJourneys(report, "latency"), ({ id }) => severity(id))?.id ?? usualId;
  return severity(worstId) > severity(usualId) ? worstId : usualId;
}

function latencyTile(design: Design, id: string, { journeys }: Pick<LiveState, "journeys">): MetricTile {
  const label = "p99 latency";
  const subject = journeyLabel(design, id);
  const journey = journeys.get(id);
  if (journey === undefined) return emptyTile(label, "Starting");
  if (journey.p99Ms === null) {
    const empty = { ...emptyTile(label, ", no responses"), subject };
    return journey.status === "ok" ? empty : { ...empty, value: "Failing", status: "missed" };
  }
  const tile = { label, subject, ...splitUnit(formatDurationMs(journey.p99Ms)) };
  const sloMs = design.journeys.get(id)?.latencyTargets?.find(({ percentile }) => percentile === 99)?.ms;
  if (sloMs === undefined) return { ...tile, status: "info", detail: ", no SLO" };
  // Failed requests count against the SLO, so more than 1% of them misses it however fast the rest are.
  if (journey.sustainedP99Ms <= sloMs && liveFailedShare(journey) > 0.01) {
    return { ...tile, status: "missed", detail: ", high error rate" };
  }
  if (journey.sustainedP99Ms <= sloMs && journey.p99Ms > sloMs) {
    const description = "This interval has too few requests to show a missed SLO.";
    return { ...tile, status: "info", detail: ", few requests", description };
  }
  return { ...tile, status: journey.p99Ms <= sloMs ? "met" : "missed", detail: `, SLO ${formatDurationMs(sloMs)}` };
}

function successTile(design: Design, { total, journeys }: Pick<LiveState, "total" | "journeys">): MetricTile {
  const { outcome, status } = total;
  const successRate = successRateOf(outcome);
  const [down, ...others] = [...journeys].flatMap(([id, traffic]) => (isJourneyDown(traffic) ? id : []));
  const errors = outcome === null || sharesOf(outcome).ok === 1 ? "No errors" : formatOutcome(outcome);
  return {
    label: "Success rate",
    value: successRate === null ? NO_VALUE : formatShare(successRate),
    unit: "",
    status: status === "ok" ? "met" : "missed",
    detail: status === "falling-behind" ? "Requests are queueing" : errors,
    // The total hides the loss of a journey with little traffic.
    ...(down !== undefined &&
      journeys.size > 1 && {
        subject: journeyLabel(design, down),
        detail: others.length === 0 ? ", down" : ` +${others.length}, down`,
      }),
  };
}
