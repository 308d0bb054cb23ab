import type { Settings } from "#src/core/design/document.ts";
import { filterKeys } from "#src/core/util/collections.ts";

/** An instance type, a custom size, or an empty string for the default size. */
export type MachineChoice = string | { readonly cpusPerInstance: number; readonly ramBytes?: number };

/** Together, these give an instance's size. A container's CPU limit is one, because it would cap a new machine. */
export const sizeSettings: readonly string[] = ["machine", "cpusPerInstance", "cpuLimit", "ramBytes"];

/** Returns the settings on another machine, which replaces the size. */
export function withMachine(settings: Settings, choice: MachineChoice): Settings {
  return {
    ...filterKeys(settings, (key) => !sizeSettings.includes(key)),
    ...(typeof choice === "string" ? choice !== "" && { machine: choice } : choice),
  };
}
