import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";

const production = /^(?:prod|production|prd|live)\d*$/i;
const staging = /^(?:stag(?:e|ing)|stg|pre-?prod(?:uction)?|uat)\d*$/i;
const development = /^(?:non-?prod(?:uction)?|dev(?:elop(?:ment)?)?|test(?:s|ing)?|qa|local|sandbox|preview)\d*$/i;

const tokenize = (name: string): readonly string[] => name.match(/(?:(?:pre|non)-)?[a-z\d]+/gi) ?? [];

/** Returns the last word in a path that names an environment, such as "prod" in "k8s/prod-eu". */
export const environmentIn = (path: string): string | undefined =>
  tokenize(path).findLast((word) => production.test(word) || staging.test(word) || development.test(word));

/** Returns -1 for production, 1 for staging, 2 for another environment, and 0 if the name doesn't say. */
export function rankEnvironment(name: string): number {
  const word = environmentIn(name);
  return word === undefined ? 0 : production.test(word) ? -1 : staging.test(word) ? 1 : 2;
}

/** Returns the index of the only page with a name, or -1. "prod" and "overlays/production" also find "production". */
export function findPage(names: readonly string[], query: string): number {
  const toPath = (name: string): string => `/${name.toLowerCase().replace(/^\.\/|\/$/g, "")}`;
  const tests = [
    (name: string) => name === query,
    (name: string) => toPath(name).endsWith(toPath(query)) || toPath(query).endsWith(toPath(name)),
    (name: string) => production.test(query) && rankEnvironment(name) < 0,
  ];
  return names.findIndex(tests.find((test) => names.filter(test).length === 1) ?? (() => false));
}

export const describeMissingPage = (names: readonly string[], query: string | number): string =>
  `There's no page "${query}"${names.length === 0 ? "" : `, only ${formatNameList(names)}`}.`;
