import { formatShare } from "#src/analysis/metrics/text/outcome-text.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyLabel, nodeName } from "#src/core/design/names.ts";
import type { RunTotals, SimulationReport } from "#src/core/results/simulation-report.ts";
import { descending } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";

type Fact = readonly [label: string, text: string];

const formatWhole = (count: number): string => (count > 0 && count < 1 ? "< 1" : formatCount(Math.round(count)));
const formatSeconds = (seconds: number): string => (seconds === 0 ? "0 s" : formatDurationMs(1000 * seconds));

function formatFailed({ requests, failedRequests }: Pick<RunTotals, "requests" | "failedRequests">): string {
  return formatShare(Math.min(1, failedRequests / requests));
}

/** Returns labeled facts about a whole run, and about each journey with errors, most failed requests first. */
export function describeTotals(
  design: Design,
  { totals }: SimulationReport,
): Record<"run" | "journeys", readonly Fact[]> {
  const { requests, failedRequests, worstPeriod: worst, peakBacklog: peak, recoveredAtSeconds } = totals;
  const failed = `${formatWhole(failedRequests)} of ${formatWhole(requests)}`;
  const run: Fact[] = [["Failed requests", failedRequests > 0 ? `${failed} (${formatFailed(totals)})` : failed]];
  if (totals.slowRequests > 0) run.push(["Slow requests", formatWhole(totals.slowRequests)]);
  if (totals.deadLetters > 0) run.push(["Dead-lettered messages", formatWhole(totals.deadLetters)]);
  if (totals.lostMessages > 0) run.push(["Lost messages", formatWhole(totals.lostMessages)]);
  if (worst !== null)
    run.push([
      "Most failures",
      `${formatWhole(worst.failedRequests)} (${formatFailed(worst)}) from ${formatSeconds(worst.fromSeconds)} to ${formatSeconds(worst.toSeconds)}`,
    ]);
  run.push([
    "Peak backlog",
    peak === null
      ? "none"
      : `${formatWhole(peak.count)} at ${formatSeconds(peak.atSeconds)}, longest at ${nodeName(design, peak.node)}`,
  ]);
  if (worst !== null || peak !== null)
    run.push([
      "Recovered",
      recoveredAtSeconds === null ? "not by the end of the run" : `at ${formatSeconds(recoveredAtSeconds)}`,
    ]);
  const queued = totals.backlogAtEnd;
  if (queued > 0) run.push(["Still queued", `${formatWhole(queued)} at the end, so more may fail`]);
  const journeys = totals.journeys
    .filter((journey) => journey.failedRequests > 0)
    .sort(descending((journey) => journey.failedRequests))
    .map((journey): Fact => {
      const down = journey.downSeconds > 0 ? `, down for ${formatSeconds(journey.downSeconds)}` : "";
      return [
        journeyLabel(design, journey.id),
        `${formatWhole(journey.failedRequests)} failed (${formatFailed(journey)})${down}`,
      ];
    });
  return { run, journeys };
}
