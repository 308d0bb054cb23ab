/** Returns a function that calls `create` on first use and caches the result. */
export function once<Value>(create: () => Value): () => Value {
  let cached: { readonly value: Value } | null = null;
  return () => {
    cached ??= { value: create() };
    return cached.value;
  };
}

/** Returns an object that computes each field on first use. */
export function lazyFields<Fields>(creators: { readonly [Key in keyof Fields]-?: () => Fields[Key] }): Fields {
  const fields = {};
  for (const key in creators) Object.defineProperty(fields, key, { get: once(creators[key]), enumerable: true });
  return fields as Fields;
}
