import { catalog } from "#library/catalog.ts";
import { productsOfKind } from "#src/analysis/appearance/products-of.ts";
import { modelSettingsIn } from "#src/analysis/inference/names/model-settings.ts";
import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { presetForName } from "#src/analysis/inference/names/preset-for-name.ts";
import { findKindByName, recognizeName } from "#src/analysis/inference/names/recognize-name.ts";
import type { PresetMatch } from "#src/core/component-api/find-presets.ts";
import { findEntries, splitWords } from "#src/core/component-api/names/name-table.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Settings } from "#src/core/design/document.ts";
import { findClosestMatch } from "#src/core/util/closest-match.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { singular } from "#src/core/util/words.ts";
import { findNamedPresets } from "./facts/find-named-presets.ts";

export const kindsByTitle: ReadonlyMap<string, string> = new Map(
  [...catalog.values()].flatMap(({ id, title }) => [id, title].map((name) => [normalizeForSearch(name), id] as const)),
);

/**
 * A name that ends in one of these nouns, such as "service", has a definite type. A word such as "metrics" or "events"
 * only suggests one.
 */
const typeNoun =
  /(?:^| )(?:(?:micro)?service|svc|api|server|backend|worker|consumer|job|gateway|balancer|lb|proxy|cdn|queue|topic|replica)s?$/;

/** Detects descriptive text, such as "Java + MySQL" or "uses Redis". */
const description = /[+,&/]|(?:^|\s)(?:uses?|using|with|via|and|for|to|from|backed|calls|reads|writes)(?:\s|$)/i;

/** These say who runs a service, so they outrank a word such as "API" in its name. */
const thirdParty = /^(?:third[ -]party(?: api| service)?|external (?:service|system))$/i;

/**
 * Returns the type and product preset that text in parentheses sets, as in "api (worker)" or "orders (dynamodb)".
 * Returns null if the text only qualifies the name, as in "Booking service (MySQL)".
 */
export function typeInParentheses(
  baseName: string,
  qualifier: string,
): { readonly kind: string; readonly preset: Settings | null; readonly presetTitle?: string } | null {
  const titled = kindsByTitle.get(normalizeForSearch(qualifier));
  // "Pub/Sub" normalizes to a type's ID, but names a managed service, except in "redis (pub/sub)".
  const isService = qualifier.includes("/") && !namesProduct(baseName);
  if (titled !== undefined) return { kind: titled, preset: isService ? presetForName(qualifier, titled) : null };
  const [, product = "", option = ""] = /^([^,]+), *([^,]+)$/.exec(qualifier) ?? [];
  const listed = product === "" || namesProduct(option) ? null : variantOf(product, option, null);
  if (listed !== null && typeInParentheses(baseName, product) !== null) return listed;
  const named = baseName !== "" && description.test(qualifier) ? null : findKindByName(qualifier);
  if (namesModel(baseName, qualifier) && findNamedPresets(qualifier).length === 0) return null;
  const variant = variantOf(baseName, qualifier, named);
  if (variant !== null) return variant;
  const match = choosePreset(baseName, qualifier, named);
  if (match?.by !== "id" && isDescriptive(baseName, qualifier, named)) return null;
  const kind = match?.kind.id ?? named;
  if (kind === null) return null;
  // In "build jobs (sqs)" and "jobs (postgres)", the jobs are the messages or rows.
  const namesContents = /\bjobs$/i.test(baseName) && ["broker", "store"].includes(catalog.get(kind)?.role ?? "");
  const isDefinite = match?.by !== "id" && !namesContents && typeNoun.test(normalizeForSearch(baseName));
  const baseKind = isDefinite ? recognizeName(baseName).kind : null;
  if (baseKind === "service" && thirdParty.test(qualifier)) return { kind, preset: null };
  if (baseKind !== null && catalog.get(baseKind)?.role !== catalog.get(kind)?.role) return null;
  if (match === undefined) return { kind, preset: settingsOfProduct(qualifier, kind) };
  // The cast is safe because the conformance tests check that presets are valid JSON.
  return { kind, preset: match.preset.settings as Settings, presetTitle: match.preset.title };
}

/** Leaves out the defaults that a product's name doesn't state, because the result counts as set by the user. */
function settingsOfProduct(product: string, kind: string): Settings | null {
  const preset = presetForName(product, kind);
  if (preset === null) return null;
  // A CDN's product doesn't say what it caches.
  if (kind === "cdn") return omit(omit(preset, "hitRatio"), "ttlMs");
  // A set partition count would limit the consumers.
  return kind === "stream" ? omit(preset, "partitions") : preset;
}

export function namesProduct(name: string): boolean {
  const { kind, entries } = parseName(name);
  return entries.some((entry) => entry.kind === kind && entry.nameClass === "product");
}

