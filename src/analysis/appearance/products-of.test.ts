import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { required } from "#src/core/util/required.ts";
import { productsInName } from "./products-of.ts";

test.each([
  ["service", "Express server"],
  ["search-index", "ES"],
  ["queue", "Apache Kafka"],
])("a %s recognizes the synonym %s", (id, synonym) => {
  expect(productsInName(synonym, required(catalog.get(id), "type"))).toContain(synonym);
});
