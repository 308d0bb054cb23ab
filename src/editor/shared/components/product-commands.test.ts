import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { productsOf } from "#src/analysis/appearance/products-of.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import type { CommandResult } from "#src/core/design/commands/command-result.ts";
import { changeKind } from "#src/core/design/commands/node-commands.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { createNode } from "./node-creation.ts";
import { applyPreset, renameKeepingProduct } from "./product-commands.ts";

const designWith = (node: Omit<DesignNode, "id">): Design => ({
  ...emptyDesign(""),
  nodes: new Map([["a", { id: "a", ...node }]]),
});

function designOf(result: CommandResult): Design {
  if (!result.ok) throw new Error(result.problem.message);
  return result.value;
}

function shownProduct(design: Design): string | undefined {
  const node = design.nodes.get("a");
  const kind = catalog.get(node?.kind ?? "");
  return node && kind && productsOf(node, kind)[0];
}

/** Commits each keystroke, as a name field does. */
function typeName(design: Design, name: string): Design {
  const oldName = design.nodes.get("a")?.name ?? "";
  return [...name].reduce(
    (current, _, index) =>
      inferTraffic(designOf(renameKeepingProduct(current, { id: "a", name: name.slice(0, index + 1), oldName }))),
    design,
  );
}

test("a rename keeps the old name's product, until a name has another one", () => {
  const renamed = typeName(designWith({ kind: "cache", name: "Redis" }), "Seat cache");
  expect(shownProduct(renamed)).toBe("Redis");
  expect(shownProduct(typeName(renamed, "Hot keys"))).toBe("Redis");
  expect(shownProduct(typeName(renamed, "Memcached"))).toBe("Memcached");
});

test("a guessed type follows the product unless the new name has a type", () => {
  const rename = (name: string) =>
    inferTraffic(typeName(designWith({ kind: "cache", name: "Redis", guessed: { kind: "name" } }), name));
  expect([rename("Sessions").nodes.get("a")?.kind, shownProduct(rename("Sessions"))]).toEqual(["cache", "Redis"]);
  expect([rename("Orders API").nodes.get("a")?.kind, shownProduct(rename("Orders API"))]).toEqual([
    "service",
    undefined,
  ]);
});

test.each([
  ["Books", "relational-database"],
  ["Cachets", "relational-database"],
  ["Books API", "service"],
])("renaming a guessed database to %j makes it a %s", (name, kind) => {
  const design = designWith({ kind: "relational-database", name: "Ledger DB", guessed: { kind: "name" } });
  expect(inferTraffic(typeName(design, name)).nodes.get("a")?.kind).toBe(kind);
});

test("a rename ignores a product in a half-typed name", () => {
  expect(shownProduct(designWith({ kind: "service", name: "Go" }))).toBe("Go");
  expect(shownProduct(typeName(designWith({ kind: "service", name: "API" }), "Goods API"))).toBeUndefined();
});

test("a type change clears the product, and a guessed type hides one that doesn't fit", () => {
  const design = designWith({ kind: "cache", name: "Seats", product: "Redis" });
  const changed = designOf(changeKind(design, { id: "a", kind: "service", kinds: kindDirectory }));
  expect(changed.nodes.get("a")).not.toHaveProperty("product");
  expect(shownProduct(designWith({ kind: "cdn", product: "Redis", guessed: { kind: "name" } }))).toBeUndefined();
});

test("a preset stores its product, and a preset without one keeps the current product", () => {
  const design = designWith({ kind: "cache", name: "Seats", product: "Redis" });
  const apply = (product: string | undefined) => designOf(applyPreset(design, { id: "a", settings: {}, product }));
  expect([shownProduct(apply("Memcached")), shownProduct(apply(undefined))]).toEqual(["Memcached", "Redis"]);
  const create = (kind: string, preset: string) => createNode(design, { kind, preset }, { x: 0, y: 0 }, null).product;
  expect([create("cache", "Redis, one shard"), create("service", "Django or Flask")]).toEqual(["Redis", undefined]);
});
