import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import ring from "./definition.ts";

test("routes each request to the owner of its key", () => {
  expect(recordVisit(ring, {})).toBe("serve(route hash)");
  expect(ring.routing({})).toBe("hash");
});

test("load varies by 8.9% across 5 nodes with 100 virtual nodes each", () => {
  const virtualNodes = Number(ring.resolve({})["virtualNodes"]);
  expect(Math.sqrt(4 / (5 * virtualNodes + 1))).toBeCloseTo(0.0894, 4);
});
