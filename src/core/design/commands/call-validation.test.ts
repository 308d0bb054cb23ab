import { expect, test } from "vitest";
import { design, testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import type { Design } from "../document.ts";
import { invalidCallReason } from "./rewire-commands.ts";

const base = design("client -> api -> service2 -> db", "cache", "zone: cache");
const withSettings = (id: string, settings: Record<string, string | number>): Design => {
  const edge = base.edges.get(id);
  if (edge === undefined) throw new Error(`No edge ${id}`);
  return { ...base, edges: new Map(base.edges).set(id, { ...edge, settings }) };
};

test("invalidCallReason returns null for a valid call", () => {
  expect(invalidCallReason(base, { source: "api", target: "db" }, kinds)).toBeNull();
  expect(invalidCallReason(base, { source: "service2", target: "cache" }, kinds)).toBeNull();
});

test("invalidCallReason explains why a call to a client, to a group, or in a loop is invalid", () => {
  expect(invalidCallReason(base, { source: "api", target: "client" }, kinds)).toMatch(/^A client can't/);
  expect(invalidCallReason(base, { source: "api", target: "zone" }, kinds)).toMatch(/^zone is a group/);
  expect(invalidCallReason(base, { source: "db", target: "api" }, kinds)).toMatch(
    /infinite call loop between db and api/,
  );
});

test("invalidCallReason allows a loop if one of its calls is conditional", () => {
  expect(invalidCallReason(withSettings("e3", { calls: 0.5 }), { source: "db", target: "api" }, kinds)).toBeNull();
  expect(
    invalidCallReason(withSettings("e3", { condition: "miss" }), { source: "db", target: "api" }, kinds),
  ).toBeNull();
  expect(invalidCallReason(withSettings("e3", { calls: 2 }), { source: "db", target: "api" }, kinds)).not.toBeNull();
});
