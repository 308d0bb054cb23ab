import { expect, test } from "vitest";
import { design, testKinds } from "#tests/support/design/sample-designs.ts";
import { limits } from "../limits.ts";
import { type RecordBatch, upsertRecords } from "./upsert-records.ts";

const emptyBatch: RecordBatch = { nodes: [], edges: [], journeys: [], annotations: [] };
const before = design("client 10/s -> api");

test("upsertRecords inserts new records and replaces existing ones in one step", () => {
  const batch: RecordBatch = {
    nodes: [
      { id: "api", kind: "service", name: "API", settings: { instances: 4 } },
      { id: "zone", kind: "zone" },
      { id: "db", kind: "database", parent: "zone" },
    ],
    edges: [{ id: "new", source: "api", target: "db" }],
    journeys: [{ id: "client", source: "client", ratePerSecond: 20 }],
    annotations: [{ id: "note", type: "note", text: "No seat is sold twice", parent: "zone" }],
  };
  const outcome = upsertRecords(before, { records: batch, kinds: testKinds });
  if (!outcome.ok) throw new Error(outcome.problem.message);
  const after = outcome.value;
  expect([...after.nodes.keys()]).toEqual(["client", "api", "zone", "db"]);
  expect(after.nodes.get("api")?.settings).toEqual({ instances: 4 });
  expect([...after.edges.keys()]).toEqual(["e1", "new"]);
  expect(after.journeys.get("client")?.ratePerSecond).toBe(20);
  expect(after.annotations.get("note")?.parent).toBe("zone");
});

test.each<readonly [string, Partial<RecordBatch>, string]>([
  ["an edge to a missing node", { edges: [{ id: "x", source: "api", target: "gone" }] }, "missing-reference"],
  ["an unknown kind", { nodes: [{ id: "x", kind: "mystery" }] }, "unknown-kind"],
  ["a node inside a service", { nodes: [{ id: "x", kind: "service", parent: "api" }] }, "not-allowed"],
  ["a node with an edge's ID", { nodes: [{ id: "e1", kind: "service" }] }, "duplicate-id"],
  ["a journey from a missing node", { journeys: [{ id: "x", source: "gone" }] }, "missing-reference"],
  [
    "more nodes than the limit",
    { nodes: Array.from({ length: limits.nodes }, (_, index) => ({ id: `n${index}`, kind: "service" })) },
    "too-large",
  ],
])("upsertRecords rejects the whole batch if it has %s", (_name, batch, code) => {
  const outcome = upsertRecords(before, { records: { ...emptyBatch, ...batch }, kinds: testKinds });
  expect(outcome).toMatchObject({ ok: false, problem: { code } });
});
