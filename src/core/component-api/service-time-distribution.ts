import * as v from "valibot";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { defined, distributionField } from "#src/core/design/setting-builders.ts";
import {
  fitPercentiles,
  logNormalShape,
  paretoShape,
  reshape,
  uniformShape,
} from "#src/core/engine/latency/time-shapes.ts";
import type { TimeShape } from "#src/core/engine/model/time-shape.ts";
import type { UnknownRecord } from "#src/core/util/collections.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";

/** Times in ms by percentile, such as `{ "50": 4, "99.9": 200 }`. */
export type Percentiles = Readonly<Record<string, number>>;

/** The stored value of `serviceTimeDistribution`. `maxMs` is an alias of `mostMs`. */
export type ServiceTimeDistribution =
  | "log-normal"
  | "uniform"
  | { readonly pareto: { readonly mostMs: number } | { readonly maxMs: number } }
  | { readonly percentiles: Percentiles };

const title = "Service time distribution";
const minMs = 1e-3;
const maxMs = 1e9;
const maxPercentiles = 20;
const timeRange = `a time from ${minMs} to ${maxMs} ms`;

export const serviceTimeDistributionSetting = v.pipe(
  v.optional(
    v.pipe(
      v.custom<ServiceTimeDistribution | null>(() => true),
      v.rawCheck(({ dataset, addIssue }) => {
        const error = findError(dataset.value);
        if (error !== null) addIssue({ message: `${title} ${error.problem}.`, expected: error.expected });
      }),
    ),
    null,
  ),
  v.metadata({
    field: distributionField({
      title,
      help: "Shape of the service time. Log-normal, uniform, and truncated Pareto keep the mean and use the variability, up to the most that they allow. Measured percentiles describe one request without queueing or downstream calls, and replace the base latency, capacity, and variability. If not set, the variability selects the shape.",
      source: defined("Without a distribution, the service time is constant, gamma, exponential, or hyperexponential."),
      group: "Queueing",
      advanced: true,
    }),
  }),
);

const isTime = (ms: unknown): ms is number => typeof ms === "number" && ms >= minMs && ms <= maxMs;

function findError(value: unknown): { readonly problem: string; readonly expected: string } | null {
  if (value === null || value === "log-normal" || value === "uniform") return null;
  const [family, parameters] = onlyEntry(value);
  if (family === "pareto") {
    const [key, ms] = onlyEntry(parameters);
    return (key === "mostMs" || key === "maxMs") && isTime(ms)
      ? null
      : { problem: "has no valid max time", expected: `{ "pareto": { "mostMs": 500 } }, with ${timeRange}` };
  }
  if (family !== "percentiles" || !isPlainRecord(parameters)) {
    return {
      problem: "isn't a known distribution",
      expected:
        '"log-normal", "uniform", { "pareto": { "mostMs": 500 } }, or { "percentiles": { "50": 4, "95": 20, "99": 80 } }',
    };
  }
  const entries = sortPercentiles(parameters);
  if (entries.length < 2 || entries.length > maxPercentiles)
    return { problem: "has the wrong number of percentiles", expected: `2 to ${maxPercentiles} percentiles` };
  for (const [index, [key, ms]] of entries.entries()) {
    if (!/^\d{1,2}(\.\d{1,6})?$/.test(key) || Number(key) === 0) {
      const expected = 'a number above 0 and below 100, such as "50" or "99.9"';
      return { problem: `can't have the percentile ${JSON.stringify(key.slice(0, 20))}`, expected };
    }
    if (!isTime(ms)) return { problem: `has an invalid p${key}`, expected: timeRange };
    const [lowerKey, lowerMs] = entries[index - 1] ?? [];
    if (Number(lowerKey) === Number(key)) return { problem: `lists p${key} twice`, expected: "distinct percentiles" };
    if (ms < Number(lowerMs))
      return { problem: `has a p${key} of ${ms} ms, which is below p${lowerKey}`, expected: `at least ${lowerMs} ms` };
  }
  return null;
}

function onlyEntry(value: unknown): readonly [string, unknown] | readonly [] {
  const entries = isPlainRecord(value) ? Object.entries(value) : [];
  return entries.length === 1 ? (entries[0] ?? []) : [];
}

/** Lists percentiles in ascending order. An object lists "99" before "50.5", because integer keys come first. */
export function sortPercentiles<Value>(percentiles: Readonly<Record<string, Value>>): readonly [string, Value][] {
  return Object.entries(percentiles).sort(([a], [b]) => Number(a) - Number(b));
}

/** Returns the value if it's a valid distribution, and null otherwise. */
export function asDistribution(value: unknown): ServiceTimeDistribution | null {
  return findError(value) === null ? (value as ServiceTimeDistribution | null) : null;
}

export function percentilesOf(distribution: ServiceTimeDistribution | null): Percentiles | null {
  return isPlainRecord(distribution) && "percentiles" in distribution ? distribution.percentiles : null;
}

export function paretoMaxMs(distribution: ServiceTimeDistribution | null): number | null {
  if (!isPlainRecord(distribution) || !("pareto" in distribution)) return null;
  return "mostMs" in distribution.pareto ? distribution.pareto.mostMs : distribution.pareto.maxMs;
}

