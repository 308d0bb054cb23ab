import type { LoadTestCaveat, LoadTestLatency, LoadTestRun, LoadTestTool } from "./load-test.ts";

/** In milliseconds. */
export type RawLatency = Readonly<Partial<Record<keyof LoadTestLatency, number>>>;

/** The numbers that a reader found. A number that's missing or NaN is unknown. */
export interface RawReading {
  readonly name?: string;
  readonly requests?: number;
  readonly failures?: number;
  /** Used if `failures` is unknown. Null if the file lists more errors that it doesn't relate to the requests. */
  readonly errorRate?: number | null;
  readonly seconds?: number;
  /** Completed requests per second. Two of `requests`, `seconds`, and `rate` give the third. */
  readonly rate?: number;
  readonly offered?: number;
  /** The fraction of the offered requests that the tool never sent. */
  readonly dropped?: number;
  readonly users?: number;
  readonly latency?: RawLatency;
  readonly successLatency?: RawLatency;
  /** The number of requests that `latency` describes, if it isn't all of them. */
  readonly samples?: number;
  readonly caveats?: readonly LoadTestCaveat[];
}

export interface RawRun extends RawReading {
  readonly tool?: LoadTestTool;
  readonly loop?: LoadTestRun["loop"];
  readonly latencyIncludesFailures?: boolean;
  readonly endpoints?: readonly RawReading[];
  readonly steps?: readonly RawReading[];
}

export const latencyKeys = ["mean", "min", "p50", "p90", "p95", "p99", "max"] as const;

/**
 * Reads each latency by the tool's name for it.
 * @param names the names of mean, min, p50, p90, p95, p99, and max, separated by spaces
 */
export function readLatency(names: string, read: (name: string) => number): RawLatency {
  return Object.fromEntries(names.split(" ").map((name, index) => [latencyKeys[index], read(name)]));
}

export function firstKnown(...values: readonly (number | null | undefined)[]): number {
  return values.find((value) => Number.isFinite(value)) ?? Number.NaN;
}

export function sumBy<Item>(items: readonly Item[], valueFor: (item: Item) => number | undefined): number {
  return items.reduce((sum, item) => sum + (valueFor(item) ?? Number.NaN), 0);
}

/** Adds up endpoints or intervals. Percentiles can't be combined, so it leaves them out. */
export function combineReadings(readings: readonly RawReading[]): RawReading {
  const weightOf = ({ samples, requests }: RawReading) => firstKnown(samples, requests, 0);
  const totalMs = sumBy(
    readings,
    (reading) => weightOf(reading) && weightOf(reading) * firstKnown(reading.latency?.mean),
  );
  return {
    requests: sumBy(readings, ({ requests }) => requests),
    failures: sumBy(readings, ({ failures, errorRate, requests }) =>
      firstKnown(failures, firstKnown(errorRate) * firstKnown(requests)),
    ),
    latency: { mean: totalMs / sumBy(readings, weightOf) },
  };
}

/** HTTP status 0 means that there was no response. */
export function isFailureStatus(status: number): boolean {
  return !(status >= 200 && status < 400);
}
