import { createScanner, getLocation, getNodeValue, type Node, type ParseError, parseTree, visit } from "jsonc-parser";
import { lastInteger } from "#src/core/util/numbers.ts";
import { once } from "#src/core/util/once.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { Problem } from "../document.ts";
import { limits } from "../limits.ts";
import { describeNumberSeparator } from "./describe-number-separator.ts";
import { formatPath, type Path, quote, toProblem, type ValidationError } from "./validation-error.ts";

/** Parsed JSON that can map a path back to its position in the source text. */
interface ParsedJson {
  readonly value: unknown;
  /** Returns the one-based line and column of an error. Columns count UTF-16 code units. */
  locate(validationError: Pick<ValidationError, "path" | "atKey">): TextPosition;
}

export type TextLimits = Readonly<Record<"textLength" | "values", number>>;

interface TextPosition {
  readonly line: number;
  readonly column: number;
}

interface LocatedError {
  readonly validationError: ValidationError;
  readonly offset: number;
}

interface Source {
  readonly text: string;
  readonly positionAt: (offset: number) => TextPosition;
}

/**
 * Parses JSON that can have comments and trailing commas. Rejects duplicate keys and strips a leading byte order mark.
 * Checks the length, depth, and size limits before parsing.
 */
export function parseJsonText(source: string, bounds: TextLimits = limits): Result<ParsedJson, readonly Problem[]> {
  const text = source.startsWith("\ufeff") ? source.slice(1) : source;
  if (text.length > bounds.textLength) {
    const message = `The input has ${text.length} characters.`;
    return fail([
      toProblem({ code: "too-large", path: [], message, expected: `at most ${bounds.textLength} characters` }),
    ]);
  }
  const lines = once(() => lineStarts(text));
  const positionAt = (offset: number): TextPosition => lineAndColumn(lines(), offset);
  const scan = scanTokens(text, bounds);
  if (scan.exceededLimit !== null)
    return fail([{ ...toProblem(scan.exceededLimit.validationError), ...positionAt(scan.exceededLimit.offset) }]);
  // Building the syntax tree is expensive, so strict JSON gets one only if an error or warning needs a position.
  const tree = once(() => parseTree(text, [], parseOptions) ?? emptyTree);
  const strict = scan.hasDuplicateKeys ? null : parseStrictly(text);
  const problems = strict === null ? findProblems({ text, positionAt }, tree) : [];
  if (problems.length > 0) return fail(problems);
  return succeed({
    value: strict === null ? getNodeValue(tree()) : strict.parsed,
    locate: (validationError) => positionAt(offsetOf(tree(), validationError)),
  });
}

function parseStrictly(text: string): { readonly parsed: unknown } | null {
  try {
    return { parsed: JSON.parse(text) };
  } catch {
    return null;
  }
}

const parseOptions = { allowTrailingComma: true };
const emptyTree: Node = { type: "null", offset: 0, length: 0 };

/** Returns only the first syntax errors, because a large non-JSON input can produce millions. */
function firstErrors(text: string): readonly ParseError[] {
  const errors: ParseError[] = [];
  const stopSignal = new Error("Error limit reached");
  const onError = (error: number, offset: number, length: number) => {
    errors.push({ error, offset, length });
    if (errors.length > limits.problems) throw stopSignal;
  };
  try {
    visit(text, { onError }, parseOptions);
  } catch (thrown) {
    if (thrown !== stopSignal) throw thrown;
  }
  return errors;
}

function findProblems({ text, positionAt }: Source, tree: () => Node): readonly Problem[] {
  if (text.trim() === "") {
    return [{ code: "syntax", path: "$", message: "The input is empty.", expected: "a design", line: 1, column: 1 }];
  }
  const errors = firstErrors(text);
  if (errors.length > 0) return syntaxProblems({ text, positionAt }, errors);
  return findDuplicateKeys(tree()).map(
    ({ validationError, offset }): Problem => ({ ...toProblem(validationError), ...positionAt(offset) }),
  );
}

/** Numeric values of jsonc-parser's `SyntaxKind` and `ParseErrorCode` enums. */
const token = {
  openBrace: 1,
  closeBrace: 2,
  openBracket: 3,
  closeBracket: 4,
  comma: 5,
  text: 10,
  endOfFile: 17,
} as const;
const parseError = { invalidSymbol: 1, commaExpected: 6 } as const;

/** Checks depth, size, and duplicate keys in one pass over the tokens, before any recursive parsing. */
function scanTokens(
  text: string,
  bounds: TextLimits,
): {
  readonly exceededLimit: LocatedError | null;
  readonly hasDuplicateKeys: boolean;
} {
  const scanner = createScanner(text, true);
  /** The keys seen in each open object, or null for an open array. */
  const open: (Set<string> | null)[] = [];
  let tokens = 0;
  let hasDuplicateKeys = false;
  let previous: number = token.comma;
  for (let kind: number = scanner.scan(); kind !== token.endOfFile; kind = scanner.scan()) {
    tokens += 1;
    const keys = open.at(-1);
    if (kind === token.text && keys instanceof Set && (previous === token.openBrace || previous === token.comma)) {
      const key = scanner.getTokenValue();
      if (keys.has(key)) hasDuplicateKeys = true;
      keys.add(key);
    }
    if (kind === token.openBrace) open.push(new Set());
    if (kind === token.openBracket) open.push(null);
    if (kind === token.closeBrace || kind === token.closeBracket) open.pop();
    if (open.length > limits.depth || tokens > 4 * bounds.values) {
      const [found, expected] =
        open.length > limits.depth
          ? [`The JSON is nested more than ${limits.depth} levels deep.`, `at most ${limits.depth} levels`]
          : [`The input contains more than ${bounds.values} values.`, `at most ${bounds.values} values`];
      const validationError: ValidationError = { code: "too-large", path: [], message: found, expected: expected };
      return { exceededLimit: { validationError, offset: scanner.getTokenOffset() }, hasDuplicateKeys };
    }
    previous = kind;
  }
  return { exceededLimit: null, hasDuplicateKeys };
}

