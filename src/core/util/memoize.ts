/**
 * Caches a function's results by the identity of its first argument, for as long as that object lives. The object must
 * not change, and the other arguments must be the same in every call with it.
 */
/* @__NO_SIDE_EFFECTS__ */
export function memoize<Key extends object, Others extends unknown[], Value>(
  compute: (key: Key, ...others: Others) => Value,
): (key: Key, ...others: Others) => Value {
  const results = new WeakMap<Key, Value>();
  return (key, ...others) => results.getOrInsertComputed(key, () => compute(key, ...others));
}
