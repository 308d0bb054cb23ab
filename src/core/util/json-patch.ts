import { isObject, type UnknownRecord } from "./collections.ts";

/**
 * The changes to a JSON value. An object lists the patches of its changed keys or indices, a one-item array wraps a
 * replacement object or array, and anything else replaces the value.
 */
export type JsonPatch = string | number | boolean | null | readonly [unknown] | { readonly [key: string]: JsonPatch };

type Container = UnknownRecord;

/** Returns undefined if the values are equal. Subtrees that they share by identity cost nothing to compare. */
export function diffJson(before: unknown, after: unknown): JsonPatch | undefined {
  if (Object.is(before, after)) return undefined;
  if (!isObject(after)) return after === undefined ? [after] : (after as JsonPatch);
  if (!isObject(before) || Array.isArray(before) !== Array.isArray(after)) return [after];
  const keys = Object.keys(after);
  const oldKeys = Object.keys(before);
  if (keys.length !== oldKeys.length) return [after];
  let patch: Record<string, JsonPatch> | undefined;
  for (let index = 0; index < keys.length; index++) {
    const key = keys[index] ?? "";
    // Assigning to `__proto__` wouldn't create a key.
    if (key !== oldKeys[index] || key === "__proto__") return [after];
    const change = diffJson(before[key], after[key]);
    if (change === undefined) continue;
    patch ??= {};
    patch[key] = change;
  }
  return patch;
}

/** Reverses `diffJson`. The result shares every unchanged subtree with `before`. */
export function applyJsonPatch<Value>(before: Value, patch: JsonPatch): Value {
  if (!isObject(patch)) return patch as Value;
  if (Array.isArray(patch)) return patch[0] as Value;
  const after = (Array.isArray(before) ? [...before] : { ...before }) as Record<string, unknown>;
  for (const key of Object.keys(patch)) after[key] = applyJsonPatch(after[key], (patch as Container)[key] as JsonPatch);
  return after as Value;
}
