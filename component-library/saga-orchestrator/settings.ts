import * as v from "valibot";
import { minInstancesSetting } from "#src/core/component-api/autoscaling.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { estimate, quantity, ratioRange } from "#src/core/design/setting-builders.ts";

export const settings = v.intersect([
  machineSettings(4, {
    concurrency: 50,
    capacityPerSecond: 2500,
    latencyMs: 20,
    sources: {
      capacity: estimate("2,500 sagas/s, with state saved after every step."),
      latency: estimate("20 ms of orchestration time for a few durable steps."),
    },
  }),
  v.object({
    compensatedRatio: quantity({
      title: "Compensation rate",
      ...ratioRange,
      default: 0.01,
      help: "Percentage of writes that must be undone, for example because of insufficient stock or funds. Compensation calls every step again.",
      source: estimate("1% is a placeholder. Replace it with your own rate."),
      group: "Saga",
    }),
  }),
  minInstancesSetting,
]);

export type SagaOrchestratorSettings = v.InferOutput<typeof settings>;
