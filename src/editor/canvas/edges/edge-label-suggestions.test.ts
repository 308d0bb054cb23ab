import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { suggestEdgeLabels } from "./edge-label-suggestions.ts";

const suggestionsFor = (from: string, to: string) => {
  const nodes = new Map([
    ["a", { id: "a", kind: from }],
    ["b", { id: "b", kind: to }],
  ]);
  const design: Design = { ...emptyDesign("Shop"), nodes };
  return suggestEdgeLabels(design, { id: "e", source: "a", target: "b" });
};

test.each([
  ["client", "service", ["GET", "POST", "gRPC"]],
  ["service", "relational-database", ["SELECT", "INSERT"]],
  ["service", "shard", ["SELECT", "INSERT"]],
  ["service", "object-storage", ["GET", "PUT"]],
  ["service", "cache", ["GET", "SET"]],
  ["service", "queue", ["publish"]],
  ["stream", "worker", ["consume"]],
])("the label suggestions for an edge from a %s to a %s are %j", (from, to, labels) => {
  expect(suggestionsFor(from, to)).toEqual(labels);
});