interface FittedDistribution {
  readonly meanMs: number;
  /** Pass it to `shapeQuantile` and multiply by `meanMs` to get a percentile. */
  readonly shape: TimeShape;
}

const fits = new GenerationalCache<FittedDistribution>(256);

/** Returns the mean and shape of a valid distribution. Percentiles ignore `serviceTimeMs` and `variability`. */
export function fitDistribution(
  distribution: ServiceTimeDistribution,
  serviceTimeMs = 1,
  variability = 1,
): FittedDistribution {
  const percentiles = percentilesOf(distribution);
  if (percentiles !== null) {
    return fits.getOrCreate(JSON.stringify(percentiles), () =>
      fitPercentiles(sortPercentiles(percentiles).map(([key, ms]) => ({ probability: Number(key) / 100, ms }))),
    );
  }
  const limitMs = paretoMaxMs(distribution);
  return fits.getOrCreate(`${limitMs ?? distribution} ${serviceTimeMs} ${variability}`, () => ({
    meanMs: serviceTimeMs,
    shape:
      limitMs === null
        ? (distribution === "uniform" ? uniformShape : logNormalShape)(variability)
        : paretoShape(variability, limitMs / serviceTimeMs),
  }));
}

/** Returns the real variability of a service time, and its shape unless the variability alone describes it. */
export function shapeOf(
  distribution: ServiceTimeDistribution | null,
  serviceTimeMs: number,
  variability: number,
): ReturnType<typeof reshape> {
  if (distribution === null) return { variability };
  const { shape } = fitDistribution(distribution, serviceTimeMs, variability);
  return reshape(shape, shape.variability);
}

/** Settings that add to a component's base latency, with the values that add nothing. Measurements include them. */
export const neutralSettings: Readonly<Record<string, number>> = {
  writeWork: 1,
  queryWork: 1,
  commitWaitMs: 0,
  coldRatio: 0,
};

/** With measured percentiles, turns off the defaults that would add to them. `input` has only the explicit settings. */
export function withMeasuredDefaults<Parsed extends object>(parsed: Parsed, input: UnknownRecord): Parsed {
  if (percentilesOf(asDistribution(input["serviceTimeDistribution"] ?? null)) === null) return parsed;
  const unset = Object.entries(neutralSettings).filter(([name]) => name in parsed && !Object.hasOwn(input, name));
  return { ...parsed, ...Object.fromEntries(unset) };
}

interface Timing {
  readonly serviceTimeDistribution: ServiceTimeDistribution | null;
  readonly concurrency: number;
  readonly capacityPerSecond?: number | undefined;
  readonly latencyMs?: number | undefined;
}

/** Returns the base latency and capacity that measured percentiles determine. Null for other distributions. */
export function timingFromPercentiles({
  serviceTimeDistribution: distribution,
  concurrency,
}: Timing): { readonly latencyMs: number; readonly capacityPerSecond: number } | null {
  if (distribution === null || percentilesOf(distribution) === null) return null;
  const { meanMs } = fitDistribution(distribution);
  return { latencyMs: meanMs, capacityPerSecond: (concurrency / meanMs) * 1000 };
}

/** Finds a setting that contradicts the distribution. `tolerance` is the relative difference that counts as rounding. */
export function findTimingConflict(
  settings: Timing & { readonly capacityPerSecond: number },
  tolerance: number,
): { readonly key: keyof Timing; readonly message: string; readonly expected: string } | null {
  const { concurrency, capacityPerSecond, latencyMs, serviceTimeDistribution } = settings;
  const round = (value: number) => roundToDigits(value, 4);
  const limitMs = paretoMaxMs(serviceTimeDistribution);
  const serviceMs = (concurrency / capacityPerSecond) * 1000;
  if (limitMs !== null && limitMs <= serviceMs * (1 + tolerance)) {
    return {
      key: "serviceTimeDistribution",
      message: `${title} has a max time of ${limitMs} ms, but the mean service time is ${round(serviceMs)} ms.`,
      expected: `a max time above ${round(serviceMs * (1 + tolerance))} ms`,
    };
  }
  const measured = timingFromPercentiles(settings);
  if (measured === null) return null;
  const differs = (value: number, expected: number) => Math.abs(value / expected - 1) > tolerance;
  const mean = `The service time percentiles give a mean of ${round(measured.latencyMs)} ms`;
  if (latencyMs !== undefined && differs(latencyMs, measured.latencyMs)) {
    return {
      key: "latencyMs",
      message: `${mean}, but the base latency is ${latencyMs} ms. Remove the base latency, or change the percentiles.`,
      expected: `no "latencyMs", or ${round(measured.latencyMs)} ms`,
    };
  }
  if (!differs(capacityPerSecond, measured.capacityPerSecond)) return null;
  return {
    key: "capacityPerSecond",
    message: `${mean}, so concurrency ${concurrency} serves ${round(measured.capacityPerSecond)} req/s, not ${capacityPerSecond} req/s. Remove the capacity, and change the concurrency instead.`,
    expected: `no "capacityPerSecond", or ${round(measured.capacityPerSecond)} req/s`,
  };
}
