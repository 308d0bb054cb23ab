import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { describeReplicatedArrivals } from "#src/analysis/metrics/replicated-arrivals.ts";
import { formatLead } from "#src/analysis/metrics/text/lead-sentence.ts";
import { describeNodeLoad } from "#src/analysis/metrics/text/node-load-text.ts";
import { describeShardQueries } from "#src/analysis/metrics/text/shard-queries.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { applyFix } from "#src/analysis/risks/apply-fix.ts";
import { otherRisks } from "#src/analysis/risks/other-risks.ts";
import type { Design } from "#src/core/design/document.ts";
import { replicaSetId } from "#src/core/design/replica-set-id.ts";
import { accessesOf } from "#src/core/results/entity-accesses.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";

function analyzeDesign(design: Design) {
  const report = fullReportAt(solve(design).analysis, catalog, 1);
  const stalenessOf = (id: string) => report.data.freshness.find(({ node }) => node === id)?.staleness;
  return { design, report, stalenessOf, titles: report.risks.map(({ title }) => title) };
}

const analyze = (...lines: readonly string[]) => analyzeDesign(sketchFrom(lines.join("\n")));

const posts = (settings: string, ...more: readonly string[]) =>
  analyze(
    "users -> api -> posts db",
    `posts db (${settings}) holds Post by user_id`,
    "journey Publish: writes Post 20/s",
    "journey Find: reads Post by tag 400/s",
    ...more,
  );

describe("a read that asks every shard", () => {
  it.each([
    ["counted", "8 shards, 2 read replicas", []],
    ["drawn", "8 shards", ["Copy (read replica)", "posts db -> Copy", "api -> Copy: reads"]],
  ])("counts toward a database with %s replicas", (_, settings, more) => {
    const accesses = accessesOf(required(posts(settings, ...more).report.data.entities?.[0], "entity"), "posts-db");
    const [find, publish] = ["find", "publish"].map((id) => accesses.find(({ journey }) => journey === id));
    expect(accesses).toHaveLength(2);
    expect(find).toMatchObject({ shardsAsked: 8, requestsPerSecond: expect.closeTo(400, 6) });
    expect(publish).toMatchObject({ shardsAsked: 1, requestsPerSecond: expect.closeTo(20, 6) });
    expect(find?.loadShare).toBeGreaterThan(publish?.loadShare ?? 1);
    expect((find?.loadShare ?? 0) + (publish?.loadShare ?? 0)).toBeCloseTo(1, 9);
  });

  it("explains the demand of replicas in the same terms everywhere", () => {
    const { design, report } = posts("8 shards, 2 read replicas");
    const replicas = required(findById(report.nodes, replicaSetId("posts-db")), "replicas");
    expect(describeReplicatedArrivals(design, report, replicas)).toMatch(/3,240.* each read once per shard/);
    expect(describeShardQueries(report, "posts-db")).toMatch(/its replicas get 3,240\squeries\/s/);
  });

  it.each(["8 shards", "8 shards, 2 read replicas", "8 shards, 2 read replicas, readFrom: both"])(
    "gives the load of %s in callers' requests",
    (settings) => {
      const { report } = posts(settings);
      const row = required(findById(withReplicaLoads(report.nodes), "posts-db"), "database");
      expect(row.demandPerSecond).toBeCloseTo(420, 6);
      expect(row.demandPerSecond / Number(row.capacityPerSecond)).toBeCloseTo(row.demandUtilization, 9);
      expect(describeNodeLoad(row)).toMatch(/^It gets 420\sreq\/s and can handle/);
    },
  );

  it("names the shard queries of a database without replicas", () => {
    const { report } = posts("8 shards");
    expect(describeShardQueries(report, "posts-db")).toMatch(/it gets 3,220\squeries\/s/);
  });

  it("calls the load after a cache outage queries", () => {
    const { report } = analyze(
      "users -> api -> redis",
      "api -> posts db: on miss",
      "posts db (8 shards) holds Post by user_id",
      "journey Find: reads Post by tag 50000/s",
    );
    const risk = report.risks.find(({ title }) => title === "Redis outage overloads Posts DB");
    expect(risk?.impact).toMatch(/would rise from [\d,]+\squeries\/s to [\d,]+\squeries\/s/);
  });

  it("quotes one demand in requests if it overloads the database", () => {
    const { design, report } = posts("8 shards", "journey Browse: reads Post by title 80000/s");
    const lead = formatLead(design, report);
    expect(lead).toMatch(/it gets 80,400\/s and handles 32,000/);
    const risk = report.risks.find(({ rule, at }) => rule === "structure.saturated" && at[0] === "posts-db");
    expect(risk?.impact).toMatch(/^Demand is 80,400\sreq\/s/);
  });
});

