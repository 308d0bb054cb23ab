import type { SourceLocation } from "../../import/imported-graph.ts";
import { createLineCounter } from "../../import/line-counter.ts";
import { ReadError } from "../../import/read-error.ts";
import { Cursor } from "../../text-syntax/cursor.ts";
import { checkDepth } from "../chart/chart.ts";

export interface Segment {
  readonly text: string;
  /** A quoted segment is never a keyword, a glob, or the parent. */
  readonly isQuoted: boolean;
}

export type Path = readonly Segment[];

/** A declaration such as `a.b: label { … }`, or a chain of connections if it has arrows. */
export interface Statement {
  readonly at: SourceLocation;
  /** Empty for a spread, such as `...@file`. */
  readonly paths: readonly Path[];
  readonly arrows: readonly string[];
  /** Set for `scope.(a -> b)[0].field`, which changes connections that exist. */
  readonly reference?: { readonly scope: Path; readonly index: number | null; readonly field: Path };
  readonly value?: Value | undefined;
  readonly block?: readonly Statement[] | undefined;
}

export interface Value {
  /** An array's items are joined with ";". */
  readonly text: string;
  readonly type: "plain" | "quoted" | "literal" | "markdown" | "import";
}

const keyText =
  /(?:\\.|\$\{[^}\n]*\}|[^\n;#{}[\]:.<>()\\-]|-(?![->*\\])|\((?![^()\n]{0,300}(?:->|<-|--))[^()\n]{0,300}\)){1,500}/y;
const arrowText = /<-+>?|-+(?:\\\n *-*)?>|--+/y;
const valueText = /(?:\\[\s\S]|\$\{[^}\n]*\}|[^\n;#{}\\]){1,5000}/y;

/** Parses D2 source text. Throws a `ReadError` at the first syntax error. */
export function parseD2(source: string, { file, line }: SourceLocation): readonly Statement[] {
  const cursor = new Cursor(source);
  const lineAt = createLineCounter(source);
  const here = (): SourceLocation => ({ file, line: line - 1 + lineAt(cursor.offset) });

  function readStatements(depth: number): readonly Statement[] {
    const opening = here();
    checkDepth(depth, opening);
    const statements: Statement[] = [];
    while (true) {
      while (take(/[\s;]+|#.*|"""[\s\S]*?"""/y) !== null);
      if (cursor.isAtEnd) {
        if (depth > 0) throw new ReadError("This “{” has no closing brace.", opening);
        return statements;
      }
      if (take(/\}/y) !== null) {
        if (depth === 0) throw new ReadError("This “}” has no opening brace.", here());
        return statements;
      }
      statements.push(readStatement(depth));
    }
  }

  function take(pattern: RegExp): string | null {
    return cursor.takeSticky(pattern)?.[0] ?? null;
  }

  /** Like `take`, but skips spaces first. */
  function takeToken(pattern: RegExp): string | null {
    take(/[ \t]+/y);
    return take(pattern);
  }

  function readStatement(depth: number): Statement {
    const at = here();
    if (take(/\.\.\.(?=[@$])/y) !== null) return { at, paths: [], arrows: [], value: readValue() };
    const key = readKey();
    const value = takeToken(/:/y) === null ? undefined : readValue();
    const block = takeToken(/\{/y) === null ? undefined : readStatements(depth + 1);
    if (takeToken(/(?=[\n;#}]|$)/y) === null)
      throw new ReadError("This line has unexpected text. Put quotes around a name with special characters.", here());
    return { at, ...key, value, block };
  }

  function readKey(): Pick<Statement, "paths" | "arrows" | "reference"> {
    const first = readPath();
    if (takeToken(/\(/y) === null) return readChain(first);
    const chain = readChain(readPath());
    const index = /\d+/.exec(takeToken(/\)(?:\[[^\]\n]*\])?\.?/y) ?? "")?.[0];
    return {
      ...chain,
      reference: { scope: first, index: index === undefined ? null : Number(index), field: readPath() },
    };
  }

  function readChain(first: Path): Pick<Statement, "paths" | "arrows"> {
    const [paths, arrows]: [Path[], string[]] = [[first], []];
    for (let arrow = takeToken(arrowText); arrow !== null; arrow = takeToken(arrowText)) {
      arrows.push(arrow);
      paths.push(readPath());
    }
    if (paths.some((path) => path.length === 0))
      throw new ReadError(arrows.length > 0 ? "This connection is missing one end." : "This line has no name.", here());
    return { paths, arrows };
  }

  function readPath(): Path {
    const segments: Segment[] = [];
    do {
      const quoted = readQuoted();
      const text = quoted?.text ?? take(keyText)?.trim();
      if (text === undefined) break;
      checkDepth(segments.push({ text: quoted ? text : decodeEscapes(text), isQuoted: quoted !== null }), here());
    } while (takeToken(/\./y) !== null);
    return segments;
  }

  function readQuoted(): Value | null {
    const quote = takeToken(/["']/y);
    if (quote === null) return null;
    const text = take(quote === '"' ? /(?:\\[\s\S]|[^"\\\n]){0,5000}"/y : /(?:''|[^'\n]){0,5000}'/y)?.slice(0, -1);
    if (text === undefined) throw new ReadError("This quoted text has no closing quote.", here());
    return quote === '"'
      ? { text: decodeEscapes(text), type: "quoted" }
      : { text: text.replaceAll("''", "'"), type: "literal" };
  }

  function readValue(): Value | undefined {
    const quoted = readQuoted();
    if (quoted !== null) return quoted;
    if (take(/@/y) !== null) return { text: (readQuoted()?.text ?? take(valueText) ?? "").trim(), type: "import" };
    const list = take(/\[[^\]]{0,5000}\](?=[ \t]*(?:[\n;#}]|$))/y);
    if (list !== null) return { text: list.slice(1, -1).replaceAll("\n", ";").replace(/["']/g, ""), type: "plain" };
    const fence = take(/\|[^\s\p{L}\p{N}_]{0,9}/uy);
    if (fence !== null) return readBlockString(fence);
    const text = take(valueText)?.trim();
    return text ? { text: decodeEscapes(text), type: "plain" } : undefined;
  }

  /** A block string opens with a pipe, optional symbols, and a language, and closes with the symbols and a pipe. */
  function readBlockString(fence: string): Value {
    const closing = `${fence.slice(1)}|`;
    const end = source.indexOf(closing, cursor.offset);
    if (end === -1) throw new ReadError(`This block string has no closing “${closing}”.`, here());
    const content = source.slice(cursor.offset, end);
    cursor.offset = end + closing.length;
    return { text: content.replace(/^\w*/, "").replace(/^[ \t]*(?:#{1,6}|[-*]) /gm, ""), type: "markdown" };
  }

  return readStatements(0);
}

function decodeEscapes(text: string): string {
  return text.replace(/\\([\s\S])/g, (_, char: string) => (char === "n" ? "\n" : char === "\n" ? " " : char));
}
