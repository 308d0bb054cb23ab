import { expect, test } from "vitest";
import { GenerationalCache } from "./generational-cache.ts";

test("GenerationalCache creates a value once while it's in use and evicts unused values", () => {
  const createdKeys: string[] = [];
  const cache = new GenerationalCache<{ readonly key: string }>(3);
  const lookUp = (key: string) =>
    cache.getOrCreate(key, () => {
      createdKeys.push(key);
      return { key };
    });
  const first = lookUp("a");
  for (const key of ["b", "c", "d", "a", "e", "f", "a", "g", "h", "i"]) lookUp(key);
  expect(lookUp("a")).toBe(first);
  expect(createdKeys).toEqual(["a", "b", "c", "d", "e", "f", "g", "h", "i"]);
  lookUp("b");
  expect(createdKeys.at(-1)).toBe("b");
});

test("GenerationalCache counts weight that's added after a value is created", () => {
  const cache = new GenerationalCache<object>(4);
  const first = cache.getOrCreate("a", () => ({}));
  cache.addWeight(3);
  cache.getOrCreate("b", () => ({}));
  cache.addWeight(3);
  cache.getOrCreate("c", () => ({}));
  expect(cache.getOrCreate("a", () => ({}))).not.toBe(first);
});

test("GenerationalCache retains every value used in a round until the round ends, regardless of weight", () => {
  const cache = new GenerationalCache<object>(3);
  const keys = Array.from({ length: 50 }, (_, index) => `key ${index}`);
  const lookUp = () => keys.map((key) => cache.getOrCreate(key, () => ({})));
  cache.beginRound();
  const first = lookUp();
  expect(lookUp()).toEqual(first);
  expect(lookUp().every((value, index) => value === first[index])).toBe(true);
  cache.beginRound();
  expect(lookUp().every((value, index) => value === first[index])).toBe(true);
  for (const other of ["a", "b"]) {
    cache.beginRound();
    for (const key of keys) cache.getOrCreate(other + key, () => ({}));
  }
  expect(lookUp().some((value, index) => value === first[index])).toBe(false);
});
