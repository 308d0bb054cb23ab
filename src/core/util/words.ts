import { normalizeForSearch } from "./search-match.ts";

/** Splits text into lowercase words without accents or punctuation: "Copy & paste" gives "copy" and "paste". */
export function toTokens(text: string): string[] {
  // Skip Unicode handling for ASCII text, because building the name index splits every known name.
  if (/^[ -~]*$/.test(text)) return text.toLowerCase().match(/[a-z\d]+/g) ?? [];
  return normalizeForSearch(text).match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? [];
}

/** Turns "ordersDB" into "orders DB", and "APIGateway" into "API Gateway". */
export function separateCamelCase(text: string): string {
  return text.replace(/(?<=\p{Ll}{2})(?=\p{Lu})|(?<=\p{Lu}{2})(?=\p{Lu}\p{Ll}{2})/gu, " ");
}

/** Plurals that only add an "s", although they look like "DNS", "status", "Redis", or "queries". */
const misleadingPlural = /^(?:ad|db|id|ip|lb|vm|api|kpi|uri|taxi|[cg]pu|sku|menu|cookie|movie)s$/;

/** Returns the possible singulars of a lowercase word, likeliest first, to look up in a list of known words. */
export function singularsOf(word: string): string[] {
  if (word.length < 3 || !word.endsWith("s")) return [];
  if (word.endsWith("ies") && !misleadingPlural.test(word)) return [`${word.slice(0, -3)}y`];
  const [withoutS, withoutEs] = [word.slice(0, -1), word.slice(0, -2)];
  if (/(?:ss|x|[rt]ch|sh)es$/.test(word)) return [withoutEs, withoutS];
  return /(?:[sr]|ch)es$/.test(word) ? [withoutS, withoutEs] : [withoutS];
}

/** Returns the likeliest singular of a lowercase word, or the word itself if it doesn't look like a plural. */
export function singular(word: string): string {
  const looksSingular = (word.length <= 3 || /[siu]s$|^news$/.test(word)) && !misleadingPlural.test(word);
  return looksSingular ? word : (singularsOf(word)[0] ?? word);
}
