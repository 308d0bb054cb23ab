import { expect, test } from "vitest";
import { design, testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import type { Design } from "../document.ts";
import { insertInEdge } from "./rewire-commands.ts";

function inserted(start: Design, id: string, node: string): Design {
  const outcome = insertInEdge(start, { id, node, secondId: "second", kinds });
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

test("insertInEdge leaves the name and settings on the first edge and uses defaults for the second", () => {
  const start = design("api -> db", "api -> cache", "service2");
  const edgeFields = { name: "orders", settings: { mode: "asynchronous", condition: "write", order: 1 } };
  const edges = new Map(start.edges).set("e1", {
    id: "e1",
    source: "api",
    target: "db",
    ...edgeFields,
    route: [{ x: 5 }],
  });
  const after = inserted({ ...start, edges }, "e1", "service2");
  expect([...after.edges.values()]).toEqual([
    { id: "e1", source: "api", target: "service2", ...edgeFields },
    { id: "e2", source: "api", target: "cache" },
    { id: "second", source: "service2", target: "db" },
  ]);
});

test("insertInEdge splits a diagram-only edge into two diagram-only edges", () => {
  const start = design("api -> client", "service2");
  const edges = new Map(start.edges).set("e1", { id: "e1", source: "api", target: "client", drawnOnly: true });
  const halves = [...inserted({ ...start, edges }, "e1", "service2").edges.values()];
  expect(halves.map(({ drawnOnly }) => drawnOnly)).toEqual([true, true]);
});

test("insertInEdge rejects a missing edge or node", () => {
  const start = design("api -> db");
  expect(insertInEdge(start, { id: "e9", node: "db", secondId: "second", kinds }).ok).toBe(false);
  expect(insertInEdge(start, { id: "e1", node: "none", secondId: "second", kinds }).ok).toBe(false);
});
