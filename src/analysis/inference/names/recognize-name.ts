import { kindDirectory } from "#library/catalog.ts";
import { type NameEntry, nameEntries } from "#src/core/component-api/names/name-table.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { findClosestMatch } from "#src/core/util/closest-match.ts";
import { keyBy } from "#src/core/util/collections.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { singularsOf } from "#src/core/util/words.ts";
import { parseName } from "./parse-name.ts";

interface RecognizedName {
  /** ID of the component type, or null if the name doesn't determine one. */
  readonly kind: string | null;
  /** The name with standard spelling and capitalization. */
  readonly name: string;
}

/** Returns the component type and standard spelling for a name. If `isGroup` is true, only container types match. */
export function recognizeName(text: string, isGroup = false): RecognizedName {
  const { kind, containerKind } = parseName(text);
  return { kind: isGroup ? containerKind : kind, name: normalizeSpelling(text) };
}

/** Reads a container's name as a group's, such as "us-central1-a", unless it names a component. */
export function recognizeNodeName({ name = "", kind: currentKind }: DesignNode): RecognizedName {
  const { kind } = parseName(name);
  const namesComponent = kind !== null && !kindDirectory.isContainer(kind);
  return recognizeName(name, kindDirectory.isContainer(currentKind) && !namesComponent);
}

/**
 * Returns the component type for an explicit type annotation, such as "postgres" in "orders (postgres)". Also matches
 * search keywords.
 */
export function findKindByName(text: string): string | null {
  return parseName(text).kind ?? kindDirectory.findByAlias(text)[0] ?? null;
}

/** Returns the known name closest to a misspelled one, or null if none is close. */
export function suggestKnownName(text: string): string | null {
  // Exclude synonyms for "client". There are so many that almost any word is close to one.
  const candidates = [...entriesByForm()].filter(
    ([form, { kind, scope }]) => scope === "last-word" && (kind !== "client" || form === kind),
  );
  const form = findClosestMatch(
    normalizeForSearch(text),
    candidates.map(([candidate]) => candidate),
  );
  return form === null ? null : normalizeSpelling(form);
}

let forms: ReadonlyMap<string, NameEntry> | undefined;

/** Indexes known names by spelling. The keys keep their spaces, so that "db 2" and "webapp" aren't respelled. */
function entriesByForm(): ReadonlyMap<string, NameEntry> {
  forms ??= new Map(
    nameEntries
      .filter(({ scope, isTranslation }) => scope !== "preset-only" && !isTranslation)
      .flatMap((entry) => entry.forms.map((form): [string, NameEntry] => [normalizeForSearch(form), entry]))
      .reverse(),
  );
  return forms;
}

function findSpelling(phrase: string, isWholeName: boolean): string | null {
  const entry = entriesByForm().get(phrase);
  if (entry !== undefined) return isWholeName || entry.scope === "last-word" ? entry.spelling : null;
  const singular = singularsOf(phrase)
    .map((form) => entriesByForm().get(form))
    .find((candidate) => candidate?.scope === "last-word");
  return singular === undefined ? null : pluralOf(singular.spelling);
}

function pluralOf(spelling: string): string {
  if (/[^aeiou]y$/.test(spelling)) return `${spelling.slice(0, -1)}ies`;
  return `${spelling}${/(?:[sx]|ch|sh)$/.test(spelling) ? "es" : "s"}`;
}

/** Acronyms that aren't component names. */
const acronyms: ReadonlyMap<string, string> = keyBy(
  "AI B2B B2C CI CD CMS CPU CSV ETA EU GPS GPU HTML HTTP HTTPS ID IP ISP JSON JWT KPI KYC ML OCR OTP PDF PII PIN QA QR RPC RSS SEO SKU SLA SLO TCP TLS UDP UK URL US UUID XML".split(
    " ",
  ),
  (word) => word.toLowerCase(),
);
const lowercaseProducts: ReadonlySet<string> = new Set(["etcd", "mongos", "pgvector", "dbt"]);
const maxPhraseLength = 5;
const spellings = new GenerationalCache<string>(5000);

const hasCapital = (text: string): boolean => /\p{Lu}/u.test(text);

/** Expands an abbreviation that is the whole name, and capitalizes known words. A name typed with capitals isn't expanded. */
export function normalizeSpelling(text: string): string {
  return spellings.getOrCreate(text, () => spell(text));
}

function spell(text: string): string {
  const whole = findSpelling(normalizeForSearch(text), true);
  const isShort = text.length <= 3 && /^\p{Lu}\p{Ll}*$/u.test(text);
  if (whole !== null && (!hasCapital(text) || isShort)) return capitalize(whole, text);
  return normalizeCase(text);
}

/** Like `normalizeSpelling`, but changes only the case. */
export function normalizeCase(text: string): string {
  const typed = text.split(" ");
  const phrases: string[] = [];
  for (let start = 0; start < typed.length;) {
    const { spelling, length } = spellPhraseAt(typed, start);
    phrases.push(spelling);
    start += length;
  }
  return hasCapital(text) ? phrases.join(" ") : capitalize(phrases.join(" "), text);
}

/** Capitalizes the first letter, except in identifiers and product names such as "eu-west", "etcd", and "iOS". */
function capitalize(name: string, typed: string): string {
  const [first = ""] = name.split(" ");
  const isIdentifier = typed.startsWith(first) && /[-\d_./]/.test(first);
  return isIdentifier || hasCapital(first) || lowercaseProducts.has(first) ? name : upperFirst(name);
}

function spellPhraseAt(typed: readonly string[], start: number): { spelling: string; length: number } {
  for (let length = Math.min(maxPhraseLength, typed.length - start); length > 0; length -= 1) {
    const phrase = typed.slice(start, start + length).join(" ");
    const spelling = findSpelling(phrase.toLowerCase(), false);
    if (spelling?.toLowerCase() !== phrase.toLowerCase()) continue;
    // The table spells a common noun in lowercase, as in "bank API", so keep a typed capital.
    const cased = /^\p{Lu}/u.test(phrase) ? capitalize(spelling, phrase) : spelling;
    return { spelling: hasCapital(spelling) ? cased : phrase, length };
  }
  const word = typed[start] ?? "";
  return { spelling: hasCapital(word) ? word : spellAbbreviation(word), length: 1 };
}

/** Capitalizes an abbreviation inside a longer name without expanding it: "booking db" becomes "Booking DB". */
function spellAbbreviation(word: string): string {
  const acronym = acronyms.get(word);
  const spelling = findSpelling(word, false);
  if (acronym !== undefined || spelling === null) return acronym ?? word;
  const inSpelling = spelling.split(" ").find((spelledWord) => spelledWord.toLowerCase() === word);
  if (inSpelling !== undefined) return inSpelling;
  if (word.length <= 3) return word.toUpperCase();
  return hasCapital(spelling) ? upperFirst(word) : word;
}

function upperFirst(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}`;
}
