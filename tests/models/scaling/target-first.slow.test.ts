import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { sizedFor } from "#src/analysis/compile/sizing-load.ts";
import { describeStep } from "#src/analysis/planning/scaling/describe-step.ts";
import { computeScalingPlan } from "#src/analysis/planning/scaling/plan-scaling.ts";
import { updateNode } from "#src/analysis/remedies/graph-edits.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import type { Design, Settings } from "#src/core/design/document.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { unwrap } from "./forum.ts";

const planOf = (design: Design, load: number) => unwrap(computeScalingPlan(design, catalog, { load }));
const movesOf = (design: Design, load: number) => planOf(design, load).steps.flatMap(({ change }) => change.moves);
const titlesOf = (design: Design, load: number) => movesOf(design, load).map(({ title }) => title);

/** At 10×, it writes 1,000 records/s of 1 kB, which is 86 GB a day and 32 TB a year. */
const eventLog = (settings: Settings): Design =>
  updateNode(sketchFrom("users writes 100/s -> api -> postgres (multi-az)"), "postgresql", {
    recordBytes: 1000,
    ...settings,
  });

const storageNote = (design: Design, load: number) =>
  planOf(design, load).notes.find(({ title }) => title === "Storage")?.text;

test("shards for the data, at the load that fills a server", () => {
  // 80% of 16 TB is a year of writes at 4.06×.
  expect(movesOf(eventLog({}), 10)).toMatchObject([{ title: "Split PostgreSQL into 4 shards", neededAtLoad: 4 }]);
});

test("needs no shards if the retention is short", () => {
  expect(titlesOf(eventLog({ retentionDays: 30 }), 10)).toEqual([]);
});

test("grows a disk whose size is set before it considers anything else", () => {
  // 30 days are 2.6 TB, which is 80% of 3.3 TB.
  expect(titlesOf(eventLog({ retentionDays: 30, diskBytes: 1e12 }), 10)).toEqual([
    expect.stringMatching(/^Grow the disks of PostgreSQL to 3\.3\sTB each/),
  ]);
});

test("grows a set data size with traffic, and prices the disks for it", () => {
  const design = sketchFrom("users writes 100/s -> api -> history (cassandra) 2 TB");
  const last = planOf(design, 10).steps.at(-1);
  // Three copies of 20 TB fill 80% of 18.75 disks of 4 TB.
  expect(last?.design.nodes.get("history")?.settings).toMatchObject({ instances: 19, diskBytes: 4e12 });
  const applied = evaluateVariant({ design: sizedFor(last?.design ?? design, 10), catalog }, {}, 10);
  expect(last?.monthlyCost).toBe(applied?.cost().monthlyTotal);
  expect(storageNote(design, 10)).toMatch(/stores 20\sTB \(3\.2\sTB per server, with 3 copies\).*cost includes/);
});

test("doesn't shard today for a size that comes from defaults", () => {
  const design = sketchFrom("users writes 2k/s -> api -> postgres (multi-az)");
  expect(movesOf(design, 2).map(({ type }) => type)).not.toContain("shards");
  expect(storageNote(design, 2)).toMatch(/stores 2\sTB, assuming that a default of 1\sTB grows/);
});

test("says to measure first if a guessed data size drives a migration, but not if the size is set", () => {
  const assumptionsOf = (design: Design, load: number) =>
    movesOf(design, load)
      .find(({ type }) => type === "shards")
      ?.assumptions.join(" ");
  expect(assumptionsOf(eventLog({ recordBytes: null }), 20)).toMatch(
    /^Data size drives the change to PostgreSQL, and that size is a guess: 16\sTB at 20×.* Measure the data first.*Current data size/,
  );
  expect(assumptionsOf(eventLog({}), 10)).toMatch(/^The shard key/);
});

test("names the data as the reason for a cluster that storage sizes", () => {
  const { steps } = planOf(sketchFrom("users writes 100/s -> api -> history (cassandra) 2 TB"), 20);
  expect(steps[0]?.checks?.[0]).toMatch(/^Measure the data in History. It grows to 38 instances to store 40\sTB/);
});

test("counts the replica of each shard of a search cluster", () => {
  const design = sketchFrom("users writes 10/s -> api -> opensearch x3 2 TB");
  // Two copies of 20 TB fill 80% of 12.5 disks of 4 TB.
  expect(titlesOf(design, 10)).toEqual([expect.stringMatching(/^Run 13\sinstances of OpenSearch/)]);
  expect(storageNote(design, 10)).toMatch(/stores 20\sTB \(3\.1\sTB per server, with 2 copies\).*cost includes/);
});

test("names an option before the reason that rules it out", () => {
  const plan = planOf(sketchFrom("users writes 2k/s -> api -> payments db (postgres, multi-az)"), 4);
  expect(plan.steps.flatMap((step) => describeStep(step, plan).ruledOut)).toContainEqual(
    expect.stringMatching(/^Queueing writes to Payments DB isn't an option\. Users must know/),
  );
});

test("keeps the small machine of a component that stays nearly idle", () => {
  const design = sketchFrom("users 400/s 10% writes -> api x4; api ~> kafka: on write 10%; kafka -> loader");
  const sizes = planOf(design, 10).steps.flatMap((step) => step.sizes);
  expect(sizes.filter(({ type }) => type === "vcpus")).toEqual([]);
});

test("batches background writes before it buys a machine", () => {
  const design = sketchFrom("users writes 2k/s -> api ~> sqs -> worker -> postgres (multi-az)");
  const types = movesOf(design, 4).map(({ type }) => type);
  expect(types).toContain("batching");
  expect(types).not.toContain("larger-machine");
});

test("adds no read replicas to a database that it must shard, and shards it once", () => {
  const types = movesOf(sketchFrom("users 3k/s 20% writes -> api -> orders db (postgres)"), 100).map(
    ({ type }) => type,
  );
  expect(types.filter((type) => ["redundancy", "read-replicas", "larger-machine", "shards"].includes(type))).toEqual([
    "redundancy",
    "larger-machine",
    "shards",
  ]);
});

test("requests all of a vendor's limits in one line", () => {
  expect(titlesOf(sketchFrom("users 4k/s 30% writes -> api -> dynamodb"), 100)).toEqual([
    expect.stringMatching(/^Request a quota increase to [\d,]+\sread units and [\d,]+\swrite units for/),
  ]);
});

test("joins a vendor's limits if the component's name has a digit", () => {
  const sketch = sketchFrom("users 40/s 30% writes -> api -> orders2 (dynamodb)");
  const design = updateNode(sketch, "orders2", { capacityMode: "provisioned", readUnits: 40, writeUnits: 40 });
  expect(titlesOf(design, 100)).toEqual([
    expect.stringMatching(/^Scale orders2 to [\d,]+\sread units and [\d,]+\swrite units/),
  ]);
});

test("a pooler passes on the writes that end a call loop", () => {
  const design = sketchFrom("users writes 500/s -> api x60 -> postgres; postgres ~> worker; worker writes to postgres");
  const { steps, metrics } = planOf(design, 1);
  const utilizations = [metrics?.today, metrics?.planned].map(
    (each) => each?.nodes.find(({ id }) => id === "postgresql")?.demandUtilization ?? 0,
  );
  expect(steps[0]?.change.moves.map(({ type }) => type)).toContain("pooler");
  expect(utilizations[1]).toBeGreaterThanOrEqual(0.99 * (utilizations[0] ?? 1));
});
