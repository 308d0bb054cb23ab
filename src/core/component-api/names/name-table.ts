import { ownField } from "#src/core/design/json-value.ts";
import { appendTo } from "#src/core/util/collections.ts";
import { separateCamelCase, singular, toTokens } from "#src/core/util/words.ts";
import { computeNames } from "./compute-names.ts";
import { dataNames } from "./data-names.ts";
import { externalNames } from "./external-names.ts";
import { messagingNames } from "./messaging-names.ts";
import type { NameClass, NameRows } from "./name-row.ts";
import { platformNames } from "./platform-names.ts";
import { trafficNames } from "./traffic-names.ts";
import { translatedNames } from "./translated-names.ts";

/** One name with its aliases. All aliases share the entry, so a fact about a product, such as its logo, belongs here. */
export interface NameEntry {
  readonly kind: string;
  readonly spelling: string;
  /** The canonical spelling and its aliases. */
  readonly forms: readonly string[];
  readonly nameClass: NameClass;
  readonly preset: string | null;
  readonly productId: string | undefined;
  /** Where in a label this name must appear to decide the component type. A `preset-only` name never decides it. */
  readonly scope: "last-word" | "whole-name" | "preset-only";
  readonly isTranslation: boolean;
}

const englishRows: NameRows = {
  ...trafficNames,
  ...computeNames,
  ...dataNames,
  ...messagingNames,
  ...platformNames,
  ...externalNames,
};

function parseRows(table: NameRows, isTranslation: boolean): NameEntry[] {
  return Object.entries(table).flatMap(([kind, rows]) =>
    rows.flatMap(({ names, nameClass, preset, productId }) =>
      names.split(/,\s*/).map((name): NameEntry => {
        const scope = name.startsWith("!") ? "whole-name" : name.startsWith("~") ? "preset-only" : "last-word";
        const forms = name
          .replace(/^[!~]/, "")
          .replace(/^\((.+?)\) ([^|]+)/, "$1 $2|$2")
          .split("|");
        return {
          kind,
          spelling: forms[0] ?? name,
          forms,
          nameClass,
          preset,
          productId,
          scope,
          isTranslation,
        };
      }),
    ),
  );
}

export const nameEntries: readonly NameEntry[] = [
  ...parseRows(englishRows, false),
  ...parseRows(translatedNames, true),
];

const vendorAliases: ReadonlyMap<string, string> = new Map([
  ["aws", "amazon"],
  ["gcp", "google"],
]);
const unspacedChar = /([\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}ー])/u;

/**
 * Splits text into lowercase words. Each Chinese, Japanese, or Korean character counts as a word, because those names
 * have no spaces.
 */
export function splitWords(text: string): string[] {
  return toTokens(separateCamelCase(text))
    .flatMap(splitJoined)
    .flatMap((word) => (unspacedChar.test(word) ? word.normalize("NFC").split(unspacedChar).filter(Boolean) : word))
    .map((word) => vendorAliases.get(word) ?? word);
}

const joinedEnding =
  /^(.{3,}?)((?:(?:micro)?service|svc|srv|server|api|backend|frontend|worker|consumer|processor|handler|sender|scheduler|provider|queue|topic|gateway|proxy|db|database|cache|replica|redis|postgres|mysql)s?)(v?\d*)$/;
const joinedProduct = /^(redis(?!t|cov|p[al])|postgres(?!q)|mysql|kafka)([a-z]{4,})$/;
let knownTokens: ReadonlySet<string> | undefined;

/** Splits a word such as "paymentservice", so that it means the same as "payment-service". "MongoDB" stays whole. */
export function splitJoined(word: string): readonly string[] {
  const [, head, noun = "", version = ""] =
    (word.length < 64 && (joinedEnding.exec(word) ?? joinedProduct.exec(word))) || [];
  if (head === undefined) return [word];
  knownTokens ??= new Set(toTokens(`OpenAPI ${nameEntries.flatMap(({ forms }) => forms).join(" ")}`));
  const isKnown = [word, head + noun, singular(word)].some((form) => knownTokens?.has(form));
  return isKnown ? [word] : [...splitJoined(head), noun, version].filter(Boolean);
}

let index: Map<string, NameEntry[]> | undefined;

/** Returns the entries that match these words, ignoring spaces and punctuation: "route53" finds "Route 53". */
export function findEntries(words: readonly string[]): readonly NameEntry[] {
  index ??= buildIndex();
  return index.get(words.join("")) ?? [];
}

function buildIndex(): Map<string, NameEntry[]> {
  const entriesByKey = new Map<string, NameEntry[]>();
  for (const entry of nameEntries) {
    for (const key of new Set(entry.forms.map((form) => splitWords(form).join("")))) {
      appendTo(entriesByKey, key, entry);
    }
  }
  return entriesByKey;
}

const entriesByKind = Map.groupBy(nameEntries, ({ kind }) => kind);

/** Returns a type's English names in lowercase, for search. */
export function namesOfKind(kind: string): string[] {
  return (entriesByKind.get(kind) ?? [])
    .filter((entry) => entry.scope !== "preset-only" && !entry.isTranslation)
    .flatMap(({ forms }) => forms.map((form) => form.toLowerCase()));
}

/** Returns the title of the preset to use for a generic managed product of this type, such as "managed Kafka". */
export function managedPresetTitle(kind: string): string | null {
  const rows = ownField(englishRows, kind);
  return rows?.find(({ isManagedDefault }) => isManagedDefault)?.preset ?? null;
}
