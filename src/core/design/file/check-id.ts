import { findClosestMatch } from "#src/core/util/closest-match.ts";
import { type Path, quote, type ValidationErrorList } from "./validation-error.ts";

export interface IdLookup {
  has(id: string): boolean;
  keys(): Iterable<string>;
}

/** Adds an error if the ID doesn't exist, and suggests the closest match. */
export function checkId(id: string, path: Path, ids: IdLookup, recordType: string, errors: ValidationErrorList): void {
  if (ids.has(id) || errors.isAtLimit) return;
  const suggestion = findClosestMatch(id, ids.keys());
  errors.add({
    code: "missing-reference",
    path,
    message: `Unknown ${recordType} ${quote(id)}.`,
    expected:
      suggestion === null
        ? `an existing ${recordType} ID`
        : `an existing ${recordType} ID, such as ${quote(suggestion)}`,
  });
}
