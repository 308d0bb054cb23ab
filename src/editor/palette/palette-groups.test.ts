import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { paletteGroups } from "./palette-groups.ts";

test("paletteGroups lists every component type once, without a preset", () => {
  const choices = paletteGroups(catalog.values()).flatMap(({ entries }) => entries.map(({ choice }) => choice));
  expect(choices.map(({ kind }) => kind).toSorted()).toEqual([...catalog.keys()].toSorted());
  expect(choices.every(({ preset }) => preset === undefined)).toBe(true);
});
