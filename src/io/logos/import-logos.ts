import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { shapeNodeOf } from "#src/core/design/style/shape-annotations.ts";
import { allAnnotations } from "#src/core/design/views/view.ts";
import { iconIdOf, type Logo, type Logos, toLogos } from "./find-logo.ts";
import { iconTitles, shardSize } from "./logo-index.ts";
import { shardLoaders } from "./logo-loaders.ts";

// The editor loads this module on demand, and gets the lookup from it.
export { iconIdOf };

const shardsById = new Map([...iconTitles.keys()].map((id, index) => [id, Math.floor(index / shardSize)]));
const downloads = new Map<number, Promise<void>>();
const loaded = new Map<string, Logo>();

/** The icons that have been downloaded so far. */
export const loadedLogos: Logos = loaded;

/** Downloads an icon's file once. If that fails, components show their type's glyph, and the next call tries again. */
export async function importIcon(id: string): Promise<void> {
  const shard = shardsById.get(id);
  if (shard === undefined) return;
  await downloads.getOrInsertComputed(shard, async () => {
    const module = await shardLoaders[shard]?.().catch(() => undefined);
    if (module === undefined) downloads.delete(shard);
    for (const [key, logo] of toLogos(module?.default ?? [], shard * shardSize)) loaded.set(key, logo);
  });
}

function iconIdsIn(design: Design): readonly string[] {
  const shapes = allAnnotations(design).flatMap((annotation) => shapeNodeOf(annotation) ?? []);
  return [...design.nodes.values(), ...shapes].flatMap((node) => {
    const kind = catalog.get(node.kind);
    return (kind && iconIdOf(node, kind, design)) ?? [];
  });
}

/** Downloads and returns the icons of some designs. */
export async function importLogos(...designs: readonly Design[]): Promise<Logos> {
  const ids = new Set(designs.flatMap(iconIdsIn));
  await Promise.all([...ids].map(importIcon));
  return new Map([...loaded].filter(([id]) => ids.has(id)));
}
