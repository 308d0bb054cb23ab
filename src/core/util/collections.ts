export function sum(values: Iterable<number>): number {
  let total = 0;
  for (const value of values) total += value;
  return total;
}

export function sumBy<Item>(items: readonly Item[], amountOf: (item: Item, index: number) => number): number {
  return items.reduce((total, item, index) => total + amountOf(item, index), 0);
}

/** Returns the first item with the highest score, or undefined if there are no items. */
export function maxBy<Item>(items: Iterable<Item>, scoreOf: (item: Item) => number): Item | undefined {
  let best: { readonly item: Item; readonly score: number } | undefined;
  for (const item of items) {
    const score = scoreOf(item);
    if (best === undefined || score > best.score) best = { item, score };
  }
  return best?.item;
}

/** Returns the first item with the lowest score, or undefined if there are no items. */
export function minBy<Item>(items: Iterable<Item>, scoreOf: (item: Item) => number): Item | undefined {
  return maxBy(items, (item) => -scoreOf(item));
}

/** Returns the largest value, or `floor` if that's larger. */
export function maxOf<Item>(
  items: readonly Item[],
  amountOf: (item: Item, index: number) => number,
  floor = Number.NEGATIVE_INFINITY,
): number {
  return items.reduce((max, item, index) => Math.max(max, amountOf(item, index)), floor);
}

/** Returns the smallest value, or `ceiling` if that's smaller. */
export function minOf<Item>(
  items: readonly Item[],
  amountOf: (item: Item, index: number) => number,
  ceiling = Number.POSITIVE_INFINITY,
): number {
  return items.reduce((min, item, index) => Math.min(min, amountOf(item, index)), ceiling);
}

/** Returns the values of the keys in order. Skips missing keys, and flattens values that are arrays. */
export function lookUpAll<Key, Value>(
  map: ReadonlyMap<Key, Value | readonly Value[]>,
  keys: readonly NoInfer<Key>[],
): Value[] {
  return keys.flatMap((key) => map.get(key) ?? []);
}

export function idsOf<Id>(items: readonly { readonly id: Id }[]): Id[] {
  return items.map(({ id }) => id);
}

export function mapValues<Key, Value, Mapped>(
  map: ReadonlyMap<Key, Value>,
  change: (value: Value) => Mapped,
): Map<Key, Mapped> {
  return new Map([...map].map(([key, value]) => [key, change(value)]));
}

export function joinNonEmpty(parts: readonly (string | false | null | undefined)[], separator: string): string {
  return parts.filter(Boolean).join(separator);
}

/** Keeps the first occurrence of each item. */
export function unique<Item>(items: Iterable<Item>): Item[] {
  return [...new Set(items)];
}

/** Keeps the order of `items`, and any duplicates. */
export function excluding<Item>(items: readonly Item[], excluded: readonly unknown[]): Item[] {
  return items.filter((item) => !excluded.includes(item));
}

export function isSubset<Item>(items: readonly Item[], others: readonly Item[]): boolean {
  return items.every((item) => others.includes(item));
}

export function sameMembers<Item>(first: ReadonlySet<Item>, second: ReadonlySet<Item>): boolean {
  return first.size === second.size && first.isSubsetOf(second);
}

/** Compares the values by identity. */
export function sameEntries<Key, Value>(first: ReadonlyMap<Key, Value>, second: ReadonlyMap<Key, Value>): boolean {
  return first.size === second.size && [...first].every(([key, value]) => second.get(key) === value);
}

export function appendTo<Key, Item>(groups: Map<Key, Item[]>, key: NoInfer<Key>, item: NoInfer<Item>): void {
  groups.getOrInsertComputed(key, () => []).push(item);
}

/** Sums the amounts of the items that have the same key. Without `amountOf`, it counts them. */
export function totalsBy<Item, Key>(
  items: readonly Item[],
  keyOf: (item: Item) => Key,
  amountOf: (item: Item, index: number) => number = () => 1,
): Map<Key, number> {
  const totals = new Map<Key, number>();
  for (const [index, item] of items.entries()) addTo(totals, keyOf(item), amountOf(item, index));
  return totals;
}

/** Returns the new total. A missing total starts at 0. */
export function addTo<Key>(totals: Map<Key, number>, key: NoInfer<Key>, amount: number): number {
  const total = (totals.get(key) ?? 0) + amount;
  totals.set(key, total);
  return total;
}

/** Runs a generator without pausing and returns its result. */
export function runToEnd<Value>(steps: Iterator<unknown, Value, undefined>): Value {
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

/** If several items have the same key, the last one wins. */
export function keyBy<Item, Key>(items: readonly Item[], keyOf: (item: Item) => Key): Map<Key, Item> {
  return new Map(items.map((item) => [keyOf(item), item]));
}

export function findById<Item extends { readonly id: string }>(
  items: readonly Item[] | undefined,
  id: unknown,
): Item | undefined {
  return items?.find((item) => item.id === id);
}

export function indexById<Item extends { readonly id: string }>(items: readonly Item[]): Map<Item["id"], Item> {
  return keyBy(items, ({ id }) => id);
}

/** Returns a comparator that sorts the lowest score first. */
export function ascending<Item>(scoreOf: (item: Item) => number): (first: Item, second: Item) => number {
  return (first, second) => scoreOf(first) - scoreOf(second);
}

/** Returns a comparator that sorts the highest score first. */
export function descending<Item>(scoreOf: (item: Item) => number): (first: Item, second: Item) => number {
  return (first, second) => scoreOf(second) - scoreOf(first);
}

/** Omits undefined values, so that you can spread the result into an object with optional fields. */
export function definedFields<const Fields extends object>(fields: Fields): DefinedFields<Fields> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as DefinedFields<Fields>;
}

export function filterKeys<Value>(
  record: Readonly<Record<string, Value>>,
  keep: (key: string) => boolean,
): Record<string, Value> {
  return Object.fromEntries(Object.entries(record).filter(([key]) => keep(key)));
}

/** An object whose fields haven't been validated. */
export type UnknownRecord = Readonly<Record<string, unknown>>;

/** Returns true for arrays too. */
export function isObject(value: unknown): value is UnknownRecord {
  return typeof value === "object" && value !== null;
}

export function hasKeys(record: object): boolean {
  return Object.keys(record).length > 0;
}

/** Returns undefined for an empty object, array, or string. */
export function nonEmpty<Value extends object | string>(value: Value): Value | undefined {
  return Object.keys(value).length === 0 ? undefined : value;
}

type DefinedFields<Fields> = { [Key in keyof Fields]?: Exclude<Fields[Key], undefined> };

export function onlyItem<Item>(items: readonly Item[]): Item | undefined {
  return items.length === 1 ? items[0] : undefined;
}
