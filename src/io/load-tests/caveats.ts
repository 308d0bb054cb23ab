import { formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { formatCountOf } from "#src/core/util/plurals.ts";
import type { LoadTestCaveat, LoadTestCaveatCode, LoadTestConclusion, LoadTestReading } from "./load-test.ts";
import { firstKnown, type RawReading, type RawRun } from "./raw-run.ts";

export function createCaveat(
  code: LoadTestCaveatCode,
  message: string,
  ...rulesOut: readonly LoadTestConclusion[]
): LoadTestCaveat {
  return { code, message, rulesOut };
}

export const roundedStampsCaveat: LoadTestCaveat = createCaveat(
  "no-rate",
  "A spreadsheet rounded the timestamps to a form such as 1.6E+12, so you need the original file for the request rate.",
  "rate",
  "capacity",
);

export const varyingUsersCaveat: LoadTestCaveat = createCaveat(
  "varying-load",
  "The number of users changed during the test, so the summary mixes several loads.",
  "capacity",
);

export const varyingRateCaveat: LoadTestCaveat = createCaveat(
  "varying-load",
  "The request rate changed during the test, so the totals mix several loads.",
  "rate",
  "capacity",
);

/** Lists the limits of a reading, most serious first. Unknown values are NaN here, so that no comparison matches. */
export function findCaveats(
  reading: Omit<LoadTestReading, "caveats">,
  raw: RawReading,
  { loop, latencyIncludesFailures = true }: RawRun,
): readonly LoadTestCaveat[] {
  const caveats: LoadTestCaveat[] = [];
  const add = (...args: Parameters<typeof createCaveat>) => caveats.push(createCaveat(...args));
  const latency = reading.successLatencyMs ?? reading.latencyMs;
  const [mean, median, max] = [firstKnown(latency.mean), firstKnown(latency.p50), firstKnown(latency.max)];
  const typical = firstKnown(median, mean);
  const requests = firstKnown(reading.requests);
  const rate = firstKnown(reading.completedPerSecond);
  const failed = firstKnown(reading.errorRate, firstKnown(raw.failures) / requests);
  const dropped = firstKnown(raw.dropped, 0);
  const samples = firstKnown(raw.samples, Math.round(requests * (reading.successLatencyMs ? 1 - failed : 1)));

  // In an open loop 10% above capacity, the median request waits for 5% of the run. That's a backlog, and not a slow
  // service, if the first requests were much faster, or if more requests are in progress than there are connections.
  const isBacklog =
    loop === "open" &&
    typical > Math.max(500, 0.04 * 1000 * firstKnown(reading.durationSeconds)) &&
    (typical > 5 * firstKnown(latency.min, 0) || (rate * mean) / 1000 > 1.5 * firstKnown(reading.users));
  if (failed >= 0.5) {
    const subject = failed === 1 ? "Every request" : `${formatPercent(failed)} of the requests`;
    const message = `${subject} failed, so the rate and the latency don't show what the system can serve.`;
    add("mostly-failed", message, "rate", "capacity", "latency");
  } else if (dropped >= 0.01) {
    const message = `The tool dropped ${formatPercent(dropped)} of the planned load, so the rate may be its own limit and not the system's capacity.`;
    add("dropped-requests", message, "capacity");
  } else if (isBacklog) {
    const message =
      "Requests arrived faster than they completed, so the rate is the capacity and the latency is a backlog that grows with the length of the run.";
    add("overloaded", message, "latency");
  }
  if (failed >= 0.01 && failed < 0.5 && latencyIncludesFailures && reading.successLatencyMs === null) {
    const message = `The latency includes the ${formatPercent(failed)} of requests that failed, which can be much faster or slower than the rest.`;
    add("includes-failures", message, ...(failed >= 0.1 ? (["mean", "tail"] as const) : []));
  }
  caveats.push(...(raw.caveats ?? []));
  const has = (...codes: readonly LoadTestCaveatCode[]) => caveats.some(({ code }) => codes.includes(code));
  if (reading.errorRate === null && !has("unknown-errors"))
    add("unknown-errors", "The file doesn't say how many requests failed.", "errors");
  if (Number.isNaN(rate) && !has("no-rate", "joined-runs"))
    add("no-rate", "The file has no readable times or request rate, so the load is unknown.", "rate", "capacity");
  if (samples > 0 && samples < 1000) {
    const subject = `The latency comes from only ${formatCountOf(samples, "request")}`;
    if (samples < 5) add("few-samples", `${subject}, too few for any conclusion.`, "rate", "latency", "tail");
    else if (samples < 100) add("few-samples", `${subject}, too few for p95 and p99.`, "tail");
    else if (latency.p99 !== null) add("few-samples", `${subject}, so p99 is a rough estimate.`);
  }
  if (Number.isNaN(typical)) add("no-percentiles", "The file has no latency for these requests.", "latency", "tail");
  else if ((latency.p90 ?? latency.p95 ?? latency.p99) === null && !has("few-samples"))
    add(
      "no-percentiles",
      "The file has no tail percentiles, so it doesn't show how slow the slowest requests are.",
      "tail",
    );
  // Even a log-normal distribution needs a p99 of over 60 times its median for this. Many tools round to 1 ms.
  if (mean > 1 + Math.min(5 * median, 1.2 * firstKnown(latency.p90, latency.p95, mean))) {
    const message = `A group of much slower requests, such as cold starts or timeouts, raises the mean to ${formatDurationMs(mean)} while the median is ${formatDurationMs(median)}.`;
    add("two-modes", message, "mean");
  }
  if (loop === "closed") {
    const message =
      "Each user waited for a response before sending again (a closed loop), so the rate is a result of the test and may be below capacity.";
    add("closed-loop", message, "capacity");
    if (max > 10 * Math.max(1, typical)) {
      const stall = `Users sent nothing during stalls of up to ${formatDurationMs(max)} (coordinated omission), so real traffic would have a higher p99.`;
      add("coordinated-omission", stall);
    }
  }
  return caveats;
}
