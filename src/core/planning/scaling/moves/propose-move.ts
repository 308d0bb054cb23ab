import type { CompiledDesign } from "#src/core/compile/compile-design.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import type { Move, MoveDescription, MoveType } from "#src/core/sizing/move.ts";
import { MoveContext, type Propose } from "#src/core/sizing/move-context.ts";
import { proposeCache } from "./cache-move.ts";
import { proposeCdn } from "./cdn-move.ts";
import { proposeReadReplicas, proposeShards } from "./database-moves.ts";
import { proposeLargerMachine, proposeRedundancy } from "./machine-moves.ts";
import { proposePooler } from "./pooler-move.ts";
import { proposeBatching, proposeQueue } from "./write-moves.ts";

const proposers: Readonly<Record<MoveType, Propose>> = {
  "larger-machine": proposeLargerMachine,
  cache: proposeCache,
  cdn: proposeCdn,
  "read-replicas": proposeReadReplicas,
  shards: proposeShards,
  pooler: proposePooler,
  queue: proposeQueue,
  batching: proposeBatching,
  redundancy: proposeRedundancy,
};

export function proposeMove(context: MoveContext, { type, node }: Move): ReturnType<Propose> {
  const resolved = context.compiled.resolved.nodeById.get(node);
  return resolved === undefined ? null : proposers[type](context, resolved);
}

/** Describes a move that `findMoves` offers for this design. Throws for any other move. */
export function describeMove(compiled: CompiledDesign, prepared: PreparedModel, move: Move): MoveDescription {
  const proposal = proposeMove(new MoveContext(compiled, prepared), move);
  if (proposal === null || typeof proposal === "string") throw new Error(`${move.type} doesn't apply to ${move.node}`);
  return proposal.describe();
}
