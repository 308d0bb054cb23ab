import { catalog } from "#library/catalog.ts";
import { findPresets } from "#src/core/component-api/find-presets.ts";
import { Cursor } from "./cursor.ts";
import type { Amounts, ParsedNode, ParseWarning, TextRange } from "./parsed-text.ts";
import { decodeLineBreaks, takeQuoted } from "./quoted-text.ts";
import { mergeAmounts, readAmounts, readCountBefore } from "./read-amounts.ts";
import { wordEnds } from "./read-suffixes.ts";
import { skipBlanks, takeToken } from "./tokens.ts";
import { findUnknownAmount } from "./unknown-amount.ts";
import { conjunction, matchVerb } from "./verbs.ts";

export type ParsedNodeFields = Omit<ParsedNode, "parentIndex" | "isGroup">;

interface NodeParseResult {
  readonly component: ParsedNodeFields;
  /** The numeric values after the name, such as "x4". They're also merged into `component`. */
  readonly amounts: Amounts;
  readonly warnings: readonly ParseWarning[];
}

interface ParseContext {
  /** The bracket that ends the enclosing list, if any. */
  readonly listEnd: string | undefined;
  readonly isSentence: boolean;
  /**
   * True if the text after a comma can be more settings instead of a new component, as in "postgres with 8 shards, 2
   * replicas".
   */
  readonly continuesAmounts: boolean;
}

/** Matches a list marker, as in "- api", "* api", or "1. api". It isn't part of the name. */
const bullet = /^(?:[-*•]|\d{1,3}[.)])[ \t]+/;

const article = /^(?:the|an?) +(?=\S)/i;

/** Matches a name in Markdown emphasis or code, or in the borders of a text diagram, such as "| API |". */
const markup = /^(\*{1,3}|_{1,2}|`|\|) ?([^*`|]{1,200}?) ?\1$|^<([^<>]{1,200})>$/;

function withoutMarkup(name: string): string {
  const [, , inner, inAngles] = markup.exec(name) ?? [];
  return inner ?? inAngles ?? name;
}

function endsName(cursor: Cursor, { listEnd, isSentence }: ParseContext): boolean {
  if (cursor.text.charAt(cursor.offset) === listEnd) return true;
  return matchVerb(cursor) !== null || (isSentence && cursor.matchSticky(conjunction) !== null);
}

/**
 * Advances to the next operator (or to the end if `context` is null), skipping over parentheses. Returns the range of
 * the last pair of parentheses.
 */
function skipName(cursor: Cursor, context: ParseContext | null): TextRange | null {
  const { text } = cursor;
  let pair: TextRange | null = null;
  while (!cursor.isAtEnd) {
    const { offset } = cursor;
    if (context !== null && (takeToken(cursor) !== null || endsName(cursor, context))) {
      cursor.offset = offset;
      break;
    }
    if (text.charAt(offset) === "(") {
      const close = cursor.next(")");
      // A parenthesis that isn't closed on this line extends to the end of the name.
      if (close >= cursor.endOfLine()) pair = { from: offset, to: text.length };
      else {
        pair = { from: offset, to: close };
        cursor.offset = close;
      }
    }
    cursor.offset += 1;
    cursor.charsExamined += 1;
  }
  return pair === null ? null : { from: pair.from, to: Math.min(pair.to, cursor.offset) };
}

/**
 * Consumes the component at the cursor. Returns null if there's none.
 * @param context null in a name field, where operators and verbs are part of the name
 */
