import type { Settings } from "#src/core/design/document.ts";
import { amountOf, decimal, digits, findPercentage, toDecimal, toRatio } from "#src/core/util/amounts/read-number.ts";
import { hasKeys, joinNonEmpty } from "#src/core/util/collections.ts";
import type { Cursor } from "./cursor.ts";
import { callFields, exactItem } from "./declarations/exact-items.ts";
import { readFact } from "./declarations/record-facts.ts";
import { sizeSuffixes } from "./facts/fact-phrases.ts";
import { readCallPair } from "./facts/setting-pairs.ts";
import { percent } from "./facts/value-patterns.ts";
import type { Amounts, CallOptions, ParsedEndpoint, TextRange } from "./parsed-text.ts";
import { decodeLineBreaks, takeQuoted } from "./quoted-text.ts";
import { callSuffixes, readAmounts } from "./read-amounts.ts";
import { readSuffixes, type Suffix, suffix, wordEnds } from "./read-suffixes.ts";
import { skipBlanks, takeToken } from "./tokens.ts";
import { findQuantity } from "./unknown-amount.ts";

/** The parsed text after a colon. */
export interface ParsedLabel {
  readonly at: TextRange;
  readonly text: string;
  readonly end: Pick<ParsedEndpoint, "label" | "isLiteral" | "flow">;
  /** The parsed quantities if the label contains nothing else, as in "95% hit rate". Otherwise null. */
  readonly amounts: Amounts | null;
  /** Text in the label that looks like a value, but sets nothing. */
  readonly unapplied: string | undefined;
}

const callOptionSuffixes: readonly Suffix<Settings | Amounts>[] = [
  suffix(String.raw`target\sgroup\s([^\s,;:]+)`, ([targetGroup = ""]) => ({ targetGroup })),
  ...callSuffixes,
  suffix(String.raw`([a-z][\w ]*)(?::\s|\s?=\s?)([^,:=]+)`, ([key = "", value = ""]) => readCallPair(key, value)),
  ...sizeSuffixes,
  suffix(String.raw`retry\s(?:x(\d{1,3})|(\d{1,3})x)`, ([after, before]) => ({ retries: Number(after ?? before) })),
  suffix("always", () => ({ condition: "always" })),
  suffix(String.raw`on\s(?:(read|write)s?|(?:cache\s)?(miss|hit))`, ([operation, outcome]) => ({
    condition: (operation ?? outcome ?? "").toLowerCase(),
  })),
  suffix(String.raw`as\s(read|write)`, ([operation = ""]) => ({ operation: operation.toLowerCase() })),
  // In "use as fallback", the words are a label.
  { pattern: /(?:^|(?<=,))\s*as fallback$/i, read: () => ({ condition: "fallback" }) },
  suffix("async", () => ({ mode: "asynchronous" })),
  suffix("synchronous", () => ({ mode: "synchronous" })),
  suffix(String.raw`as\sreplication`, () => ({ mode: "replication" })),
  suffix(String.raw`in\sa\stransaction`, () => ({ transaction: true })),
  suffix(String.raw`idempotent|(?:an\s)?idempotency\skeys?`, () => ({ idempotent: true })),
  suffix("optional", () => ({ optional: true })),
  suffix(String.raw`ends\sloop`, () => ({ endsLoop: true })),
  suffix(String.raw`not\sa\sreply`, () => ({ isNoReply: true })),
  suffix(String.raw`batch(?:\ssize|(?:es)?\sof)?\s(${digits}k?)`, ([size = ""]) => {
    const batch = amountOf(size);
    return batch === null ? null : { batch };
  }),
  suffix(String.raw`weight\s(${decimal})`, ([weight]) => ({ weight: toDecimal(weight) })),
  suffix(percent, ([number]) => ({ fraction: toRatio(number) })),
  suffix(String.raw`[x×*]\s?(${decimal})|(${decimal})[x×]`, ([after, before]) => ({
    calls: toDecimal(after ?? before),
  })),
  suffix(String.raw`routes\sonly`, () => ({ calls: {} })),
  suffix(String.raw`(?:in\s)?parallel`, () => ({ isParallel: true })),
  suffix(String.raw`via\sconnection\s([1-9]\d{0,3})`, ([number]) => ({ edgeNumber: Number(number) })),
  suffix(String.raw`via\spath\s([1-9]\d{0,2})`, ([number]) => ({ path: Number(number) })),
  suffix(String.raw`on\s(miss|hit)\sof\s([^,:]+)`, ([outcome = "", cacheName = ""]) => ({
    condition: outcome.toLowerCase(),
    cacheName,
  })),
];