/**
 * Converts parser errors to problems. The parser recovers from a missing comma. Any other error can cause spurious
 * follow-up errors, so reporting stops there.
 */
function syntaxProblems({ text, positionAt }: Source, errors: readonly ParseError[]): readonly Problem[] {
  const problems: Problem[] = [];
  for (const [index, { error, offset, length }] of errors.entries()) {
    if (problems.length >= limits.problems) break;
    const description = describeSyntaxError(text, error, offset, length);
    const { start = offset } = description;
    const path = formatPath(getLocation(text, start).path.filter((step) => step !== ""));
    problems.push({ code: "syntax", path, ...description.details, ...positionAt(start) });
    if (!description.isRecoverable || errors[index + 1]?.offset === offset) break;
  }
  return problems;
}

function describeSyntaxError(
  text: string,
  error: number,
  offset: number,
  length: number,
): {
  readonly details: Pick<Problem, "message" | "expected">;
  readonly isRecoverable: boolean;
  readonly start?: number;
} {
  const separator = describeNumberSeparator(text, offset);
  if (separator !== null) return { ...separator, isRecoverable: false };
  const found = offset >= text.length ? "end of input" : quote(text.slice(offset, offset + Math.max(1, length)));
  const lacksComma = error === parseError.commaExpected;
  const message = lacksComma ? "A comma is missing." : `Unexpected ${found}.`;
  return { details: { message, expected: describeExpected(text, error, offset) }, isRecoverable: lacksComma };
}

function describeExpected(text: string, error: number, offset: number): string {
  if (text[offset] === "#") return "// before a comment";
  const isOutside = error === parseError.invalidSymbol && getLocation(text, offset).path.length === 0;
  return isOutside ? "only JSON, without a code fence or other text" : (expectedByErrorCode.get(error) ?? "JSON");
}

const expectedByErrorCode: ReadonlyMap<number, string> = new Map([
  [1, "a value, with strings and keys in double quotes"],
  [2, "a JSON number"],
  [3, "a key in double quotes"],
  [4, "a value"],
  [5, "a colon after the key"],
  [6, "a comma between entries"],
  [7, "a closing brace"],
  [8, "a closing bracket"],
  [9, "end of input"],
  [11, "*/ after the comment"],
  [12, "a closing double quote on the same line"],
  [13, "a JSON number"],
  [14, "four hexadecimal digits after \\u"],
  [15, 'one of the escapes \\" \\\\ \\/ \\b \\f \\n \\r \\t \\u'],
  [16, "an escape sequence instead of a control character"],
]);

function findDuplicateKeys(root: Node): LocatedError[] {
  const found: LocatedError[] = [];
  const visit = (node: Node, path: Path): void => {
    if (node.type === "array") node.children?.forEach((child, index) => void visit(child, [...path, index]));
    if (node.type !== "object") return;
    const keys = new Set<string>();
    for (const property of node.children ?? []) {
      const [keyNode, valueNode] = property.children ?? [];
      if (keyNode === undefined) continue;
      const key = String(keyNode.value);
      const keyPath = [...path, key];
      if (keys.has(key) && found.length < limits.problems) {
        const message = `Duplicate key ${quote(key)}.`;
        found.push({
          validationError: { code: "shape", path: keyPath, message, expected: "unique keys within an object" },
          offset: keyNode.offset,
        });
      }
      keys.add(key);
      if (valueNode !== undefined) visit(valueNode, keyPath);
    }
  };
  visit(root, []);
  return found;
}

/** Returns the offset of an error's value or key, or of the closest ancestor that exists in the text. */
function offsetOf(root: Node, validationError: Pick<ValidationError, "path" | "atKey">): number {
  let node = root;
  for (const [index, step] of validationError.path.entries()) {
    if (typeof step === "number") {
      const item = node.type === "array" ? node.children?.[step] : undefined;
      if (item === undefined) return node.offset;
      node = item;
      continue;
    }
    const property =
      node.type === "object" ? node.children?.find((child) => child.children?.[0]?.value === step) : undefined;
    const [keyNode, valueNode] = property?.children ?? [];
    if (keyNode === undefined || valueNode === undefined) return node.offset;
    if (validationError.atKey === true && index === validationError.path.length - 1) return keyNode.offset;
    node = valueNode;
  }
  return node.offset;
}

function lineStarts(text: string): readonly number[] {
  const starts = [0];
  for (let at = text.indexOf("\n"); at !== -1; at = text.indexOf("\n", at + 1)) starts.push(at + 1);
  return starts;
}

function lineAndColumn(starts: readonly number[], offset: number): TextPosition {
  const low = lastInteger(0, starts.length - 1, (index) => (starts[index] ?? 0) <= offset);
  return { line: low + 1, column: offset - (starts[low] ?? 0) + 1 };
}
