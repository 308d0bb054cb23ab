import { expect, test } from "vitest";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { put } from "#src/core/design/commands/command-result.ts";
import type { Command, Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { required } from "#src/core/util/required.ts";
import { applyAddition } from "./add-to-database.ts";
import { type DatabaseOffer, findDatabaseOffer, mergeIntoDatabase } from "./database-offer.ts";

/** Each call has the form "source>target". The added component, "new", is nearest to "users". */
function designWith(calls: string, added?: Partial<DesignNode>): Design {
  const at = (id: string, kind: string, x: number): DesignNode => ({ id, kind, position: { x, y: 0 }, guessed: {} });
  const nodes = [
    at("api", "service", 0),
    at("router", "shard-router", 300),
    at("orders", "relational-database", 600),
    at("users", "relational-database", 900),
    ...(added ? [{ ...at("new", "shard", 1200), ...added }] : []),
    at("cache", "cache", 1400),
  ];
  const edges = [...calls.matchAll(/(\w+)>(\w+)/g)].map(([, source = "", target = ""], index) => ({
    id: `call-${index}`,
    source,
    target,
    guessed: {},
  }));
  return inferTraffic({
    ...emptyDesign(),
    nodes: new Map(nodes.map((node) => [node.id, node])),
    edges: new Map(edges.map((edge) => [edge.id, edge])),
  });
}

function offerIn(design: Design): DatabaseOffer | null {
  return findDatabaseOffer(design, required(design.nodes.get("new"), "added component"));
}

function edit<Args>(design: Design, command: Command<Args>, args: Args): Design {
  const result = command(design, args);
  if (!result.ok) throw new Error(result.problem.message);
  return inferTraffic(result.value);
}

test.each([
  ["", "users"],
  ["new>orders", "orders"],
  ["api>orders api>new", "orders"],
  ["api>orders api>users api>new", "users"],
  ["api>users api>new new>orders", "orders"],
])("with the calls '%s', offers %s", (calls, database) => {
  expect(offerIn(designWith(calls, {}))?.label).toBe(`Make this a shard of ${database}`);
});

test.each<readonly [string, string, Partial<DesignNode>]>([
  ["its caller has no database", "api>new", {}],
  ["a shard router calls it", "router>orders router>new", {}],
  ["it's behind its database", "api>orders orders>new", {}],
  ["it replicates a database", "api>orders orders>new", { kind: "read-replica" }],
  ["its replication is drawn backward", "api>orders new>orders", { kind: "read-replica" }],
  ["it calls another component", "new>orders new>cache", {}],
  ["it's connected to two databases", "new>orders users>new", {}],
  ["it has its own settings", "", { settings: { instances: 4 } }],
  ["it's a standby", "", { kind: "read-replica", settings: { failoverOnly: true } }],
  ["it has another type", "orders>new", { kind: "cache" }],
])("offers nothing if %s", (_, calls, added) => {
  expect(offerIn(designWith(calls, added))).toBeNull();
});

test("offers nothing once a second shard is drawn", () => {
  const design = designWith("api>orders", {});
  expect(offerIn({ ...design, nodes: put(design.nodes, { id: "other", kind: "shard" }) })).toBeNull();
});

test.each([
  ["shard", "api>orders api>new"],
  ["read-replica", "api>orders api>new"],
  ["shard", "api>orders new>orders"],
  ["shard", "api>new new>orders"],
])("accepting a %s with the calls '%s' equals a drop onto the database", (kind, calls) => {
  const design = designWith(calls, { kind });
  const accepted = edit(design, mergeIntoDatabase, required(offerIn(design) ?? undefined, "offer"));
  expect(accepted).toEqual(edit(designWith("api>orders"), applyAddition, { id: "orders", kind }));
});
