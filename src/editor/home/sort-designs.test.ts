import { expect, test } from "vitest";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import { recentDesigns, sortedDesigns } from "./sort-designs.ts";

const design = (name: string, savedAtMs: number): DesignSummary => ({
  id: `${name} ${savedAtMs}`,
  name,
  savedAtMs,
  revision: 1,
  createdAtMs: 0,
  nodeCount: 0,
  edgeCount: 0,
  trashedAtMs: null,
});

test("sortedDesigns sorts by last change, or by name in natural numeric order", () => {
  const designs = [design("Shop 10", 1), design("chat", 3), design("Shop 2", 2), design("Shop 2", 4)];
  const sortedIds = (order: "changed" | "name") => sortedDesigns(designs, order).map(({ id }) => id);
  expect(sortedIds("changed")).toEqual(["Shop 2 4", "chat 3", "Shop 2 2", "Shop 10 1"]);
  expect(sortedIds("name")).toEqual(["chat 3", "Shop 2 4", "Shop 2 2", "Shop 10 1"]);
});

test("recentDesigns omits a blank canvas that was never edited, unless there's nothing else", () => {
  const blank = design("Untitled design", 9);
  const withNote = { ...design("Untitled design", 8), revision: 2 };
  const named = design("Shop", 7);
  expect(recentDesigns([blank, withNote, named])).toEqual([withNote, named]);
  expect(recentDesigns([blank, design("Untitled design", 1)])).toEqual([blank]);
});
