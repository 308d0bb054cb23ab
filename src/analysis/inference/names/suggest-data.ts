import { findEntries, type NameEntry, splitWords } from "#src/core/component-api/names/name-table.ts";
import { hasAny, tokenize } from "#src/core/component-api/names/tokens.ts";
import type { ShardKey } from "#src/core/design/entities/entity.ts";
import { singular } from "#src/core/util/words.ts";
import { matchNames } from "./match-names.ts";

/** These words describe a store's place in the design, and not its contents. */
const storeTokens = tokenize(
  `main primary secondary replica standby backup read write hot cold warm old new legacy shared local global central
  regional distributed sharded managed cluster data metadata app application service api search index cache store storage
  db database table bucket memory in of for the and my our us eu east west north south prod production analytics
  object blob key value time series wide column graph relational amazon aws azure google cloud`,
);

const isProduct = ({ nameClass, scope }: NameEntry): boolean => nameClass === "product" && scope === "last-word";

/** A type of store isn't an entity, but a noun such as "user" or "payment" can be. */
const storeKinds = /store$|storage$|database$|cache$|index$|replica$|^shard|warehouse$|view$|^cdn$/;

/** Suggests the entity that a store holds from its name: "Orders DB" gives "Order". Null if the name doesn't say. */
export function suggestEntityName(storeName: string): string | null {
  const typed = splitWords(storeName.replace(/\(.*/, ""));
  const products = matchNames(typed).filter(({ entries }) => entries.some(isProduct));
  const words = typed.filter(
    (word) =>
      /^\D{3,}$/.test(word) &&
      !storeTokens.has(singular(word)) &&
      !products.some(({ text }) => text.includes(word)) &&
      !findEntries([word]).some(({ kind }) => storeKinds.test(kind)),
  );
  const last = words.at(-1);
  if (last === undefined || words.length > 2) return null;
  const name = [...words.slice(0, -1), singular(last)].join(" ");
  return name.charAt(0).toUpperCase() + name.slice(1);
}

const timeTokens = tokenize("at date day hour time timestamp ts created updated month year sequence seq");
const flagTokens = tokenize("is has can flag enabled active deleted");
const categoryTokens = tokenize("status state type kind tier plan role priority level gender region country category");

/** A guess: an enumeration such as a status has a handful of values. */
const valuesOfCategory = 5;

/** Suggests how a shard key spreads records, from its name. It affects no result until the user accepts it. */
export function suggestKeySpread(field: string): Omit<ShardKey, "field"> {
  const tokens = tokenize(field);
  if (tokens.has("id") || tokens.has("hash")) return { spread: "many" };
  if (hasAny(tokens, timeTokens)) return { spread: "time" };
  if (hasAny(tokens, flagTokens)) return { spread: "few", values: 2 };
  return hasAny(tokens, categoryTokens) ? { spread: "few", values: valuesOfCategory } : { spread: "many" };
}
