import { bench, describe } from "vitest";
import { catalog } from "#library/catalog.ts";
import { fullReportAt } from "#src/core/analysis/full-report.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { sketchFrom } from "../support/sketches.ts";
import { analysisOf } from "./support/designs.ts";
import { assertRatio, measuredOnce, medianCpuMs, once, printRows } from "./support/ratios.ts";

const systems = 20;
const runs = 41;
const warmUpRuns = 300;
const budgetMs = 5;

/**
 * Returns the text for ten components. The second client's rate isn't split into reads and writes, which forces a
 * second inference pass.
 */
function system(id: number): string {
  return [
    `shoppers-${id} 100/s -> gateway ${id} -> search service ${id}, order service ${id}`,
    `order service ${id} -> redis ${id}, postgres ${id} ~> kafka ${id} -> email worker ${id} -> clickhouse ${id}`,
    `email worker ${id} -> kafka ${id}`,
    `auditors-${id} 1/s -> clickhouse ${id}`,
  ].join("\n");
}

function renamed(design: Design, run: number): Design {
  const outcome = renameNode(design, { id: "order-service-7", name: `Checkout ${run} service` });
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

describe("inference after an edit", () => {
  bench(
    "200 components",
    measuredOnce(() => {
      const design = sketchFrom(Array.from({ length: systems }, (_, id) => system(id)).join("\n"));
      if (design.nodes.size !== 200) throw new Error(`The design has ${design.nodes.size} components`);
      const edits = Array.from({ length: runs }, (_, run) => renamed(design, run));
      // Process CPU time includes the JIT compiler's threads, so the first runs are reported separately.
      const cold = medianCpuMs(runs, (run) => void inferTraffic(renamed(design, runs + run)));
      for (let run = 0; run < warmUpRuns; run++) inferTraffic(renamed(design, run));
      const inference = medianCpuMs(runs, (run) => void inferTraffic(edits[run] ?? design));
      const analysis = medianCpuMs(9, (run) => void fullReportAt(analysisOf(design), catalog, 0.5 + run / 100));
      printRows("200 components, CPU time", [
        ["", "ms", "ratio to analysis"],
        ["inference, first runs", cold, cold / analysis],
        ["inference", inference, inference / analysis],
        ["analysis", analysis, 1],
      ]);
      assertRatio(`inference relative to its budget of ${budgetMs} ms`, inference / budgetMs, 1);
    }),
    once,
  );
});
