import { expect, test } from "vitest";
import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { databaseAddition } from "./add-to-database.ts";

const database = (settings: Settings): DesignNode => ({ id: "db", kind: "relational-database", settings });

test("a shard or replica increments the database's setting", () => {
  expect(databaseAddition(database({}), "shard")).toEqual({ label: "Add a shard to db", settings: { shards: 2 } });
  expect(databaseAddition(database({ shards: 4, replicasPerShard: 1 }), "read-replica")).toEqual({
    label: "Add a replica to each shard of db",
    settings: { replicasPerShard: 2 },
  });
});

test("the first replica shares the reads unless the user has routed them", () => {
  expect(databaseAddition(database({}), "read-replica")?.settings["readFrom"]).toBe("both");
  expect(databaseAddition(database({ readFrom: "primary" }), "read-replica")?.settings["readFrom"]).toBe("primary");
});

test("other types don't combine", () => {
  expect(databaseAddition(database({}), "cache")).toBeNull();
  expect(databaseAddition({ id: "api", kind: "service" }, "shard")).toBeNull();
});