/** Parses call options. Returns null if the text contains anything else or sets an option twice. */
export function parseCallOptions(text: string): CallOptions | null {
  const { values, rest } = readSuffixes(text, callOptionSuffixes);
  const entries = values.flatMap((value) => Object.entries(value));
  const { fraction, isNoReply, isParallel, cacheName, edgeNumber, path, ...settings }: Settings =
    Object.fromEntries(entries);
  if (rest > 0 || entries.length === 0 || new Set(entries.map(([key]) => key)).size < entries.length) return null;
  const inRoute = {
    ...(isParallel === true && { isParallel }),
    ...(typeof cacheName === "string" && { cacheName }),
    ...(typeof edgeNumber === "number" && { edgeNumber }),
    ...(typeof path === "number" && { path }),
  };
  return {
    settings,
    ...(hasKeys(inRoute) && { inRoute }),
    ...(typeof fraction === "number" && { fraction }),
    ...(isNoReply === true && { isNoReply }),
    text: text.trim(),
  };
}

/** In a label with one of these words, a percentage or a factor doesn't describe traffic. */
export const otherMeasure =
  /\b(?:hits?|miss(?:es)?|sl[ao]|uptime|availability|cpu|errors?|replica\w*|faster|slower|compress\w*|x86|batch\w*|bulk)\b/i;

/** Returns true if a phrase that parses as an option also means that option at this position in a label. */
function isOption(option: object, before: string, after: string): boolean {
  if ("timeoutMs" in option || "retries" in option) return true;
  // Inference reads these from the label, because their meaning depends on the components: "replicate async".
  if ("mode" in option || ("condition" in option && /hit|miss/.test(String(option.condition)))) return false;
  if ("fraction" in option || "calls" in option) {
    // A factor can be the size of a batch, but a percentage can't.
    const context = `${before} ${after}`.replace("fraction" in option ? /batch|bulk/gi : "", "");
    return !otherMeasure.test(context) && !/^(?:of|per)\b/i.test(after);
  }
  return after === "" && !/\b(?:not|non|mark\w*)\b/i.test(before);
}

/** Moves the options in a label, such as "get quote timeout 2s", to the options that follow it. */
function extractOptions(text: string, typed: CallOptions | null): { label: string; flow: CallOptions | null } {
  let flow = typed;
  const add = (phrase: string): boolean => {
    const longer = parseCallOptions(`${phrase} ${flow?.text ?? ""}`);
    flow = longer ?? flow;
    return longer !== null;
  };
  let label = text.replace(/ ?\(([^()]{1,200})\)$/, (whole, inner: string) => (add(inner) ? "" : whole));
  let limit = label.length;
  for (const end of [limit, ...(/\d/.test(label) ? wordEnds(label) : [])]) {
    if (end > limit) continue;
    const [head, after] = [label.slice(0, end), label.slice(end).trim()];
    const suffixes = callOptionSuffixes.map(
      ({ read, ...patterns }): Suffix<object> => ({
        ...patterns,
        read: (groups, before, phrase) => {
          const option = read(groups, before, phrase);
          return option !== null && isOption(option, before, after) ? option : null;
        },
      }),
    );
    const { rest } = readSuffixes(head, suffixes);
    if (rest === end || /\bx86$/i.test(head) || !add(head.slice(rest))) continue;
    label = `${head.slice(0, rest).replace(/:$| -$/, "")} ${after}`.trim();
    limit = rest;
  }
  return { label, flow };
}

/** Consumes call options, a label, or both: `on write`, `charge`, `charge: on write`, or `"charge" on write`. */
export function takeLabel(cursor: Cursor, listEnd: string | undefined): ParsedLabel {
  const { text } = cursor;
  skipBlanks(cursor);
  const from = cursor.offset;
  const field = takeField(cursor, null);
  if (field !== null) {
    const flow = takeMoreOptions(cursor, field, listEnd) ?? field;
    const options = text.slice(from, cursor.offset).trimEnd();
    return {
      at: { from, to: from + options.length },
      text: options,
      end: { flow },
      amounts: null,
      unapplied: undefined,
    };
  }
  const inQuotes = takeQuoted(cursor);
  const start = cursor.offset;
  const flowStart = skipLabel(cursor, listEnd) ?? start;
  const unquoted = text.slice(start, cursor.offset).trimEnd();
  const typed = parseCallOptions(text.slice(flowStart, cursor.offset));
  const words = typed === null ? unquoted : text.slice(start, Math.max(start, flowStart - 1)).trimEnd();
  const isVerbatim = inQuotes !== null || words.includes("\\");
  const split = isVerbatim ? { label: words, flow: typed } : extractOptions(words, typed);
  const { amounts, rest } = readAmounts(unquoted, true);
  const isAmounts = inQuotes === null && rest === 0;
  // In "users: 1k/s, 99.9%", the text after the comma is another amount.
  const hasMoreAmounts = isAmounts && typed === null && (amounts.rates || amounts.readFraction === undefined);
  const flow = hasMoreAmounts ? split.flow : takeMoreOptions(cursor, split.flow, listEnd);
  const label = inQuotes === null ? decodeLineBreaks(split.label.replace(escaped, "$1$2")).trim() : inQuotes + words;
  const at = { from, to: from + text.slice(from, cursor.offset).trimEnd().length };
  return {
    at,
    text: isVerbatim ? joinNonEmpty([label, flow?.text ?? ""], ": ") : text.slice(from, at.to),
    end: {
      ...(label !== "" && { label, ...(inQuotes !== null && { isLiteral: true }) }),
      ...(flow !== null && { flow }),
    },
    amounts: isAmounts ? amounts : null,
    unapplied: isVerbatim || readsAndWrites.test(label) ? undefined : findUnapplied(label),
  };
}

