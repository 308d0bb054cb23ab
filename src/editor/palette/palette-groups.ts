import { type ComponentEntry, kindEntry } from "#src/core/component-api/component-search.ts";
import type { Category, ComponentKind } from "#src/core/component-api/kind.ts";
import { appendTo } from "#src/core/util/collections.ts";
import { categoryTitles } from "#src/editor/shared/components/category-titles.ts";

export interface PaletteGroup {
  readonly category: Category;
  readonly title: string;
  readonly entries: readonly ComponentEntry[];
}

export function paletteGroups(kinds: Iterable<ComponentKind>): readonly PaletteGroup[] {
  const groups = new Map<Category, ComponentEntry[]>();
  for (const kind of kinds) appendTo(groups, kind.category, kindEntry(kind, ""));
  return [...groups].map(([category, entries]) => ({ category, title: categoryTitles[category], entries }));
}
