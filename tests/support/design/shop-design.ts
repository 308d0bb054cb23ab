import { kindDirectory } from "#library/catalog.ts";
import { setCollapsed } from "#src/core/design/collapse/set-collapsed.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { groupedShop } from "./grouped-shop.ts";

/** Returns `groupedShop` as a design, with these groups collapsed. */
export function shopDesign(...ids: readonly string[]): Design {
  const read = readDesignValue(groupedShop, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return setCollapsed(read.value, { ids, isCollapsed: true, isContainer: kindDirectory.isContainer });
}
