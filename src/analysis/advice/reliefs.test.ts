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
