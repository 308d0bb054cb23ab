import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { applyMove } from "#src/core/planning/scaling/moves/apply-move.ts";
import { findMoves } from "#src/core/planning/scaling/moves/find-moves.ts";
import { MoveContext, recordsPerSecond } from "#src/core/sizing/move-context.ts";
import { designWithoutNode } from "#src/core/what-if/remove-node.ts";
import { evaluateVariant } from "#src/core/what-if/variant.ts";
import { withListedCallers } from "../support/realistic/random-routes.ts";
import { generatedDesigns, realisticDesigns } from "../support/realistic/realistic-designs.ts";

function ratesOf(design: Design | null | undefined) {
  const variant = design && evaluateVariant({ design, catalog });
  if (!variant) return null;
  const context = new MoveContext(variant.compiled, variant.prepared);
  return variant.compiled.resolved.nodes.map(
    (node) => `${node.node.id} ${recordsPerSecond(context.flowsAt(node)).toPrecision(8)}`,
  );
}

test.each([...realisticDesigns, ...generatedDesigns(3)])(
  "scaling moves and removals change the traffic of $id alike, with and without routes",
  ({ open }) => {
    const [plain, routed] = [open(), withListedCallers(open())].map((design) => evaluateVariant({ design, catalog }));
    if (!plain || !routed) throw new Error("The design doesn't compile");
    for (const move of findMoves(plain.compiled, plain.prepared).moves) {
      const changed = applyMove(routed.design, catalog, move);
      expect.soft(ratesOf(changed), JSON.stringify(move)).toEqual(ratesOf(applyMove(plain.design, catalog, move)));
      if (changed !== null) expect(readDesignFile(printDesignFile(changed), kindDirectory).ok).toBe(true);
    }
    for (const id of plain.design.nodes.keys()) {
      const [expected, actual] = [plain, routed].map(({ compiled }) => designWithoutNode(compiled.resolved, id));
      if (expected?.bypass !== "goes-without")
        expect.soft(ratesOf(actual?.design), id).toEqual(ratesOf(expected?.design));
    }
  },
);
