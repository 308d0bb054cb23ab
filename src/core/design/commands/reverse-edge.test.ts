import { expect, test } from "vitest";
import { design, testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import type { Design, DesignEdge } from "../document.ts";
import { buildReversedEdge, reverseEdge } from "./rewire-commands.ts";

function withEdge(before: Design, id: string, change: Partial<DesignEdge>): Design {
  const edge = before.edges.get(id);
  if (edge === undefined) throw new Error(`No edge ${id}`);
  return { ...before, edges: new Map(before.edges).set(id, { ...edge, ...change }) };
}

function reversedEdge(start: Design, id: string): DesignEdge | undefined {
  const outcome = reverseEdge(start, { id, kinds });
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value.edges.get(id);
}

const base = design("api -> cache", "api -> db", "api -> service2");

test("preserves the name, mode, and timeouts, and reversing twice restores the edge", () => {
  const settings = { mode: "asynchronous", timeoutMs: 200, retries: 2 };
  const start = withEdge(base, "e2", { name: "orders", settings });
  expect(reversedEdge(start, "e2")).toEqual({ id: "e2", source: "db", target: "api", name: "orders", settings });
  const once = reverseEdge(start, { id: "e2", kinds });
  expect(once.ok && reversedEdge(once.value, "e2")).toEqual(start.edges.get("e2"));
});

test("drops and reports settings that refer to the old source's other calls", () => {
  const settings = { condition: "miss", of: "cache", order: 2, timeoutMs: 200 };
  const start = withEdge(base, "e2", { settings });
  const result = buildReversedEdge(start, start.edges.get("e2") as DesignEdge, kinds);
  expect(result.edge.settings).toEqual({ timeoutMs: 200 });
  expect(result.droppedSettings).toEqual(["Condition", "Cache ID", "Order"]);
  // The new source (db) also calls the cache, so the reversed edge keeps its cache-miss condition.
  const withSharedCache = withEdge(design("api -> cache", "api -> db", "db -> cache"), "e2", { settings });
  expect(reversedEdge(withSharedCache, "e2")?.settings).toEqual({ condition: "miss", of: "cache", timeoutMs: 200 });
});

test("preserves a fallback only if the new source has another call", () => {
  const alone = withEdge(base, "e2", { settings: { condition: "fallback" } });
  expect(reversedEdge(alone, "e2")?.settings).toBeUndefined();
  const second = withEdge(design("api -> db", "db -> cache"), "e1", { settings: { condition: "fallback" } });
  expect(reversedEdge(second, "e1")?.settings).toEqual({ condition: "fallback" });
});

test("makes an edge diagram-only if it would call a client", () => {
  expect(reversedEdge(design("client -> api"), "e1")).toMatchObject({
    source: "api",
    target: "client",
    drawnOnly: true,
  });
});

test("preserves the canvas position of pinned segments", () => {
  // The nodes are 100 px apart.
  const start = withEdge(design("api -> db"), "e1", { route: [{ x: 30 }, { y: 50 }, { x: 70 }] });
  expect(reversedEdge(start, "e1")?.route).toEqual([{ x: -30 }, { y: 50 }, { x: -70 }]);
});
