import { isObject, type UnknownRecord } from "#src/core/util/collections.ts";
import type { JsonValue } from "./document.ts";
import { limits } from "./limits.ts";

/** Returns true for an object literal or a null-prototype object, and false for arrays and class instances. */
export function isPlainRecord(value: unknown): value is Record<string, unknown> {
  if (!isObject(value) || Array.isArray(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

export interface JsonValueError {
  readonly path: readonly (string | number)[];
  readonly expected: string;
}

/**
 * Deep-clones a record as plain JSON and adds an error for each unsupported value. The caller must limit the nesting
 * depth.
 */
export function cloneJsonRecord(
  record: UnknownRecord,
  path: readonly (string | number)[],
  errors: JsonValueError[],
): Record<string, JsonValue> {
  return Object.fromEntries(
    Object.entries(record).map(([key, value]): [string, JsonValue] => [key, cloneJson(value, [...path, key], errors)]),
  );
}

function cloneJson(value: unknown, path: readonly (string | number)[], errors: JsonValueError[]): JsonValue {
  if (value === null || typeof value === "boolean") return value;
  if (typeof value === "number") {
    if (Number.isFinite(value)) return value + 0;
    errors.push({ path, expected: "a finite number" });
    return null;
  }
  if (typeof value === "string") {
    if (value.length > limits.textFieldLength) {
      errors.push({ path, expected: `at most ${limits.textFieldLength} characters` });
    }
    return value;
  }
  if (Array.isArray(value)) return value.map((item: unknown, index) => cloneJson(item, [...path, index], errors));
  if (isPlainRecord(value)) return cloneJsonRecord(value, path, errors);
  errors.push({ path, expected: "a JSON value" });
  return null;
}

/** The reason that a value is unsafe to validate: it's too deep, too large, or contains a `__proto__` key. */
type ScanViolation = {
  readonly path: readonly (string | number)[];
  readonly reason: "deep" | "large" | "reserved-key";
};

/**
 * Scans a value iteratively to avoid stack overflow, and stops at the first violation. Shared and circular references
 * count on every visit, so they can't expand without limit.
 */
export function scanValue(root: unknown, maxValues: number = limits.values): ScanViolation | null {
  interface StackEntry {
    readonly value: unknown;
    readonly depth: number;
    readonly key: string | number;
    readonly parent: StackEntry | null;
  }
  const pathOf = (entry: StackEntry | null): (string | number)[] => {
    const path: (string | number)[] = [];
    for (let at = entry; at !== null && at.parent !== null; at = at.parent) path.unshift(at.key);
    return path;
  };
  const stack: StackEntry[] = [{ value: root, depth: 0, key: "", parent: null }];
  let count = 0;
  for (let entry = stack.pop(); entry !== undefined; entry = stack.pop()) {
    count += 1;
    if (count > maxValues) return { path: [], reason: "large" };
    const { value } = entry;
    if (!isObject(value)) continue;
    if (entry.depth >= limits.depth) return { path: pathOf(entry), reason: "deep" };
    const keys = Array.isArray(value) ? [...value.keys()] : Object.keys(value);
    if (count + keys.length > maxValues) return { path: [], reason: "large" };
    for (const key of keys) {
      if (key === "__proto__") return { path: [...pathOf(entry), key], reason: "reserved-key" };
      const child: unknown = Reflect.get(value, key);
      stack.push({ value: child, depth: entry.depth + 1, key, parent: entry });
    }
  }
  return null;
}

/** Ignores inherited properties, such as `constructor`, because the key can come from a file. */
export function ownField<Value>(fields: Readonly<Record<string, Value>>, key: string): Value | undefined {
  return Object.hasOwn(fields, key) ? fields[key] : undefined;
}
