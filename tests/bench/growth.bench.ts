import { bench, describe } from "vitest";
import { catalog } from "#library/catalog.ts";
import { fullReportAt } from "#src/core/analysis/full-report.ts";
import { reportAt } from "#src/core/compile/analyze.ts";
import type { Design } from "#src/core/design/document.ts";
import { whatIf } from "#src/core/what-if/what-if.ts";
import { allLogos } from "#src/io/logos/logo-of.ts";
import { renderSvg } from "#src/io/svg/render-svg.ts";
import { analysisOf, DesignBuilder, designOf } from "./support/designs.ts";
import { assertRatio, measuredOnce, medianCpuMs, once, printRows } from "./support/ratios.ts";

/** Design topologies, by node count. */
const shapes: Readonly<Record<string, (count: number) => Design>> = {
  chain: (count) => chain(count, () => {}),
  "sequential fan-out": (count) => fanOut(count, {}),
  "parallel fan-out": (count) => fanOut(count, { order: 1 }),
  "ternary tree": (count) => ternaryTree(count),
  "an optional call at each level": (count) =>
    chain(Math.floor(count / 2), (file, level) => {
      file.edge(`s${level}`, file.service(`side${level}`), { calls: 0.3 });
    }),
  "a cache at each level": (count) =>
    chain(Math.floor(count / 2), (file, level) => {
      file.edge(`s${level}`, file.node(`cache${level}`, "cache", { hitRatio: 0.7 }));
    }),
};

function chain(levels: number, addSideCalls: (file: DesignBuilder, level: number) => void): Design {
  const file = new DesignBuilder();
  for (let level = 0; level < levels; level++) {
    const id = file.service(`s${level}`);
    file.edge(level === 0 ? "client" : `s${level - 1}`, id);
    addSideCalls(file, level);
  }
  return file.design(100);
}

function fanOut(count: number, settings: { readonly order?: number }): Design {
  const file = new DesignBuilder();
  file.edge("client", file.service("front"));
  for (let index = 1; index < count; index++) file.edge("front", file.service(`s${index}`), settings);
  return file.design(100);
}

function ternaryTree(count: number): Design {
  const file = new DesignBuilder();
  for (let index = 0; index < count; index++) {
    const id = file.service(`s${index}`);
    file.edge(index === 0 ? "client" : `s${Math.floor((index - 1) / 3)}`, id);
  }
  return file.design(80);
}

const sizes = [10, 50, 500, 5000] as const;
/**
 * Max slowdown if the node count doubles. Linear growth gives 2× plus garbage collection, and quadratic growth gives
 * 4×.
 */
const MAX_RATIO_PER_DOUBLING = 3;
/** Memory limit for the whole process, including memory from the topologies measured earlier. */
const MAX_MEGABYTES = 2500;

describe("scaling from 10 to 5,000 nodes: prepare and solve with all percentiles", () => {
  for (const [name, design] of Object.entries(shapes)) {
    bench(
      name,
      measuredOnce(() => {
        const rows: (string | number)[][] = [["nodes", "ms", "ms per node", "per doubling"]];
        let before: { readonly nodes: number; readonly ms: number } | null = null;
        let ratioPerDoubling = 0;
        for (const nodes of sizes) {
          // The client counts as a node.
          const sizedDesign = design(nodes - 1);
          // Vary the load so that the solver can't reuse a cached result.
          const ms = medianCpuMs(
            nodes >= 5000 ? 1 : 5,
            (run) => void reportAt(analysisOf(sizedDesign), 0.8 + run / 100),
          );
          ratioPerDoubling = before === null ? 0 : 2 ** (Math.log(ms / before.ms) / Math.log(nodes / before.nodes));
          rows.push([String(nodes), ms, ms / nodes, ratioPerDoubling]);
          before = { nodes, ms };
        }
        const megabytes = process.memoryUsage().rss / 1e6;
        printRows(`${name}, ${megabytes.toFixed(0)} MB in use`, rows);
        assertRatio(`${name}, 500 to 5,000 nodes, per doubling`, ratioPerDoubling, MAX_RATIO_PER_DOUBLING);
        assertRatio(`${name}, MB at 5,000 nodes`, megabytes, MAX_MEGABYTES);
      }),
      once,
    );
  }
});

