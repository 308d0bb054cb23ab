import { expect, test } from "vitest";
import { separateCamelCase, singular, toTokens } from "./words.ts";

test("splits at punctuation and case changes, and removes accents", () => {
  expect(toTokens(separateCamelCase("ordersDB/APIGateway_2 Café")).join(" ")).toBe("orders db api gateway 2 cafe");
});

test("strips plural endings, and leaves singulars unchanged", () => {
  const strip = (text: string): string => toTokens(text).map(singular).join(" ");
  expect(strip("queries caches searches indexes APIs movies")).toBe("query cache search index api movie");
  expect(strip("US DNS Redis status address")).toBe("us dns redis status address");
});
