import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import type { Move } from "#src/core/sizing/move.ts";
import { MoveContext } from "#src/core/sizing/move-context.ts";
import { evaluateVariant, type Variant } from "#src/core/what-if/variant.ts";
import { pinGuesses } from "./pin-guesses.ts";
import { proposeMove } from "./propose-move.ts";

/**
 * Returns the design with a move applied, or null if the move isn't available. Added components have no position.
 * @param amount A hit ratio, or a count of replicas, shards, or vCPUs. By default, a move uses its assumed hit ratio or
 * its smallest count, and `larger-machine` changes nothing.
 */
export function applyMove(design: Design, catalog: Catalog, move: Move, amount?: number): Design | null {
  const variant = evaluateVariant({ design, catalog });
  return variant && applyMoveTo(variant, move, amount);
}

/** Like `applyMove`, for a design that's already compiled. */
export function applyMoveTo({ design, compiled, prepared }: Variant, move: Move, amount?: number): Design | null {
  const proposal = proposeMove(new MoveContext(compiled, prepared), move);
  if (proposal === null || typeof proposal === "string") return null;
  const changed = proposal.apply(design, amount);
  if (changed.nodes.size > limits.nodes || changed.edges.size > limits.edges) return null;
  return changed === design ? design : pinGuesses(changed);
}
