import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { required } from "#src/core/util/required.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

function reportWith(component: string, perSecond: number): AnalysisReport {
  const prepared = prepareAnalysis(sketchFrom(`users ${perSecond}/s -> api -> ${component}`), catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return reportAt(prepared.value, 1);
}

/** Summarizes the failure of one instance. */
function failureOf(component: string, perSecond = 10): string {
  const { partitionReason, tolerates, oneLost } = required(reportWith(component, perSecond).data.stores[0], "store");
  if (partitionReason === "managed") return "managed";
  const loss = oneLost.lossMs === 0 ? "keeps writes" : "loses writes";
  return `tolerates ${tolerates.writes}, down ${oneLost.downMs / 1000} s, ${loss}`;
}

test.each([
  ["postgres", "tolerates 0, down 3600 s, keeps writes"],
  ["postgres with 1 replica", "tolerates 1, down 60 s, loses writes"],
  ["rds multi-az", "tolerates 1, down 60 s, keeps writes"],
  ["cloud sql with 1 replica", "tolerates 1, down 960 s, loses writes"],
  ["alloydb", "tolerates 1, down 30 s, keeps writes"],
  ["aurora", "tolerates 0, down 600 s, keeps writes"],
  ["aurora with 1 replica", "tolerates 1, down 30 s, keeps writes"],
  ["cockroachdb", "tolerates 1, down 0 s, keeps writes"],
  ["galera", "tolerates 1, down 0 s, keeps writes"],
  ["mongodb", "tolerates 0, down 3600 s, keeps writes"],
  ["mongodb x2", "tolerates 1, down 12 s, loses writes"],
  ["mongodb x3", "tolerates 1, down 12 s, keeps writes"],
  ["mongodb x5", "tolerates 2, down 12 s, keeps writes"],
  ["mongodb (3 shards)", "tolerates 1, down 12 s, keeps writes"],
  ["mongodb (M30)", "tolerates 1, down 12 s, keeps writes"],
  ["orders (shard/mongodb-shard)", "tolerates 1, down 12 s, keeps writes"],
  ["documentdb x3", "tolerates 2, down 30 s, keeps writes"],
  ["couchbase", "tolerates 1, down 122 s, loses writes"],
  ["neptune multi-az", "tolerates 1, down 30 s, keeps writes"],
  ["redis store", "tolerates 0, down 300 s, loses writes"],
  ["scores (key-value-store/redis-as-a-store-3-shards-with-standbys)", "tolerates 1, down 17 s, loses writes"],
  ["memorydb", "tolerates 0, down 300 s, keeps writes"],
  ["memorydb multi-az", "tolerates 1, down 32 s, keeps writes"],
  ["aerospike", "tolerates 1, down 12 s, keeps writes"],
  ["elasticsearch x3", "tolerates 1, down 0 s, keeps writes"],
  ["ceph", "tolerates 1, down 0 s, keeps writes"],
  ["zookeeper", "tolerates 2, down 10.2 s, keeps writes"],
  ..."dynamodb, cosmos db, spanner, azure sql, mongodb atlas, supabase, pinecone, timestream, bigtable, snowflake, s3"
    .split(", ")
    .map((name) => [name, "managed"]),
])("%s: %s", (component, expected) => {
  expect(failureOf(component)).toBe(expected);
});

test("a machine that's guessed for a low rate doesn't make a standby synchronous", () => {
  const component = "postgres with a standby";
  expect([failureOf(component, 10), failureOf(component, 2000)]).toEqual(
    Array(2).fill("tolerates 1, down 60 s, loses writes"),
  );
});

test.each([
  ["elasticache", 1],
  ["elasticache ha", 2],
  ["msk", 3],
  ["rabbitmq quorum queue", 3],
  ["redis streams x3", 1],
])("%s keeps each item on %i machines", (component, copies) => {
  const node = required([...sketchFrom(`users -> api -> ${component}`).nodes.values()].at(-1), "component");
  expect(catalog.get(node.kind)?.reliability(node.settings).units).toBe(copies);
});
