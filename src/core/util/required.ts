/** Returns a value that must exist. A missing one is a bug, so this throws instead of inventing a default. */
export function required<Value>(value: Value | null | undefined, what: string): Value {
  if (value === undefined || value === null) throw new Error(`Missing ${what}.`);
  return value;
}