/** Returns true if the type in parentheses can't be the product that the name suggests, as in "firehose (kafka)". */
export function rulesOutProduct(baseName: string, qualifier: string): boolean {
  const { decidedBy } = parseName(baseName);
  if (decidedBy?.nameClass !== "product") return false;
  const kind = catalog.get(typeInParentheses(baseName, qualifier)?.kind ?? "");
  return kind !== undefined && !kind.isContainer && !productsOfKind(kind).includes(decidedBy.spelling);
}

/** Returns true for a model that a server or a provider runs, as in "vllm (llama 7B)". Inference reads it from the name. */
export function namesModel(baseName: string, qualifier: string): boolean {
  const kind = recognizeName(baseName).kind ?? "";
  return (
    modelSettingsIn(qualifier, kind) !== null &&
    (namesProduct(baseName) || presetForName(`${baseName} (${qualifier})`, kind)?.["model"] !== undefined)
  );
}

/** Reads "sqs (FIFO)" and "aurora (mysql)" as one product name. */
function variantOf(baseName: string, qualifier: string, namedKind: string | null) {
  const [{ kind }, joined] = [recognizeName(baseName), `${baseName} ${qualifier}`];
  if (kind === null || !namesProduct(baseName) || recognizeName(joined).kind !== kind) return null;
  if (findEntries(splitWords(qualifier)).length === 0 && findNamedPresets(qualifier).length > 0) return null;
  const preset = settingsOfProduct(joined, kind);
  if (!sameJson(preset, settingsOfProduct(baseName, kind))) return { kind, preset };
  const normalize = (text: string): string => ` ${splitWords(text.toLowerCase()).map(singular).join(" ")} `;
  const titled = catalog.get(kind)?.presets.find(({ title }) => normalize(title).includes(normalize(joined)));
  if (titled !== undefined && !namesProduct(qualifier)) return { kind, preset: titled.settings as Settings };
  return namedKind === kind ? { kind, preset } : null;
}

/** A language, platform, or billing mode doesn't change a known type, as in "worker (python)" and "aurora (serverless)". */
function isDescriptive(baseName: string, qualifier: string, namedKind: string | null): boolean {
  const { kind } = recognizeName(baseName);
  if (namedKind === "orchestrator" && baseName !== "") return kind !== namedKind;
  if (kind === null || kind === namedKind) return false;
  const isServer = catalog.get(kind)?.role === "server";
  if (namedKind === "service") return namesProduct(baseName) || (kind === "worker" && namesProduct(qualifier));
  // A search keyword, such as "standard", is too weak to override a product.
  const isWeak =
    namedKind !== null && (recognizeName(qualifier).kind === null || (!isServer && /^serverless/i.test(qualifier)));
  return isWeak && namesProduct(baseName);
}

/**
 * A title never changes the type that the same text has as a name, so "Redis replica" stays a cache. A known name, such
 * as "Airflow", also keeps its standard preset.
 */
function choosePreset(baseName: string, qualifier: string, namedKind: string | null): PresetMatch | undefined {
  const matches = findNamedPresets(qualifier);
  if (matches[0]?.by !== "title") return matches[0];
  if (namedKind !== null && findEntries(splitWords(qualifier)).length > 0) return undefined;
  if (namedKind !== null) return matches.find(({ kind }) => kind.id === namedKind);
  const ofName = (name: string) => matches.find(({ kind }) => kind.id === recognizeName(name).kind);
  return ofName(baseName) ?? ofName(qualifier) ?? matches[0];
}

/** Returns the preset ID closest to a misspelled one, or null if the text doesn't resemble an ID. */
export function suggestPresetId(text: string): string | null {
  const presets = catalog.get(/^([a-z-]+)\//.exec(text)?.[1] ?? "")?.presets ?? [];
  const ids = idsOf(presets);
  return findClosestMatch(text, ids) ?? ids.find((id) => id.startsWith(text)) ?? null;
}

const storeNoun = /(?:^| )(?:db|database|cache|store|storage|index)$/;

export function endsInTypeNoun(name: string): boolean {
  return [typeNoun, storeNoun].some((noun) => noun.test(normalizeForSearch(name)));
}

/**
 * Joins the lines of an imported label into a name. If the first line is a complete name, the rest goes in parentheses,
 * so "Booking service⏎MySQL" is still recognized as a service.
 */
export function joinLabelLines([first = "", ...others]: readonly string[]): string {
  const [rest, joined] = [others.join(" "), [first, ...others].join(" ")];
  const isComplete = first.includes(" ") && typeNoun.test(normalizeForSearch(first));
  const continues =
    /[()[\]]|^[-–—]/.test(rest) || typeNoun.test(normalizeForSearch(rest)) || storeNoun.test(normalizeForSearch(rest));
  if (rest === "" || !isComplete || continues) return joined;
  return recognizeName(joined).kind === recognizeName(first).kind ? joined : `${first} (${rest})`;
}
