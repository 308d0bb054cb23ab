import { recognizeName } from "#src/core/inference/names/recognize-name.ts";
import { parseAmount } from "#src/core/util/amounts/parse-amount.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { Amounts, ParsedJourney } from "./parsed-text.ts";
import { connector, maxPhraseLength, readSuffixes, type Suffix, suffix } from "./read-suffixes.ts";
import { numberedNoun, startsWithCompound, startsWithUnit } from "./unknown-amount.ts";

export const decimal = String.raw`\d{1,15}(?:\.\d{1,20})?`;
export const percent = String.raw`(${decimal})\s?%`;

export function toRatio(percentage = ""): number {
  return roundToDigits(Number(percentage) / 100, 12);
}

const numberNames = "no one two three four five six seven eight nine ten eleven twelve".split(" ");
const count = String.raw`(\d{1,7}|an?|${numberNames.join("|")})`;

function toCount(text = ""): number {
  const index = numberNames.indexOf(text.toLowerCase());
  return index >= 0 ? index : /^a/i.test(text) ? 1 : Number(text);
}

const timeUnits = [
  ["[µμ]s|(?<=\\d)us|microseconds?", 0.001],
  ["ms|msecs?|millis|milliseconds?", 1],
  ["s|secs?|seconds?", 1000],
  ["mins?|minutes?", 60_000],
  ["h|hrs?|hours?", 3_600_000],
  ["days?", 86_400_000],
] as const;
const timeUnit = timeUnits.map(([pattern]) => pattern).join("|");
/** "5m" is a duration only next to a label such as "timeout". Elsewhere, it can be five million. */
const duration = String.raw`(\.?\d[\d.,]*)\s?(${timeUnit}|m)`;

function msPerUnit(unit = "ms"): number {
  return timeUnits.find(([pattern]) => new RegExp(`^1(?:${pattern})$`, "i").test(`1${unit}`))?.[1] ?? 60_000;
}

function toMs(digits = "", unit = "ms"): number | null {
  const number = /^\d*\.\d+$/.test(digits) ? Number(digits) : amountOf(`${digits} ms`, "ms");
  return number === null || unit === "ms" ? number : roundToDigits(number * msPerUnit(unit), 15);
}

/**
 * Parses a number with a unit. If it's ambiguous, picks the most likely value, because the parser can't ask the user.
 */
function amountOf(text: string, unit: string): number | null {
  const read = parseAmount(text, { unit, min: 0 });
  if (read.kind === "value") return read.value;
  return read.kind === "choice" ? (read.values[0] ?? null) : null;
}

/** Matches "timeout 2s", "timeout=2s", and "2s timeout". The capture groups of `value` keep their order. */
function labeledSuffixes<Value = Amounts>(
  label: string,
  value: string,
  read: Suffix<Value>["read"],
): readonly Suffix<Value>[] {
  return [
    suffix(String.raw`(?:${label})(?:\s?(?:[:=]|[>≥]=?)\s?|\sof\s|\s)${value}`, read),
    suffix(String.raw`${value}\s?(?:${label})`, read),
  ];
}

/** Matches a size with a label, such as "16 GB memory", "16 GB of RAM", or "disk 1 TB". */
function sizeSuffixes(label: string, key: keyof Amounts & `${string}Bytes`): readonly Suffix<Amounts>[] {
  return labeledSuffixes(
    String.raw`(?:of\s)?(?:${label})`,
    String.raw`(\d[\d.,]*)\s?((?:[kmgtp]i?)?b)`,
    ([digits, unit]) => {
      const bytes = amountOf(`${digits} ${unit?.toUpperCase().replace("I", "i")}`, "bytes");
      return bytes === null ? null : { [key]: bytes };
    },
  );
}

/** Trailing phrases that configure a call, such as "timeout 2s". They're also valid on a connection. */
export const callSuffixes: readonly Suffix<Amounts>[] = [
  ...labeledSuffixes("time-?out", duration, ([digits, unit]) => {
    const timeoutMs = toMs(digits, unit);
    return timeoutMs === null ? null : { timeoutMs };
  }),
  ...labeledSuffixes("retries", count, ([number]) => ({ retries: toCount(number) })),
  suffix(String.raw`(1|one)\sretry|retry\s${count}\stimes`, ([one, many]) => ({ retries: toCount(one ?? many) })),
];

const numbered = new RegExp(String.raw`(?:^|\s)${numberedNoun}$`, "i");

/** Matches a count after a name, such as "8 shards". Without a preceding name, the phrase is itself a component. */
function countSuffix(
  noun: string,
  read: (count: number, groups: readonly (string | undefined)[]) => Amounts,
): Suffix<Amounts> {
  return suffix(
    String.raw`${count}\s(${noun})(?:\seach|\sper\sshard)?`,
    ([number = "", phrase = "", ...groups], before) => {
      const isPlural = /s$/i.test(phrase) && !/^a/i.test(number);
      const isCount = connector.test(before) || (isPlural && before !== "" && !numbered.test(before));
      return isCount ? read(toCount(number), groups) : null;
    },
  );
}

