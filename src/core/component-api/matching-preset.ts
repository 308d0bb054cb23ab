import type { DesignNode } from "#src/core/design/document.ts";
import { maxBy } from "#src/core/util/collections.ts";
import type { ComponentKind, Preset } from "./kind.ts";
import { hasPresetValue } from "./replication.ts";

/**
 * Returns the preset whose settings all match the node's, or null if none matches. If several match, prefers the preset
 * that the node is named after, then the preset with the most settings.
 */
export function presetOf({ name, settings = {} }: DesignNode, kind: ComponentKind): Preset | null {
  const matching = kind.presets.filter((preset) => {
    const entries = Object.entries(preset.settings).filter(([key]) => key !== "pricePerCall");
    return entries.length > 0 && entries.every(([key, value]) => hasPresetValue(settings[key], value));
  });
  const sharesName = ({ title }: Preset) => name !== undefined && (name.startsWith(title) || title.startsWith(name));
  // Prefer the more specific title: "Kong, 4 cores" over "Kong".
  const score = (preset: Preset) =>
    (preset.title === name ? 1e6 : sharesName(preset) ? 1000 * preset.title.length : 0) +
    Object.keys(preset.settings).length;
  // If another preset accounts for more of the values, the node is an edited copy of that one.
  const countEqual = (preset: Preset): number =>
    Object.entries(preset.settings).filter(([key, value]) => hasPresetValue(settings[key], value)).length;
  const applied = kind.presets.filter((preset) => Object.keys(preset.settings).every((key) => key in settings));
  const isPlausible = (preset: Preset): boolean =>
    sharesName(preset) ||
    "productId" in preset.settings ||
    applied.every((other) => countEqual(other) <= countEqual(preset));
  return maxBy(matching.filter(isPlausible), score) ?? null;
}

/** Returns the presets in the node's capacity mode. A preset's title names its mode, even if it's the default. */
export function presetsInMode({ settings }: DesignNode, kind: ComponentKind): readonly Preset[] {
  const mode = kind.resolve(settings)["capacityMode"];
  return kind.presets.filter((preset) => kind.resolve(preset.settings)["capacityMode"] === mode);
}
