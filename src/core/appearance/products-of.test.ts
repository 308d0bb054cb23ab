import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { productChoicesOf, productsInName } from "./products-of.ts";

test.each([
  ["service", /express/i, "Express", "Express server"],
  ["search-index", /^(ES|Elasticsearch)/, "Elasticsearch", "ES"],
  ["queue", /kafka/i, "Kafka", "Apache Kafka"],
])("a %s lists %s once, and still recognizes its synonyms", (id, pattern, choice, synonym) => {
  const kind = catalog.get(id);
  if (kind === undefined) throw new Error(`No component type ${id}`);
  expect(productChoicesOf(kind).filter((product) => pattern.test(product))).toEqual([choice]);
  expect(productsInName(synonym, kind)).toContain(synonym);
});
