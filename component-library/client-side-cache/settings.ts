import * as v from "valibot";
import { contentSettings } from "#src/core/component-api/cached-content.ts";
import { servingSettings } from "#src/core/component-api/serving-settings.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  servingSettings({
    concurrency: 1000,
    capacityPerSecond: 1_000_000_000,
    latencyMs: 1,
    mtbfHours: 1_000_000,
    mttrMinutes: 1,
    sources: {
      capacity: estimate("Each client has a separate cache, so capacity is effectively unlimited."),
      latency: estimate("1 ms to read an object from the device's memory or disk."),
      failure: estimate("Clients bypass a failed cache, and device failures don't count against the design."),
    },
  }),
  contentSettings({
    hitRatio: 0.4,
    memoryBytes: 50_000_000,
    objectBytes: 50_000,
    skew: 0.8,
    isPerClient: true,
    sources: {
      hitRatio: estimate("40% of page resources. The hit ratio is higher for returning users and zero for new users."),
      memory: estimate("50 MB per site. Browsers give each site a quota based on free disk space."),
      skew: published(
        "Web requests follow Zipf's law, with exponents of 0.64 to 0.83 in six traces (Breslau et al., INFOCOM 1999).",
        "secondary",
        "1999",
      ),
    },
  }),
]);