/** A duration or rate that follows one of these words isn't parsed as latency or traffic. */
const otherMeasure =
  /(?:(?:^|\s)(?:ttl|expiry|expires|retention|after|per|lag|every|delay|window|interval|backoff|timeout|capacity|limit|quota|max|handles|under|up to|p\d+)|[<>=≤≥])$/i;

/** Matches numbers such as "10 000", "10,000", and "1.5k". */
const rateNumber = String.raw`~?(\d{1,3}(?: \d{3})+(?:\.\d+)?|\d[\d.,]*)\s?([kKmMbB]|bn)?`;
const requests = "requests?|reqs?|queries|calls?|ops|txn?s?|transactions?|views?|clicks?|hits?|searches";
/** A rate of these is a rate of writes. */
const writtenItems = "(?:message|msg|event|job|order|upload|span|sample|record|log|email)s?";
const period = "s|secs?|seconds?|mins?|minutes?|h|hrs?|hours?|d|days?|weeks?|months?";
const operation = "(reads?|writes?)";
const rate = String.raw`${rateNumber}\s?(?:(?:${requests}|(reads?|writes?|${writtenItems}))\s?)?(?:(?:\/\s?|per\s|an?\s)(${period})|[rqte]ps|[rqt](pm))(?:\s(?:at\s)?peak)?`;

function readRate(groups: readonly (string | undefined)[], verb: string | undefined, before: string): Amounts | null {
  const [digits = "", multiple = "", noun = verb, per = "s", perMinute] = groups;
  const perSecond = amountOf(`${digits}${multiple}/${perMinute === undefined ? per : "min"}`, "/s");
  if (perSecond === null || otherMeasure.test(before)) return null;
  const isWrite = !/^read/i.test(verb ?? noun ?? "read");
  return {
    rates: [{ operation: isWrite ? "write" : "read", perSecond, ...(noun === undefined && { isTotal: true }) }],
  };
}

/** The first matching pattern wins, so patterns for labeled numbers come before those for bare numbers. */
const suffixes: readonly Suffix<Amounts>[] = [
  ...callSuffixes,
  suffix(
    String.raw`(?:slo\s)?p(${decimal})(?:\slatency)?(?:\s?(?:[<≤]=?|[=:])\s?|\s(?:under|below|within|of)\s|\s)${duration}`,
    ([number = "", digits, unit]) => {
      // "p999" is the 99.9th percentile.
      const percentile = Number(number.replace(/^99(?=\d+$)/, "99."));
      const ms = toMs(digits, unit);
      return ms !== null && ms > 0 && percentile > 0 && percentile < 100
        ? { latencyTargets: [{ percentile, ms }] }
        : null;
    },
  ),
  ...labeledSuffixes(String.raw`(?:cache\s)?hits?(?:[\s-]rat(?:e|io))?`, percent, ([number]) => ({
    hitRatio: toRatio(number),
  })),
  ...labeledSuffixes(String.raw`(?:cache\s)?miss(?:es|[\s-]rat(?:e|io))?`, percent, ([number]) => ({
    hitRatio: toRatio(String(100 - Number(number))),
  })),
  ...labeledSuffixes("availability|available|uptime|slo", percent, ([number]) => ({ availability: toRatio(number) })),
  ...sizeSuffixes("memory|ram", "memoryBytes"),
  ...sizeSuffixes("disk", "diskBytes"),
  ...sizeSuffixes("data", "storedBytes"),
  ...sizeSuffixes(String.raw`max\s(?:wal|log)`, "maxRetainedLogBytes"),
  ...labeledSuffixes(String.raw`(?:reconnect\s)?jitter`, duration, ([digits, unit]) => {
    const reconnectJitterMs = toMs(digits, unit);
    return reconnectJitterMs === null ? null : { reconnectJitterMs };
  }),
  ...labeledSuffixes("sla", percent, ([number]) => ({ sla: toRatio(number) })),
  suffix(percent, ([number], before) =>
    /(?:^|\s)(?:cpu|load|errors?|rate|ratio|utili[sz]ation|[<>=])$/i.test(before)
      ? null
      : { percentage: toRatio(number) },
  ),
  suffix(String.raw`(?:replication\sfactor|rf)\s?[=:]?\s?(\d{1,3})`, ([number]) => ({
    replicationFactor: Number(number),
  })),
  countSuffix("shards?", (shards) => ({ shards })),
  countSuffix("partitions?", (partitions) => ({ partitions })),
  countSuffix(
    String.raw`(?:(read)(?:-only)?[\s-]|(failover)\s)?(?:replicas?|followers?)`,
    (number, [read, failover]) => ({
      replicas: { count: number, purpose: read !== undefined ? "read" : failover !== undefined ? "failover" : null },
    }),
  ),
  countSuffix(String.raw`(?:hot\s)?standbys?`, (standbys) => ({ standbys })),
  countSuffix("(?:instance|node|server|pod|machine|host|vm|container|broker)s?", (instances) => ({ instances })),
  suffix(String.raw`x\s?(\d{1,7})|(\d{1,7})[x×]`, ([after, before]) => ({ instances: Number(after ?? before) })),
  { pattern: /[*×]\s?(\d{1,7})$/, read: ([number]) => ({ instances: Number(number) }) },
  suffix(
    String.raw`(latency\s|takes\s)?~?(\.?\d[\d.,]*)\s?(${timeUnit})(\slatency)?`,
    ([prefix, digits, unit, label], before) => {
      const latencyMs = otherMeasure.test(before) ? null : toMs(digits, unit?.toLowerCase());
      const mayBeTtl = msPerUnit(unit) > 1 && !prefix && !label;
      return latencyMs === null ? null : { latencyMs, ...(mayBeTtl && { mayBeTtl }) };
    },
  ),
  suffix(String.raw`(?:${operation}\s)?${rate}`, ([verb, ...groups], before) => readRate(groups, verb, before)),
  suffix(String.raw`${rate}\s${operation}`, (groups, before) => readRate(groups, groups[5], before)),
];

