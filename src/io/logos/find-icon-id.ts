import { type Provider, providers } from "#src/analysis/appearance/provider-style.ts";
import { nameEntries } from "#src/core/component-api/names/name-table.ts";
import { appendTo } from "#src/core/util/collections.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { separateCamelCase, singular, toTokens } from "#src/core/util/words.ts";
import awsResources from "./aws-resources.json" with { type: "json" };
import { callerRoles, everydayTitles, optionalSuffixes, otherNames } from "./icon-vocabulary.ts";
import { iconTitles } from "./logo-index.ts";
import logoProducts from "./logo-products.json" with { type: "json" };

export type IconSet = Provider | "tech";

export function iconSetOf(id: string): IconSet {
  return providers.find((set) => id.startsWith(`${set}:`)) ?? "tech";
}

const setsByVendor: ReadonlyMap<string, IconSet> = new Map([
  ["aws", "aws"],
  ["amazon", "aws"],
  ["azure", "azure"],
  ["microsoft", "azure"],
  ["gcp", "gcp"],
  ["google", "gcp"],
]);

export function vendorTokensOf(set: IconSet): readonly string[] {
  const words = [...setsByVendor.keys()].filter((word) => setsByVendor.get(word) === set);
  return set === "gcp" ? [...words, "cloud"] : words;
}

const connectives = /^(?:and|for|of|on|to)$/;

const allTokensOf = (text: string): string[] => toTokens(separateCamelCase(text)).map(singular);

/** A vendor's name selects the set, so it's not in the name within the set. */
export function tokensOf(text: string, set: IconSet): string[] {
  const words = allTokensOf(text).filter((word) => !connectives.test(word));
  const own = words.filter((word) => setsByVendor.get(word) !== set);
  return own.length === 0 ? words : own;
}

/** Returns a title's initials, with and without the vendor's: "ks" and "aks". */
export function initialsOf(words: readonly string[], set: IconSet): readonly string[] {
  const initials = words.map((word) => word[0]).join("");
  const prefixes = ["", set.charAt(0), ...(set === "gcp" && initials.length > 2 ? ["cloud"] : [])];
  return words.length < 2 ? [] : prefixes.map((prefix) => prefix + initials);
}

/** How an icon matches a key, from best to worst. */
const ranks = { title: 0, otherName: 1, product: 2, shortened: 3, initials: 4 } as const;

interface Match {
  readonly id: string;
  readonly set: IconSet;
  readonly rank: number;
  readonly words: readonly string[];
}

/** Keys are words without spaces, so that "Cloud Watch" equals "CloudWatch". */
function buildIndex() {
  const matches = new Map<string, Match[]>();
  const titles: Match[] = [];
  const add = (id: string, rank: number, words: readonly string[]): void =>
    void appendTo(matches, words.join(""), { id, set: iconSetOf(id), rank, words });
  for (const [id, title] of iconTitles) {
    // A name such as "S3 bucket" gets the icon of its service.
    if (id in awsResources) continue;
    const set = iconSetOf(id);
    const words = tokensOf(title, set);
    add(id, ranks.title, words);
    if (set === "tech") continue;
    titles.push({ id, set, rank: ranks.title, words });
    for (let end = words.length - 1; end > 0 && optionalSuffixes.has(words[end] ?? ""); end -= 1)
      add(id, ranks.shortened, words.slice(0, end));
    // Google writes its names both with and without "Cloud".
    if (set === "gcp") add(id, ranks.shortened, words[0] === "cloud" ? words.slice(1) : ["cloud", ...words]);
    for (const key of initialsOf(words, set)) if (key.length > 2) add(id, ranks.initials, [key]);
  }
  for (const [table, rank] of [
    [otherNames, ranks.otherName],
    [logoProducts, ranks.product],
  ] as const)
    for (const [id, names] of Object.entries<readonly string[]>(table))
      for (const name of names) add(id, rank, tokensOf(name, iconSetOf(id)));
  for (const list of matches.values()) list.sort((one, other) => one.rank - other.rank);
  const roles = nameEntries.filter(({ nameClass, isTranslation }) => nameClass !== "product" && !isTranslation);
  const roleKeys = new Set(roles.flatMap(({ forms }) => forms.map((form) => tokensOf(form, "tech").join(""))));
  return { matches, titles: titles.sort((one, other) => one.words.length - other.words.length), roleKeys };
}

let cachedIndex: ReturnType<typeof buildIndex> | undefined;

function getIndex(): ReturnType<typeof buildIndex> {
  cachedIndex ??= buildIndex();
  return cachedIndex;
}

const matchesOf = (words: readonly string[]): readonly Match[] => getIndex().matches.get(words.join("")) ?? [];

const maxTitleTokens = 8;

