import type { Design, Journey } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { findClosestMatch } from "#src/core/util/closest-match.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { Cursor } from "./cursor.ts";
import type { ParsedJourney, ParseWarning } from "./parsed-text.ts";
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
  const name = `${takeQuoted(new Cursor(quoted)) ?? ""}${words}`.trim();
  const isNew = journeysNamed(design, name).length === 0;
  const hasLoad = (rate ?? users) !== undefined;
  // Without a block, "journey planner x4" is a component.
  const isEdit = isNew ? hasLoad && similarJourneyName(design, name) !== null : hasLoad || text.includes(":");
  if (brace === undefined && !isEdit) return null;
  if (isNew && !hasLoad) {
    const advice = "For a new journey, write “journey Checkout: writes 60/s {”.";
    if (!text.includes("(")) warnings.push({ at, text: `This block has no rate, so it's a group. ${advice}` });
    return null;
  }
  const trailingVerb = /^(read|write)s?$/i.exec(unknown)?.[1];
  const typed = (verb ?? trailingVerb)?.toLowerCase() ?? (rate?.isTotal ? undefined : rate?.operation);
  const extra = otherRate ?? (rate && (users ?? thinkTimeMs)) ?? Object.keys(others)[0];
  if (extra !== undefined || (unknown !== "" && trailingVerb === undefined)) {
    const ignored = extra === undefined ? `“${unknown}” is` : "the other values are";
    warnings.push({ at, text: `A journey takes one rate or number of users, and SLOs, so ${ignored} ignored.` });
  }
  cursor.offset += whole.length;
  return {
    at,
    name,
    ...((typed === "read" || typed === "write") && { operation: typed }),
    ...(rate === undefined ? definedFields({ users, thinkTimeMs }) : { ratePerSecond: rate.perSecond }),
    ...(rate?.isMean && { isMean: true }),
    slos: definedFields({ latencyTargets, availability: availability ?? percentage }),
    exactCallers: [],
  };
}

export function journeysNamed(design: Pick<Design, "journeys"> | undefined, name: string): readonly Journey[] {
  const wanted = normalizeForSearch(name);
  return [...(design?.journeys.values() ?? [])].filter((each) => normalizeForSearch(recordName(each)) === wanted);
}

export function similarJourneyName(design: Pick<Design, "journeys"> | undefined, wanted: string): string | null {
  const names = [...(design?.journeys.values() ?? [])].map(({ id, name = id }) => name);
  return findClosestMatch(wanted, names);
}

/** Returns true if the text ends inside a journey block. */
export function endsInJourneyBlock(text: string): boolean {
  return (
    /(?:^|[\n;}])[ \t]{0,16}journey\b[^\n;]{0,400}\{$/i.test(text.slice(0, text.lastIndexOf("{") + 1)) &&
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
