import type { SourceFile } from "#src/io/import/graph-reader.ts";
import type { ReadBudget } from "../workloads/read-budget.ts";
import type { Variable } from "../workloads/workload.ts";

export type Environment = ReadonlyMap<string, Variable>;

export interface Interpolated {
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
  /^[ \t]*(?:export +)?([\w.-]{1,200})[ \t]*[=:][ \t]*(?:"((?:[^"\\]|\\[\s\S]){0,20000})"|'([^']{0,20000})'|(.*))/gm;

/** Parses a `.env` file. A value can refer to the variables above it and to those in `outer`, which have priority. */
export function parseEnvFile({ path, text }: SourceFile, outer: Environment, budget: ReadBudget): Environment {
  const variables = new Map<string, Variable>();
  let [line, offset] = [1, 0];
  for (const { 1: name = "", 2: doubleQuoted, 3: singleQuoted, 4: plain = "", index } of text.matchAll(assignment)) {
    for (; offset < index; offset += 1) if (text[offset] === "\n") line += 1;
    const raw = doubleQuoted?.replace(/\\(["\\])/g, "$1") ?? plain.replace(/[ \t]#.*/, "").trim();
    const value =
      singleQuoted === undefined
        ? interpolate(raw, (other) => (outer.get(other) ?? variables.get(other))?.text)
        : { text: singleQuoted };
    const at = { file: path, line };
    budget.spend(1, value.text.length, at);
    variables.set(name, { name, ...value, at });
  }
  return variables;
}
