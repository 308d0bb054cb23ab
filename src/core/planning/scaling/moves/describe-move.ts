import type { CompiledDesign } from "#src/core/compile/compile-design.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import type { Move, MoveDescription } from "#src/core/sizing/move.ts";
import { MoveContext } from "#src/core/sizing/move-context.ts";
import { proposeMove } from "./propose-move.ts";

/** Describes a move that `findMoves` offers for this design. Throws for any other move. */
export function describeMove(compiled: CompiledDesign, prepared: PreparedModel, move: Move): MoveDescription {
  const proposal = proposeMove(new MoveContext(compiled, prepared), move);
  if (proposal === null || typeof proposal === "string") throw new Error(`${move.type} doesn't apply to ${move.node}`);
  return proposal.describe();
}
