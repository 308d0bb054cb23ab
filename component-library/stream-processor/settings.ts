import * as v from "valibot";
import { autoscalingSettings } from "#src/core/component-api/autoscaling.ts";
import { batchSettings, checkBatchCompatibility } from "#src/core/component-api/batching.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { byDefinition, estimate, optionalQuantity } from "#src/core/design/setting-builders.ts";

const serving = machineSettings(4, {
  concurrency: 4,
  capacityPerSecond: 20000,
  latencyMs: 0.2,
  mtbfHours: 4380,
  mttrMinutes: 5,
  sources: {
    capacity: estimate(
      "5,000 events/s per slot on four slots for stateful processing. Simple filters are 10 times faster.",
    ),
    latency: estimate("0.2 ms of processing time per event."),
    failure: estimate(
      "Two failures per machine per year (4,380 h MTBF), and 5 minutes to restart from the last checkpoint.",
    ),
  },
});

const outputSettings = v.object({
  resultIntervalMs: optionalQuantity({
    title: "Output interval",
    unit: "ms",
    minimum: 0,
    maximum: 1e9,
    help: "The window, micro-batch, or checkpoint interval. Each result is delayed until the interval ends. If not set, results are emitted immediately.",
    source: byDefinition,
    group: "Output",
  }),
});

export const settings = v.pipe(
  v.intersect([serving, outputSettings, batchSettings, autoscalingSettings]),
  checkBatchCompatibility(),
);
