import { kindDirectory } from "#library/catalog.ts";
import { type StyledItem, styleField, styleKeysOf } from "#src/core/design/style/item-style.ts";
import type { Style } from "#src/core/design/style/style.ts";
import { definedFields } from "#src/core/util/collections.ts";

/** Sets the style properties that apply to an item. A property that's present but undefined is removed. */
export function withStyle<Item extends StyledItem>(item: Item, style: Style = {}): Item {
  const keys = styleKeysOf(item, kindDirectory.isContainer).filter((key) => key in style);
  const fields = Object.fromEntries(keys.map((key) => [styleField(item, key), style[key]]));
  return definedFields({ ...item, ...fields }) as Item;
}
