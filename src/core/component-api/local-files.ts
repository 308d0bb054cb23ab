import * as v from "valibot";
import { byDefinition, quantity, ratioRange } from "#src/core/design/setting-builders.ts";
import { autoscalingOf } from "./autoscaling.ts";
import type { ServingSettings } from "./kind.ts";
import { billedDiskBytes } from "./machine-settings.ts";
import { servingOf } from "./serving-settings.ts";

export const localFileSettings = v.object({
  diskBytes: billedDiskBytes,
  localFileRatio: quantity({
    title: "Local file reads",
    ...ratioRange,
    default: 0,
    help: "Percentage of reads that need a file stored on only one instance, such as an upload. These reads fail on other instances. At 0, instances are stateless.",
    source: byDefinition,
    group: "Failure",
    advanced: true,
  }),
});

/** Builds `ServingSettings` for a server that supports autoscaling and local files. */
export function scalingServerOf(settings: ServingSettings & Parameters<typeof autoscalingOf>[0]): ServingSettings {
  const { localFileRatio = 0 } = settings;
  return { ...servingOf(settings), ...autoscalingOf(settings), ...(localFileRatio > 0 && { localFileRatio }) };
}
