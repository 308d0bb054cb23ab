import { expect, test } from "vitest";
import { design, testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import { setDrawnOnly } from "./rewire-commands.ts";

test("setDrawnOnly toggles an edge between diagram-only and a call without losing its settings", () => {
  const start = design("client -> api -> db");
  const diagramOnly = setDrawnOnly(start, { id: "e2", drawnOnly: true, kinds });
  expect(diagramOnly.ok && diagramOnly.value.edges.get("e2")).toEqual({ ...start.edges.get("e2"), drawnOnly: true });
  const restored = diagramOnly.ok
    ? setDrawnOnly(diagramOnly.value, { id: "e2", drawnOnly: false, kinds })
    : diagramOnly;
  expect(restored.ok && restored.value.edges.get("e2")).toEqual(start.edges.get("e2"));
});

test("setDrawnOnly explains why an edge to a client can't become a call", () => {
  const start = design("api -> client");
  const diagramOnly = setDrawnOnly(start, { id: "e1", drawnOnly: true, kinds });
  const rejected = diagramOnly.ok
    ? setDrawnOnly(diagramOnly.value, { id: "e1", drawnOnly: false, kinds })
    : diagramOnly;
  expect(rejected.ok ? null : rejected.problem.message).toBe("A client can't receive calls.");
});
