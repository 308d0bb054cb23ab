import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { contextOf, markdownOf } from "#tests/support/io/report.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { distributionTables, durabilityTables } from "./data-tables.ts";

function textOf(design: Design): string {
  const context = contextOf(design);
  return markdownOf([...durabilityTables(context), ...distributionTables(context)]);
}

test("the data section shows the impact of a region outage, and which reads can be stale", async () => {
  const design = await templateDesign("disaster-recovery");
  const text = textOf(design);
  expect(text).toContain("| Region A. Warm standby (inferred) | 1 min to 10 min (meets the RTO) |");
  expect(text).toMatch(/\| Replica DB B\. Serves “Read a record” \| Replication from Primary DB A \| About \d+ ms \|/);
  expect(text).not.toMatch(/undefined|NaN|\[object/);
});

test("the data section names the recovery strategy that the RTO and RPO require", async () => {
  const design = await templateDesign("three-tier-vpc");
  const text = textOf({ ...design, requirements: { ...design.requirements, recoveryTimeObjectiveMs: 120_000 } });
  expect(text).toContain(" Active-active can meet the RTO and RPO, but costs more |");
  expect(text).not.toMatch(/cost tier/i);
});

test("the data section shows the data loss if a write-behind cache crashes", () => {
  const position = { x: 0, y: 0 };
  const design: Design = {
    ...emptyDesign("Behind"),
    requirements: { recoveryPointObjectiveMs: 500 },
    journeys: new Map([["write", { id: "write", source: "user", operation: "write", ratePerSecond: 100 }]]),
    nodes: new Map([
      ["user", { id: "user", kind: "client", position }],
      ["cache", { id: "cache", kind: "cache", position, settings: { strategy: "write-behind", flushMs: 1000 } }],
      ["db", { id: "db", kind: "relational-database", position }],
    ]),
    edges: new Map([
      ["in", { id: "in", source: "user", target: "cache" }],
      ["out", { id: "out", source: "cache", target: "db" }],
    ]),
  };
  const text = textOf(design);
  // The cache buffers 100 writes/s for 1 s, so a crash loses 100 writes.
  expect(text).toContain("| cache | 1 s (misses the RPO) | 100 |");
});

test("the data section is omitted if the design has no data store", () => {
  const design = emptyDesign("Nothing");
  expect([...durabilityTables(contextOf(design)), ...distributionTables(contextOf(design))]).toEqual([]);
});
