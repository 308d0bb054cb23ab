import type { Move } from "#src/core/sizing/move.ts";
import type { Architecture } from "../sizing/architecture.ts";
import { monthlyCostOf, type Search } from "../sizing/fit-capacity.ts";
import type { Sizing } from "../sizing/size-architecture.ts";
import { chooseMoves } from "./choose-moves.ts";
import { findMaxLoad, floorLoad, nextLoad } from "./load-grid.ts";
import { compareSizings, isFeasible, moveEffort, type Planner, scoreOf } from "./planner.ts";
import { isPromising } from "./promising-moves.ts";

/** A change of architecture at a load. */
export interface Transition {
  readonly load: number;
  /** The previous architecture where it first fails. Null if the change only saves money. */
  readonly failure: Sizing | null;
  /** The new architecture, sized for the load at which it was chosen. */
  readonly chosen: Sizing;
}

/** A step lasts until the load grows at least this much, so that moves needed at about the same load share one. */
const minStepGrowth = 1.5;

/** A move comes before it's needed if it saves 10% and this multiple of its effort, and at least $200 per month. */
const earlyMove = { fraction: 0.1, effortMultiple: 12, dollars: 200 };

const urgentCostFraction = 0.75;

/** A change that only saves money leaves at least this much growth on each side. */
const minSavingsGrowth = 1.2;

/** The plan ends on an architecture that scores within this fraction of the best one. */
const finalTolerance = 0.02;

/** Sizes an architecture for the highest load that it serves between `from` and `limit`. */
export function* sizeForMaxLoad(
  planner: Planner,
  architecture: Architecture,
  from: number,
  limit: number,
): Search<Sizing> {
  const atLimit = yield* planner.size(architecture, limit);
  return isFeasible(atLimit) ? atLimit : yield* findMaxLoad(planner, architecture, from, atLimit);
}

/**
 * Returns the next change on the way to the goal, or null if the architecture serves the goal's load at about the
 * goal's cost. Only the goal's moves qualify, so that no step is wasted work.
 */
export function* findNextTransition(
  planner: Planner,
  architecture: Architecture,
  from: number,
  goal: Sizing,
): Search<Transition | null> {
  const limit = goal.trial.load;
  const end = yield* sizeForMaxLoad(planner, architecture, from, limit);
  const endLoad = end.trial.load;
  const remaining = goal.architecture.moves.filter((move) => !architecture.moves.includes(move));
  const early = yield* findEarlyMove(planner, end, from, remaining);
  // If the architecture is about to fail anyway, that's the better reason for a step, unless waiting is expensive.
  const isUrgent = early !== null && monthlyCostOf(early.chosen) < urgentCostFraction * monthlyCostOf(end);
  if (early !== null && (isUrgent || endLoad === limit || early.load * minStepGrowth <= endLoad)) return early;
  if (endLoad === limit) return remaining.length === 0 ? null : yield* findFinalSavings(planner, end, from, goal);

  const failure = yield* planner.size(architecture, Math.min(limit, nextLoad(endLoad)));
  const horizon = yield* planner.size(architecture, Math.min(limit, floorLoad(endLoad * minStepGrowth)));
  const choice = { candidates: remaining, kept: architecture.moves, isMinimal: true };
  const chosen = yield* chooseMoves(planner, isFeasible(horizon) ? failure : horizon, choice);
  return { load: endLoad, failure, chosen: isFeasible(chosen) ? chosen : goal };
}

function* findEarlyMove(
  planner: Planner,
  end: Sizing,
  from: number,
  moves: readonly Move[],
): Search<Transition | null> {
  let earliest: Transition | null = null;
  for (const move of moves) {
    const changed = isPromising(move, end) ? planner.architectureOf([...end.architecture.moves, move]) : null;
    if (changed === null) continue;
    const fraction = Math.max(earlyMove.fraction, earlyMove.effortMultiple * moveEffort[move.type]);
    const isWorthIt = (before: Sizing, after: Sizing): boolean =>
      monthlyCostOf(before) - monthlyCostOf(after) >= Math.max(earlyMove.dollars, fraction * monthlyCostOf(before));
    const found = yield* findFirstSavings(planner, end, changed, from, isWorthIt);
    if (found === null) continue;
    const order = earliest === null ? -1 : found.load - earliest.load || compareSizings(found.chosen, earliest.chosen);
    if (order < 0) earliest = found;
  }
  return earliest;
}

/** Makes the goal's remaining moves together. None was needed, and none saved enough to have its own step. */
function* findFinalSavings(planner: Planner, end: Sizing, from: number, goal: Sizing): Search<Transition | null> {
  const isWorthIt = (before: Sizing, after: Sizing): boolean => scoreOf(after) < scoreOf(before) * (1 - finalTolerance);
  return yield* findFirstSavings(planner, end, goal.architecture, from, isWorthIt);
}

/**
 * Finds the load from which a changed architecture is worth its effort, by bisection.
 * Returns null if it isn't worth it at the end.
 */
function* findFirstSavings(
  planner: Planner,
  end: Sizing,
  changed: Architecture,
  from: number,
  isWorthIt: (before: Sizing, after: Sizing) => boolean,
): Search<Transition | null> {
  const chosen = yield* planner.size(changed, end.trial.load);
  if (!isFeasible(chosen) || !isWorthIt(end, chosen)) return null;
  // A change that's worth it for the whole step joins the change that starts the step.
  const loads = [from, ...roundLoadsBetween(from, end.trial.load)];
  let [low, high] = [0, loads.length];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const load = loads[middle] ?? from;
    const [before, after] = [yield* planner.size(end.architecture, load), yield* planner.size(changed, load)];
    if (isFeasible(before) && isFeasible(after) && isWorthIt(before, after)) high = middle;
    else low = middle + 1;
  }
  const first = loads[high];
  return { load: first ?? floorLoad(Math.max(from, end.trial.load / minSavingsGrowth)), failure: null, chosen };
}

/** Returns round loads that leave room for a step on each side. */
function roundLoadsBetween(from: number, to: number): number[] {
  const loads: number[] = [];
  for (let decade = 1; decade < to; decade *= 10) loads.push(...[1, 1.5, 2, 3, 5, 7].map((digits) => digits * decade));
  return loads.filter((load) => load >= from * minSavingsGrowth && load * minSavingsGrowth <= to);
}