function findUnapplied(label: string): string | undefined {
  const percentage = otherMeasure.test(label) ? findPercentage(label)?.text : undefined;
  const pair = /(?<=\()[a-z][\w ]{0,40}: [^,()]{1,40}/i.exec(label)?.[0];
  const fact = readAmounts(label).amounts.facts?.[0]?.text;
  return (
    pair ??
    findQuantity(label) ??
    fact ??
    percentage ??
    /\b(?:time-?out \d+|retry \d+|on hit|\d+ (?:read|write)s?, ?\d+ \w+)\b/i.exec(label)?.[0]
  );
}

/** Matches "2 reads, 1 write" and "1 write and 2 reads". */
export const readsAndWrites: RegExp = /^(\d{1,4}) (read|write)s?(?:, ?| and | \+ )(\d{1,4}) (?!\2)(read|write)s?$/;

/** Matches the end of "2 reads, 1 write", which isn't another component. */
const operationCount = / ?\d{1,4} (?:read|write)s?\b(?![ /-]\w)/y;
const parentheses = /\([^()\n\r;{}<>]{1,200}\)/y;

/**
 * Matches backslash escapes. A leading backslash turns text such as "on write" into a label instead of a call option.
 */
const escaped = /^\\(\S)|\\([^\p{L}\p{N}\s])/gu;

/** Advances to the next operator. Returns the offset after the last colon, or null if there's no colon. */
function skipLabel(cursor: Cursor, listEnd: string | undefined): number | null {
  const { text } = cursor;
  let colon: number | null = null;
  while (!cursor.isAtEnd && text.charAt(cursor.offset) !== listEnd) {
    const { offset } = cursor;
    const token = takeToken(cursor);
    if (token?.is === "label") colon = cursor.offset;
    else if (
      token?.is === "," &&
      /\d (?:read|write)s?$/.test(text.slice(Math.max(0, offset - 8), offset)) &&
      cursor.takeSticky(operationCount)
    )
      continue;
    else if (text.charAt(offset) === "(") cursor.offset += cursor.matchSticky(parentheses)?.[0].length ?? 1;
    else if (token === null)
      cursor.offset += text.charAt(offset) === "\\" && /\S/.test(text.charAt(offset + 1)) ? 2 : 1;
    else {
      cursor.offset = offset;
      break;
    }
    cursor.charsExamined += 1;
  }
  return colon;
}

/** Consumes a value that has no phrase, such as a trait or a count per journey, and adds it to `flow`. */
function takeField(cursor: Cursor, flow: CallOptions | null): CallOptions | null {
  const [match = ""] = cursor.matchSticky(exactItem) ?? [];
  const isField = /: ["{[]|^\s*(?:call order|cache ID|parallel group|settings\.\w+): | trait\b/i.test(match);
  const fact = isField ? readFact(match.trim(), callFields) : null;
  const { fields = [] } = flow ?? {};
  if (fact === null || fields.length > callFields.length) return null;
  cursor.offset += match.length;
  return { settings: {}, text: "", ...flow, fields: [...fields, fact] };
}

function takeOptions(cursor: Cursor, flow: CallOptions | null, listEnd: string | undefined): CallOptions | null {
  const { offset } = cursor;
  skipLabel(cursor, listEnd);
  const more = cursor.text.slice(offset, cursor.offset).trim();
  const longer = more === "" ? null : parseCallOptions(joinNonEmpty([flow?.text, more], ", "));
  return longer && { ...flow, ...longer };
}

/**
 * Call options continue after a comma, as in "on write, async". Each option can be set only once, which bounds the
 * loop.
 */
function takeMoreOptions(cursor: Cursor, first: CallOptions | null, listEnd: string | undefined): CallOptions | null {
  let flow = first;
  while (cursor.text.charAt(cursor.offset) === ",") {
    const { offset } = cursor;
    cursor.offset += 1;
    const longer = takeField(cursor, flow) ?? takeOptions(cursor, flow, listEnd);
    if (longer === null) {
      cursor.offset = offset;
      break;
    }
    flow = longer;
  }
  return flow;
}
