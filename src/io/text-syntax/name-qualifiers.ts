import { catalog } from "#library/catalog.ts";
import type { Settings } from "#src/core/design/document.ts";
import { presetForName } from "#src/core/inference/names/preset-for-name.ts";
import { findKindByName, recognizeName } from "#src/core/inference/names/recognize-name.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";

const kindsByTitle: ReadonlyMap<string, string> = new Map(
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

/**
 * Returns the type and product preset that text in parentheses sets, as in "api (worker)" or "orders (dynamodb)".
 * Returns null if the text only qualifies the name, as in "Booking service (MySQL)".
 */
export function typeInParentheses(
  baseName: string,
  qualifier: string,
): { readonly kind: string; readonly preset: Settings | null } | null {
  const titled = kindsByTitle.get(normalizeForSearch(qualifier));
  if (titled !== undefined) return { kind: titled, preset: null };
  const kind = baseName !== "" && description.test(qualifier) ? null : findKindByName(qualifier);
  if (kind === null) return null;
  const baseKind = typeNoun.test(normalizeForSearch(baseName)) ? recognizeName(baseName).kind : null;
  if (baseKind !== null && catalog.get(baseKind)?.role !== catalog.get(kind)?.role) return null;
  return { kind, preset: presetForName(qualifier, kind) };
}

const storeNoun = /(?:^| )(?:db|database|cache|store|storage|index)$/;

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
