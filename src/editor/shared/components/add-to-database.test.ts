import { expect, test } from "vitest";
import type { Design, Settings } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { databaseAddition } from "./add-to-database.ts";

const database = (settings: Settings): Design => ({
  ...emptyDesign(),
  nodes: new Map([["db", { id: "db", kind: "relational-database", settings }]]),
});

test("a shard or replica increments the database's setting", () => {
  expect(databaseAddition(database({}), "db", "shard")).toEqual({
    label: "Add a shard to db",
    settings: { shards: 2 },
  });
  expect(databaseAddition(database({ shards: 4, replicasPerShard: 1 }), "db", "read-replica")).toEqual({
    label: "Add a replica to each shard of db",
    settings: { replicasPerShard: 2 },
  });
});

test("the first replica shares the reads unless the user has routed them", () => {
  expect(databaseAddition(database({}), "db", "read-replica")?.settings["readFrom"]).toBe("both");
  expect(databaseAddition(database({ readFrom: "primary" }), "db", "read-replica")?.settings["readFrom"]).toBe(
    "primary",
  );
});

test("other types don't combine", () => {
  expect(databaseAddition(database({}), "db", "cache")).toBeNull();
  expect(databaseAddition(sketchFrom("api"), "api", "shard")).toBeNull();
});

test("a database whose shards are drawn takes no counted shard", () => {
  const design = sketchFrom("api -> postgres -> shard 1, shard 2");
  const [, id = ""] = design.nodes.keys();
  expect(databaseAddition(design, id, "shard")).toBeNull();
  expect(databaseAddition(design, id, "read-replica")).not.toBeNull();
});
