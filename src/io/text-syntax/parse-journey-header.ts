import type { Design, Journey } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { findClosestMatch } from "#src/core/util/closest-match.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { Cursor } from "./cursor.ts";
import { exactItem } from "./declarations/exact-items.ts";
import { fieldsOf, readFact } from "./declarations/record-facts.ts";
import { nameKeyOf } from "./node-name-index.ts";
import { takeNode } from "./parse-node.ts";
import type { ExactFact, ParsedJourney, ParsedNode, ParseWarning, TextRange } from "./parsed-text.ts";
import { takeQuoted } from "./quoted-text.ts";
import { mergeAmounts, readJourneyAmounts } from "./read-amounts.ts";
import { wordEnds } from "./read-suffixes.ts";

/** The opening brace can be on the next line. A path parameter, as in "GET /orders/{id}", is part of the name. */
const header =
  /([^\S\r\n]{0,16})journey(?=[\s:]):?[^\S\r\n]{0,16}((?:"[^"\r\n]{0,400}"){1,200}|“[^”\r\n]{0,400}”)?((?:\/\{\w{1,40}\}|(?![-~]>)[^{};\r\n]){0,400})(?:(?:\r?\n[ \t]{0,16})?(\{)|(?=[;\r\n]|$))/iy;

/** Consumes a header such as "journey Checkout: writes 60/s {". Returns null without advancing if there's none. */
export function takeJourneyHeader(
  cursor: Cursor,
  warnings: ParseWarning[],
  design?: Pick<Design, "journeys">,
): ParsedJourney | null {
  const found = cursor.matchSticky(header);
  if (found === null) return null;
  const [whole, indent = "", quoted = "", text = "", brace] = found;
  const at = { from: cursor.offset + indent.length, to: cursor.offset + whole.replace(/\{$/, "").trimEnd().length };
  const { words, values, problems } = readHeaderValues(text, at);
  const name = `${takeQuoted(new Cursor(quoted)) ?? ""}${words}`.trim();
  const isNew = journeysNamed(design, name).length === 0;
  const hasLoad = (values.ratePerSecond ?? values.users) !== undefined;
  // Without a block, "journey planner x4" is a component.
  const isEdit = isNew ? hasLoad && similarJourneyName(design, name) !== null : hasLoad || text.includes(":");
  if (brace === undefined && !isEdit) return null;
  if (isNew && !hasLoad) {
    const advice = "For a new journey, write “journey Checkout: writes 60/s {”.";
    if (!text.includes("(")) warnings.push({ at, text: `This block has no rate, so it's a group. ${advice}` });
    return null;
  }
  warnings.push(...problems);
  cursor.offset += whole.length;
  return { ...values, name };
}

/** The comma after the source tells this header from a name such as "Trip: from home". */
const exactHeader =
  /([ \t]{0,16})journey ((?:"[^"\r\n]{0,400}"){1,200}|[^":;{}\r\n]{1,200}): from (?="|[^,;{}>\r\n]{1,200},(?!\d))/iy;

/**
 * Consumes a header such as "journey Buy: from Fans, writes, 60/s {". Returns null without advancing if there's none.
 * @param nodes receives the component after "from"
 */
export function takeExactHeader(cursor: Cursor, warnings: ParseWarning[], nodes: ParsedNode[]): ParsedJourney | null {
  const found = cursor.takeSticky(exactHeader);
  if (found === null) return null;
  const [, indent = "", name = ""] = found;
  const source = takeNode(cursor, { listEnd: undefined, isSentence: false, continuesAmounts: false });
  const sourceIndex = source === null ? -1 : nodes.push({ ...source.component, isGroup: false }) - 1;
  const exactFacts: ExactFact[] = [];
  const phrases = [":"];
  while (cursor.takeSticky(/,/y)) {
    const item = cursor.takeSticky(exactItem)?.[0].trim() ?? "";
    const fact = /: | trait$/.test(item) ? readFact(item, fieldsOf("journeys")) : null;
    if (fact === null || fact[0] === "id") phrases.push(item);
    else exactFacts.push(fact);
  }
  const at = { from: found.index + indent.length, to: cursor.text.slice(0, cursor.offset).trimEnd().length };
  const { words, values, problems } = readHeaderValues(phrases.join(" "), at);
  warnings.push(...(source?.warnings ?? []), ...problems);
  if (words !== "") warnings.push({ at, text: `“${words.slice(2)}” isn't a value of a journey, so it's ignored.` });
  cursor.takeSticky(/\s{0,16}\{/y);
  return { ...values, name: takeQuoted(new Cursor(name)) ?? name.trim(), sourceIndex, exactFacts };
}

/** Reads the load and the SLOs at the end of a header. `words` is the text before them. */
function readHeaderValues(
  text: string,
  at: TextRange,
): { words: string; values: Omit<ParsedJourney, "name">; problems: ParseWarning[] } {
  const problems: ParseWarning[] = [];
  const { amounts, before, unknown } = splitHeader(
    text.replace(/\(([^()]*\d[^()]*)\)\s*$/, " $1").replace(/:(?=\d|reads?\s|writes?\s)/i, ": "),
  );
  const {
    rates: [rate, otherRate] = [],
    users,
    thinkTimeMs,
    latencyTargets,
    availability,
    percentage,
    ...others
  } = amounts;
  const [, words = before, verb] = /^(.*):\s*(?:(read|write)s?)?$/i.exec(before) ?? [];
  const trailingVerb = /^(read|write)s?$/i.exec(unknown)?.[1];
  const typed = (verb ?? trailingVerb)?.toLowerCase() ?? (rate?.isTotal ? undefined : rate?.operation);
  const extra = otherRate ?? (rate && (users ?? thinkTimeMs)) ?? Object.keys(others)[0];
  if (extra !== undefined || (unknown !== "" && trailingVerb === undefined)) {
    const ignored = extra === undefined ? `“${unknown}” is` : "the other values are";
    problems.push({ at, text: `A journey takes one rate or number of users, and SLOs, so ${ignored} ignored.` });
  }
  const values: Omit<ParsedJourney, "name"> = {
    at,
    ...((typed === "read" || typed === "write") && { operation: typed }),
    ...(rate === undefined ? definedFields({ users, thinkTimeMs }) : { ratePerSecond: rate.perSecond }),
    ...(rate?.isMean && { isMean: true }),
    slos: definedFields({ latencyTargets, availability: availability ?? percentage }),
    exactCallers: [],
  };
  return { words, values, problems };
}

export function journeysNamed(design: Pick<Design, "journeys"> | undefined, name: string): readonly Journey[] {
  const wanted = normalizeForSearch(name);
  return [...(design?.journeys.values() ?? [])].filter((each) => nameKeyOf(each) === wanted);
}

export function similarJourneyName(design: Pick<Design, "journeys"> | undefined, wanted: string): string | null {
  const names = [...(design?.journeys.values() ?? [])].map(recordName);
  return findClosestMatch(wanted, names);
}

/** Returns true if the text ends inside a journey or view block. */
export function endsInJourneyBlock(text: string): boolean {
  return (
    /(?:^|[\n;}])[ \t]{0,16}(?:journey|view)\b[^\n;]{0,400}\{$/i.test(text.slice(0, text.lastIndexOf("{") + 1)) &&
    text.lastIndexOf("}") < text.lastIndexOf("{")
  );
}

/** Reads past unknown text after the rate, so that a typo in an SLO doesn't turn the journey into a group. */
function splitHeader(text: string) {
  const last = readJourneyAmounts(text);
  const head = text.slice(0, last.rest);
  for (const end of (last.amounts.rates ?? last.amounts.users) === undefined ? wordEnds(head) : []) {
    const { amounts, rest } = readJourneyAmounts(head.slice(0, end));
    if ((amounts.rates ?? amounts.users) === undefined) continue;
    const unknown = head.slice(end).replace(/^[\s,]+/, "");
    return { amounts: { ...amounts, ...mergeAmounts(amounts, last.amounts) }, before: head.slice(0, rest), unknown };
  }
  return { amounts: last.amounts, before: head, unknown: "" };
}
