import * as v from "valibot";
import { flag, integerIn, oneOf, positive, ratio, recordOf } from "./schema-builders.ts";
import { byDefinition, optionalQuantity, published, quantity, sparseSetting } from "./setting-builders.ts";

const group = "Circuit breaker";
const hystrix = published("Netflix Hystrix, Configuration.", "vendor", "2026-12");

/** Circuit breaker settings. An edge can define a breaker, or a kind can apply one to all of its outgoing edges. */
export const breakerSettings = {
  failureRatio: quantity({
    title: "Failure rate threshold",
    unit: "ratio",
    default: 0.5,
    minimum: 0,
    maximum: 1,
    help: "The breaker opens if this percentage of completed calls in the window fail. Rejections and timeouts count as failures.",
    source: hystrix,
    group,
  }),
  minimumCalls: quantity({
    title: "Minimum calls",
    unit: "count",
    default: 20,
    minimum: 1,
    maximum: 1e9,
    integer: true,
    help: "Completed calls required in the window before the breaker can open.",
    source: hystrix,
    group,
  }),
  windowMs: quantity({
    title: "Rolling window",
    unit: "ms",
    default: 10_000,
    minimum: 1,
    maximum: 1e9,
    help: "The failure rate covers only calls that completed within this period.",
    source: hystrix,
    group,
  }),
  openMs: quantity({
    title: "Open duration",
    unit: "ms",
    default: 5_000,
    minimum: 1,
    maximum: 1e9,
    help: "The breaker rejects all calls for this period, then allows probe calls.",
    source: hystrix,
    group,
  }),
  halfOpenCalls: quantity({
    title: "Half-open probes",
    unit: "count",
    default: 1,
    minimum: 1,
    maximum: 1e6,
    integer: true,
    help: "Successful probe calls required to close the breaker.",
    source: hystrix,
    group,
    advanced: true,
  }),
  failuresInRow: optionalQuantity({
    title: "Consecutive failure threshold",
    unit: "count",
    minimum: 1,
    maximum: 1e6,
    integer: true,
    help: "If set, the breaker opens after this many consecutive failures instead of using the failure rate.",
    source: byDefinition,
    group,
    advanced: true,
  }),
};

const schemaWithDefaults = v.object(breakerSettings);

export type BreakerSettings = Readonly<v.InferOutput<typeof schemaWithDefaults>>;

export const circuitBreakerDefaults: BreakerSettings = v.parse(schemaWithDefaults, {});

export function breakerOf(settings: BreakerSettings): BreakerSettings {
  return v.parse(schemaWithDefaults, settings);
}

export const circuitBreakerSchema = recordOf({
  failureRatio: v.exactOptional(ratio),
  minimumCalls: v.exactOptional(integerIn({ least: 1 })),
  windowMs: v.exactOptional(positive),
  openMs: v.exactOptional(positive),
  halfOpenCalls: v.exactOptional(integerIn({ least: 1 })),
  failuresInRow: v.exactOptional(v.nullable(integerIn({ least: 1 }))),
});

const flagOrSettings = v.pipe(
  oneOf([flag, circuitBreakerSchema], (input) => (typeof input === "boolean" ? flag : circuitBreakerSchema)),
  v.metadata(v.getMetadata(flag)),
);

export const circuitBreakerSetting = sparseSetting(flagOrSettings, {
  title: "Circuit breaker",
  help: "Fails fast if the error rate is high. By default, the breaker opens for 5 s if 50% of at least 20 calls fail within 10 s, then allows one probe. Each caller instance has a separate breaker.",
  default: false,
  optional: true,
  source: published("Netflix Hystrix defaults", "vendor", "2026-12"),
  advanced: true,
  group: "Failures",
});