/** Tries the whole name, then a title that contains all of it, and then its longest segment. */
function findInSet(name: string, set: IconSet): string | undefined {
  const words = tokensOf(name, set);
  const findExact = (segment: readonly string[]) => matchesOf(segment).find((match) => match.set === set)?.id;
  // A vendor's logo stands in for a product that its set lacks.
  const standIns = [...matchesOf(words), ...matchesOf([set, ...words])];
  const whole =
    findExact(words) ?? standIns.find((match) => match.set === "tech" && match.rank === ranks.otherName)?.id;
  if (whole !== undefined || words.length === 0) return whole;
  const contains = (title: Match): boolean =>
    title.set === set &&
    (words.length > 1 || title.words[0] === words[0]) &&
    words.every((word) => title.words.includes(word));
  const longer = getIndex().titles.find(contains);
  if (longer !== undefined) return longer.id;
  for (let length = Math.min(words.length - 1, maxTitleTokens); length > 0; length -= 1)
    for (let start = 0; start + length <= words.length; start += 1) {
      const segment = words.slice(start, start + length);
      const id = length === 1 && isVague(segment[0] ?? "") ? undefined : findExact(segment);
      if (id !== undefined) return callerRoles.has(words[start + length] ?? "") ? undefined : id;
    }
  return undefined;
}

const isVague = (word: string): boolean => word === "cloud" || optionalSuffixes.has(word);

/** People name their own services in this way, as in "Location service". */
const isOwnService = (words: readonly string[]): boolean =>
  words.length === 2 && /^(?:service|api)$/.test(words[1] ?? "");

/** Without a vendor, only a proper name matches: "Cloud Armor", but neither "Load Balancer" nor "Location service". */
function findProperName(name: string): string | undefined {
  const words = tokensOf(name, "tech");
  const key = words.join("");
  const spelled = Object.keys(otherNames).find((id) => otherNames[id]?.includes(name));
  if (spelled !== undefined || getIndex().roleKeys.has(key) || everydayTitles.has(key)) return spelled;
  const typed = name.split(/\s+/).filter((word) => !connectives.test(word));
  const isCapitalized = typed.every((word) => !/^\p{Ll}/u.test(word));
  const matches = matchesOf(words).filter(({ set, rank }) => {
    // Whether a product's name selects its logo depends on the component's type. See `iconIdOf`.
    if (rank === ranks.otherName || (rank === ranks.product && set === "tech")) return false;
    if (typed.length > 1) return isCapitalized && !isOwnService(words) && (rank !== ranks.initials || set === "gcp");
    if (rank === ranks.initials) return set === "aws" && name === key.toUpperCase();
    // Most of Azure's one-word titles are symbols of its portal, such as "Download".
    if (set === "azure") return words.length > 1 && isCapitalized;
    return rank === ranks.title;
  });
  // Google has a "Secret Manager", and AWS has a "Secrets Manager".
  return (matches.find(({ id }) => iconTitles.get(id) === name) ?? matches[0])?.id;
}

/** A name can have several segments, as in "Orders (Cloud SQL)". */
const segmentSeparator = /[():,\n[\]]| [-–—] /;

function findByName(name: string): string | undefined {
  for (const segment of name.split(segmentSeparator).map((text) => text.trim())) {
    const words = allTokensOf(segment);
    const set = words.map((word) => setsByVendor.get(word)).find((vendor) => vendor !== undefined);
    const id = set === undefined ? findProperName(segment) : findVendorProduct(segment, words, set);
    if (id !== undefined) return id;
  }
  return undefined;
}

/** A vendor also has products outside its cloud, such as Google Analytics. */
function findVendorProduct(name: string, words: readonly string[], set: IconSet): string | undefined {
  const logo = matchesOf(words).find((match) => match.set === "tech");
  if (logo !== undefined) return logo.id;
  // "Amazon" alone is the store, and "Google login" isn't a cloud service.
  const namesCloud = words.some((word) => /^(?:aws|azure|gcp|cloud)$/.test(word));
  const isEveryday = tokensOf(name, set).every((word) => everydayTitles.has(word) || setsByVendor.has(word));
  const isTitle = matchesOf(tokensOf(name, set)).some((match) => match.set === set);
  return namesCloud || isTitle || !isEveryday ? findInSet(name, set) : undefined;
}

/** The AWS set also has general symbols, such as "Database". */
const generalSymbol = /^aws:(?!AWS|Amazon|Elastic)/;

/** Returns the provider's service that has exactly this name, such as "Transit gateway" or "KMS". */
export function findServiceId(name: string, provider: Provider): string | undefined {
  const words = tokensOf(name, provider);
  const key = words.join("");
  if (everydayTitles.has(key) || isVague(key)) return undefined;
  return matchesOf(words).find(({ id, set, rank }) => {
    if (set !== provider || generalSymbol.test(id)) return false;
    if (rank === ranks.otherName || rank === ranks.product) return true;
    if (rank === ranks.initials) return set !== "azure" && name === key.toUpperCase();
    return !isOwnService(words) && (words.length > 1 || (set !== "azure" && rank === ranks.title));
  })?.id;
}

const found = new GenerationalCache<{ readonly id: string | undefined }>(4000);

/**
 * Returns the ID of the icon that a name refers to, by the titles of the icon sets.
 * @param set the set that the name is known to come from. Everyday words then match too.
 */
export function findIconId(name: string, set?: IconSet): string | null {
  const find = () => ({ id: set === undefined ? findByName(name) : findInSet(name, set) });
  return found.getOrCreate(`${set} ${name}`, find).id ?? null;
}
