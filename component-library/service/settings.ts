import * as v from "valibot";
import { autoscalingSettings } from "#src/core/component-api/autoscaling.ts";
import { localFileSettings } from "#src/core/component-api/local-files.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { estimate } from "#src/core/design/setting-builders.ts";

const serving = machineSettings(4, {
  concurrency: 16,
  capacityPerSecond: 2000,
  latencyMs: 8,
  mtbfHours: 4380,
  mttrMinutes: 5,
  sources: {
    capacity: estimate(
      "A database-backed service handles 500 req/s per core in Node.js or Python, and 3,000 in Go, Java, or Rust. The default of 2,000 req/s is four cores at 500.",
    ),
    latency: estimate("8 ms of processing time, from 16 concurrent requests at 2,000 req/s."),
    failure: estimate("Two crashes per instance per year (4,380 h MTBF), and 5 minutes to restart."),
    holding: estimate(
      "Off by default, as for an event loop or async I/O. Turn it on for one thread or process per request.",
    ),
  },
});

export const settings = v.intersect([serving, autoscalingSettings, localFileSettings]);
