import { Lexer, type MarkedToken, type Token, Tokenizer, type Tokens } from "marked";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import type { StyleValue } from "../style/style.ts";
import { parseStep } from "./parse-step.ts";

/** Text in one style. It's never markup. */
export interface Span {
  readonly text: string;
  readonly isBold?: boolean;
  readonly isItalic?: boolean;
  readonly isCode?: boolean;
  readonly href?: string;
}

export interface TableBlock {
  readonly type: "table";
  /** The first row is the header. */
  readonly rows: readonly (readonly (readonly Span[])[])[];
  readonly align: readonly (StyleValue<"align"> | null)[];
}

export interface ListItem {
  /** As typed, such as "-" or "3.". */
  readonly marker: string;
  readonly blocks: readonly Block[];
}

/** Spans keep their line breaks, and each empty line between blocks is a "blank". Only a heading has a `depth`. */
export type Block =
  | {
      readonly type: "paragraph" | "heading" | "code" | "blank";
      readonly spans: readonly Span[];
      readonly depth?: number;
    }
  | { readonly type: "list"; readonly ordered: boolean; readonly items: readonly ListItem[] }
  | TableBlock;

/** Unlike in CommonMark, the next ordinary line ends a list or a table, as it appears to on a whiteboard. */
class NoteTokenizer extends Tokenizer {
  override list(source: string): Tokens.List | undefined {
    return super.list(textBefore(source, /\n+(?![-*+]\s|\d+[.)]\s)\S/));
  }

  /** Keeps the indentation of each line. */
  override paragraph(source: string): Tokens.Paragraph | undefined {
    const token = super.paragraph(source);
    return token && /^\s/m.test(token.raw) ? { ...token, tokens: this.lexer.inline(token.raw.trimEnd()) } : token;
  }

  override table(source: string): Tokens.Table | undefined {
    return super.table(textBefore(source, /\n(?!.*\|)/));
  }
}

function textBefore(source: string, end: RegExp): string {
  return source.slice(0, end.exec(source)?.index);
}

const tokenizer = new NoteTokenizer();
// Plain notes contain these by accident: indentation, `<T>`, "> 5 ms", "~1 s", URLs, and lines of hyphens.
for (const rule of ["code", "html", "tag", "def", "lheading", "blockquote", "del", "autolink", "url", "br"] as const)
  tokenizer[rule] = () => undefined;

/** Parses headings, lists, tables, fenced code, inline styles, and links. Other syntax, including HTML, stays text. */
export function parseMarkdown(source: string): readonly Block[] {
  return toBlocks(new Lexer({ gfm: true, tokenizer }).lex(source));
}

/** Deeply nested lists, very wide tables, and long runs of whitespace can take quadratic time. */
const costlyPattern = /^(?:[ \t]*(?:[-*+]|\d+[.)])[ \t]){9}|^(?:[^|\n]*\|){18}|\s{200}/m;
/** Wrapping a line takes time in proportion to its length times its spans. */
const maxDelimiters = 200;
const maxLines = 600;
/** Emphasis can nest across lines, and the lexer recurses into it. */
const maxNestable = 800;

/** Parses a user's text. Text that would be slow to parse stays plain. */
export function parseNote(source: string): readonly Block[] {
  const lines = source.split(/[\r\n]/);
  const isPlain =
    !/[-*_`#|[]|\d[.)] /.test(source) ||
    costlyPattern.test(source) ||
    lines.length > maxLines ||
    source.split(/[*_[]/).length > maxNestable ||
    lines.some((line) => line.split(/[*_`[\\<]/).length > maxDelimiters);
  return isPlain ? [{ type: "paragraph", spans: [{ text: source }] }] : parseMarkdown(source);
}

