export interface Option<Value extends string | number = string> {
  readonly value: Value;
  readonly label: string;
}

/** Returns an option for each key, in order. Avoid integer keys, because objects list them first. */
export function labeledOptions<Value extends string>(labels: Readonly<Record<Value, string>>): Option<Value>[] {
  return optionsOf(Object.keys(labels) as Value[], (value) => labels[value]);
}

export function optionsOf<Value extends string>(
  values: Iterable<Value>,
  labelOf: (value: Value) => string,
): Option<Value>[] {
  return Array.from(values, (value) => ({ value, label: labelOf(value) }));
}

/** Returns an option for each item's ID. `noneLabel` adds a first option, whose value is the empty string. */
export function optionsById<Item extends { readonly id: string }>(
  items: Iterable<Item>,
  labelOf: (item: Item) => string,
  noneLabel?: string,
): Option[] {
  const options = Array.from(items, (item) => ({ value: item.id, label: labelOf(item) }));
  return noneLabel === undefined ? options : [{ value: "", label: noneLabel }, ...options];
}
