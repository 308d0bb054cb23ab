import { isObject, keyBy } from "./collections.ts";

/**
 * Returns `after`, reusing every unchanged subtree of `before`, so that only changed views re-render. Array items are
 * matched by `id`, or by index if they have none.
 */
export function shareStructure<Value>(before: unknown, after: Value): Value {
  return shareValue(before, after) as Value;
}

function shareValue(before: unknown, after: unknown): unknown {
  if (Object.is(before, after) || !isObject(before) || !isObject(after)) return after;
  if (Array.isArray(after)) return Array.isArray(before) ? shareArray(before, after) : after;
  if (Array.isArray(before)) return after;
  const keys = Object.keys(after);
  let isSame = keys.length === Object.keys(before).length;
  let result: Record<string, unknown> | null = null;
  for (const key of keys) {
    const old = before[key];
    const fresh = after[key];
    const value = shareValue(old, fresh);
    if (!Object.is(value, fresh)) {
      result ??= { ...after };
      result[key] = value;
    }
    isSame &&= Object.is(value, old) && (old !== undefined || key in before);
  }
  return isSame ? before : (result ?? after);
}

function shareArray(before: readonly unknown[], after: readonly unknown[]): readonly unknown[] {
  const hasSameOrder = after.every((item, index) => idOf(item) === idOf(before[index]));
  const byId = hasSameOrder ? null : keyBy(before, idOf);
  const result = after.map((item, index) => {
    const id = idOf(item);
    return shareValue(byId === null || id === undefined ? before[index] : byId.get(id), item);
  });
  return result.length === before.length && result.every((item, index) => Object.is(item, before[index]))
    ? before
    : result;
}

function idOf(item: unknown): unknown {
  return isObject(item) ? item["id"] : undefined;
}
