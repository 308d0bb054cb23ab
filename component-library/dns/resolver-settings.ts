import * as v from "valibot";
import { byDefinition, derivedQuantity, optionalQuantity } from "#src/core/design/setting-builders.ts";
import { hitRatioFromResidence } from "#src/core/engine/caching/residence-time.ts";

const group = "Routing";

const entries = v.object({
  cachedRatio: derivedQuantity({
    title: "Resolver cache hit ratio",
    unit: "ratio",
    typicalValue: 0,
    minimum: 0,
    maximum: 1,
    help: "Percentage of lookups served from a resolver's cache, which skip the name server. With 0, every request does a lookup. If empty, it's computed from the record TTL and the rate per resolver.",
    source: byDefinition,
    group,
  }),
  recordTtlMs: optionalQuantity({
    title: "Record TTL",
    unit: "ms",
    minimum: 0,
    maximum: 1e12,
    help: "Time that resolvers cache a record. Together with the rate per resolver, it determines the resolver cache hit ratio.",
    source: byDefinition,
    group,
    advanced: true,
  }),
  resolverPerSecond: optionalQuantity({
    title: "Rate per resolver",
    unit: "per second",
    minimum: 0,
    maximum: 1e9,
    help: "Requests per second for this name from the clients of one resolver.",
    source: byDefinition,
    group,
    advanced: true,
  }),
});

/**
 * Resolver cache settings. If `cachedRatio` isn't set, it's λT / (1 + λT) for a resolver with TTL T and request rate λ,
 * which is exact for Poisson arrivals (J. Jung, A. Berger, H. Balakrishnan, INFOCOM 2003).
 */
export const resolverSettings = v.pipe(
  entries,
  v.transform((settings) => {
    const { cachedRatio, recordTtlMs, resolverPerSecond } = settings;
    const computed =
      recordTtlMs === null || resolverPerSecond === null
        ? 0
        : hitRatioFromResidence(resolverPerSecond / 1000, recordTtlMs);
    return { ...settings, cachedRatio: cachedRatio ?? computed };
  }),
);
