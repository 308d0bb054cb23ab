import { expect, test } from "vitest";
import { stemWord, tokenize } from "./search-stems.ts";

const countStems = (words: string) => new Set(words.split(" ").map(stemWord)).size;

test.each([
  "simulate simulates simulated simulating simulation simulations simulator",
  "utilize utilization utilisation utilised",
  "analyze analyse analysing",
  "retry retries retried retrying",
  "cache caches caching cached",
  "plan plans planning",
  "process processes processing",
  "connect connection connections",
  "available availability",
  "color colour colours",
  "center centre centres",
  "practice practise practising",
  "slo slos",
])("gives one stem for %s", (words) => {
  expect(countStems(words)).toBe(1);
});

test.each(["redis red", "replica replication", "hour hor", "ring r", "rps rp", "state st"])(
  "gives different stems for %s",
  (words) => {
    expect(countStems(words)).toBe(2);
  },
);

test("splits words at punctuation and drops apostrophes", () => {
  expect(tokenize("Copy & paste")).toEqual(["copy", "paste"]);
  expect(tokenize("Little's law, req/s")).toEqual(["littles", "law", "req", "s"]);
  expect(tokenize("?!")).toEqual([]);
});
