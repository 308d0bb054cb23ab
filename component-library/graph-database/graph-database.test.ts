import { expect, test } from "vitest";
import { databaseRuleCases } from "#tests/models/rules/database-rule-cases.ts";
import { testRules } from "#tests/models/rules/test-rules.ts";
import { recordVisit } from "#tests/support/components/record-visit.ts";
import graph from "./definition.ts";

test("serves reads, and replicates writes at twice the work", () => {
  expect(recordVisit(graph, {})).toBe("serve(calls in order)");
  expect(recordVisit(graph, {}, { operation: "write" })).toBe(
    "serve(calls in order then replicate) at 2 times the work",
  );
});

test("serves 2,254 queries/s at 2 hops over 50 neighbors (2,550 edges), and 62 at 3 hops", () => {
  expect(graph.serving({ hops: 2 })?.capacityPerSecond).toBeCloseTo(2253.5, 1);
  expect(graph.serving({ hops: 3 })?.capacityPerSecond).toBeCloseTo(62.23, 2);
  expect(graph.serving({ hops: 2 })?.latencyMs).toBeCloseTo(4.55, 12);
});

test("uses the configured capacity if hops aren't set", () => {
  expect(graph.serving({ neighbours: 500 })?.capacityPerSecond).toBe(8000);
});

testRules("graph-database", databaseRuleCases("graph-database"));
