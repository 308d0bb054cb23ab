import { type Latencies, latencyKeys, type Measurement } from "#src/core/design/measurements.ts";
import { formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { formatCountOf } from "#src/core/util/plurals.ts";

/** A measurement reduced to its load and the conclusions that it supports. */
export interface MeasuredLoad {
  readonly measurement: Measurement;
  /** Successful requests. A failed request can be much cheaper, so it shows nothing about capacity. */
  readonly ratePerSecond: number;
  /** Null for an open loop. */
  readonly closed: { readonly users: number; readonly thinkTimeMs: number } | null;
  /** Empty if the measurement doesn't show the latency of a steady state. */
  readonly latencies: Latencies;
  /** The mean, or else the lowest percentile. */
  readonly typicalMs: number | null;
  /** Why the measurement can't be fitted, and what to measure next. */
  readonly refusal: string | null;
}

/** The usual minimum for trusting a sample mean. With exponential times, its standard error is still 18%. */
const minRequests = 30;
const maxErrorRate = 0.5;

export function measuredLoadOf(measurement: Measurement): MeasuredLoad {
  const { ratePerSecond: rate, users, thinkTimeMs, errorRate = 0, overloaded = false } = measurement;
  const given = latencyKeys.flatMap((key) =>
    measurement[key] === undefined ? [] : [[key, measurement[key]] as const],
  );
  // The interactive response time law: users = rate × (latency + think time).
  const cycleMs = users === undefined || rate === undefined ? null : (users / rate) * 1000;
  const impliedMs = cycleMs === null ? 0 : cycleMs - (thinkTimeMs ?? 0);
  if (given.length === 0 && impliedMs > 0) given.push(["meanMs", impliedMs]);
  const typicalMs = given[0]?.[1] ?? null;
  const totalRate = rate ?? (typicalMs === null ? 0 : ((users ?? 0) * 1000) / (typicalMs + (thinkTimeMs ?? 0)));
  const ratePerSecond = totalRate * (1 - errorRate);
  const closed =
    users === undefined || overloaded
      ? null
      : {
          users: Math.max(1, users * (1 - errorRate)),
          thinkTimeMs: thinkTimeMs ?? Math.max(0, (cycleMs ?? 0) - (typicalMs ?? 0)),
        };
  return {
    measurement,
    ratePerSecond,
    closed,
    latencies: overloaded ? {} : Object.fromEntries(given),
    typicalMs: overloaded ? null : typicalMs,
    refusal: findRefusal(measurement, totalRate, cycleMs),
  };
}

function findRefusal(measurement: Measurement, rate: number, cycleMs: number | null): string | null {
  const { errorRate = 0, requests = minRequests, meanMs = 0, thinkTimeMs = 0 } = measurement;
  const at = `At ${describeLoad(measurement)}`;
  if (errorRate >= maxErrorRate)
    return `${at}, ${formatPercent(errorRate)} of requests failed, so the test measured error handling. Fix the errors, and then run it again.`;
  if (requests < minRequests)
    return `${at}, the test has only ${requests} of the ${minRequests} requests that a fit needs. Run it for longer.`;
  if (rate === 0) return `${at}, there's no rate or latency to fit. Add one of them.`;
  // Rounded values can be off by a few percent.
  return cycleMs !== null && meanMs + thinkTimeMs > cycleMs * 1.2
    ? `${at}, the rate is more than these users can send at this latency and think time. Check the user count.`
    : null;
}

/** Returns a label such as "1,000 req/s" or "32 users". */
export function describeLoad({ users, ratePerSecond }: Measurement): string {
  return users === undefined ? formatRateOf(ratePerSecond) : formatCountOf(users, "user");
}
