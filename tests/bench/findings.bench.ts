import { bench, describe } from "vitest";
import { catalog } from "#library/catalog.ts";
import { incrementalReportAt } from "#src/core/analysis/full-report.ts";
import type { Design } from "#src/core/design/document.ts";
import { analysisOf } from "./support/designs.ts";
import { cachedSystems, singleJourneyTree, systems } from "./support/large-designs.ts";
import { assertRatio, measuredOnce, medianCpuMs, once, printRows } from "./support/ratios.ts";

interface Shape {
  readonly design: (count: number) => Design;
  readonly sizes: readonly number[];
  /** Max slowdown if the node count doubles. Linear growth gives 2×, and quadratic growth gives 4×. */
  readonly maxRatioPerDoubling: number;
}

const shapes: Readonly<Record<string, Shape>> = {
  "systems without a cache": {
    design: (count) => systems(count, (system) => 100 + system),
    sizes: [50, 200, 1000],
    maxRatioPerDoubling: 3,
  },
  "systems with a cache and a queue": {
    design: (count) => cachedSystems(count, (system) => 2000 + system),
    sizes: [50, 200, 1000],
    maxRatioPerDoubling: 3,
  },
  "one journey through all components": { design: singleJourneyTree, sizes: [50, 200, 1000], maxRatioPerDoubling: 3 },
};

describe("risk search", () => {
  for (const [name, { design, sizes, maxRatioPerDoubling }] of Object.entries(shapes)) {
    bench(
      name,
      measuredOnce(() => {
        const rows: (string | number)[][] = [
          [
            "nodes",
            "risks",
            "first risks, ms",
            "all risks, ms",
            "ratio to one analysis",
            "longest step, ms",
            "per doubling",
          ],
        ];
        let before: { readonly nodes: number; readonly ms: number } | null = null;
        let ratioPerDoubling = 0;
        for (const nodes of sizes) {
          const sizedDesign = design(nodes);
          const analysisMs = medianCpuMs(3, () => void analysisOf(sizedDesign));
          const analysis = analysisOf(sizedDesign);
          incrementalReportAt(analysis, catalog, 0.9).report();
          let incremental = incrementalReportAt(analysis, catalog, 1);
          const firstMs = medianCpuMs(1, () => {
            incremental = incrementalReportAt(analysis, catalog, 1);
            incremental.report();
          });
          let longestMs = 0;
          const restMs = medianCpuMs(1, () => {
            for (let isDone = false; !isDone; ) {
              longestMs = Math.max(
                longestMs,
                medianCpuMs(1, () => {
                  isDone = incremental.step();
                }),
              );
            }
          });
          const ms = firstMs + restMs;
          ratioPerDoubling = before === null ? 0 : 2 ** (Math.log(ms / before.ms) / Math.log(nodes / before.nodes));
          const riskCount = incremental.report().risks.length;
          rows.push([String(nodes), String(riskCount), firstMs, ms, ms / analysisMs, longestMs, ratioPerDoubling]);
          before = { nodes, ms };
        }
        printRows(name, rows);
        assertRatio(`${name}, per doubling`, ratioPerDoubling, maxRatioPerDoubling);
      }),
      once,
    );
  }
});
