import { appendTo } from "#src/core/util/collections.ts";

/** Groups items under every key that `keysOf` returns, except undefined. */
export function indexBy<Item, Key>(
  items: Iterable<Item>,
  keysOf: (item: Item) => Iterable<Key | undefined>,
): Map<Key, Item[]> {
  const index = new Map<Key, Item[]>();
  for (const item of items) {
    for (const key of new Set(keysOf(item))) {
      if (key !== undefined) appendTo(index, key, item);
    }
  }
  return index;
}

/** Returns the value of the first row whose pattern matches. */
export function matchRow<Value>(table: PatternTable<Value>, text = ""): Value | undefined {
  return table.find(([pattern]) => pattern.test(text))?.[1];
}

export type PatternTable<Value = string> = readonly (readonly [RegExp, Value])[];
