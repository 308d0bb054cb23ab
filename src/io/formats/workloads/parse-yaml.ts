import { Composer, type CST, isAlias, isMap, isScalar, isSeq, Lexer, LineCounter, type ParsedNode, Parser } from "yaml";
import { withPlainSpaces } from "#src/core/util/control-chars.ts";
import type { SourceFile } from "#src/io/import/graph-reader.ts";
import type { SourceLocation } from "#src/io/import/imported-graph.ts";
import { ReadError } from "#src/io/import/read-error.ts";
import type { ReadBudget } from "./read-budget.ts";
import { itemsAt, type YamlNode } from "./yaml-node.ts";

const maxDepth = 64;

/** The parser's own messages quote the source, which might be a secret. */
const causes: Readonly<Record<string, string>> = {
  BAD_DQ_ESCAPE: "a quoted string has an invalid escape sequence",
  BAD_INDENT: "the indentation is inconsistent, or a bracket isn't closed",
  BAD_SCALAR_START: "a value starts with a reserved character and needs quotes",
  BLOCK_AS_IMPLICIT_KEY: "the indentation is inconsistent, or a value contains a colon and needs quotes",
  MISSING_CHAR: "a quote, bracket, colon, or dash is missing",
  MULTILINE_IMPLICIT_KEY: "a key has no colon, or the indentation is inconsistent",
  TAB_AS_INDENT: "it's indented with a tab instead of spaces",
};

/** Parses the documents of a YAML or JSON file, and applies merge keys. Throws a `ReadError` if it can't. */
export function parseYaml(source: SourceFile, budget: ReadBudget): YamlNode[] {
  // YAML copied from a web page has no-break spaces, which the parser would take for part of a key or a value.
  const file = { ...source, text: withPlainSpaces(source.text) };
  try {
    return parseDocuments(file, budget);
  } catch (error) {
    const text =
      file.text.length > maxRepairedLength
        ? file.text
        : file.text.replace(quotedValue, (value) => value.replaceAll("\n", `\n${" ".repeat(40)}`));
    if (text === file.text) throw error;
    try {
      return parseDocuments({ path: file.path, text }, budget);
    } catch {
      throw error;
    }
  }
}

/** YAML requires the later lines of a quoted value to be indented. Docker and Kubernetes don't, so a retry indents them. */
const quotedValue = /(?<=[:-] )(?:'[^']*'(?:'[^']*')*|"[^"\\]*(?:\\[\s\S][^"\\]*)*")/g;
const maxRepairedLength = 500_000;

function parseDocuments(file: SourceFile, budget: ReadBudget): YamlNode[] {
  const lines = new LineCounter();
  const locate = (start: number, end = start): Required<SourceLocation> => {
    while (end > start && " \n".includes(file.text.charAt(end))) end -= 1;
    return { file: file.path, line: lines.linePos(start).line, endLine: lines.linePos(end).line };
  };
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  function* readTokens(): Generator<CST.Token> {
    for (const lexeme of new Lexer().lex(file.text)) {
      yield* parser.next(lexeme);
      if (!budget.takeToken())
        throw new ReadError(
          "The YAML is too large, so import one part of the system at a time.",
          locate(parser.offset),
        );
      if (parser.stack.length > maxDepth)
        throw new ReadError(`The YAML is nested more than ${maxDepth} levels deep.`, locate(parser.offset));
    }
    yield* parser.end();
  }
  const documents: YamlNode[] = [];
  // The check for duplicate keys takes quadratic time. Without it, the last value wins.
  for (const { errors, contents } of new Composer({ schema: "failsafe", uniqueKeys: false }).compose(readTokens())) {
    const [error] = errors;
    if (error !== undefined) {
      const cause = causes[error.code] ?? "it has an unexpected character or indentation";
      throw new ReadError(`The YAML is invalid because ${cause}.`, locate(error.pos[0]));
    }
    if (contents !== null) documents.push(convertDocument(contents, locate, budget));
  }
  return documents;
}

interface Anchor {
  readonly node: YamlNode;
  readonly values: number;
  readonly chars: number;
  readonly height: number;
}

function convertDocument(
  root: ParsedNode,
  locate: (start: number, end?: number) => SourceLocation,
  budget: ReadBudget,
): YamlNode {
  const anchors = new Map<string, Anchor>();
  let deepest = 0;

  function charge(values: number, chars: number, depth: number, at: SourceLocation): void {
    budget.spend(values, chars, at);
    deepest = Math.max(deepest, depth);
    if (depth > 2 * maxDepth) throw new ReadError("The YAML is nested too deeply after its aliases are expanded.", at);
  }

  function convert(source: ParsedNode | null, start: number, depth: number): YamlNode {
    const at = locate(start, Math.max(start, (source?.range[1] ?? 0) - 1));
    if (isAlias(source)) {
      const anchor = anchors.get(source.source);
      if (anchor === undefined)
        throw new ReadError("A YAML alias refers to an anchor that isn't defined above it.", at);
      charge(anchor.values, anchor.chars, depth + anchor.height, at);
      return { ...anchor.node, at };
    }
    const [values, chars, outerDeepest] = [budget.values, budget.chars, deepest];
    deepest = depth;
    const node = { at, ...(source?.tag === undefined ? {} : { tag: source.tag }), ...convertContent(source, depth) };
    charge(1, node.text?.length ?? 0, depth, at);
    if (source?.anchor !== undefined) {
      const size = { values: budget.values - values, chars: budget.chars - chars, height: deepest - depth };
      anchors.set(source.anchor, { node, ...size });
    }
    deepest = Math.max(deepest, outerDeepest);
    return node;
  }

  function convertContent(source: ParsedNode | null, depth: number): Pick<YamlNode, "text" | "items" | "fields"> {
    if (isScalar(source)) {
      const isNull = source.type === "PLAIN" && /^(?:|~|null|Null|NULL)$/.test(source.source);
      return isNull ? {} : { text: source.source };
    }
    if (isSeq(source)) {
      // The tags !!omap and !!pairs make the parser return pairs, which have no range.
      const items = (source.items as ParsedNode[]).filter((item) => "range" in item);
      return { items: items.map((item) => convert(item, item.range[0], depth + 1)) };
    }
    if (!isMap(source)) return {};
    const fields = new Map<string, YamlNode>();
    for (const pair of source.items) {
      const key = pair.key as ParsedNode;
      const name = convert(key, key.range[0], depth + 1).text;
      const value = convert(pair.value as ParsedNode | null, key.range[0], depth + 1);
      if (name === "<<") {
        for (const merged of itemsAt(value))
          for (const [inherited, node] of merged.fields ?? []) if (!fields.has(inherited)) fields.set(inherited, node);
      } else if (name !== undefined) fields.set(name, value);
    }
    return { fields };
  }

  return convert(root, root.range[0], 0);
}
