import { expect, test } from "vitest";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { numberCalls } from "./call-numbers.ts";

function designOf(kind: string, edges: readonly Partial<DesignEdge>[]): Design {
  const targets = edges.map((_, index) => ({ id: `t${index}`, kind: "service" }));
  const fullEdges = edges.map((edge, index) => ({ id: `e${index}`, source: "from", target: `t${index}`, ...edge }));
  return {
    ...emptyDesign("Shop"),
    nodes: new Map([{ id: "from", kind }, ...targets].map((node) => [node.id, node])),
    edges: new Map(fullEdges.map((edge) => [edge.id, edge])),
  };
}

const numbersOf = (design: Design) => numberCalls(design, "from").map(({ number }) => number);

test("numberCalls numbers calls in order, gives parallel calls the same number, and skips visual-only edges", () => {
  expect(numbersOf(designOf("service", [{}, {}, {}]))).toEqual([1, 2, 3]);
  const settings = { order: 7 };
  expect(numbersOf(designOf("service", [{}, { settings }, { drawnOnly: true }, { settings }]))).toEqual([1, 2, 2]);
});

test("numberCalls returns no numbers for a single call or for a load balancer's calls", () => {
  expect(numbersOf(designOf("service", [{}]))).toEqual([]);
  expect(numbersOf(designOf("load-balancer", [{}, {}]))).toEqual([]);
});

test("numberCalls puts a cache lookup before the call on a miss, even if the cache was connected later", () => {
  const design = sketchFrom("client 1k/s -> service -> database\nservice -> cache");
  const calls = numberCalls(design, "service").map(({ number, target }) => `${number} ${target.toLowerCase()}`);
  expect(calls).toEqual(["2 database", "1 cache"]);
});

test("numberCalls returns no numbers for the connections from a label to its shards", () => {
  expect(numberCalls(sketchFrom("users 900/s -> api -> postgres -> shard 1, shard 2"), "postgresql")).toEqual([]);
});
