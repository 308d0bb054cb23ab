import { ascending, findById, minOf } from "#src/core/util/collections.ts";
import { stemWord, tokenize } from "#src/core/util/search-stems.ts";
import { lessonGroup, templates } from "#src/io/templates/templates.ts";
import { type QuestionEntry, questionEntries } from "./question-catalog.ts";

export interface QuestionMatch {
  readonly entry: QuestionEntry;
  /** The similar question that the query names, or null if the query matches this question itself. */
  readonly relatedTo: string | null;
}

export const repairGroup = "Find and fix the flaw";

const templateOf = ({ id }: QuestionEntry) => findById(templates, id);

/** Returns the heading that a question is listed under. */
export function questionGroup(entry: QuestionEntry): string {
  const group = templateOf(entry)?.group ?? "Other";
  return group === lessonGroup ? repairGroup : group;
}

/** Words that people add to a system's name, as in "Uber app" or "chat like Slack". */
const fillerTerms: ReadonlySet<string> = new Set(
  "a an app application backend clone design distributed for like platform service site system the".split(" "),
);

/**
 * Searches question IDs, titles, and aliases, ignoring case, punctuation, and a leading "design". Returns the best
 * match first and related questions last. An empty query matches every question.
 */
export function searchQuestions(query: string): readonly QuestionMatch[] {
  const terms = tokenize(query.replace(/^\s*design\b(?:[\s-]+(?:an?|the)(?=[\s-]|$))?/i, ""));
  const matches = findMatches(terms);
  const keyTerms = terms.filter((term) => !fillerTerms.has(term));
  return matches.length > 0 || keyTerms.length === 0 ? matches : findMatches(keyTerms);
}

const noMatch = Number.POSITIVE_INFINITY;

function findMatches(terms: readonly string[]): readonly QuestionMatch[] {
  if (terms.length === 0) return questionEntries.map((entry) => ({ entry, relatedTo: null }));
  const ranked = questionEntries.map((entry) => ({ entry, rank: rankEntry(entry, terms) }));
  const direct = ranked.filter(({ rank }) => rank !== noMatch).toSorted(ascending(({ rank }) => rank));
  const related = ranked.flatMap(({ entry, rank }) => {
    const relatedTo = entry.related.find((name) => rankName(name, terms) !== noMatch);
    return rank === noMatch && relatedTo !== undefined ? [{ entry, relatedTo }] : [];
  });
  return [...direct.map(({ entry }) => ({ entry, relatedTo: null })), ...related];
}

/** Lower is better. A match that needs several names, the group, or the template's title ranks last. */
function rankEntry(entry: QuestionEntry, terms: readonly string[]): number {
  const names = [entry.title, entry.id, ...entry.aliases];
  const context = [...names, questionGroup(entry), templateOf(entry)?.title ?? ""].join(" ");
  return minOf(names, (name) => rankName(name, terms), hasAllTerms(context, terms) ? 3 : noMatch);
}

/** Compares without spaces first, so that "tiny url" finds "TinyURL" and "pubsub" finds "pub/sub". */
function rankName(name: string, terms: readonly string[]): number {
  const [joinedName, joinedTerms] = [tokenize(name).join(""), terms.join("")];
  if (joinedName === joinedTerms) return 0;
  if (joinedName.startsWith(joinedTerms)) return 1;
  return hasAllTerms(name, terms) ? 2 : noMatch;
}

function hasAllTerms(text: string, terms: readonly string[]): boolean {
  const words = tokenize(text);
  return terms.every((term) => {
    const stem = stemWord(term);
    // A stem finds other forms, such as "limiter" for "limiting", but a short one would match unrelated words.
    const prefix = stem.length > 4 ? stem : term;
    return words.some((word) => word.startsWith(term) || word.startsWith(prefix) || stemWord(word) === stem);
  });
}
