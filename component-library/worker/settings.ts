import * as v from "valibot";
import { autoscalingSettings } from "#src/core/component-api/autoscaling.ts";
import { batchSettings, checkBatchCompatibility } from "#src/core/component-api/batching.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { estimate } from "#src/core/design/setting-builders.ts";

const serving = machineSettings(4, {
  concurrency: 4,
  capacityPerSecond: 100,
  latencyMs: 40,
  mtbfHours: 4380,
  mttrMinutes: 5,
  sources: {
    capacity: estimate("Four concurrent jobs of 40 ms each give 100 jobs/s. Jobs vary too much to use a benchmark."),
    latency: estimate("40 ms of processing time per job."),
    failure: estimate("Two crashes per instance per year (4,380 h MTBF), and 5 minutes to restart."),
    holding: estimate(
      "Off by default, so downstream calls don't affect capacity. Turn it on if the worker blocks on its calls.",
    ),
  },
});

export const settings = v.pipe(v.intersect([serving, batchSettings, autoscalingSettings]), checkBatchCompatibility());
