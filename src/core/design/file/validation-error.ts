import type { UnknownRecord } from "#src/core/util/collections.ts";
import { limits } from "../limits.ts";

/** The reason that a command or file was rejected. `path` is a JSON path such as `$.nodes[2].settings.hitRatio`. */
export interface Problem {
  readonly code:
    | "syntax"
    | "shape"
    | "unknown-key"
    | "unknown-kind"
    | "duplicate-id"
    | "bad-id"
    | "missing-reference"
    | "bad-value"
    | "unsupported-version"
    | "too-large"
    | "not-allowed"
    | "unbounded-call-loop";
  readonly path: string;
  readonly message: string;
  /** A phrase that completes "Expected …". */
  readonly expected: string;
  /** Set if a newer release may have written the rejected key, setting, or component type. */
  readonly mayBeNewer?: true;
  /** One-based position in the source text, if the input was text. */
  readonly line?: number;
  readonly column?: number;
}

export type Path = readonly (string | number)[];

/** An unvalidated record from a file. Any field may be missing or have the wrong type. */
export interface RawRecord {
  readonly path: Path;
  readonly fields: UnknownRecord;
}

/** A validation error that hasn't been mapped to a line and column yet. */
export interface ValidationError {
  readonly code: Problem["code"];
  readonly path: Path;
  readonly message: string;
  readonly expected: string;
  /** True if the error refers to the key rather than its value. */
  readonly atKey?: boolean;
  /** True for a key or component type that this release doesn't define, unless it looks like a typo. */
  readonly isUnrecognized?: boolean;
}

/** Returns a notice if a file's list of errors may be incomplete. */
export function describeErrorLimit(errorCount: number): string | null {
  return errorCount < limits.problems
    ? null
    : `Checking stopped after ${limits.problems} errors. Fix them to see any others.`;
}

/** Collects at most one error per path, up to `limits.problems` in total. */
export class ValidationErrorList {
  readonly #byPath = new Map<string, ValidationError>();

  add(error: ValidationError): void {
    const key = formatPath(error.path);
    if (!this.isAtLimit && !this.#byPath.has(key)) this.#byPath.set(key, error);
  }

  get isAtLimit(): boolean {
    return this.#byPath.size >= limits.problems;
  }

  get all(): readonly ValidationError[] {
    return [...this.#byPath.values()];
  }
}

/** Formats a JSON path such as `$.nodes[2].settings.hitRatio`. Keys that aren't identifiers use bracket notation. */
export function formatPath(path: Path): string {
  let text = "$";
  for (const step of path) {
    if (typeof step === "number") text += `[${step}]`;
    else text += /^[A-Za-z_$][A-Za-z0-9_$]*$/.test(step) && step.length <= 64 ? `.${step}` : `[${quote(step)}]`;
  }
  return text;
}

const maxQuoteLength = 60;

/** Quotes untrusted text for an error message. Truncates it and escapes control and bidirectional characters. */
export function quote(text: string): string {
  const short = text.length > maxQuoteLength ? `${text.slice(0, maxQuoteLength)}…` : text;
  return JSON.stringify(short).replace(
    /[\u007f-\u009f\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/** Describes a value for an error message: `the string "abc"`, `the number -3`, or `an array`. */
export function describeValue(value: unknown): string {
  if (value === null) return "null";
  if (Array.isArray(value)) return "an array";
  switch (typeof value) {
    case "string":
      return `the string ${quote(value)}`;
    case "number":
      return `the number ${value}`;
    case "boolean":
      return String(value);
    case "undefined":
      return "undefined";
    case "object":
      return "an object";
    default:
      return `a ${typeof value}`;
  }
}

/** Formats the subject of an error message: `"ratePerSecond"` or `Entry 3 of "points"`. */
export function formatFieldName(path: Path): string {
  const last = path.at(-1);
  if (last === undefined) return "The document";
  if (typeof last === "string") return quote(last);
  const list = path.at(-2);
  return typeof list === "string" ? `Entry ${last + 1} of ${quote(list)}` : `Entry ${last + 1}`;
}

export function toProblem(error: ValidationError): Problem {
  return { code: error.code, path: formatPath(error.path), message: error.message, expected: error.expected };
}