export function takeNode(cursor: Cursor, context: ParseContext | null): NodeParseResult | null {
  const { text } = cursor;
  skipBlanks(cursor);
  cursor.offset += cursor.match(bullet)?.[0].length ?? 0;
  const isAnother = text.charAt(cursor.offset) === "+";
  if (isAnother) cursor.offset += 1;
  skipBlanks(cursor);
  const start = cursor.offset;
  const inQuotes = takeQuoted(cursor);
  const from = cursor.offset;
  const pair = skipName(cursor, context);
  const isSentence = context !== null && (context.isSentence || matchVerb(cursor) !== null);
  const rawText = isSentence ? text.slice(from, cursor.offset).replace(/\.\s?$/, "") : text.slice(from, cursor.offset);
  if (inQuotes === null && decodeLineBreaks(rawText).trim() === "") return null;

  const followsName = inQuotes !== null || (context?.continuesAmounts ?? true);
  const trailing = readTrailingAmounts(rawText, followsName, from);
  const parenthesized = pair === null ? null : parseParentheses(text, pair, from + trailing.rest);
  const named = parenthesized === null ? null : readAmounts(rawText.slice(0, parenthesized.open - from), followsName);
  const rest = named?.rest ?? trailing.rest;
  const skipped = isSentence && inQuotes === null ? (article.exec(rawText.slice(0, rest))?.[0].length ?? 0) : 0;
  const before = inQuotes === null ? readCountBefore(rawText.slice(skipped, rest)) : null;
  const nameFrom = skipped + (before?.length ?? 0);
  const typed = decodeLineBreaks(rawText.slice(nameFrom, rest)).replace(/\s+/g, " ").trim();
  const plain = context === null ? typed : withoutMarkup(typed);
  const at = { from: inQuotes === null ? from + nameFrom : start, to: from + rest };
  const count = before === null ? {} : { instances: before.instances };
  const amounts = [named?.amounts ?? {}, parenthesized?.amounts ?? {}, trailing.amounts].reduce(mergeAmounts, count);
  return {
    component: {
      at: at.to > at.from ? at : { from: start, to: from + rawText.trimEnd().length },
      name: inQuotes === null ? plain : [inQuotes, plain].filter((word) => word !== "").join(" "),
      isQuoted: inQuotes !== null,
      isForcedNew: isAnother,
      ...(parenthesized?.kind === undefined ? {} : { typeText: parenthesized.kind }),
      ...amounts,
    },
    amounts,
    warnings: [
      ...trailing.warnings,
      ...findUnknownAmount(rawText.slice(nameFrom, rest), from + nameFrom),
      ...(parenthesized?.kind === undefined || parenthesized.isPreset
        ? []
        : findUnknownAmount(parenthesized.kind.text, parenthesized.kind.at.from)),
    ],
  };
}

/** Reads past an unknown amount, so that "8 cores" in "api x4 8 cores" doesn't make "x4" part of the name. */
function readTrailingAmounts(text: string, followsName: boolean, offset: number) {
  const last = readAmounts(text, followsName);
  const name = text.slice(0, last.rest);
  for (const end of /\d/.test(name) ? wordEnds(name) : []) {
    const tail = name.slice(end, end + 200);
    if (tail.includes(")")) break;
    const warnings = findUnknownAmount(tail, offset + end);
    const { amounts, rest } = readAmounts(name.slice(0, end), followsName);
    if (warnings.length > 0 && rest > 0 && rest < end)
      return { amounts: mergeAmounts(amounts, last.amounts), rest, warnings };
  }
  return { ...last, warnings: [] };
}

/**
 * Parses the text in parentheses. Returns null if anything but numeric values follows, because the parentheses are then
 * part of the name.
 */
function parseParentheses(text: string, pair: TextRange, endOfName: number) {
  const inside = decodeLineBreaks(text.slice(pair.from + 1, Math.min(pair.to, endOfName)));
  const trimmed = inside.trim();
  if (trimmed === "" || endOfName > pair.to + 1) return null;
  // The numbers in a title such as "Sliding log, 1 second" aren't amounts.
  const isPreset = findPresets(catalog.values(), trimmed).length > 0;
  const { amounts, rest } = isPreset ? { amounts: {}, rest: trimmed.length } : readAmounts(trimmed, true);
  const from = pair.from + 1 + inside.indexOf(trimmed);
  const kind = { at: { from, to: from + rest }, text: trimmed.slice(0, rest) };
  return { open: pair.from, amounts, isPreset, ...(rest === 0 ? {} : { kind }) };
}

/**
 * Parses a name field such as "api x4" or "bookings (postgres)". The name is empty if the field has only values, such
 * as "x4".
 */
export function parseNameField(text: string): NodeParseResult | null {
  return takeNode(new Cursor(text), null);
}
