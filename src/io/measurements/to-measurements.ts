import { limits } from "#src/core/design/limits.ts";
import { findMeasurementError, latencyKeys, type Measurement } from "#src/core/design/measurements.ts";
import { unique } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { LoadTestCaveatCode, LoadTestConclusion, LoadTestReading, LoadTestRun } from "../load-tests/load-test.ts";

/** One run of a load test, and the name of its file. */
export interface NamedRun {
  readonly file: string;
  readonly run: LoadTestRun;
}

/** These describe a sample of requests, so an endpoint has its own. The other caveats describe the whole run. */
const sampleCaveats: ReadonlySet<LoadTestCaveatCode> = new Set(["few-samples", "mostly-failed", "two-modes"]);

/** Returns the readings to fit: an endpoint's, or else each load step's, or else the whole run's. */
function readingsOf(run: LoadTestRun, endpoint: string | null): readonly LoadTestReading[] {
  if (endpoint === null) return run.steps.length > 0 ? run.steps : [run];
  const inherited = run.caveats.filter(({ code }) => !sampleCaveats.has(code));
  return run.endpoints
    .filter(({ name }) => name === endpoint)
    .map((reading) => ({ ...reading, caveats: [...inherited, ...reading.caveats] }));
}

export function caveatsOf(run: LoadTestRun, endpoint: string | null): readonly string[] {
  const readings = readingsOf(run, endpoint);
  if (readings.length === 0) return ["The file has no requests to this endpoint."];
  const relevant = readings.flatMap((reading) =>
    // For an unusable reading, only the reasons matter.
    supportedValues(reading, false) === null
      ? reading.caveats.filter(({ rulesOut }) => rulesOut.includes("rate"))
      : reading.caveats,
  );
  return unique(relevant.map(({ message }) => message));
}

/** Converts a run to one measurement per load, without the values that its caveats rule out. */
export function toMeasurements({ file, run }: NamedRun, endpoint: string | null): readonly Measurement[] {
  const source = `${run.tool}: ${file}${endpoint === null ? "" : `, ${endpoint}`}`.slice(0, limits.labelLength);
  // The other endpoints ran at the same time.
  const isolated = endpoint === null || run.endpoints.length === 1;
  return readingsOf(run, endpoint).flatMap((reading) => {
    const values = supportedValues(reading, run.loop === "closed");
    return values === null ? [] : [{ ...values, ...(isolated && { isolated }), source }];
  });
}

function supportedValues(reading: LoadTestReading, isClosed: boolean): Measurement | null {
  const { caveats, completedPerSecond: rate, errorRate, requests, users } = reading;
  const supports = (conclusion: LoadTestConclusion) => !caveats.some(({ rulesOut }) => rulesOut.includes(conclusion));
  const has = (code: LoadTestCaveatCode) => caveats.some((caveat) => caveat.code === code);
  const overloaded = has("overloaded") && supports("capacity");
  if (!isUsable(rate) || !(overloaded || supports("rate"))) return null;
  const { mean, p50, p90, p95, p99 } = reading.successLatencyMs ?? reading.latencyMs;
  const times = [supports("mean") && mean, p50, p90, supports("tail") && p95, supports("tail") && p99];
  const latencies = latencyKeys.flatMap((key, index) => {
    const ms = times[index];
    return supports("latency") && isUsable(ms) ? [[key, precise(ms)] as const] : [];
  });
  // A peak user count describes the load only if it was steady, and enough for the rate by Little's law.
  const hasUsers =
    isClosed &&
    latencies.length > 0 &&
    !has("varying-load") &&
    (users ?? 0) >= Math.max(1, (0.9 * rate * (mean ?? 0)) / 1000);
  const values = {
    ratePerSecond: precise(rate),
    ...(hasUsers && { users: Math.min(limits.users, Math.round(users ?? 1)) }),
    ...Object.fromEntries(latencies),
    ...(errorRate !== null && supports("errors") && { errorRate: precise(errorRate) }),
    ...(requests !== null && requests >= 1 && { requests: Math.round(requests) }),
    ...(overloaded && { overloaded }),
  };
  return findMeasurementError(values) === null ? values : null;
}

const isUsable = (value: unknown): value is number =>
  typeof value === "number" && value > 0 && value <= limits.measuredValue;

const precise = (value: number): number => roundToDigits(value, 5);

/** Appends the measurements that aren't in the list yet, so that adding a file twice changes nothing. */
export function mergeMeasurements(
  stored: readonly Measurement[],
  added: readonly Measurement[],
): readonly Measurement[] {
  const isSame = (a: Measurement, b: Measurement) => sameJson({ ...a, instances: 0 }, { ...b, instances: 0 });
  const merged = [...stored];
  for (const next of added) if (!merged.some((other) => isSame(other, next))) merged.push(next);
  return merged;
}
