const indexCache = new WeakMap<object, ReadonlyMap<string, number>>();

/** Looks up an item through an index that's cached per array. The array must not change. */
export function itemById<Item extends { readonly id: string }>(
  items: readonly Item[],
  id: string | null | undefined,
): Item | undefined {
  if (id === null || id === undefined) return undefined;
  const indexById = indexCache.get(items) ?? new Map(items.map((item, index) => [item.id, index]));
  indexCache.set(items, indexById);
  return items[indexById.get(id) ?? -1];
}
