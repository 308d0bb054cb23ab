import { findEntries, type NameEntry } from "#src/core/component-api/names/name-table.ts";
import { singularsOf } from "#src/core/util/words.ts";

/** A phrase from the name table, or a single unknown word. */
export interface NameMatch {
  readonly text: string;
  /** Empty for an unknown word. */
  readonly entries: readonly NameEntry[];
  readonly isPlural: boolean;
}

/** Maximum words per phrase. Japanese names need the most, because each character counts as a word. */
const maxPhraseLength = 10;

/** Splits words into the longest known phrases, last phrase first. */
export function matchNames(words: readonly string[]): NameMatch[] {
  const matches: NameMatch[] = [];
  for (let end = words.length; end > 0;) {
    let start = Math.max(0, end - maxPhraseLength);
    let match = matchPhrase(words.slice(start, end).join(""));
    // "Billing service worker" is a worker, because a browser's "service worker" must be the whole name.
    while (match.entries.every(({ scope }) => scope === "whole-name" && start > 0) && start < end - 1) {
      start += 1;
      match = matchPhrase(words.slice(start, end).join(""));
    }
    matches.push(match.entries.length > 0 ? match : matchCompound(match.text));
    end = start;
  }
  return matches;
}

function matchPhrase(text: string): NameMatch {
  const entries = findEntries([text]);
  if (entries.length > 0) return { text, entries, isPlural: false };
  for (const singular of singularsOf(text)) {
    // Some entries match only exactly: "Segment" and "notification" name components, but their plurals don't.
    const singularEntries = findEntries([singular]).filter(({ scope }) => scope !== "whole-name");
    if (singularEntries.length > 0) return { text, entries: singularEntries, isPlural: true };
  }
  return { text, entries, isPlural: false };
}

const compoundEnding = /(?<=\p{L}{3})(?:datenbank|dienst|speicher|warteschlange)$/u;

/** Strips trailing digits ("redis01" matches "redis"), and matches compounds such as "Bestelldienst" by suffix. */
function matchCompound(text: string): NameMatch {
  const stem = text.replace(/(?<=\p{L}{2})\d+[a-z]?$/u, "");
  const match = matchPhrase(stem);
  return { ...(match.entries.length > 0 ? match : matchPhrase(compoundEnding.exec(stem)?.[0] ?? stem)), text };
}
