import { type Provider, providers } from "#src/analysis/appearance/provider-style.ts";
import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { ascending, maxOf } from "#src/core/util/collections.ts";
import { separateCamelCase, singular, toTokens } from "#src/core/util/words.ts";
import { findIconId, type IconSet, iconSetOf, initialsOf, tokensOf, vendorTokensOf } from "./find-icon-id.ts";
import { abbreviations, otherNames } from "./icon-vocabulary.ts";
import { iconTitles } from "./logo-index.ts";
import logoProducts from "./logo-products.json" with { type: "json" };
import { serviceIconOf } from "./provider-services.ts";

export const iconSetTitles: ReadonlyMap<IconSet, string> = new Map([
  ["aws", "AWS"],
  ["azure", "Azure"],
  ["gcp", "Google Cloud"],
  ["tech", "Technology"],
]);

export interface IconEntry {
  readonly id: string;
  readonly title: string;
  readonly set: IconSet;
}

interface IndexedIcon extends IconEntry {
  /** Whole names without spaces, with and without the vendor. */
  readonly names: readonly string[];
  readonly initials: readonly string[];
  /** Each word, and each run of words without its spaces, so that "pubsub" finds "Pub/Sub". */
  readonly words: readonly string[];
  readonly wordCount: number;
}

const productsById: Readonly<Record<string, readonly string[]>> = logoProducts;

function runsOf(words: readonly string[]): readonly string[] {
  return words.flatMap((_, start) =>
    words.slice(start).map((_, index) => words.slice(start, start + index + 1).join("")),
  );
}

/** Counts the inner letters, so that "kubernetes" gives "k8s". */
const numeronymOf = (word: string): string => `${word.at(0)}${word.length - 2}${word.at(-1)}`;

function indexIcon(id: string, title: string): IndexedIcon {
  const set = iconSetOf(id);
  const spellings = [title, ...(productsById[id] ?? []), ...(otherNames[id] ?? [])];
  const written = spellings.map((name) => toTokens(separateCamelCase(name)));
  // A brand such as NATS isn't a plural.
  const forms = set === "tech" ? written : [...written, ...spellings.map((name) => tokensOf(name, set))];
  const titleTokens = tokensOf(title, set);
  const short = abbreviations[id] ?? [];
  const numeronyms = toTokens(title).flatMap((word) => (word.length > 8 ? numeronymOf(word) : []));
  return {
    id,
    title,
    set,
    names: forms.map((words) => words.join("")),
    initials: set === "tech" ? [] : initialsOf(titleTokens, set),
    wordCount: titleTokens.length,
    words: [...forms.flatMap(runsOf), ...short, ...numeronyms, ...vendorTokensOf(set)],
  };
}

const icons = [...iconTitles].map(([id, title]) => indexIcon(id, title));

/** How an icon matches a query, from best to worst. */
const matches = { name: 0, initials: 1, words: 2, role: 3, wordStarts: 4, none: 5 } as const;

function matchWord({ words, initials }: IndexedIcon, typed: string): number {
  if (words.includes(typed) || initials.includes(typed)) return matches.words;
  const isStart = words.some((word) => word.startsWith(typed)) || words.includes(singular(typed));
  return isStart ? matches.wordStarts : matches.none;
}

/** Returns the component type if some words are only a term for one, such as "queue". */
function roleKindOf(typed: readonly string[]): string {
  const term = parseName(typed.join(" ")).decidedBy;
  const isWhole = term?.forms.some((form) => toTokens(form).join("") === typed.join(""));
  return term && isWhole && term.nameClass !== "product" ? term.kind : "";
}

/**
 * Returns the icons in which every word of a query starts a word or abbreviates the name. Whole words rank first, and
 * then the icons of `provider`. An empty query lists well-known icons first.
 */
export function searchIcons(query: string, set: IconSet | "all", provider?: Provider): readonly IconEntry[] {
  const listed = icons.filter((icon) => set === "all" || icon.set === set);
  const isForeign = (icon: IconEntry): number => Number(icon.set !== provider);
  const typed = toTokens(query);
  if (typed.length === 0) return listed.sort(ascending(isForeign));
  const key = typed.join("");
  const namedId = findIconId(query);
  const roleIds = providers.map((each) => {
    const withoutVendor = typed.filter((word) => !vendorTokensOf(each).includes(word));
    return serviceIconOf(roleKindOf(withoutVendor), each);
  });
  const matchOf = (icon: IndexedIcon): number => {
    if (icon.id === namedId || icon.names.includes(key)) return matches.name;
    if (icon.initials.includes(key)) return matches.initials;
    const byTokens = maxOf(typed, (word) => matchWord(icon, word), 0);
    return roleIds.includes(icon.id) ? Math.min(byTokens, matches.role) : byTokens;
  };
  const found = listed.map((icon) => ({ icon, match: matchOf(icon) })).filter(({ match }) => match !== matches.none);
  type Found = (typeof found)[number];
  const criteria: readonly ((item: Found) => number)[] = [
    ({ icon }) => Number(!abbreviations[icon.id]?.includes(key)),
    ({ match }) => Number(match === matches.wordStarts),
    ({ icon }) => isForeign(icon),
    ({ icon }) => Number(icon.id !== namedId),
    ({ match }) => match,
    ({ icon }) => Number(!(icon.id in productsById)),
    ({ icon }) => icon.wordCount,
  ];
  const compare = (one: Found, other: Found): number =>
    criteria.map((rankOf) => rankOf(one) - rankOf(other)).find(Boolean) ?? 0;
  return found.sort(compare).map(({ icon }) => icon);
}