/**
 * Parses amounts from the end of the text. `rest` is the number of characters before them.
 * @param followsName true if the name is elsewhere, as for text in parentheses, so that a leading "8 shards" is an
 * amount
 */
export function readAmounts(text: string, followsName = false): { readonly amounts: Amounts; readonly rest: number } {
  // Fast path for one-word names: text with no digit and no space can't contain an amount.
  if (!/\d|\S\s+\S/.test(text)) return { amounts: {}, rest: text.trimEnd().length };
  const { values, rest } = readSuffixes(text, suffixes, followsName ? "with" : "");
  return { amounts: values.reduce(mergeAmounts, {}), rest };
}

type JourneyAmounts = Amounts & Pick<ParsedJourney, "users" | "thinkTimeMs">;

const journeySuffixes: readonly Suffix<JourneyAmounts>[] = [
  ...labeledSuffixes(String.raw`think(?:\stime)?`, duration, ([digits, unit]) => {
    const thinkTimeMs = toMs(digits, unit);
    return thinkTimeMs === null ? null : { thinkTimeMs };
  }),
  suffix(String.raw`${rateNumber}\s(?:concurrent\s)?users?`, ([digits, multiple = ""]) => {
    const users = Math.round(amountOf(`${digits}${multiple}/s`, "/s") ?? 0);
    return users < 1 ? null : { users };
  }),
  ...suffixes,
];

/** Parses the amounts at the end of a journey block's header. */
export function readJourneyAmounts(text: string): { readonly amounts: JourneyAmounts; readonly rest: number } {
  const { values, rest } = readSuffixes(text, journeySuffixes);
  return { amounts: values.reduce(mergeAmounts, {}), rest };
}

/** Merges two sets of amounts. Later values win, except that rates and latency SLOs accumulate. */
export function mergeAmounts(earlier: Amounts, later: Amounts): Amounts {
  const rates = [...(earlier.rates ?? []), ...(later.rates ?? [])];
  const latencyTargets = [...(earlier.latencyTargets ?? []), ...(later.latencyTargets ?? [])];
  return {
    ...earlier,
    ...later,
    ...(rates.length > 0 && { rates }),
    ...(latencyTargets.length > 0 && { latencyTargets }),
  };
}

const multiplier = /^(\d{1,7})\s?(?:[x×]\s+|[*×]\s*(?=\S))/i;
const leadingCount = new RegExp(String.raw`^([1-9]\d{0,6}|${numberNames.slice(2).join("|")})\s+(?=\p{L})`, "iu");

/** Parses the leading count in "3 x api" or "3 app servers", and returns it with its length in characters. */
export function readCountBefore(text: string): { readonly instances: number; readonly length: number } | null {
  const start = text.slice(0, maxPhraseLength);
  const explicit = multiplier.exec(start);
  const found = explicit ?? leadingCount.exec(start);
  if (found === null) return null;
  const [name, instances] = [start.slice(found[0].length).trim(), toCount(found[1])];
  if (explicit === null) {
    if (startsWithUnit(name) || startsWithCompound(name)) return null;
    // In "3 redis", the number is an instance count. In "404 handler", it's part of the name.
    const isCounted = /[^s]s$/i.test(name) || (/^\d\d?$/.test(found[1] ?? "") && recognizeName(name).kind !== null);
    if (!isCounted) return null;
  }
  return { instances, length: found[0].length };
}
