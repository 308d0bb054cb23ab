import * as v from "valibot";
import { findClosestMatch } from "#src/core/util/closest-match.ts";
import { idRule } from "../ids.ts";
import { isPlainRecord, scanValue } from "../json-value.ts";
import { limits } from "../limits.ts";
import { structureOf } from "../schema-walk.ts";
import {
  describeValue,
  formatFieldName,
  type Path,
  quote,
  type ValidationError,
  type ValidationErrorList,
} from "./validation-error.ts";

/**
 * Validates a value against a schema and returns the parsed result. If it's invalid, adds the errors under `path` and
 * returns null.
 */
export function checkShape<Output>(
  schema: v.GenericSchema<unknown, Output>,
  value: unknown,
  path: Path,
  errors: ValidationErrorList,
): Output | null {
  const result = v.safeParse(schema, value, { abortPipeEarly: true });
  if (!result.success) {
    for (const issue of result.issues) addIssue(issue, path, errors);
  }
  const hasOnlyKnownKeys = !addUnknownKeys(schema, value, path, errors);
  return result.success && hasOnlyKnownKeys ? result.output : null;
}

function addIssue(issue: v.BaseIssue<unknown>, base: Path, errors: ValidationErrorList): void {
  const path = [...base, ...(issue.path ?? []).map(({ key }) => (typeof key === "number" ? key : String(key)))];
  errors.add({ ...describeIssue(issue, path), path, expected: issue.message });
}

function describeIssue(issue: v.BaseIssue<unknown>, path: Path): Pick<ValidationError, "code" | "message" | "atKey"> {
  const last = issue.path?.at(-1);
  const input = last === undefined ? issue.input : last.value;
  const name = formatFieldName(path);
  if (issue.type === "object") return { code: "shape", message: `${name} is missing.` };
  if (last?.origin === "key") return { code: "bad-id", message: `The key ${name} is invalid.`, atKey: true };
  if (issue.type === "max_entries") return { code: "too-large", message: `${name} has ${issue.received} keys.` };
  if (issue.type === "max_length" && typeof input === "string") {
    return { code: "too-large", message: `${name} has ${input.length} characters.` };
  }
  if (issue.type === "max_length" && Array.isArray(input)) {
    return { code: "too-large", message: `${name} has ${input.length} entries.` };
  }
  const code = issue.message === idRule ? "bad-id" : isStructuralType(issue.message) ? "shape" : "bad-value";
  return { code, message: `${name} is ${describeValue(input)}.` };
}

function isStructuralType(expected: string): boolean {
  return expected === "an object" || expected === "an array";
}

/** Adds an error for each key that isn't in the schema. Returns true if it finds any. */
function addUnknownKeys(schema: unknown, value: unknown, path: Path, errors: ValidationErrorList): boolean {
  if (errors.isAtLimit || typeof value !== "object" || value === null) return false;
  const structure = structureOf(schema, value);
  let found = false;
  if (structure.type === "list" && Array.isArray(value)) {
    value.forEach((entry: unknown, index) => {
      if (addUnknownKeys(structure.item, entry, [...path, index], errors)) found = true;
    });
  }
  if (structure.type !== "record" || !isPlainRecord(value)) return found;
  const { entries } = structure;
  for (const key of Object.keys(value)) {
    if (Object.hasOwn(entries, key)) {
      if (addUnknownKeys(entries[key], value[key], [...path, key], errors)) found = true;
      continue;
    }
    found = true;
    errors.add({
      code: "unknown-key",
      path: [...path, key],
      message: `Unknown key ${quote(key)}.`,
      ...describeUnknownKey(key, Object.keys(entries)),
    });
  }
  return found;
}

export function describeUnknownKey(
  key: string,
  known: readonly string[],
): Pick<ValidationError, "expected" | "atKey" | "isUnrecognized"> {
  const suggestion = findClosestMatch(key, known);
  if (suggestion !== null) return { expected: `"${suggestion}"`, atKey: true };
  return { expected: `one of ${known.map((name) => `"${name}"`).join(", ")}`, atKey: true, isUnrecognized: true };
}

/** Checks a value's depth, size, and reserved keys. Run this before any recursive validation. */
export function checkValueLimits(value: unknown, maxValues: number = limits.values): ValidationError | null {
  const scan = scanValue(value, maxValues);
  if (scan === null) return null;
  switch (scan.reason) {
    case "deep": {
      const message = `The JSON is nested more than ${limits.depth} levels deep.`;
      return { code: "too-large", path: scan.path.slice(0, 8), message, expected: `at most ${limits.depth} levels` };
    }
    case "large": {
      const message = `The document contains more than ${maxValues} values.`;
      return { code: "too-large", path: [], message, expected: `at most ${maxValues} values` };
    }
    case "reserved-key":
      return {
        code: "unknown-key",
        path: scan.path,
        message: 'The key "__proto__" is not allowed.',
        expected: "a different key",
        atKey: true,
      };
  }
}
