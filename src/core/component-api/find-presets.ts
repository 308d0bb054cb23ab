import { memoize } from "#src/core/util/memoize.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import type { ComponentKind, Preset } from "./kind.ts";

export interface PresetMatch {
  readonly kind: ComponentKind;
  readonly preset: Preset;
  readonly by: "id" | "title";
}

/** Returns the presets with this ID or title. An ID is unique, but several types can share a title. */
export function findPresets(kinds: Iterable<ComponentKind>, text: string): readonly PresetMatch[] {
  const [id, title] = [text.trim().toLowerCase(), normalizeForSearch(text)];
  return [...kinds].flatMap((kind) => indexOf(kind).get(id) ?? indexOf(kind).get(title) ?? []);
}

const indexOf = memoize((kind: ComponentKind): ReadonlyMap<string, PresetMatch> => {
  const index = new Map<string, PresetMatch>();
  for (const preset of kind.presets) {
    index.set(normalizeForSearch(preset.title), { kind, preset, by: "title" });
    index.set(preset.id, { kind, preset, by: "id" });
  }
  return index;
});
