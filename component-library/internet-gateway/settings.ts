import { servingSettings } from "#src/core/component-api/serving-settings.ts";
import { estimate } from "#src/core/design/setting-builders.ts";

export const settings = servingSettings({
  concurrency: 100,
  capacityPerSecond: 1000000,
  latencyMs: 0.1,
  mtbfHours: 87660,
  mttrMinutes: 30,
  sources: {
    capacity: estimate("The provider publishes no limit. At 1,000,000 req/s, the gateway is effectively unlimited."),
    latency: estimate("0.1 ms for one router hop."),
    failure: estimate("30 minutes of downtime in 10 years, for a provider's redundant network."),
  },
});
