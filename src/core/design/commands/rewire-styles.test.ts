import { expect, test } from "vitest";
import { design, testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import type { CommandResult } from "./command-result.ts";
import { withRecord } from "./edit-record.ts";
import { insertInEdge, reconnectEdge, reverseEdge } from "./rewire-commands.ts";

const style = { color: "red", line: "curved", dash: "dotted", weight: "thick", heads: "both" } as const;
const plain = { id: "e1", source: "api", target: "db", ...style };
const edge = { ...plain, sourceSide: "top", targetSide: "left", bend: 30, labelAt: 0.3 } as const;
const start = withRecord(design("api -> db", "api -> cache"), "edges", edge);
const edgeOf = (outcome: CommandResult, id = "e1") => outcome.ok && outcome.value.edges.get(id);

test("reversing keeps the curve and its label where they are", () => {
  const swapped = { source: "db", target: "api", sourceSide: "left", targetSide: "top", bend: -30, labelAt: 0.7 };
  expect(edgeOf(reverseEdge(start, { id: "e1", kinds }))).toEqual({ ...plain, ...swapped });
});

test("reversing keeps a pinned segment in place between nodes of different sizes", () => {
  const wide = { id: "db", kind: "database", position: { x: 500, y: 0 }, size: { width: 394, height: 76 } };
  const placed = withRecord(withRecord(start, "nodes", wide), "edges", { ...plain, route: [{ x: 200 }] });
  expect(edgeOf(reverseEdge(placed, { id: "e1", kinds }))).toMatchObject({ route: [{ x: -400 }] });
});

test("reconnecting keeps the style and the side of the other end", () => {
  const moved = reconnectEdge(start, { id: "e1", target: "cache", kinds });
  expect(edgeOf(moved)).toEqual({ ...plain, target: "cache", sourceSide: "top" });
});

test("inserting a node gives both halves the style, and each its outer side", () => {
  const split = insertInEdge(start, { id: "e1", node: "cache", secondId: "next", kinds });
  expect(edgeOf(split)).toEqual({ ...plain, target: "cache", sourceSide: "top" });
  expect(edgeOf(split, "next")).toEqual({ ...plain, id: "next", source: "cache", targetSide: "left" });
});
