import type { Journey } from "#src/core/design/document.ts";
import { toRatio } from "#src/core/util/amounts/read-number.ts";
import { capitalize } from "#src/core/util/format.ts";
import { stemWord } from "#src/core/util/search-stems.ts";
import { clearBest } from "./match-journey.ts";
import { countSharedStems } from "./match-topics.ts";
import { readValue } from "./read-estimates.ts";

const sequence = (...parts: readonly RegExp[]): RegExp =>
  new RegExp(parts.map(({ source }) => `(?:${source})`).join(""), "i");
const either = (...parts: readonly RegExp[]): RegExp => new RegExp(parts.map(({ source }) => source).join("|"), "i");

/** Captures "4,000", "10k", or "2 million", but not a price. */
const amount = /(?<![$\d.,])(\d[\d,.]*(?:[kmb]\b| thousand| [mb]illion)?)/;
const notSizeOrDuration = /(?! ?(?:[kmgtp]i?b|ms|seconds?|minutes?|hours?)\b)/;
/** "Each driver sends 15 updates per minute" isn't the system's rate. */
const notPerSender = /(?<!^each (?!of)\D*)/;
const notPerUnit = /\b(?! per | region| zone)/;
const countedNoun = /([a-z'’ -]*?)(?: times)?/;
/** "A second" is a period, but "within a second" isn't. */
const per = /\/| per | every |(?<!\b(?:for|in|within)) an? /;
const period = /((?:\d[\d.]* ?)?(?:s|secs?|seconds?|mins?|minutes?|hours?|days?|months?))/;
const perPeriod = either(sequence(per, period), /[rqt]ps/);
/** Captures a count, what it counts, and the period. It also matches the rest of the clause. */
const ratePhrase = sequence(/ ?/, notPerSender, amount, notSizeOrDuration, countedNoun, perPeriod, notPerUnit, /.*/);

const hasSenders = /^(?=.*(?:\beach\b|every \d))\D*/;
const wordsBeforeCount = / (?:(?!every|per )[a-z'’ -])+\d/;
/** Captures the 500 in "500 buses each send 2 positions per second" and "500 buses send 2 positions every 10 s". */
const senderPhrase = sequence(hasSenders, amount, wordsBeforeCount);
/** Captures "10M" and "users" in "10M daily active users". */
const populationPhrase = sequence(amount, notSizeOrDuration, /(?: (?:\w+ly|active|concurrent))* (\w+)/);

const upperBound = /within|under|below|less than|</;
const latencyTerm = /(?:latency|\bp\d[\d.]*)\b[^\d.]*/;
const beforePercentile = /(?<![\d.,])(?=[\d.,]+ ?m?s (?:at )?p\d)/;
const duration = / ?(\d[\d.,]* ?(?:m?s|(?:milli)?seconds?|secs?))\b/;
const latencyPhrase = sequence(either(upperBound, latencyTerm, beforePercentile), duration);
const percentilePhrase = /\bp([5-9]\d(?:\.\d)?)/i;
const availabilityPhrase = sequence(/^(?=.*(?:availab|uptime)).*?/, /\b(9\d(?:[.,]\d+)?) ?%/);

/** The system's name isn't a feature, as in "Design a chat app that". */
const systemName = /^(?:design|build) \D*\b(?:with|that|where|for|to) /i;
/** Neither "500 requests" nor "during exams" says which feature a clause is about. */
const genericPhrase = /\d\S* requests|\bduring .*/i;
const endsWithoutFeature = /(?:^|\b(?:req\w*|queries|calls|ops|handles?|serves?|is|of))$/i;

/** Captures "bike" in "Each of 50,000 bike reports", which is how a clause reads once it has its senders' count. */
const countedSender = /^each (?:of )?(?:\d\S* (?:thousand |[mb]illion )?)?([a-z]+)/i;
const beforeSubject = /^(?:we have |there are |our |about |around )*(?:\d\S* (?:thousand |[mb]illion )?)?/i;
/** A plural before a verb: "riders search" or "lift gates scan", but not "checkout handles 500" or "orders per day". */
const pluralSubject =
  /^(?:the )?([a-z]{2,}[a-rt-z]s|people) (?=[a-z])|^(?!the |it )([a-z]+ [a-z]{2,}[a-rt-z]s) (?=[a-z])/i;
const notVerb =
  /^(?:an?|about|around|at|by|every|for|from|in|of|on|over|per|to|up|with|are|arrive|average|come|peak|reach|run|total)\b/i;

/** Returns the subject of a clause as a client's name, or undefined if it names no sender. */
function readSender(text: string): string | undefined {
  const one = countedSender.exec(text)?.[1];
  if (one) return capitalize(/s$|^people$/i.test(one) ? one : `${one}s`);
  const rest = text.replace(beforeSubject, "");
  const [phrase = "", oneWord, twoWords] = pluralSubject.exec(rest) ?? [];
  const subject = oneWord ?? twoWords;
  return subject && !notVerb.test(rest.slice(phrase.length)) ? capitalize(subject) : undefined;
}

/** A lower rate, in req/s, is one person's, as in "users send 40 messages per day". */
const minRate = 0.01;
/** The patterns backtrack, so a clause that's longer than any real one isn't read. */
const maxClauseLength = 250;
/** Each clause is compared with each feature. */
const maxClauses = 100;

interface Clause {
  readonly text: string;
  readonly startsSentence: boolean;
  readonly ratePerSecond: number | undefined;
}

function readRate(text: string): number | undefined {
  if (text.length > maxClauseLength) return undefined;
  const [, count, , unit = "s"] = ratePhrase.exec(text) ?? [];
  const rate = count && readValue(`${senderPhrase.exec(text)?.[1] ?? 1} * ${count} / ${unit}`, "per second");
  return rate && rate >= minRate ? rate : undefined;
}

/** Returns the clauses of a prompt. "Each driver reports every 4 seconds" takes the number of drivers from another one. */
export function splitPrompt(prompt: string): readonly Clause[] {
  const clauses = prompt
    .split(/\.\s|\n/)
    .flatMap((sentence) => sentence.split(/[,;]\s| and /).map((text, index) => ({ text, startsSentence: index === 0 })))
    .filter(({ text }) => text.length <= maxClauseLength && text.trim())
    .slice(0, maxClauses);
  const populations = clauses.flatMap(({ text }) => (readRate(text) ? [] : [populationPhrase.exec(text) ?? []]));
  return clauses.map(({ text: whole, startsSentence }) => {
    const text = whole.replace(/^[-*• ]*(?:and )?/, "").replace(systemName, "");
    const ratePerSecond = readRate(text);
    if (ratePerSecond || !/\d| every /.test(text)) return { text, startsSentence, ratePerSecond };
    const action = text.replace(/^(?:each|every|an?|the) /i, "");
    const sender = stemWord(action.replace(/\W.*/, "").toLowerCase());
    const count = populations.find(([, , noun]) => noun && stemWord(noun.toLowerCase()) === sender)?.[1];
    const counted = `Each of ${count} ${action}`;
    const total = count ? readRate(counted) : undefined;
    return { text: total ? counted : text, startsSentence, ratePerSecond: total };
  });
}

const withoutRate = (text: string): string =>
  text
    .replace(ratePhrase, "$2")
    .replace(/^each of |\d\S* (?:thousand |[mb]illion )?|\beach /gi, "")
    .replace(/(?: at| about| up to|[\s,:(~–-])+$/i, "")
    .trim();

interface PromptFeature {
  readonly text: string;
  readonly sender: string | undefined;
}

/** Returns the features that a prompt gives rates for. A single rate of unnamed requests is the total of all features. */
export function listPromptFeatures(clauses: readonly Clause[]): readonly PromptFeature[] {
  let sender: string | undefined;
  const features = clauses.flatMap(({ text, startsSentence, ratePerSecond }) => {
    // In "Riders search for bikes and unlock them", the subject carries over.
    sender = readSender(text) ?? (startsSentence ? undefined : sender);
    return ratePerSecond ? { text: withoutRate(text), sender } : [];
  });
  const isTotal = features.length === 1 && features.every(({ text }) => endsWithoutFeature.test(text));
  return isTotal ? [] : features.filter(({ text }) => text);
}

interface PromptFacts {
  readonly facts: ReadonlyMap<string, Partial<Journey>>;
  /** The prompt's only rate, if it's about none of the features. */
  readonly totalPerSecond: number | undefined;
}

function readSlos(text: string): Partial<Journey> {
  const ms = readValue(latencyPhrase.exec(text)?.[1] ?? "", "ms");
  const percentile = Number(percentilePhrase.exec(text)?.[1] ?? 99);
  const availability = availabilityPhrase.exec(text)?.[1];
  return {
    ...(ms && { latencyTargets: [{ percentile, ms }] }),
    ...(availability && { availabilityTarget: toRatio(availability) }),
  };
}

/** Returns each feature's rate and SLOs, as in "Gates scan 4,000 passes per second and open within 300 ms". */
export function readPrompt(clauses: readonly Clause[], features: readonly string[]): PromptFacts {
  const facts = new Map<string, Partial<Journey>>();
  const hasOneRate = clauses.filter(({ ratePerSecond }) => ratePerSecond).length === 1;
  let totalPerSecond: number | undefined;
  let subject: string | undefined;
  for (const { text, startsSentence, ratePerSecond } of clauses) {
    const named = clearBest(features, (name) => countSharedStems(name, text.replace(genericPhrase, "")));
    // A clause that names no feature is about the previous one. An SLO that follows none applies to all.
    subject = named ?? (startsSentence ? undefined : subject);
    if (ratePerSecond && named) facts.set(named, { ratePerSecond, ...facts.get(named) });
    if (ratePerSecond && !named && hasOneRate) totalPerSecond = ratePerSecond;
    const slos = readSlos(text);
    if (subject) facts.set(subject, { ...facts.get(subject), ...slos });
    else for (const feature of features) facts.set(feature, { ...slos, ...facts.get(feature) });
  }
  return { facts, totalPerSecond };
}
