import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";

export const settings = machineSettings(1, {
  concurrency: 1,
  capacityPerSecond: 1000000,
  latencyMs: 0.1,
  mtbfHours: 4380,
  mttrMinutes: 5,
  sources: {
    capacity: published(
      "Snowflake's bit layout allows 4,096 IDs per millisecond per worker. The default assumes 1,000,000 IDs/s.",
      "vendor",
      "2010",
    ),
    latency: estimate("0.1 ms to increment a counter and shift bits."),
    failure: estimate(
      "Each instance crashes twice a year (MTBF 4,380 h), and an orchestrator replaces it in 5 minutes.",
    ),
  },
});
