import type { Category, ComponentKind } from "#src/core/component-api/kind.ts";
import { createKindDirectory } from "#src/core/component-api/kind-directory.ts";

const definitionModules = import.meta.glob<ComponentKind>("./*/definition.ts", { eager: true, import: "default" });

/** Category order in the component palette, from incoming traffic to zones and groups. */
const categoryOrder: Readonly<Record<Category, number>> = {
  traffic: 0,
  compute: 1,
  data: 2,
  cache: 3,
  messaging: 4,
  coordination: 5,
  support: 6,
  external: 7,
  zones: 8,
};

function comparePaletteOrder(first: ComponentKind, second: ComponentKind): number {
  const byCategory = categoryOrder[first.category] - categoryOrder[second.category];
  return byCategory !== 0 ? byCategory : first.id < second.id ? -1 : 1;
}

/** All component types by ID, in palette order. */
export const catalog: ReadonlyMap<string, ComponentKind> = new Map(
  Object.values(definitionModules)
    .sort(comparePaletteOrder)
    .map((kind) => [kind.id, kind]),
);

/** Component type lookups for the code that parses and edits designs. */
export const kindDirectory = createKindDirectory(catalog);

/** Returns the ID itself if the type is unknown. */
export function kindTitle(id: string): string {
  return catalog.get(id)?.title ?? id;
}
