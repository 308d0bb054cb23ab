import { createRequire } from "node:module";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { applyLayout, computeAutoLayout } from "#src/core/design/auto-layout.ts";
import type { Design } from "#src/core/design/document.ts";
import { itemBoxesOf } from "#src/core/design/frame-contents.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { directionOf, type FlowDirection, headingsOf } from "#src/core/design/layout/flow-direction.ts";
import { defaultLayoutTarget } from "#src/core/design/node-sizes.ts";
import type { WorkerLike } from "#src/editor/workers/client/worker-client.ts";
import { chooseLayout, type LayoutSearch } from "#src/editor/workers/layout/choose-layout.ts";
import { createLayoutEngine } from "#src/editor/workers/layout/layout-engine.ts";

const elk: { readonly Worker: new () => Worker } = createRequire(import.meta.url)("elkjs/lib/elk-worker.min.js");

function startSearch(): WorkerLike<LayoutSearch> {
  const post = (data: unknown): void => worker.onmessage?.(new MessageEvent("message", { data }));
  const worker: WorkerLike<LayoutSearch> = {
    postMessage: (search) => post(chooseLayout(structuredClone(search), post)),
    terminate: () => {},
    onmessage: null,
    onerror: null,
    onmessageerror: null,
  };
  return worker;
}

/** Runs both workers' code in this process. */
export const engine = createLayoutEngine({
  startElk: () => Object.assign(new elk.Worker(), { terminate: () => {} }),
  startSearch,
});

export function drawnDirectionOf(design: Design): FlowDirection {
  return directionOf(headingsOf(design, itemBoxesOf(design, kindDirectory.isContainer)));
}

/** Runs auto layout with ELK in this process. Returns the same object if nothing moves. */
export async function autoLayout(
  design: Design,
  selected: readonly string[] = [],
  area: Size = defaultLayoutTarget,
  direction: FlowDirection = drawnDirectionOf(design),
): Promise<Design> {
  const { signal } = new AbortController();
  const shown = withLiveTables(design, catalog);
  const placement = await computeAutoLayout(shown, new Set(selected), kindDirectory.isContainer, (subgraph) =>
    engine.layout(subgraph, { area, direction, signal, onProgress: () => {} }),
  );
  if (placement === null) return design;
  const outcome = applyLayout(design, placement);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}
