import * as fc from "fast-check";
import { expect, test } from "vitest";
import { shareStructure } from "./structural-sharing.ts";

test("shareStructure reuses unchanged objects and matches reordered list items by ID", () => {
  const before = {
    load: 1,
    nodes: [
      { id: "a", latency: { mean: 1 } },
      { id: "b", latency: { mean: 2 } },
    ],
    notes: ["x"],
  };
  const after = {
    load: 2,
    nodes: [
      { id: "b", latency: { mean: 2 } },
      { id: "a", latency: { mean: 3 } },
    ],
    notes: ["x"],
  };
  const shared = shareStructure(before, after);
  expect(shared).toEqual(after);
  expect(shared.nodes[0]).toBe(before.nodes[1]);
  expect(shared.nodes[1]).not.toBe(before.nodes[0]);
  expect(shared.notes).toBe(before.notes);
  expect(shareStructure(before, structuredClone(before))).toBe(before);
});

test("shareStructure always returns a value equal to the new one", async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), fc.jsonValue(), (before, after) => {
      expect(shareStructure(before, after)).toEqual(after);
      expect(shareStructure(after, structuredClone(after))).toEqual(after);
    }),
    { seed: 7, numRuns: 300 },
  );
});
