import { type ParseErrorCode, printParseErrorCode, visit } from "jsonc-parser";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import type { UnknownRecord } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { SourceFile } from "./graph-reader.ts";
import type { ImportWarning, SourceLocation } from "./imported-graph.ts";
import { createLineCounter } from "./line-counter.ts";

export type JsonRecord = UnknownRecord;

const emptyRecord: JsonRecord = {};

export function asRecord(value: unknown): JsonRecord {
  return isPlainRecord(value) ? value : emptyRecord;
}

export function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export function asRecords(value: unknown): readonly JsonRecord[] {
  return asList(value).filter(isPlainRecord);
}

/** Follows keys through nested records. */
export const fieldAt = (value: unknown, ...keys: string[]): unknown =>
  keys.reduce((inner, key) => asRecord(inner)[key], value);

export function asString(value: unknown): string {
  return typeof value === "string" ? value : "";
}

/** Returns undefined for an empty string too. */
export function asText(value: unknown): string | undefined {
  return asString(value) || undefined;
}

/** Also accepts a numeric string, which is how protobuf JSON and old Terraform state store numbers. */
export function asNumber(value: unknown): number | undefined {
  const number = typeof value === "string" && value.trim() !== "" ? Number(value) : value;
  return typeof number === "number" && Number.isFinite(number) ? number : undefined;
}

/** Parses a file that contains one JSON document, or several in a row, as in JSON Lines. */
export function parseJsonDocuments(file: SourceFile): Result<readonly unknown[], ImportWarning> {
  const whole = tryParseJson(file.text);
  if (whole !== undefined) return succeed([whole]);
  const documents: unknown[] = [];
  let start = 0;
  for (const end of documentEnds(file.text)) {
    const text = file.text.slice(start, end);
    const document = text.trim() === "" ? null : tryParseJson(text);
    if (document === undefined) {
      const { message, line } = describeJsonError(file.text, start, end);
      return fail({ message, at: { file: file.path, line } });
    }
    if (document !== null) documents.push(document);
    start = end;
  }
  return succeed(documents);
}

/** Discards the native error, because its message quotes the file, which can contain secrets. */
export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function* documentEnds(text: string): Generator<number> {
  let depth = 0;
  let isInString = false;
  for (let index = 0; index < text.length; index++) {
    const char = text[index];
    if (isInString) {
      if (char === "\\") index++;
      else if (char === '"') isInString = false;
    } else if (char === '"') isInString = true;
    else if (char === "{" || char === "[") depth++;
    else if ((char === "}" || char === "]") && --depth === 0) yield index + 1;
  }
  yield text.length;
}

const causes: Readonly<Record<string, string>> = {
  CommaExpected: "a comma is missing",
  ColonExpected: "a colon is missing",
  ValueExpected: "a value is missing",
  PropertyNameExpected: "a quoted key is missing",
  CloseBraceExpected: "a closing brace is missing",
  CloseBracketExpected: "a closing bracket is missing",
  UnexpectedEndOfString: "a string has no closing quote",
  InvalidCommentToken: "JSON doesn't allow comments",
};

/** Describes the first syntax error in a range of `source` without quoting it. */
export function describeJsonError(
  source: string,
  start = 0,
  end = source.length,
): { readonly message: string; readonly line: number } {
  const text = source.slice(start, end);
  let [offset, cause] = [0, "it's nested too deeply"];
  const onError = (code: ParseErrorCode, errorOffset: number, length: number): never => {
    const isAtEnd = errorOffset + length >= text.trimEnd().length && end === source.length;
    const name = printParseErrorCode(code);
    offset = Math.min(errorOffset, text.trimEnd().length);
    cause =
      isAtEnd && name !== "InvalidSymbol" ? "the file ends too early" : (causes[name] ?? "it has unexpected text");
    throw new SyntaxError(cause);
  };
  try {
    visit(text, { onError }, { disallowComments: true });
  } catch {
    // The parser stops at the first error, or when nesting overflows the stack.
  }
  return { message: `The JSON is invalid because ${cause}.`, line: createLineCounter(source)(start + offset) };
}

/** Maps the key of each match of a global pattern to the line of its first match, in one pass over the file. */
export function indexLines(
  { path, text }: SourceFile,
  pattern: RegExp,
  keyOf = (match: RegExpExecArray): string => match[1] ?? "",
): ReadonlyMap<string, SourceLocation> {
  const locations = new Map<string, SourceLocation>();
  const lineAt = createLineCounter(text);
  for (const match of text.matchAll(pattern))
    locations.getOrInsertComputed(keyOf(match), () => ({ file: path, line: lineAt(match.index) }));
  return locations;
}
