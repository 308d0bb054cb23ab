import { join } from "node:path";
import { type Page, test } from "@playwright/test";
import { build } from "vite";
import { root } from "../../scripts/lib/processes.mjs";
import { startMainThreadClock, withServer } from "./support/compare-editors.ts";
import { gestures, movesPerGesture, openBare, openLarge } from "./support/gestures.ts";
import { type Costs, compareCosts } from "./support/ratios.ts";

// The peer is a React Flow canvas with as many plain nodes and edges, and no metrics. This measures CPU time, because
// frame times follow the refresh rate and show nothing until frames drop.

const size = 1000;

test("panning, zooming, and dragging", async ({ page, baseURL }) => {
  const outDir = join(root, "node_modules", ".cache", "plimsoll", "bare-canvas");
  await build({
    root: join(root, "tests", "bench", "bare-canvas"),
    configFile: false,
    logLevel: "error",
    build: { outDir, emptyOutDir: true },
  });
  await withServer(outDir, (bareUrl) =>
    compareCosts({
      title: "1,000 components, main-thread ms per mouse move",
      reference: "React Flow",
      maxRatio: 1.2,
      measure: () => openLarge(page, baseURL ?? "", size).then(() => measureGestures(page)),
      measureReference: () => openBare(page, bareUrl, size).then(() => measureGestures(page)),
    }),
  );
});

async function measureGestures(page: Page): Promise<Costs> {
  const clock = await startMainThreadClock(page);
  const costs: Record<string, number> = {};
  for (const { name, prepare, act } of gestures) {
    await prepare?.(page);
    const before = await clock();
    await act(page);
    costs[name] = ((await clock()) - before) / movesPerGesture;
  }
  return costs;
}