/** Parses a title and a list of steps. Markdown's own lists can't have markers such as "2b.". */
export function parseStepList(source: string): readonly Block[] {
  const blocks: Block[] = [];
  let items: ListItem[] = [];
  for (const line of source.split("\n")) {
    const [, step = "", text = ""] = /^(\S+)\. (.*)$/s.exec(line) ?? [];
    if (parseStep(step) === undefined) {
      blocks.push(...parseNote(line));
      items = [];
    } else {
      if (items.length === 0) blocks.push({ type: "list", ordered: true, items });
      items.push({ marker: `${step}.`, blocks: parseNote(text) });
    }
  }
  return blocks;
}

const blank: Block = { type: "blank", spans: [] };

function toBlocks(tokens: readonly Token[]): readonly Block[] {
  return (tokens as readonly MarkedToken[]).flatMap((token): Block | Block[] => {
    switch (token.type) {
      case "space":
        return token.raw
          .split("\n")
          .slice(2)
          .map(() => blank);
      case "heading":
        return { type: "heading", depth: token.depth, spans: toSpans(token.tokens) };
      case "code":
        return { type: "code", spans: [{ text: token.text, isCode: true }] };
      case "list":
        return { type: "list", ordered: token.ordered, items: token.items.map(toListItem) };
      case "table": {
        const rows = [token.header, ...token.rows].map((row) => row.map((cell) => toSpans(cell.tokens)));
        return { type: "table", rows, align: token.align };
      }
      case "checkbox":
        return [];
      default:
        return {
          type: "paragraph",
          spans: "tokens" in token ? toSpans(token.tokens) : [{ text: token.raw.trimEnd() }],
        };
    }
  });
}

function toListItem({ raw, tokens }: Tokens.ListItem): ListItem {
  const [first] = tokens;
  const marker = first?.type === "checkbox" ? first.raw.trim() : textBefore(raw.trim(), /\s/);
  return { marker, blocks: [...toBlocks(tokens), ...(raw.endsWith("\n\n") ? [blank] : [])] };
}

function toSpans(tokens: readonly Token[] = [], style: Partial<Span> = {}): readonly Span[] {
  return (tokens as readonly MarkedToken[]).flatMap((token, index) => {
    const { type, raw } = token;
    // Keeps `2*3*4`, `2**10 or 2**20`, `/users/*/posts/*`, and `__init__` as typed.
    const followsWord = /[\w/.:]$/.test(tokens[index - 1]?.raw ?? "");
    if (type === "em" && !followsWord) return toSpans(token.tokens, { ...style, isItalic: true });
    // A bold label can touch one word, as in "**Note**s" or "Owner:**Ann**".
    const touchesBothSides = followsWord && /^[\w/]/.test(tokens[index + 1]?.raw ?? "");
    if (type === "strong" && raw.startsWith("*") && !touchesBothSides)
      return toSpans(token.tokens, { ...style, isBold: true });
    if (type === "codespan") return { ...style, text: token.text, isCode: true };
    if (type === "link" && /^(?:https?:\/\/|#\/)/.test(token.href))
      return { ...style, text: textOf(toSpans(token.tokens)), href: token.href };
    // Other backslashes are likely part of a path or a regular expression.
    return { ...style, text: raw.replace(/^\\(?=[-*_`#|[]$)/, "") };
  });
}

/** Makes one line of text safe to put in a table cell or after a list marker. */
export function escapeNote(text: string): string {
  return text
    .trim()
    .replace(/\s+/g, " ")
    .replace(/[*`#|[]|\b_|^-/g, "\\$&");
}

export function textOf(spans: readonly Span[]): string {
  return spans.map(({ text, href }) => (href === undefined ? text : `${text} (${href})`)).join("");
}

/** Returns a user's text without its formatting, for screen readers, search, and formats that have no Markdown. */
export function plainText(markdown: string): string {
  return blocksToText(parseNote(markdown));
}

function blocksToText(blocks: readonly Block[]): string {
  const lines = blocks.flatMap((block) => {
    if (block.type === "list") return block.items.map((item) => `${item.marker} ${blocksToText(item.blocks)}`);
    if (block.type === "table") return block.rows.map((row) => joinNonEmpty(row.map(textOf), ", "));
    return textOf(block.spans);
  });
  return lines.join("\n");
}
