import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { describeScalingPlan, describeStep } from "#src/analysis/planning/scaling/describe-step.ts";
import { computeScalingPlan } from "#src/analysis/planning/scaling/plan-scaling.ts";
import { updateNode } from "#src/analysis/remedies/graph-edits.ts";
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
  expect(movesOf(eventLog({}), 10)).toMatchObject([
    { title: "Split PostgreSQL into 4 shards to hold the data", neededAtLoad: 4 },
  ]);
});

test("needs no shards if the retention is short", () => {
  expect(titlesOf(eventLog({ retentionDays: 30 }), 10)).toEqual([]);
});

test("grows a set data size with traffic, and says that the cost excludes its disks", () => {
  const design = sketchFrom("users writes 100/s -> api -> history (cassandra) 2 TB");
  // Three copies of 20 TB fill 80% of 18.75 disks of 4 TB.
  expect(planOf(design, 10).steps.at(-1)?.design.nodes.get("history")?.settings).toMatchObject({ instances: 19 });
  expect(storageNote(design, 10)).toMatch(/would store 20\sTB.*cost excludes these disks\.$/);
});

test("a data size that the user never set changes no step or cost, and appears only in a note", () => {
  const guessed = planOf(sketchFrom("users 300/s 10% writes -> api -> postgres"), 100);
  const texts = JSON.stringify(guessed.steps.map((step) => describeStep(step, guessed)));
  expect(guessed.steps.flatMap(({ change }) => change.moves.map(({ title }) => title))).toEqual([
    "Add a standby to PostgreSQL",
    "Move PostgreSQL to 16 vCPUs",
  ]);
  expect(texts).not.toMatch(/\sTB|data/);
  expect(guessed.steps.at(-1)?.design.nodes.get("postgresql")?.settings).not.toHaveProperty("diskBytes");
  expect(guessed.notes.find(({ title }) => title === "Storage")?.text).toMatch(/24\sTB.*set the data size/);
});

test.each<[string, number, readonly string[]]>([
  ["users 2k/s 5% writes -> api -> postgres", 20, ["larger-machine"]],
  ["users 2k/s 5% writes -> api -> postgres", 70, ["larger-machine", "read-replicas"]],
  ["users 2k/s 2% writes -> api -> postgres", 1000, ["larger-machine", "cache", "shards"]],
  ["users writes 1k/s -> api -> postgres", 100, ["larger-machine", "shards"]],
  ["users writes 1k/s -> api ~> sqs -> worker -> postgres", 10, ["larger-machine"]],
  ["users reads 600/s -> api -> druid x30", 10, ["scale-out"]],
])("the data store of %j at %d× takes %j", (sketch, load, expected) => {
  const { steps, stop } = planOf(sketchFrom(sketch), load);
  const types = steps.flatMap(({ change }) =>
    change.moves.filter(({ node }) => /^(postgresql|apache-druid)$/.test(node)),
  );
  expect(types.map(({ type }) => type).filter((type) => type !== "redundancy" && type !== "pooler")).toEqual(expected);
  expect(steps.flatMap(({ sizes }) => sizes).filter(({ type, to }) => type === "vcpus" && to > 32)).toEqual([]);
  expect(stop).toBeNull();
});

test("opens by measuring a default that's overloaded today, but not a typed capacity, and finishes", () => {
  const plan = planOf(sketchFrom("users 20k/s -> api x2"), 10);
  expect(describeScalingPlan(plan)).toMatch(/^Measure API first\. .* reaches 10× peak load/);
  expect(plan.steps[0]?.checks?.[0]).toMatch(/^Measure API first/);
  expect(describeScalingPlan(planOf(sketchFrom("users 20k/s -> api x2 2000 rps each"), 10))).toMatch(/^Reaches/);
});

test("notes a count over 200", () => {
  const noteAt = (load: number) =>
    planOf(sketchFrom("users 1k/s -> api x2 1000 rps each"), load).notes.find(({ title }) => title === "Scale")?.text;
  // 140,000 req/s fill 70% of 200 instances.
  expect(noteAt(140)).toBeUndefined();
  expect(noteAt(141)).toMatch(/^Reconsider the design .* of API\./);
});

test("divides the work of a singleton instead of adding instances", () => {
  const { steps, stop } = planOf(sketchFrom("users writes 100/s -> api ~> sqs -> scheduler -> worker"), 10);
  expect(stop).toBeNull();
  expect(steps.flatMap(({ change }) => change.moves).at(-1)?.title).toMatch(/^Divide the work of Scheduler among 3 /);
  expect(
    steps.flatMap(({ sizes }) => sizes).filter(({ node, type }) => node === "scheduler" && type === "instances"),
  ).toEqual([]);
});

test("counts the replica of each shard of a search cluster", () => {
  const design = sketchFrom("users writes 10/s -> api -> opensearch x3 2 TB");
  // Two copies of 20 TB fill 80% of 12.5 disks of 4 TB.
  expect(titlesOf(design, 10)).toEqual([expect.stringMatching(/^Run 13\sinstances of OpenSearch/)]);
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

test("a pooler passes on the writes that end a call loop", () => {
  const design = sketchFrom("users writes 500/s -> api x60 -> postgres; postgres ~> worker; worker writes to postgres");
  const { steps, metrics } = planOf(design, 1);
  const utilizations = [metrics?.today, metrics?.planned].map(
    (each) => each?.nodes.find(({ id }) => id === "postgresql")?.demandUtilization ?? 0,
  );
  expect(steps[0]?.change.moves.map(({ type }) => type)).toContain("pooler");
  expect(utilizations[1]).toBeGreaterThanOrEqual(0.99 * (utilizations[0] ?? 1));
});

test("resizes a database instead of adding replicas that would last as long", () => {
  const design = sketchFrom("users reads 5000/s writes 50/s -> api -> postgres (multi-az)");
  const types = planOf(design, 10).steps.flatMap(({ change }) => change.moves.map(({ type }) => type));
  expect(types.find((type) => type === "larger-machine" || type === "read-replicas")).toBe("larger-machine");
});
