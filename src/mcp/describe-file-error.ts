import type { Problem } from "#src/core/design/document.ts";
import { once } from "#src/core/util/once.ts";
import { schemaText } from "#src/io/schema/json-schema.ts";

/** The keys and allowed values of the design file format, which reveal nothing about a file. */
const schemaTerms = once(() => new Set(schemaText().match(/(?<=")[\w$-]+(?=")/g)));

const messagesByCode: Readonly<Record<Problem["code"], string>> = {
  syntax: "The JSON is incomplete or invalid here",
  shape: "A value is missing, repeated, or of the wrong type",
  "unknown-key": "Unknown key",
  "unknown-kind": "Unknown component type",
  "duplicate-id": "The ID is already used",
  "bad-id": "The ID is invalid",
  "missing-reference": "Nothing has this ID",
  "bad-value": "The value is invalid",
  "unsupported-version": "This release of Plimsoll can't read the file's version",
  "too-large": "The value is too large",
  "not-allowed": "This isn't allowed",
  "unbounded-call-loop": "The calls form a loop that never ends",
};

/**
 * Formats an error in a file as `file:line:column: path: message; expected value`, without any of the file's text. The
 * response goes to a model's provider, and the file can contain secrets.
 */
export function describeFileError(file: string, problem: Problem): string {
  const { code, path, line, column, message, expected } = problem;
  const position = [file, line, column].filter((item) => item !== undefined).join(":");
  // The importers never quote their input. The design reader does, and only it reports a JSON path or a column.
  if (path === "$" && column === undefined) return `${position}: ${message.replace(/\.$/, "")}; expected ${expected}`;
  const hint = [expected, expected.replace(/, such as .*/s, "")].find(quotesOnlySchemaTerms);
  return `${position}: ${knownPrefixOf(path)}: ${messagesByCode[code]}${hint === undefined ? "" : `; expected ${hint}`}`;
}

function quotesOnlySchemaTerms(text: string): boolean {
  return [...text.matchAll(/"((?:[^"\\]|\\.)*)"/g)].every(([, word = ""]) => schemaTerms().has(word));
}

/** Cuts a JSON path before the first key that the format doesn't define. */
function knownPrefixOf(path: string): string {
  let prefix = "$";
  for (const [step, key] of path.slice(1).matchAll(/\[\d+\]|\.([\w$]+)/gy)) {
    if (key !== undefined && !schemaTerms().has(key)) break;
    prefix += step;
  }
  return prefix;
}
