import { expect, test } from "vitest";
import { sketchFrom } from "#tests/support/sketches.ts";
import { updateGuesses } from "../update-guesses.ts";

const indexed = "users 3k/s -> api -> posts db, post search; posts db -> change stream -> indexer -> post search";

test.each([
  [indexed, "search-index"],
  [`${indexed} -> elasticsearch`, "service"],
  ["users 3k/s -> gateway -> post search", "service"],
  ["users 3k/s -> api -> kafka -> post search", "worker"],
])("guesses the type of a search from its connections: %s", (text, kind) => {
  expect(sketchFrom(text).nodes.get("post-search")?.kind).toBe(kind);
});

test("keeps a stored guess that a search is a service after an unrelated edit", () => {
  const design = sketchFrom(indexed);
  const nodes = new Map(design.nodes);
  for (const node of nodes.values()) if (node.id === "post-search") nodes.set(node.id, { ...node, kind: "service" });
  const stored = { ...design, nodes };
  const edited = {
    ...stored,
    nodes: new Map(nodes).set("extra", { id: "extra", kind: "cache", position: { x: 0, y: 0 } }),
  };
  expect(updateGuesses(stored, edited).nodes.get("post-search")?.kind).toBe("service");
});
