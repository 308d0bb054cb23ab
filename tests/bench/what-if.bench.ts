import { bench, describe } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { whatIf } from "#src/core/what-if/what-if.ts";
import { analysisOf } from "./support/designs.ts";
import { singleJourneyTree, systems } from "./support/large-designs.ts";
import { assertRatio, measuredOnce, medianCpuMs, once, printRows } from "./support/ratios.ts";

interface Shape {
  readonly design: (count: number) => Design;
  readonly sizes: readonly number[];
  /** Max slowdown if the node count doubles. Linear growth gives 2×, and quadratic growth gives 4×. */
  readonly maxRatioPerDoubling: number;
}

const shapes: Readonly<Record<string, Shape>> = {
  "distinct subsystems": {
    design: (count) => systems(count, (system) => 100 + system),
    sizes: [50, 200, 1000],
    maxRatioPerDoubling: 3,
  },
  "identical subsystems": {
    design: (count) => systems(count, () => 100),
    sizes: [50, 200, 1000],
    maxRatioPerDoubling: 3,
  },
  "one journey through all components": { design: singleJourneyTree, sizes: [10, 40, 120], maxRatioPerDoubling: 6 },
};

describe("every single outage of a design", () => {
  for (const [name, { design, sizes, maxRatioPerDoubling }] of Object.entries(shapes)) {
    bench(
      name,
      measuredOnce(() => {
        const rows: (string | number)[][] = [
          ["nodes", "outages", "solved", "ms", "ratio to one analysis", "per doubling"],
        ];
        let before: { readonly nodes: number; readonly ms: number } | null = null;
        let ratioPerDoubling = 0;
        for (const nodes of sizes) {
          const sizedDesign = design(nodes);
          const analysisMs = medianCpuMs(3, () => void analysisOf(sizedDesign));
          let result = whatIf(analysisOf(sizedDesign), catalog, { load: 0.9 });
          const ms = medianCpuMs(1, () => {
            result = whatIf(analysisOf(sizedDesign), catalog, { load: 1 });
          });
          ratioPerDoubling = before === null ? 0 : 2 ** (Math.log(ms / before.ms) / Math.log(nodes / before.nodes));
          rows.push([
            String(nodes),
            String(result.consequences.length),
            String(result.solved),
            ms,
            ms / analysisMs,
            ratioPerDoubling,
          ]);
          before = { nodes, ms };
        }
        printRows(name, rows);
        assertRatio(`${name}, per doubling`, ratioPerDoubling, maxRatioPerDoubling);
      }),
      once,
    );
  }
});