/**
 * Builds four layers of services and databases, with two connections per component and one journey per 50 components.
 * Most calls happen on only some requests.
 */
function layered(nodeCount: number): Design {
  const clients = Math.ceil(nodeCount / 50);
  const layers = 4;
  const perLayer = Math.floor((nodeCount - clients) / layers);
  const idOf = (layer: number, index: number): string => `l${layer}-${index % perLayer}`;
  const journeys = Array.from({ length: clients }, (_, index) => ({
    id: `j${index}`,
    source: `client-${index}`,
    ratePerSecond: 10,
  }));
  const nodes: unknown[] = journeys.map(({ source }) => ({ id: source, kind: "client" }));
  const edges = new Map<string, unknown>();
  const connect = (source: string, target: string, calls: number): void => {
    edges.set(`${source} ${target}`, { id: `${source}-${target}`, source, target, settings: { calls } });
  };
  for (let layer = 0; layer < layers; layer++) {
    const kind = layer === layers - 1 ? "relational-database" : "service";
    for (let index = 0; index < perLayer; index++) {
      const settings = { instances: 3, capacityPerSecond: 400 + (index % 50) };
      nodes.push({ id: idOf(layer, index), kind, settings });
      if (layer === 0) {
        if (index < clients) connect(`client-${index}`, idOf(0, index), 1);
        continue;
      }
      connect(idOf(layer - 1, index), idOf(layer, index), 0.2);
      connect(idOf(layer - 1, index * 7 + 1), idOf(layer, index), 0.05);
      if (index % 2 === 0) connect(idOf(0, index * 13 + 1), idOf(layer, index), 0.05);
    }
  }
  return designOf(JSON.stringify({ format: "plimsoll", version: 1, journeys, nodes, edges: [...edges.values()] }));
}

/** Number of outages solved per design. A report solves 500. */
const OUTAGES = 25;
/** Max ratio of the larger design's time per component to the smaller design's. Linear growth gives 1. */
const MAX_RATIO_PER_NODE = 2;

describe("CLI scaling from 10 to 5,000 components with two connections each", () => {
  bench(
    "analyze, render, and one outage",
    measuredOnce(() => {
      const rows: (string | number)[][] = [["components", "analyze ms", "render ms", "outage ms"]];
      const timesBySize = new Map<number, readonly number[]>();
      // The first design is repeated because its first run includes warm-up.
      for (const nodeCount of [10, 10, 100, 1000, 5000]) {
        const design = layered(nodeCount);
        const runs = nodeCount < 1000 ? 3 : 1;
        const analysis = analysisOf(design);
        let report = fullReportAt(analysis, catalog, 1);
        const analyze = medianCpuMs(runs, (run) => {
          report = fullReportAt(analysisOf(design), catalog, 1 + run / 100);
        });
        const options = { theme: "light", logos: allLogos, withSource: true } as const;
        const render = medianCpuMs(runs, () => void renderSvg(design, catalog, report, options));
        let solved = 1;
        const outagesMs = medianCpuMs(1, () => {
          solved = whatIf(analysis, catalog, { load: report.load, report, first: OUTAGES }).solved;
        });
        timesBySize.set(nodeCount, [analyze, render, outagesMs / solved]);
        rows.push([String(nodeCount), analyze, render, outagesMs / solved]);
      }
      printRows("two connections per component", rows);
      for (const [index, operation] of ["analyze", "render", "one outage"].entries()) {
        for (const [smallSize, largeSize] of [
          [100, 1000],
          [1000, 5000],
        ] as const) {
          const ratio =
            (timesBySize.get(largeSize)?.[index] ?? Number.NaN) / (timesBySize.get(smallSize)?.[index] ?? 0);
          assertRatio(
            `${operation}, time per component at ${largeSize} relative to ${smallSize}`,
            (ratio * smallSize) / largeSize,
            MAX_RATIO_PER_NODE,
          );
        }
      }
    }),
    once,
  );
});