it("says that a delay assumes a fixed overload if that overload holds back the traffic today", () => {
  const impactWith = (capacity: number) =>
    analyze(
      `users writes 190/s -> api x2 ${capacity} rps each ~> jobs (queue) -> worker x2 100 rps each`,
    ).report.risks.find(({ rule, at }) => rule === "node.above-safe-line" && at[0] === "worker")?.impact;
  expect(impactWith(1000)).toMatch(/\. Requests queue for/);
  expect(impactWith(50)).toMatch(/Once the design's overload is fixed, requests queue for/);
});

it("reports the copies that make one store grow faster than another", () => {
  const { report } = posts("1 standby", "posts db ~> indexer -> search x3 (elasticsearch)", "search holds Post");
  const growthAt = (id: string) => report.data.entities?.[0]?.holders.find(({ node }) => node === id)?.growth;
  expect(growthAt("posts-db")?.copies).toBeUndefined();
  expect(growthAt("search")?.copies).toBe(2);
  expect(growthAt("search")?.bytesPerYear).toBeCloseTo(2 * Number(growthAt("posts-db")?.bytesPerYear), 0);
});

describe("the fix that moves a read to a holder without a key", () => {
  const fixFor = (...more: readonly string[]) => {
    const { design, report } = analyze(
      "users -> api -> bids db",
      "bids db -> change stream -> worker -> price store (dynamodb)",
      "bids db (8 shards) holds Bid by lot_id",
      "price store holds Bid",
      "journey Place: writes Bid 500/s { users -> api -> bids db }",
      "journey History: reads Bid by lot_id 800/s { users -> api -> bids db }",
      "journey Mine: reads Bid by user_id 200/s { users -> api -> bids db }",
      ...more,
    );
    return { design, fix: required(report.risks.find(({ title }) => title === "“Mine” asks every shard")?.fix, "fix") };
  };

  it("sets the copy's key", () => {
    const { design, fix } = fixFor();
    expect(fix.title).toBe("Read from Price store, and shard it by user_id");
    const after = analyzeDesign(required(valueOrNull(applyFix(design, { fix, kinds: kindDirectory })), "design"));
    expect(after.report.data.entities?.[0]?.holders.map(({ shardKey }) => shardKey)).toEqual(["lot_id", "user_id"]);
    expect(after.titles).not.toContain("“Mine” asks every shard");
    expect(after.report.warnings.join()).not.toContain("shard key");
  });

  it("isn't offered if the copy has a reader by another field", () => {
    const { fix } = fixFor("journey Price: reads Bid by lot_id 50/s { users -> api -> price store }");
    expect(fix.title).toBe("Add a search index for Bid, and read from it");
  });
});

it("follows the indexer if a plain connection also reaches the index", () => {
  const { report } = analyze(
    "users 300/s -> api -> posts db; posts db -> change stream -> indexer -> search index; api -> search index",
  );
  expect(report.data.freshness.find(({ node }) => node === "search-index")).toMatchObject({
    filledBy: { type: "consumer", node: "indexer" },
    staleness: { delays: [{ node: "indexer", cause: "consumer" }, { cause: "refresh" }] },
  });
});

// The first of 1,000 writes waits for 999 more, which take 100 ms each.
it.each([
  ["worker", 99_900],
  ["worker, lingerMs: 5000", 5000],
])("adds the time that a batch takes to fill in a %s", (settings, ms) => {
  const { stalenessOf } = analyze(
    `Archiver (${settings})`,
    "journey Place: writes 10/s { users -> api -> bids db }",
    "bids db -> change stream -> Archiver -> bid archive (s3)",
  );
  expect(stalenessOf("bid-archive")).toMatchObject({
    delays: [{ cause: "consumer" }, { node: "archiver", cause: "batch", ms: expect.closeTo(ms, 0) }],
  });
});

it("doesn't list a stale read apart from the overload that causes it", () => {
  const { design, report, titles } = analyze(
    "lots db -> change stream -> indexer x1 2s (workers: 4) -> lot search",
    "lots db holds Lot",
    "lot search holds Lot",
    "journey List: writes Lot 20/s { sellers -> seller api -> lots db }",
    "journey Search: reads Lot by title 50/s { bidders -> search service -> lot search }",
  );
  expect(titles).toContain("“Search” can get Lot data of any age from Lot search");
  expect(otherRisks(design, report, report.risks).map(({ rule }) => rule)).not.toContain("structure.stale-read");
});

it.each(["Metadata, Hashes", "Hashes, Metadata"])(
  "pairs a topic with the database if a service writes %s",
  (stores) => {
    const { titles } = analyze(
      "Metadata (postgres) holds Version",
      "Hashes (dynamodb) holds Hash",
      "Changes (kafka)",
      `journey Upload: writes Hash, writes Version, 100/s { users -> api -> ${stores}, Changes }`,
      "Changes -> worker",
    );
    expect(titles.filter((title) => title.endsWith("out of sync"))).toEqual([
      "Metadata and Changes can get out of sync",
    ]);
  },
);
