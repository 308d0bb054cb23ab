import * as v from "valibot";
import {
  durationRange,
  estimate,
  optionalQuantity,
  positiveCount,
  published,
  quantity,
  settingPath,
} from "#src/core/design/setting-builders.ts";
import type { AutoscalingSettings } from "./kind.ts";

const group = "Autoscaling";

/** For types whose count can be auto-sized. */
export const minInstancesSetting = v.object({
  minInstances: optionalQuantity({
    title: "Min instances",
    ...positiveCount,
    maximum: 100_000,
    help: "Lower bound for an auto-sized count, or for autoscaling, where it defaults to the instance count. A fixed count ignores it.",
    group,
    advanced: true,
  }),
});

/** Autoscaling is off unless `maxInstances` is set. */
export const autoscalingSettings = v.pipe(
  v.object({
    maxInstances: optionalQuantity({
      title: "Max instances",
      ...positiveCount,
      maximum: 100_000,
      help: "Enables autoscaling up to this instance count. If not set, all instances always run.",
      group,
      advanced: true,
    }),
    ...minInstancesSetting.entries,
    targetUtilization: quantity({
      title: "Target utilization",
      unit: "ratio",
      default: 0.7,
      minimum: 0.01,
      maximum: 0.95,
      help: "The autoscaler adds instances to keep utilization at or below this value.",
      source: estimate("0.7 matches the standard utilization target. Autoscalers typically use 0.5 to 0.8."),
      group,
      advanced: true,
    }),
    metricWindowMs: quantity({
      title: "Scaling reaction time",
      ...durationRange,
      default: 30_000,
      help: "Metric window plus autoscaler interval. A longer time increases the backlog when load rises.",
      source: published("Kubernetes collects metrics every 15 s and runs the autoscaler every 15 s.", "vendor", "2024"),
      group,
      advanced: true,
    }),
    startUpMs: quantity({
      title: "Instance startup time",
      ...durationRange,
      default: 30_000,
      help: "Time from the scaling decision until a new instance serves traffic, including provisioning, boot, and warm-up.",
      source: published(
        "Kubernetes treats a pod as not ready for its first 30 s. It may also ignore the pod's CPU usage for 5 minutes (cpu-initialization-period, unverified).",
        "vendor",
        "2024",
      ),
      group,
      advanced: true,
    }),
  }),
  checkInstanceRange(),
);

/** Rejects settings in which `minInstances` exceeds `maxInstances`. */
export function checkInstanceRange<
  Settings extends { readonly minInstances: number | null; readonly maxInstances: number | null },
>() {
  return v.rawCheck<Settings>(({ dataset, addIssue }) => {
    if (!dataset.typed) return;
    const { minInstances, maxInstances } = dataset.value;
    if (minInstances === null || maxInstances === null || minInstances <= maxInstances) return;
    addIssue({
      message: `Min instances (${minInstances}) exceeds max instances (${maxInstances}).`,
      expected: `at most ${maxInstances}, or a higher maxInstances`,
      path: settingPath(dataset.value, "minInstances"),
    });
  });
}

/** Returns the autoscaling fields of `ServingSettings`, or an empty object if `maxInstances` isn't set. */
export function autoscalingOf(settings: v.InferOutput<typeof autoscalingSettings> & { readonly instances: number }): {
  readonly autoscaling?: AutoscalingSettings;
} {
  const { minInstances, maxInstances, targetUtilization, metricWindowMs, startUpMs, instances } = settings;
  if (maxInstances === null) return {};
  return {
    autoscaling: {
      minInstances: minInstances ?? Math.min(instances, maxInstances),
      maxInstances,
      targetUtilization,
      metricWindowMs,
      startUpMs,
    },
  };
}
