import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { nameMembers, subjectOf } from "#src/analysis/sets/name-members.ts";
import type { Design } from "#src/core/design/document.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

function designOf(kind: string, names: readonly string[]): Design {
  const nodes = names.map((name) => [name, { id: name, kind, name }] as const);
  return { ...sketchFrom("users 1/s -> api"), nodes: new Map(nodes), edges: new Map() };
}

const numbered = (stem: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${stem} ${index + 1}`);

describe("nameMembers", () => {
  it.each([
    ["shard", numbered("Shard", 3), "the three shards"],
    ["shard", numbered("Shard", 12), "the 12 shards"],
    ["shard", ["Shard", "Shard 2"], "the two shards"],
    ["shard", ["Shard 1"], "Shard 1"],
    ["read-replica", numbered("Replica", 2), "the two replicas"],
    ["api-gateway", numbered("API gateway", 3), "API gateway 1 to 3"],
    ["search-index", numbered("Index", 2), "Index 1 and Index 2"],
    ["shard", ["Orders 10", "Orders 9", "Orders 11"], "Orders 9 to 11"],
    ["shard", ["Links 1 of 3", "Links 2 of 3", "Links 3 of 3"], "Links 1 to 3"],
    ["shard", ["Orders", "Orders 2", "Orders 3"], "Orders, Orders 2, and Orders 3"],
    ["shard", ["A 1", "A 3", "A 5", "A 7", "A 9"], "A 1, A 3, A 5, and 2 others"],
    ["load-balancer", ["Active LB", "Passive LB"], "Active LB and Passive LB"],
  ])("names each %s of %j", (kind, names, expected) => {
    expect(nameMembers(designOf(kind, names), catalog, names)).toBe(expected);
  });

  it("uses the names if the design has other components of the type", () => {
    const design = designOf("shard", numbered("Shard", 4));
    expect(nameMembers(design, catalog, ["Shard 2", "Shard 3", "Shard 4"])).toBe("Shard 2 to 4");
  });

  it.each([
    ["Shard", "The three shards"],
    ["eu-orders", "eu-orders 1 to 3"],
  ])("capitalizes only its own words if the names start with %s", (stem, expected) => {
    const names = numbered(stem, 3);
    expect(subjectOf(designOf("shard", names), catalog, names).capitalized).toBe(expected);
  });
});
