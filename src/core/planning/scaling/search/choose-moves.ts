import type { Move } from "#src/core/sizing/move.ts";
import type { Search } from "../sizing/fit-capacity.ts";
import type { Sizing } from "../sizing/size-architecture.ts";
import { compareSizings, isFeasible, type Planner } from "./planner.ts";
import { isPromising } from "./promising-moves.ts";

export interface Choice {
  readonly candidates: readonly Move[];
  /** Moves that are already made, and so can't be dropped. */
  readonly kept?: readonly Move[];
  /** Whether to add moves only to meet the constraints, and not to save money. */
  readonly isMinimal?: boolean;
}

const maxRounds = 8;

/**
 * Finds the best set of moves for one load by local search. Each round adds the moves that help, best first, and then
 * tries to drop each move or to swap it for another on the same component.
 */
export function* chooseMoves(planner: Planner, start: Sizing, choice: Choice): Search<Sizing> {
  let best = start;
  for (let round = 0; round < maxRounds; round++) {
    const before = best;
    best = yield* addMoves(planner, best, choice);
    best = yield* dropOrSwapMoves(planner, best, choice);
    if (best === before && !isFeasible(best)) best = yield* addAllMoves(planner, best, choice);
    if (best === before) break;
  }
  return best;
}

function* addMoves(planner: Planner, start: Sizing, { candidates, isMinimal = false }: Choice): Search<Sizing> {
  const isDone = (sizing: Sizing): boolean => isMinimal && isFeasible(sizing);
  if (isDone(start)) return start;
  const helpful: { move: Move; sizing: Sizing }[] = [];
  for (const move of candidates) {
    if (start.architecture.moves.includes(move) || !isPromising(move, start)) continue;
    const sizing = yield* planner.sizeVariant(start, [...start.architecture.moves, move]);
    if (sizing !== null && compareSizings(sizing, start) < 0) helpful.push({ move, sizing });
  }
  let best = start;
  for (const { move } of helpful.sort((a, b) => compareSizings(a.sizing, b.sizing))) {
    if (isDone(best) || !isPromising(move, best)) continue;
    best = better(best, yield* planner.sizeVariant(best, [...best.architecture.moves, move]));
  }
  return best;
}

/** Some moves help only together, such as a pooler and the shards that its connections need. */
function* addAllMoves(planner: Planner, start: Sizing, { candidates }: Choice): Search<Sizing> {
  const moves = [...start.architecture.moves];
  for (const move of candidates) {
    const isNew = !moves.includes(move) && start.overloads.size > 0 && isPromising(move, start);
    if (isNew && planner.architectureOf([...moves, move]) !== null) moves.push(move);
  }
  return better(start, yield* planner.sizeVariant(start, moves));
}

function* dropOrSwapMoves(planner: Planner, start: Sizing, { candidates, kept = [] }: Choice): Search<Sizing> {
  let best = start;
  for (const move of [...start.architecture.moves].reverse()) {
    if (kept.includes(move)) continue;
    const current = best;
    const others = current.architecture.moves.filter((other) => other !== move);
    const without = yield* planner.sizeVariant(current, others);
    best = better(current, without);
    if (without === null || best !== current) continue;
    if (!isFeasible(without) && isFeasible(current)) {
      // It can take several moves to replace one.
      const repair = { candidates: candidates.filter((other) => other !== move), isMinimal: true };
      best = better(best, yield* addMoves(planner, yield* addMoves(planner, without, repair), repair));
      continue;
    }
    for (const swap of candidates) {
      if (swap.node !== move.node || current.architecture.moves.includes(swap) || !isPromising(swap, without)) continue;
      best = better(best, yield* planner.sizeVariant(current, [...others, swap]));
    }
  }
  return best;
}

function better(current: Sizing, candidate: Sizing | null): Sizing {
  return candidate !== null && compareSizings(candidate, current) < 0 ? candidate : current;
}
