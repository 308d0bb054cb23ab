import { expect, test } from "vitest";
import { separateCamelCase, singular, wordsOf } from "./words.ts";

test("splits at punctuation and case changes, and removes accents", () => {
  expect(wordsOf(separateCamelCase("ordersDB/APIGateway_2 Café")).join(" ")).toBe("orders db api gateway 2 cafe");
});

test("strips plural endings, but not the last letter of a singular", () => {
  const strip = (text: string): string => wordsOf(text).map(singular).join(" ");
  expect(strip("queries caches searches indexes APIs movies")).toBe("query cache search index api movie");
  expect(strip("US DNS Redis status address")).toBe("us dns redis status address");
});
