import type { ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import { idleMonth } from "#src/core/component-api/cost.ts";
import { cpusOf } from "#src/core/component-api/cpu-settings.ts";
import type { Settings } from "#src/core/design/document.ts";
import { isDerivedId } from "#src/core/design/replica-set-id.ts";
import { hasServicePercentiles } from "#src/core/design/service-percentiles.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { isSingleThreaded } from "./data-access.ts";

/**
 * vCPU counts of a general-purpose machine family, such as m5. Larger machines exist, but the assumption that capacity
 * grows in proportion to vCPUs is already optimistic at this size.
 */
export const standardSizes = [2, 4, 8, 16, 32, 48, 64, 96];

/** Returns a node's vCPUs per instance, or the cores of a shared machine. 0 if it has neither. */
export function currentMachineSize({ kind, rawSettings, settings }: ResolvedNode): number {
  return kind.cores(rawSettings) ?? cpusOf(settings);
}

/** Returns the vCPU counts that a node can use, in ascending order. The first is its current size. */
export function machineSizes(node: ResolvedNode): readonly number[] {
  const current = currentMachineSize(node);
  return [current, ...(canScaleUp(node) ? standardSizes.filter((size) => size > current) : [])];
}

function canScaleUp(resolved: ResolvedNode): boolean {
  const { node, kind, rawSettings } = resolved;
  const current = currentMachineSize(resolved);
  if (current === 0 || isDerivedId(node.id)) return false;
  if (kind.isContainer) return true;
  // Agreement between members and contention for locks limit coordination services, not their CPUs.
  if (isSingleThreaded(resolved) || kind.category === "coordination") return false;
  const doubled = { ...node.settings, ...machineSettingsFor(resolved, 2 * current) };
  // If the price doesn't depend on vCPUs, the provider chooses the machines.
  return (
    kind.check(doubled).length === 0 && !sameJson(kind.cost(doubled, idleMonth), kind.cost(rawSettings, idleMonth))
  );
}

/** Returns the settings that give a node this many vCPUs. Capacity grows in proportion, and service time is unchanged. */
export function machineSettingsFor(resolved: ResolvedNode, vcpus: number): Settings {
  const { node, kind, settings } = resolved;
  const factor = vcpus / currentMachineSize(resolved);
  if (factor === 1 || !Number.isFinite(factor)) return {};
  if (kind.isContainer) return { cores: vcpus };
  const scale = (key: string, by: number): number => roundToDigits(Number(settings[key]) * by, 12);
  const concurrency = Math.max(1, Math.round(scale("concurrency", factor)));
  return {
    concurrency,
    // Measured percentiles determine the service time, and so the capacity.
    ...(!hasServicePercentiles(node.settings) && {
      capacityPerSecond: scale("capacityPerSecond", concurrency / Number(settings["concurrency"])),
    }),
    cpusPerInstance: scale("cpusPerInstance", factor),
    ...(typeof settings["cpuLimit"] === "number" && { cpuLimit: scale("cpuLimit", factor) }),
  };
}
