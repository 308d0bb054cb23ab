import type { Settings } from "#src/core/design/document.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { SettingValues } from "./deployment/product.ts";
import type { ComponentKind } from "./kind.ts";
import { withBatchedCapacity } from "./models/model-server.ts";

/** Returns resolved settings for display. A derived capacity counts only workers, so it's reduced to what the vCPUs allow. */
export function displayedSettings(kind: ComponentKind, settings: Settings = {}): SettingValues {
  const values = withBatchedCapacity(kind.resolve(settings), settings);
  const slowdown = kind.deployment(settings)?.cpuQuota?.slowdown;
  return slowdown === undefined
    ? values
    : { ...values, capacityPerSecond: roundToDigits(Number(values["capacityPerSecond"]) / slowdown, 12) };
}
