import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/core/compile/analyze.ts";
import { VariantBudget } from "#src/core/what-if/variant.ts";
import { unwrap } from "#tests/models/scaling/forum.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { reliefsFor } from "./reliefs.ts";

test("a split for two overloaded consumers names the one that it relieves first, and then the other", () => {
  const design = sketchFrom(
    "users writes 2k/s -> api ~> log (kafka, 24 partitions) -> indexer x2 100 rps each, loader x2 100 rps each",
  );
  const analysis = unwrap(prepareAnalysis(design, catalog));
  const state = { design, catalog, whatIfEffects: [], analysis, report: reportAt(analysis, 1) };
  const [relief] = reliefsFor(state, "indexer", new VariantBudget(20), () => true);
  expect([relief?.title, relief?.others.join()]).toEqual([
    expect.stringMatching(/^Split Log.* of Indexer$/),
    expect.stringMatching(/ of Loader$/),
  ]);
});
