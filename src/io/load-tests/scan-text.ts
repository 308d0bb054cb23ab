import { isPlainRecord } from "#src/core/design/json-value.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { asNumber, type JsonRecord, parseJsonDocuments, tryParseJson } from "../import/json-source.ts";
import { ReadError } from "../import/read-error.ts";

/** Yields lines one at a time, so that a large file needs no array of them. */
export function* linesOf(text: string): Generator<string> {
  for (let start = 0, end = 0; start < text.length; start = end + 1) {
    end = text.indexOf("\n", start);
    if (end < 0) end = text.length;
    if (end > start) yield text.slice(start, end);
  }
}

export const toNumber = (value: unknown): number => asNumber(value) ?? Number.NaN;

export const findNumber = (text: string, pattern: RegExp): number => toNumber(pattern.exec(text)?.[1]);

const msPerUnit: Readonly<Record<string, number>> = { ns: 1e-6, ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

/** Parses a duration such as "2.50m" or "1m2.5s" to milliseconds. Terminals garble the µ in "µs" in many ways. */
export function parseDuration(text = ""): number {
  const terms = [...text.slice(0, 40).matchAll(/([\d.]+)([^\d\s.,]+)/g)];
  const sizeOf = (unit = "") => msPerUnit[unit] ?? (/^(?:u|\W+)s$/.test(unit) ? 1e-3 : Number.NaN);
  return terms.length === 0 ? Number.NaN : sumBy(terms, ([, count, unit]) => Number(count) * sizeOf(unit));
}

/** Converts a Unix time in seconds, milliseconds, microseconds, or nanoseconds to milliseconds. */
export function toEpochMs(time: number): number {
  return time < 1e11 ? time * 1000 : time < 1e14 ? time : time < 1e17 ? time / 1e3 : time / 1e6;
}

/** Parses a date and time that start with the year, the only order that isn't ambiguous. */
export function parseDate(text: string): number {
  const match = /^(\d{4})[-/](\d\d)[-/](\d\d)[T ](\d\d):(\d\d):([\d.]+)(?:([+-]\d\d):?(\d\d))?/.exec(text);
  if (match === null) return Number.NaN;
  const [, year = 0, month = 0, day, hour = 0, minute = 0, second = 0, zone = 0, zoneMinutes = 0] = match.map(
    (digits) => Number(digits ?? 0),
  );
  return Date.UTC(year, month - 1, day, hour - zone, minute - Math.sign(zone) * zoneMinutes) + second * 1000;
}

/** A parsed document takes several times the memory of its text. */
const maxDocumentLength = 20_000_000;

/** Yields the objects on the JSON lines that match `marker`, or else the JSON documents in the text. */
export function* jsonRecordsOf(text: string, marker: RegExp): Generator<JsonRecord> {
  let hasLines = false;
  for (const line of linesOf(text)) {
    if (line.length > maxDocumentLength || !marker.test(line) || /^\s*["[]/.test(line)) continue;
    const record = tryParseJson(line.slice(line.indexOf("{"), line.lastIndexOf("}") + 1));
    if (!isPlainRecord(record)) continue;
    hasLines = true;
    yield record;
  }
  if (hasLines) return;
  if (text.length > maxDocumentLength)
    throw new ReadError("The JSON document is over 20 MB. Use the tool's summary, or one JSON object per line.");
  const start = Math.max(0, text.search(/(?:\[\s{0,99})?\{\s{0,99}"/));
  const end = text.lastIndexOf(text[start] === "[" ? "]" : "}") + 1 || text.length;
  const json = text.slice(0, start).replace(/[^\n]+/g, "") + text.slice(start, end).replace(/,(?=\s{0,99}[}\]])/g, "");
  const parsed = parseJsonDocuments({ path: "", text: json });
  if (!parsed.ok) throw new ReadError(`${parsed.problem.message} Export it again.`, parsed.problem.at);
  yield* parsed.value.flat().filter(isPlainRecord);
}
