import type { SourceFile } from "#src/io/import/graph-reader.ts";
import { createLineCounter } from "#src/io/import/line-counter.ts";
import type { ReadBudget } from "../workloads/read-budget.ts";
import type { Variable } from "../workloads/workload.ts";

export type Environment = ReadonlyMap<string, Variable>;

interface Interpolated {
  readonly text: string;
  /** True if the text refers to a variable that has neither a value nor a default. */
  readonly isUnset: boolean;
}

/** Variables that repeat each other grow exponentially, and no address is this long. */
const maxValueLength = 4000;
const maxNesting = 10;

/** Substitutes `$NAME` and `${NAME}`, with the `-`, `+`, and `?` operators of the Compose specification. */
export function interpolate(text: string, lookUp: (name: string) => string | undefined): Interpolated {
  const token = /\$\$|\$([A-Za-z_]\w*)|\$\{(\w+)(?:(:?)([-+?])|\})|\}/g;
  let position = 0;
  let substitutedLength = 0;

  function readUntilBrace(depth: number): Interpolated {
    let [result, isUnset] = ["", false];
    for (let match = token.exec(text); match !== null; match = position < text.length ? token.exec(text) : null) {
      const [whole, bare, braced, colon, operator] = match;
      result += text.slice(position, match.index);
      position = token.lastIndex;
      if (whole === "}" && depth > 0) return { text: result, isUnset };
      const name = bare ?? braced;
      if (name === undefined) {
        result += whole.charAt(0);
        continue;
      }
      const value = lookUp(name);
      const operand = operator !== undefined && depth < maxNesting ? readUntilBrace(depth + 1) : undefined;
      const isSet = value !== undefined && (colon !== ":" || value !== "");
      if (operand !== undefined && (operator === "+" ? isSet : operator === "-" && !isSet)) {
        result += operand.text;
        isUnset ||= operand.isUnset;
      } else if (operator !== "+") {
        const inserted = (value ?? "").slice(0, Math.max(0, maxValueLength - substitutedLength));
        substitutedLength += inserted.length;
        result += inserted;
        isUnset ||= value === undefined;
      }
      token.lastIndex = position;
    }
    result += text.slice(position);
    position = text.length;
    return { text: result, isUnset };
  }

  return readUntilBrace(0);
}

const assignment =
  /^[ \t]*(?:export +)?([\w.-]{1,200})[ \t]*(?:$|[=:][ \t]*("((?:[^"\\]|\\[\s\S]){0,20000})"|'([^']{0,20000})'|.*))/gm;

/**
 * Parses a `.env` file. A value can refer to the variables above it and to those in `outer`, which have priority.
 * @param known an earlier result for the file, whose locations are reused
 */
export function parseEnvFile(
  { path, text }: SourceFile,
  outer: readonly Environment[] | "raw",
  budget: ReadBudget,
  known?: Environment,
): Environment {
  const variables = new Map<string, Variable>();
  const scopes = outer === "raw" ? [] : [...outer, variables];
  const lookUp = (name: string): string | undefined => scopes.find((scope) => scope.has(name))?.get(name)?.text;
  const lineAt = createLineCounter(text);
  budget.spend(0, text.length, { file: path, line: 1 });
  for (const { 1: name = "", 2: whole, 3: doubleQuoted, 4: singleQuoted, index } of text.matchAll(assignment)) {
    const literal = whole === undefined ? lookUp(name) : outer === "raw" ? whole : singleQuoted;
    const unescaped = doubleQuoted?.replace(/\\(["\\$])/g, (_, char: string) => (char === "$" ? "$$" : char));
    const template = unescaped ?? whole?.replace(/[ \t]#.*/, "").trim();
    if ((literal ?? template) === undefined) continue;
    const value = literal === undefined ? interpolate(template ?? "", lookUp) : { text: literal };
    const at = known?.get(name)?.at ?? { file: path, line: lineAt(index) };
    budget.spend(1, value.text.length, at);
    variables.set(name, { name, ...value, at });
  }
  return variables;
}
