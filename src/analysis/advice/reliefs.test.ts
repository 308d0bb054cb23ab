import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { VariantBudget } from "#src/analysis/what-if/variant.ts";
import { unwrap } from "#tests/models/scaling/forum.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { type Relief, reliefsFor } from "./reliefs.ts";

function indexerRelief(loaderCapacity: number): Relief | undefined {
  const design = sketchFrom(
    `users writes 2k/s -> api ~> log (kafka, 24 partitions) -> indexer x2 100 rps each, loader x2 ${loaderCapacity} rps each`,
  );
  const analysis = unwrap(prepareAnalysis(design, catalog));
  const state = { design, catalog, whatIfEffects: [], analysis, report: reportAt(analysis, 1) };
  const [relief] = reliefsFor(state, "indexer", new VariantBudget(20), () => true);
  return relief;
}

test("lists only the larger split if two consumers need different partition counts", () => {
  const relief = indexerRelief(40);
  expect(relief?.title).toBe("Split Log into 72 partitions, for more instances of Indexer and Loader");
});

test("a split for two overloaded consumers names the one that it relieves first, and then the other", () => {
  const relief = indexerRelief(100);
  expect(relief?.title).toMatch(/^Split Log into \d+ partitions, for more instances of Indexer and Loader$/);
});

test("gives one instance count for a search index that a fix reads from and then scales further", () => {
  const design = sketchFrom(
    [
      "users -> api x40 -> orders db ~> indexer x4 -> search x3 (elasticsearch)",
      "orders db (4 shards, workload: heavy) holds Order by user_id",
      "search holds Order",
      "journey View: reads Order by user_id 100/s { users -> api -> orders db }",
      "journey Buy: writes Order 80/s",
      "journey Find: reads Order by email 1200/s { users -> api -> orders db }",
    ].join("\n"),
  );
  const analysis = unwrap(prepareAnalysis(design, catalog));
  const state = { design, catalog, whatIfEffects: [], analysis, report: reportAt(analysis, 2) };
  const [relief] = reliefsFor(state, "orders-db", new VariantBudget(20), () => true);
  expect(relief?.title).not.toContain("instances of it");
  const counts = `${relief?.title} ${relief?.note}`.matchAll(/(\d+) instances of (?:it|Search)/g);
  expect([...counts].map(([, count]) => Number(count))).toEqual([relief?.edit.nodeSettings?.["search"]?.["instances"]]);
});

test("the short title leaves out the changes to other components", () => {
  const design = sketchFrom("users 1k/s -> api x2 100 rps each -> pricing service x2 200 rps each");
  const analysis = unwrap(prepareAnalysis(design, catalog));
  const state = { design, catalog, whatIfEffects: [], analysis, report: reportAt(analysis, 1) };
  const [relief] = reliefsFor(state, "api", new VariantBudget(20), () => true);
  expect(relief?.title).toMatch(/Pricing/);
  expect(relief?.shortTitle).toMatch(/^Run \d+\sinstances of API$/);
});
