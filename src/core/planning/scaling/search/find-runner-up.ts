import type { Move } from "#src/core/sizing/move.ts";
import type { Bottleneck, RunnerUp } from "../scaling-plan.ts";
import type { Architecture } from "../sizing/architecture.ts";
import { monthlyCostOf, type Search } from "../sizing/fit-capacity.ts";
import type { Sizing } from "../sizing/size-architecture.ts";
import { compareSizings, isFeasible, type Planner, scoreOf } from "./planner.ts";
import { mayRelieve } from "./promising-moves.ts";

export interface Alternative {
  readonly move: Move;
  readonly sizing: Sizing;
  readonly reason: RunnerUp["reason"];
}

/** Finds the best move that could replace one of a step's moves and relieve its bottleneck too. */
export function* findRunnerUp(
  planner: Planner,
  previous: Architecture,
  chosen: Sizing,
  bottleneck: Bottleneck,
): Search<Alternative | null> {
  const relieves = (move: Move): boolean => mayRelieve(move, bottleneck, previous.compiled.resolved);
  const { moves } = chosen.architecture;
  const added = moves.filter((move) => !previous.moves.includes(move));
  const replaced = added.find((move) => "node" in bottleneck && move.node === bottleneck.node) ?? added.find(relieves);
  if (replaced === undefined) return null;
  const others = moves.filter((move) => move !== replaced);
  const without = yield* planner.sizeVariant(chosen, others);
  const isNearby = (move: Move): boolean => bottleneck.type === "utilization" || move.node === replaced.node;
  let best: { move: Move; sizing: Sizing } | null = null;
  for (const move of planner.moves.filter((each) => !moves.includes(each) && relieves(each) && isNearby(each))) {
    const sizing = yield* planner.sizeVariant(chosen, [...others, move]);
    if (sizing === null || !isFeasible(sizing)) continue;
    // A move that's worse than doing nothing isn't an alternative.
    if (without !== null && compareSizings(without, sizing) <= 0) continue;
    if (best === null || compareSizings(sizing, best.sizing) < 0) best = { move, sizing };
  }
  if (best === null) return null;
  if (monthlyCostOf(best.sizing) >= monthlyCostOf(chosen)) return { ...best, reason: "cost" };
  return { ...best, reason: scoreOf(best.sizing) >= scoreOf(chosen) ? "effort" : "final-cost" };
}
