import { minOf } from "#src/core/util/collections.ts";
import type { SourceFile } from "#src/io/import/graph-reader.ts";
import type { SourceLocation } from "#src/io/import/imported-graph.ts";
import { createLineCounter } from "#src/io/import/line-counter.ts";
import { ReadError } from "#src/io/import/read-error.ts";

/** Operators, indexes ("."), tuples ("[]"), objects ("{}"), and templates ("$") are calls. A splat is a loop. */
export type Expression =
  | { readonly type: "literal"; readonly value: string | number | boolean | null }
  | { readonly type: "name"; readonly name: string }
  | { readonly type: "call"; readonly name: string; readonly args: readonly Expression[]; readonly spreads?: boolean }
  | Loop;

export interface Loop {
  readonly type: "loop";
  readonly names: readonly [key: string, value: string];
  readonly source: Expression;
  readonly value: Expression;
  readonly key?: Expression | undefined;
  readonly filter?: Expression | undefined;
  readonly groups?: boolean;
}

export interface Block {
  readonly type: string;
  readonly labels: readonly string[];
  readonly attributes: ReadonlyMap<string, Expression>;
  readonly blocks: readonly Block[];
  readonly at: SourceLocation;
}

const maxDepth = 100;
const maxValues = 300_000;
const blanks = /[^\S\n]+|(?:#|\/\/)[^\n]*|\/\*[\s\S]*?\*\//y;
const blankLines = new RegExp(`\\s+|${blanks.source}`, "y");
const identifier = /[\p{L}_][\p{L}\p{N}_-]*(?:::[\w-]+)*/uy;
/** From lowest to highest precedence. */
const operators = [/\|\|/y, /&&/y, /[=!]=/y, /[<>]=?/y, /[+-]/y, /[*/%]/y];
const escapes: Readonly<Record<string, string>> = { n: "\n", r: "\r", t: "\t" };

export const literal = (value: string | number | boolean | null): Expression => ({ type: "literal", value });
export const call = (name: string, ...args: Expression[]): Expression => ({ type: "call", name, args });

/** Parses HCL's native syntax, or throws a `ReadError`. */
export const parseHcl = (file: SourceFile): Block => createParser(file).readBody("", [], /$/y);

export const parseTemplate = (file: SourceFile, line?: number): Expression =>
  createParser(file, line).readTemplate(/$/y, false);

/** A line of a template, or the part of one between interpolations. */
interface Text {
  readonly type: "literal";
  value: string;
}

/** Removes the indentation that a heredoc's lines share. A line that a strip marker joins to another keeps its own. */
function removeIndentation(texts: readonly Text[]): void {
  const lines = texts.filter(
    ({ value }, index) => (texts[index - 1]?.value.endsWith("\n") ?? true) && !/^\s*\n$/.test(value),
  );
  const width = minOf(lines, ({ value }) => value.search(/\S|$/));
  for (const line of lines) line.value = line.value.slice(width);
}

/** @param fixedLine the line of a JSON string that contains the text */
function createParser(file: SourceFile, fixedLine?: number) {
  const lineAt = fixedLine ? () => fixedLine : createLineCounter(file.text);
  let offset = 0;
  let depth = 0;
  let values = 0;
  /** A line break ends an expression, except in parentheses and brackets. */
  let isMultiline = false;

  function readBody(type: string, labels: readonly string[], end: RegExp): Block {
    const line = lineAt(offset);
    const attributes = new Map<string, Expression>();
    const blocks: Block[] = [];
    const label = (): string | undefined => take(identifier, false) ?? take(/"[^"\n]*"/y, false)?.slice(1, -1);
    while (take(end) === undefined) {
      const name = label() ?? fail(type === "" ? "a block or an attribute" : "an attribute or “}”");
      if (take(/=/y, false)) attributes.set(name, readExpression(false));
      else {
        const names: string[] = [];
        for (let next = label(); next !== undefined; next = label()) names.push(next);
        if (!take(/\{/y, false)) fail("“=” or “{”");
        blocks.push(nested(() => readBody(name, names, /\}/y)));
      }
      // Terraform 0.11 allows commas here.
      take(/,/y);
    }
    return { type, labels, attributes, blocks, at: { file: file.path, line, endLine: lineAt(offset) } };
  }

  /** Reads up to `end`, or up to a directive that ends the enclosing one. */
  function readTemplate(end: RegExp, isQuoted: boolean, texts: Text[] = []): Expression {
    const segments: Expression[] = [];
    const close = (): unknown => take(/~\}/y) ?? expect(/\}/y);
    const directive = (word: string): unknown => match(new RegExp(`%\\{~?\\s*${word}`, "y"));
    const section = (): Expression => {
      close();
      return call(
        "$",
        nested(() => readTemplate(end, isQuoted, texts)),
      );
    };
    for (let text = "", start = offset; ;) {
      const isEnd = sees(end) || sees(/%\{~?\s*(?:else|end)/y);
      const isText = !isEnd && !sees(/[$%]\{/y);
      if (text === "") start = offset;
      else if (!isText || sees(/(?<=\n)/y)) {
        // A strip marker reaches no further than one line.
        if (file.text.endsWith("~}", start)) text = text.trimStart();
        const line: Text = { type: "literal", value: (sees(/[$%]\{~/y) ? text.trimEnd() : text).normalize() };
        segments.push(line);
        texts.push(line);
        text = "";
        continue;
      }
      if (isText) {
        text += readCharacters(isQuoted);
        continue;
      }
      if (!sees(end)) texts.push({ type: "literal", value: "" });
      if (isEnd)
        return segments.length < 2 ? (segments[0] ?? literal("")) : { type: "call", name: "$", args: segments };
      if (match(/\$\{~?/y)) segments.push(readExpression());
      else {
        const isLoop = directive("for");
        if (isLoop) segments.push(call("join", literal(""), { ...readLoopHead(), value: section() }));
        else if (!directive("if")) fail("“if” or “for”");
        else segments.push(call("?", readExpression(), section(), directive("else") ? section() : literal("")));
        if (!directive(isLoop ? "endfor" : "endif")) fail("the end of a directive");
      }
      close();
    }
  }

  function readCharacters(isQuoted: boolean): string {
    const escaped = match(
      isQuoted ? /\$\$\{|%%\{|\\(?:u[\da-fA-F]{4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4}|.)/y : /\$\$\{|%%\{/y,
    )?.slice(1);
    if (escaped === undefined)
      return match(isQuoted ? /[^"\\$%\n]+|[$%]/y : /[^$%\n]+|[$%\n]/y) ?? fail("the end of a string");
    return escaped.length > 2
      ? String.fromCodePoint(Number.parseInt(escaped.slice(1), 16))
      : (escapes[escaped] ?? escaped);
  }

  function readExpression(spansLines = true): Expression {
    const outer = isMultiline;
    isMultiline = spansLines;
    const result = nested(() => {
      const condition = readBinary(0);
      if (!take(/\?/y, spansLines)) return condition;
      return call("?", condition, readExpressionBefore(/:/y), readExpression(spansLines));
    });
    isMultiline = outer;
    return result;
  }

  function readExpressionBefore(end: RegExp): Expression {
    const result = readExpression();
    expect(end);
    return result;
  }

  function readBinary(level: number): Expression {
    const pattern = operators[level];
    if (pattern === undefined) {
      const sign = take(/!|-(?!\d)/y, isMultiline);
      if (sign === undefined) return readAccessors(readTerm());
      const operand = nested(() => readBinary(level));
      return sign === "!" ? call("!", operand) : call("*", literal(-1), operand);
    }
    for (let left = readBinary(level + 1); ;) {
      const operator = take(pattern, isMultiline);
      if (operator === undefined) return left;
      left = call(operator, left, readBinary(level + 1));
    }
  }

  /** An index after the older splat, ".*", applies to the whole list instead of each item. */
  function readAccessors(start: Expression, takesIndexes = true): Expression {
    for (let target = start; ;) {
      const token = take(takesIndexes ? /\.\*|\[ *\* *\]|\.(?!\.)|\[/y : /\.(?![.*])/y, isMultiline);
      if (token === undefined) return target;
      if (token === "[") target = call(".", target, readExpressionBefore(/\]/y));
      else if (token === ".") target = call(".", target, literal(match(/\d+/y) ?? readName()));
      else {
        const value = nested(() => readAccessors({ type: "name", name: "*" }, token !== ".*"));
        target = { type: "loop", names: ["", "*"], source: call("[*]", target), value };
      }
    }
  }

  function readTerm(): Expression {
    if (++values > maxValues) throw new ReadError(`${file.path} has more than 300,000 values, so split it.`);
    const token =
      match(/["([{]|<<-?[\w-]{1,100}[ \t]*\n|-?\d+(?:\.\d+)?(?:e[+-]?\d+)?/iy) ?? match(identifier) ?? fail("a value");
    if (/^[-\d.]{16,}$|^-[0.]+$/.test(token)) return call("tonumber", literal(token));
    if (/^-?\d/.test(token)) return literal(Number(token));
    if (/^(?:true|false|null)$/.test(token)) return literal(token === "null" ? null : token === "true");
    if (token === "(") return readExpressionBefore(/\)/y);
    if (token === '"' || token.startsWith("<<")) {
      const end = token === '"' ? /"/y : new RegExp(`^[ \\t]*${token.replace(/^<<-?/, "").trim()}[ \\t]*$`, "my");
      const texts: Text[] = [];
      const template = readTemplate(end, token === '"', texts);
      if (token.startsWith("<<-")) removeIndentation(texts);
      return match(end) ? template : fail("the end of a string");
    }
    if (token !== "[" && token !== "{")
      return take(/\(/y, false) ? readItems(token, /\)/y) : { type: "name", name: token };
    const end = token === "[" ? /\]/y : /\}/y;
    if (!take(/for\s+(?=\w)/y)) return readItems(token === "[" ? "[]" : "{}", end);
    const head = readLoopHead();
    expect(/:/y);
    const key = token === "{" ? readExpressionBefore(/=>/y) : undefined;
    const value = readExpression();
    const groups = take(/\.{3}/y) !== undefined;
    const filter = take(/if\b/y) ? readExpression() : undefined;
    expect(end);
    return { ...head, key, value, groups, filter };
  }

  function readItems(name: string, end: RegExp): Expression {
    const args: Expression[] = [];
    let spreads = false;
    while (!take(end)) {
      const bareKey = name === "{}" && match(/[\p{L}_][\p{L}\p{N}_-]*(?=\s*(?:=(?!=)|:(?!:)))/uy);
      const item = bareKey ? literal(bareKey) : readExpression();
      if (name !== "{}") args.push(item);
      else if (!take(/[=:]/y)) fail("“=”");
      else args.push(call("[]", item, readExpression(false)));
      spreads = take(/\.{3}/y) !== undefined;
      if (!take(/,/y) && name !== "{}" && !sees(end)) fail("a comma or a closing bracket");
    }
    return { type: "call", name, args, spreads };
  }

  function readLoopHead(): Omit<Loop, "value"> {
    const first = readName();
    const names: Loop["names"] = take(/,/y) ? [first, readName()] : ["", first];
    expect(/in/y);
    return { type: "loop", names, source: readExpression() };
  }

  function nested<Node>(parse: () => Node): Node {
    if (++depth > maxDepth) fail(`at most ${maxDepth} levels of nesting`);
    const node = parse();
    depth--;
    return node;
  }

  function readName(): string {
    return take(identifier) ?? fail("a name");
  }

  function expect(token: RegExp): string {
    return take(token) ?? fail(`“${token.source.replace("\\", "")}”`);
  }

  /** Matches after any spaces and comments. */
  function take(pattern: RegExp, skipsLines = true): string | undefined {
    while (match(skipsLines ? blankLines : blanks));
    return match(pattern);
  }

  function match(pattern: RegExp): string | undefined {
    if (!sees(pattern)) return undefined;
    const text = file.text.slice(offset, pattern.lastIndex);
    offset = pattern.lastIndex;
    return text;
  }

  function sees(pattern: RegExp): boolean {
    pattern.lastIndex = offset;
    return pattern.test(file.text);
  }

  function fail(expected: string): never {
    const at = { file: file.path, line: lineAt(offset) };
    throw new ReadError(`The Terraform source needs ${expected} here.`, at);
  }

  return { readBody, readTemplate };
}
