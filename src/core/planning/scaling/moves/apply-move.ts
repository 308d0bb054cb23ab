import { compileDesign } from "#src/core/compile/compile-design.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import type { Move } from "#src/core/sizing/move.ts";
import { MoveContext } from "#src/core/sizing/move-context.ts";
import { pinGuesses } from "./pin-guesses.ts";
import { proposeMove } from "./propose-move.ts";

/** A search applies many moves to one design, so it's compiled only once. */
const contexts = new WeakMap<Design, MoveContext | null>();

function contextOf(design: Design, catalog: Catalog): MoveContext | null {
  if (!contexts.has(design)) {
    const compiled = compileDesign(design, catalog);
    const prepared = compiled.ok ? prepareModel(compiled.value.model) : compiled;
    contexts.set(design, compiled.ok && prepared.ok ? new MoveContext(compiled.value, prepared.value) : null);
  }
  return contexts.get(design) ?? null;
}

/**
 * Returns the design with a move applied, or null if the move isn't available. Added components have no position.
 * @param amount A hit ratio, or a count of replicas, shards, or vCPUs. By default, a move uses its assumed hit ratio or
 * its smallest count, and `larger-machine` changes nothing.
 */
export function applyMove(design: Design, catalog: Catalog, move: Move, amount?: number): Design | null {
  const context = contextOf(design, catalog);
  const proposal = context === null ? null : proposeMove(context, move);
  if (proposal === null || typeof proposal === "string") return null;
  const changed = proposal.apply(design, amount);
  if (changed.nodes.size > limits.nodes || changed.edges.size > limits.edges) return null;
  return changed === design ? design : pinGuesses(changed);
}
