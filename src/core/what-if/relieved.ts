import { type PreparedAnalysis, prepareAnalysis, solutionAt } from "#src/core/compile/analyze.ts";
import { limitKey, stationKey } from "#src/core/compile/link/added-capacity.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { loadReports } from "#src/core/compile/results/load-reports.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { exceedsTarget, utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { solveWithinBudget } from "#src/core/engine/solve/solver-budget.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";

/** Demand shows most overloads at once. A retry storm or a second limit of one component takes another round. */
const maxRounds = 6;
/** The step for a component that falls behind although its demand is within the target. */
const stormFactor = 1.5;

const lastRelieved = new WeakMap<PreparedAnalysis, { readonly load: number; readonly relieved: PreparedAnalysis }>();

/**
 * Returns the design as if its overloads were fixed, or the same analysis if it has none. Each overloaded capacity,
 * pool, link, or quota grows to meet the utilization target. Variants of `deployedBase` keep that capacity.
 */
export function relievedAnalysis(analysis: PreparedAnalysis, catalog: Catalog, load: number): PreparedAnalysis {
  const last = lastRelieved.get(analysis);
  if (last?.load === load) return last.relieved;
  let relieved = analysis;
  for (let round = 0; round < maxRounds; round++) {
    const { solution } = round === 0 ? solutionAt(analysis, load) : solveWithinBudget(relieved.prepared, load);
    const factors = neededFactors(relieved, solution);
    if (factors.size === 0) break;
    const { state } = relieved.compiled;
    const relief = new Map(state.relief);
    for (const [key, factor] of factors) relief.set(key, factor * (relief.get(key) ?? 1));
    const next = prepareAnalysis(state.design, catalog, { ...state, relief });
    if (!next.ok) break;
    relieved = next.value;
  }
  for (const each of [analysis, relieved]) lastRelieved.set(each, { load, relieved });
  return relieved;
}

function neededFactors({ compiled }: PreparedAnalysis, solution: Solution): ReadonlyMap<string, number> {
  const factors = new Map<string, number>();
  for (const [node, row] of loadReports(compiled, solution).parts.entries()) {
    if (!isOverloaded(row)) continue;
    const factor = exceedsTarget(row.demandUtilization) ? row.demandUtilization / utilizationTarget : stormFactor;
    if (row.limitBasis !== undefined) factors.set(limitKey(compiled.model, node), factor);
    for (const [index, station] of compiled.model.stations.entries())
      if (station.node === node) factors.set(stationKey(compiled, station, index), factor);
  }
  return factors;
}
