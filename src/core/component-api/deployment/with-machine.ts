import type { Settings } from "#src/core/design/document.ts";
import { filterKeys } from "#src/core/util/collections.ts";
import type { ComponentKind } from "../kind.ts";
import { findReleasedPreset } from "./released-presets.ts";

/** An instance type, a custom size, or an empty string for the default size. */
export type MachineChoice = string | { readonly cpusPerInstance: number; readonly ramBytes?: number };

/** Together, these give an instance's size. A container's CPU limit is one, because it would cap a new machine. */
export const sizeSettings: readonly string[] = ["machine", "cpusPerInstance", "cpuLimit", "ramBytes"];

/** Returns the settings on another machine. It replaces the size, and any speed that was copied from a preset. */
export function withMachine(kind: ComponentKind, settings: Settings, choice: MachineChoice): Settings {
  const copied = findReleasedPreset(kind, settings);
  const replaced = [...sizeSettings, ...(copied?.keys ?? [])];
  const inputs = Object.entries(copied?.preset.settings ?? {}).filter(([key]) =>
    ["productId", "hosting", "workload"].includes(key),
  );
  return {
    ...(Object.fromEntries(inputs) as Settings),
    ...filterKeys(settings, (key) => !replaced.includes(key)),
    ...(typeof choice === "string" ? choice !== "" && { machine: choice } : choice),
  };
}
