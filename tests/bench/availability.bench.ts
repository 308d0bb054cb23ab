import { bench, describe } from "vitest";
import { loadCurve } from "#src/core/compile/analyze.ts";
import { outagesOfDesign } from "#src/core/compile/results/availability/outages.ts";
import type { Design } from "#src/core/design/document.ts";
import { analysisOf, DesignBuilder, designOf } from "./support/designs.ts";
import { assertRatio, measuredOnce, medianCpuMs, once, printRows } from "./support/ratios.ts";

/** Design topologies in which every component affects availability. */
const shapes: Readonly<Record<string, (count: number) => Design>> = {
  chain: (count) => callTree(count, (index) => index - 1),
  "ternary tree": (count) => callTree(count, (index) => Math.floor((index - 1) / 3)),
  "two-zone pairs with a shared dependency and a fallback": zonePairs,
};

function callTree(count: number, caller: (index: number) => number): Design {
  const file = new DesignBuilder();
  for (let index = 0; index < count; index++)
    file.edge(index === 0 ? "client" : `s${caller(index)}`, file.service(`s${index}`));
  return file.design(50);
}

/** Each level has a load balancer, a service in each of two zones, a shared dependency, and a fallback for it. */
function zonePairs(count: number): Design {
  const nodes: unknown[] = [
    { id: "client", kind: "client" },
    { id: "za", kind: "availability-zone" },
    { id: "zb", kind: "availability-zone" },
  ];
  const edges: unknown[] = [];
  const edge = (source: string, target: string, settings = {}): void => {
    edges.push({ id: `${source}-${target}`, source, target, settings });
  };
  const levels = Math.floor(count / 5);
  for (let level = 0; level < levels; level++) {
    const [router, main, fallback] = [`lb${level}`, `m${level}`, `f${level}`];
    nodes.push({ id: router, kind: "load-balancer" }, { id: main, kind: "service" }, { id: fallback, kind: "service" });
    if (level === 0) edge("client", router);
    for (const side of ["a", "b"]) {
      const id = `s${level}${side}`;
      nodes.push({ id, kind: "service", parent: `z${side}`, settings: { instances: 2 } });
      edge(router, id);
      edge(id, main, { order: 1 });
      edge(id, fallback, { condition: "fallback", order: 1 });
      if (level + 1 < levels) edge(id, `lb${level + 1}`, { order: 2 });
    }
  }
  const journeys = [{ id: "journey", source: "client", ratePerSecond: 1 }];
  return designOf(JSON.stringify({ format: "plimsoll", version: 1, journeys, nodes, edges }));
}

const sizes = [50, 200, 800, 3200] as const;
/** Max slowdown if the component count doubles. Linear growth gives 2×, and garbage collection adds to that. */
const MAX_RATIO_PER_DOUBLING = 3;
/** At 200 components, the full availability analysis may take at most this many times as long as the load curve. */
const MAX_RATIO_TO_LOAD_CURVE = 1;

describe("scaling of the availability analysis with downtime, cut sets, and importance", () => {
  for (const [name, design] of Object.entries(shapes)) {
    bench(
      name,
      measuredOnce(() => {
        const rows: (string | number)[][] = [["components", "ms", "load curve", "per doubling"]];
        let before: { readonly nodeCount: number; readonly ms: number } | null = null;
        let ratioPerDoubling = 0;
        for (const nodeCount of sizes) {
          const analysis = analysisOf(design(nodeCount));
          const ms = medianCpuMs(5, () => void outagesOfDesign(analysis.compiled, [1]).details().combined(false));
          const curveMs = nodeCount > 200 ? null : medianCpuMs(1, () => [...loadCurve(analysis)]);
          if (nodeCount === 200 && curveMs !== null)
            assertRatio(`${name}, 200 components, relative to a load curve`, ms / curveMs, MAX_RATIO_TO_LOAD_CURVE);
          ratioPerDoubling =
            before === null ? 0 : 2 ** (Math.log(ms / before.ms) / Math.log(nodeCount / before.nodeCount));
          rows.push([String(nodeCount), ms, curveMs ?? "not measured", ratioPerDoubling]);
          before = { nodeCount, ms };
        }
        printRows(name, rows);
        assertRatio(`${name}, 800 to 3,200 components, per doubling`, ratioPerDoubling, MAX_RATIO_PER_DOUBLING);
      }),
      once,
    );
  }
});
