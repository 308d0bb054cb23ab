import { maxOf } from "#src/core/util/collections.ts";
import { ReadError } from "../import/read-error.ts";
import { roundedStampsCaveat } from "./caveats.ts";
import { findSteps } from "./find-steps.ts";
import { combineReadings, firstKnown, type RawReading, type RawRun, readLatency, sumBy } from "./raw-run.ts";
import { readTable } from "./read-table.ts";
import { itemForRun } from "./sample-log.ts";

/** The requests that completed in about a second. */
interface Interval extends RawReading {
  /** In milliseconds. */
  readonly time: number;
  readonly requests: number;
  readonly seconds: number;
}

const maxIntervals = 300_000;

function addInterval(intervals: Interval[], interval: Interval): void {
  if (intervals.push(interval) > maxIntervals)
    throw new ReadError("The history has over 300,000 rows. Use the tool's summary, or a shorter run.");
}

function measure(intervals: readonly Interval[]): RawReading {
  const seconds = sumBy(intervals, (interval) => interval.seconds);
  const offered = sumBy(intervals, (interval) => interval.offered);
  const dropped = sumBy(intervals, (interval) => interval.dropped) / offered;
  const total = combineReadings(intervals);
  // The median of the intervals' percentiles approximates a steady period's percentile.
  const medianOf = (key: "p50" | "p90" | "p95" | "p99") => {
    const values = intervals.map(({ latency }) => firstKnown(latency?.[key])).filter((value) => value >= 0);
    return firstKnown(values.sort((a, b) => a - b)[values.length >> 1]);
  };
  const latency = {
    ...total.latency,
    p50: medianOf("p50"),
    p90: medianOf("p90"),
    p95: medianOf("p95"),
    p99: medianOf("p99"),
  };
  return {
    ...total,
    seconds,
    rate: firstKnown(total.requests) / seconds,
    offered: offered / seconds,
    dropped,
    latency,
  };
}

function summarize(intervals: readonly Interval[]): RawRun {
  const times = intervals.map(({ time }) => time);
  const userCounts = intervals.map(({ users }) => firstKnown(users));
  const counts = intervals.map(({ offered, requests }) => firstKnown(offered, requests));
  const [from, to] = [firstKnown(times[0]), firstKnown(times.at(-1))];
  return {
    ...measure(intervals),
    ...findSteps({ from, to, arrivals: times, counts, userTimes: times, userCounts }, (start, end) =>
      measure(intervals.filter(({ time }) => time >= start && time < end)),
    ),
    users: maxOf(userCounts, (count) => count || 0, 0),
  };
}

const historyLatency = "- totalminresponsetime totalmedianresponsetime 90 95 99 totalmaxresponsetime";

/**
 * The counts and the mean are running totals. The percentiles are too, unless `--csv-full-history` adds rows for the
 * endpoints: then they cover the last 10 seconds.
 */
export function readLocustHistory(text: string): readonly RawRun[] {
  const createRun = () => ({ intervals: [] as Interval[], last: null as Interval | null, hasWindows: false });
  const runs: ReturnType<typeof createRun>[] = [];
  let hasExactStamps = false;
  for (const row of readTable(text)) {
    const run = itemForRun(runs, row.run, createRun);
    const [time, requests] = [row.time("timestamp"), row.integer("totalrequestcount")];
    const isTotal = /^(?:Aggregated|None)$/i.test(row.text("type") || row.text("name"));
    if (!isTotal && row.text("type") !== "") run.hasWindows ||= time > 0;
    else if (requests >= 0 && (isTotal || time > 0)) {
      hasExactStamps ||= time % 1e6 !== 0;
      const latency = { ...readLatency(historyLatency, row.integer), mean: row.number("totalaverageresponsetime") };
      const total = { time, requests, seconds: 0, failures: row.integer("totalfailurecount"), latency };
      // --reset-stats restarts the totals.
      const before = run.last !== null && run.last.requests <= requests ? run.last : null;
      const count = requests - (before?.requests ?? 0);
      const totalMs = requests * firstKnown(latency.mean) - (before?.requests ?? 0) * (before?.latency?.mean || 0);
      addInterval(run.intervals, {
        time,
        requests: count,
        seconds: (time - (run.last?.time ?? time)) / 1000,
        failures: total.failures - (before?.failures ?? 0),
        users: row.integer("usercount"),
        latency: { ...(run.hasWindows && { ...latency, p50: row.integer("50") }), mean: totalMs / count },
      });
      run.last = total;
    }
  }
  return runs.flatMap(({ intervals, last, hasWindows }) => ({
    // With the web UI, Locust also writes rows before and after the test.
    ...summarize(
      intervals.slice(
        intervals.findIndex(({ requests, users }) => requests || users),
        intervals.findLastIndex(({ requests }) => requests) + 1,
      ),
    ),
    latency: { ...last?.latency, ...(hasWindows && { p90: Number.NaN, p95: Number.NaN, p99: Number.NaN }) },
    ...(!hasExactStamps && { seconds: Number.NaN, rate: Number.NaN, steps: [], caveats: [roundedStampsCaveat] }),
  }));
}

/** Each row covers a second and has the mean of its successful requests. The last rows only collect late responses. */
export function readLoadGeneratorCsv(text: string): readonly RawRun[] {
  const runs: Interval[][] = [];
  for (const row of readTable(text)) {
    const [time, offered] = [1000 * row.number("targettime"), row.number("loadintensity")];
    const [samples, failures] = [row.integer("successfultransactions"), row.integer("failedtransactions")];
    if (!(time + offered + samples + failures >= 0)) continue;
    addInterval(
      itemForRun(runs, row.run, () => []),
      {
        time,
        seconds: 1,
        requests: samples + failures,
        samples,
        failures,
        offered,
        dropped: row.integer("droppedtransactions"),
        latency: { mean: 1000 * row.number("avgresponsetime") },
      },
    );
  }
  return runs.flatMap((intervals) => {
    const end = intervals.findLastIndex(({ offered }) => offered);
    const timed = intervals.map((interval, index) => (index > end ? { ...interval, seconds: 0 } : interval));
    return { ...summarize(timed), latencyIncludesFailures: false };
  });
}
