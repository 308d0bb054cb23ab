import type { Journey } from "#src/core/design/document.ts";
import { toRatio } from "#src/io/text-syntax/facts/value-patterns.ts";
import { clearBest } from "./match-journey.ts";
import { countSharedStems } from "./match-topics.ts";
import { readValue } from "./read-estimates.ts";

/** Matches a count, what it counts, and the period. Prices, sizes, durations, and per-user amounts aren't traffic. */
const ratePhrase =
  / ?(?<![$\d.,]|^each (?!of)\D*)(\d[\d,.]*(?:[kmb]\b| thousand| [mb]illion)?)(?! ?(?:[kmgtp]i?b|seconds?|minutes?|hours?)\b)([a-z -]*?)(?: times)?(?:(?:\/| per | every |(?<!\b(?:for|in|within)) an? )((?:\d[\d.]* ?)?(?:s|secs?|seconds?|mins?|minutes?|hours?|days?|months?))|[rqt]ps)\b(?! per | region| zone).*/i;
/** Matches the 500 in "500 buses each send 2 positions per second" and "500 buses send 2 positions every 10 s". */
const senderPhrase =
  /^(?=.*(?:\beach\b|every \d))\D*(\d[\d,.]*(?:[kmb]\b| thousand| [mb]illion)?) (?:(?!every|per )[a-z -])+\d/i;
const latencyPhrase =
  /(?:within|under|below|less than|<|(?:latency|\bp\d[\d.]*)\b[^\d.]*|(?<![\d.,])(?=[\d.,]+ ?m?s (?:at )?p\d)) ?(\d[\d.,]* ?(?:m?s|(?:milli)?seconds?|secs?))\b/i;
const availabilityPhrase = /^(?=.*(?:availab|uptime)).*?\b(9\d(?:\.\d+)?) ?%/i;
/** A lower rate, in req/s, is one person's, as in "users send 40 messages per day". */
const minRate = 0.01;

/** The system's name isn't a feature, so "Design a chat app that" is dropped. */
const clausesOf = (text: string): string[] =>
  text
    .split(/[.,;]\s|\n[-*• ]*| and /)
    .map((clause) => clause.replace(/^(?:design|build) \D*\b(?:with|that|where|for|to) /i, ""));

function readRate(clause: string): number | undefined {
  const [, count, , period = "s"] = ratePhrase.exec(clause) ?? [];
  const rate = count && readValue(`${senderPhrase.exec(clause)?.[1] ?? 1} * ${count} / ${period}`, "per second");
  return rate && rate >= minRate ? rate : undefined;
}

const clausesWithRates = (prompt: string): string[] => clausesOf(prompt).filter(readRate);

const withoutRate = (clause: string): string =>
  clause
    .replace(ratePhrase, "$2")
    .replace(/^[-*•] |^each of |\d\S* (?:thousand |[mb]illion )?|\beach /gi, "")
    .trim();

/** Returns the features that a prompt gives rates for. A single rate of unnamed requests is the total of all features. */
export function listPromptFeatures(prompt: string): string[] {
  const features = clausesWithRates(prompt).map(withoutRate);
  const isTotal =
    features.length === 1 && /(?:^|\b(?:req\w*|queries|calls|ops|handles?|serves?|is|of))$/i.test(features.join());
  return isTotal ? [] : features.filter(Boolean);
}

interface PromptFacts {
  readonly facts: Partial<Journey>;
  /** The prompt's only rate, if it's about none of the features. */
  readonly totalPerSecond: number | undefined;
}

/** Returns a feature's rate and SLOs, as in "Gates scan 4,000 passes per second and open within 300 ms". */
export function readPrompt(prompt: string, feature: string, features: readonly string[]): PromptFacts {
  let facts: Partial<Journey> = {};
  let totalPerSecond: number | undefined;
  for (const sentence of prompt.split(/\.\s|\n/)) {
    // A clause that names no feature is about the previous one. An SLO that follows none applies to all.
    let subject: string | undefined;
    for (const clause of clausesOf(sentence)) {
      const named = clearBest(features, (name) => countSharedStems(name, clause.replace(/\d\S* requests/i, "")));
      subject = named ?? subject;
      const ratePerSecond = readRate(clause);
      if (ratePerSecond && named === feature) facts = { ratePerSecond, ...facts };
      if (ratePerSecond && !named && clausesWithRates(prompt).length === 1) totalPerSecond = ratePerSecond;
      if ((subject ?? feature) !== feature) continue;
      const ms = readValue(latencyPhrase.exec(clause)?.[1] ?? "", "ms");
      const percentile = Number(/\bp([5-9]\d(?:\.\d)?)/i.exec(clause)?.[1] ?? 99);
      const availability = availabilityPhrase.exec(clause)?.[1];
      if (ms) facts = { ...facts, latencyTargets: [{ percentile, ms }] };
      if (availability) facts = { ...facts, availabilityTarget: toRatio(availability) };
    }
  }
  return { facts, totalPerSecond };
}
