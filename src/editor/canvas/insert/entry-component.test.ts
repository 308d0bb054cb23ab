import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { findEntryComponent } from "./entry-component.ts";

/** Builds a design of services. Each call is two letters: the caller's ID and the callee's ID. */
function designOf(ids: string, ...calls: readonly string[]): Design {
  return {
    ...emptyDesign(),
    nodes: new Map([...ids].map((id) => [id, { id, kind: id === "r" ? "region" : "service" }])),
    edges: new Map(calls.map((id) => [id, { id, source: id.charAt(0), target: id.charAt(1) }])),
  };
}

test("findEntryComponent picks the uncalled component that reaches the most others, in any drawing order", () => {
  expect(findEntryComponent(designOf("dwba", "wd", "bd", "ab"))).toBe("a");
});

test("findEntryComponent picks a component in a call cycle", () => {
  expect(findEntryComponent(designOf("cab", "ab", "ba", "bc"))).toBe("a");
});

test("findEntryComponent returns null if the design is empty or has only groups", () => {
  expect(findEntryComponent(designOf(""))).toBeNull();
  expect(findEntryComponent(designOf("r"))).toBeNull();
});
