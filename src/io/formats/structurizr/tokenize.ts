import type { SourceFile } from "../../import/graph-reader.ts";
import type { SourceLocation } from "../../import/imported-graph.ts";
import { splitLines } from "../chart/source-lines.ts";

/** One line of the DSL. */
interface DslLine {
  /** The tokens without quotes and without the opening brace. */
  readonly tokens: readonly string[];
  readonly opensBlock: boolean;
  readonly closesBlock: boolean;
  readonly at: SourceLocation;
}

const maxLineLength = 10_000;

/** Splits a file into lines of tokens. Joins continued lines and text blocks, and drops comments. */
export function* tokenize(file: SourceFile): Generator<DslLine, void, undefined> {
  let pending: { text: string; readonly at: SourceLocation } | null = null;
  let [isInComment, isInTextBlock] = [false, false];
  for (const { text, at } of splitLines(file)) {
    if (pending === null && (isInComment || text.startsWith("/*"))) {
      isInComment = !text.includes("*/");
      continue;
    }
    if (pending === null && /^(?:#|\/\/|$)/.test(text)) continue;
    pending ??= { text: "", at };
    const segments = text.split('"""');
    const continues = text.endsWith("\\");
    for (const [index, segment] of segments.entries()) {
      if (index > 0) isInTextBlock = !isInTextBlock;
      const content = isInTextBlock ? `${segment.replaceAll('"', "'")} ` : segment.replace(/\\$/, "");
      if (pending.text.length < maxLineLength) pending.text += (index > 0 ? '"' : "") + content;
    }
    if (isInTextBlock || continues) continue;
    yield* splitBraces(pending.text.slice(0, maxLineLength), pending.at);
    pending = null;
  }
}

/** Structurizr wants a brace at the end of its line or alone on it, but a one-line block is unambiguous too. */
function* splitBraces(text: string, at: SourceLocation): Generator<DslLine, void, undefined> {
  let tokens: string[] = [];
  for (const [token, quoted] of text.matchAll(/"((?:\\"|[^"])*)"?|(?:\$\{[\w.-]*\}|[^\s"{}])+|[{}]/g)) {
    if (token === "#" || token.startsWith("//")) break;
    if (token !== "{" && token !== "}") {
      tokens.push(quoted?.replaceAll('\\"', '"') ?? token);
      continue;
    }
    if (token === "{" || tokens.length > 0) yield { tokens, opensBlock: token === "{", closesBlock: false, at };
    if (token === "}") yield { tokens: [], opensBlock: false, closesBlock: true, at };
    tokens = [];
  }
  if (tokens.length > 0) yield { tokens, opensBlock: false, closesBlock: false, at };
}
