import * as v from "valibot";
import { autoscalingSettings } from "#src/core/component-api/autoscaling.ts";
import { localFileSettings } from "#src/core/component-api/local-files.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
export const settings = v.intersect([
  machineSettings(4, {
    concurrency: 4,
    capacityPerSecond: 80000,
    latencyMs: 0.1,
    mtbfHours: 4380,
    mttrMinutes: 5,
    sources: {
      capacity: published(
        "NGINX reported 74,091 req/s per core with 1 kB responses and no TLS. The default assumes 20,000 per core on 4 cores.",
        "secondary",
        "2017",
      ),
      latency: estimate("0.1 ms to serve a small file from memory."),
      failure: estimate("Two crashes per instance per year (4,380 h MTBF), and 5 minutes to restart."),
    },
  }),
  autoscalingSettings,
  localFileSettings,
]);
