import { expect, test } from "vitest";
import { design, testKinds } from "#tests/support/design/sample-designs.ts";
import { pasteStyle } from "./style-commands.ts";

test("pasteStyle applies the color to all items, and the settings only to components of the same type", () => {
  const start = design("cache(hitRatio 0.9) -> db", "api -> cache2(hitRatio 0.2)");
  const [from, other] = [...start.nodes.values()].filter(({ kind }) => kind === "cache");
  if (from === undefined || other === undefined) throw new Error("Expected two caches");
  const colored = { ...from, highlight: "violet" as const };
  const pasted = pasteStyle(start, { ids: [other.id, "db"], from: colored, kinds: testKinds });
  if (!pasted.ok) throw new Error(pasted.problem.message);
  expect(pasted.value.nodes.get(other.id)).toEqual({ ...other, settings: from.settings, highlight: "violet" });
  expect(pasted.value.nodes.get("db")).toEqual({ ...start.nodes.get("db"), highlight: "violet" });

  const plain = pasteStyle(pasted.value, { ids: [other.id], from: { id: "plain", kind: "cache" }, kinds: testKinds });
  const { settings: _, ...bare } = other;
  expect(plain.ok && plain.value.nodes.get(other.id)).toEqual(bare);
});

test("pasteStyle copies an arrow's style to a connection, and only its color to a component", () => {
  const start = design("api -> db");
  const from = { id: "arrow", type: "arrow", colour: "red", line: "curved", weight: "thick" } as const;
  const pasted = pasteStyle(start, { ids: ["api", ...start.edges.keys()], from, kinds: testKinds });
  if (!pasted.ok) throw new Error(pasted.problem.message);
  const [edge] = start.edges.values();
  expect([...pasted.value.edges.values()]).toEqual([{ ...edge, color: "red", line: "curved", weight: "thick" }]);
  expect(pasted.value.nodes.get("api")).toEqual({ ...start.nodes.get("api"), highlight: "red" });
  expect(pasted.value.nodes.get("db")).toBe(start.nodes.get("db"));
});
