import { expect, test } from "vitest";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import saga from "./definition.ts";

test("calls every step again for the writes that it compensates", () => {
  expect(recordVisit(saga, {}, { operation: "write" })).toBe(
    "serve(calls in order then (0.01: calls in order or 0.99: nothing))",
  );
});

test("calls each step once for reads, or if nothing is compensated", () => {
  expect(recordVisit(saga, {})).toBe("serve(calls in order)");
  expect(recordVisit(saga, { compensatedRatio: 0 }, { operation: "write" })).toBe("serve(calls in order)");
});
