import { roundToDigits } from "#src/core/util/numbers.ts";
import type { Architecture } from "../sizing/architecture.ts";
import type { Search } from "../sizing/fit-capacity.ts";
import { maxUtilizationOf, type Sizing } from "../sizing/size-architecture.ts";
import { isFeasible, type Planner } from "./planner.ts";

/** Rounds a load of 1 or more down to two significant digits. A plan's inputs don't justify more. */
export function floorLoad(load: number): number {
  const unit = unitOf(load);
  return roundToDigits(Math.floor(load / unit + 1e-9) * unit, 2);
}

/** Returns the next load with two significant digits. */
export function nextLoad(load: number): number {
  return floorLoad(floorLoad(load) + unitOf(load));
}

function unitOf(load: number): number {
  return 10 ** (Math.floor(Math.log10(load) + 1e-9) - 1);
}

/** Sizes an architecture for the highest load that it can serve, assuming that it can serve `low` and not `failed`. */
export function* findMaxLoad(
  planner: Planner,
  architecture: Architecture,
  low: number,
  failed: Sizing,
): Search<Sizing> {
  let [good, bad] = [low, failed];
  let isGuessing = true;
  while (nextLoad(good) < bad.trial.load) {
    const guess: number = isGuessing ? floorLoad(Math.max(1, loadAtLimit(planner, bad))) : 0;
    // If a linear estimate holds, it takes two trials: the estimate and the next load.
    const middle = guess >= good && guess < bad.trial.load ? guess : floorLoad(Math.sqrt(good * bad.trial.load));
    const load = Math.max(middle, nextLoad(good));
    const sizing = yield* planner.size(architecture, load);
    isGuessing &&= !(isFeasible(sizing) && guess === good);
    if (isFeasible(sizing)) good = load;
    else bad = sizing;
  }
  return yield* planner.size(architecture, good);
}

/** Estimates the load at which the overloaded resources reach their limits. Infinite if none is overloaded. */
function loadAtLimit({ constraints }: Planner, { trial, overloads }: Sizing): number {
  const loads = [...overloads].map(
    ([key, usage]) => (trial.load * maxUtilizationOf(constraints, key, usage)) / usage.utilization,
  );
  return Math.min(Number.MAX_SAFE_INTEGER, ...loads);
}
