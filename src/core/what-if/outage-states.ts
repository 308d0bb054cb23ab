import type { PreparedAnalysis } from "#src/core/compile/analyze.ts";
import { type CompiledDesign, compileDesign } from "#src/core/compile/compile-design.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { ScenarioState } from "#src/core/compile/scenario.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import type { PreparedModel } from "#src/core/engine/solve/prepared-model.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { prunedStateWithEffects } from "./scenario-analysis.ts";

/** Limits memory use by capping the total node count of the cached states. */
const maxCachedNodes = 2000;
const statesByAnalysis = new WeakMap<PreparedAnalysis, GenerationalCache<ScenarioState | null>>();

/**
 * Like `prunedStateWithEffects`, but returns the same object for the same effects. Each outage is then compiled once for
 * all risk rules and all loads.
 */
export function cachedStateWithEffects(
  analysis: PreparedAnalysis,
  catalog: Catalog,
  effects: readonly ScenarioEffect[],
): ScenarioState | null {
  const states = statesByAnalysis.get(analysis) ?? new GenerationalCache<ScenarioState | null>(maxCachedNodes);
  statesByAnalysis.set(analysis, states);
  return states.getOrCreate(
    JSON.stringify(effects),
    () => prunedStateWithEffects(analysis, catalog, effects),
    (state) => state?.design.nodes.size ?? 1,
  );
}

export interface CompiledState {
  readonly compiled: CompiledDesign;
  readonly prepared: PreparedModel;
}

const compiledStates = new WeakMap<ScenarioState, CompiledState>();

/** Returns null if the state can't be analyzed. The result is cached for as long as `state` exists. */
export function compileState(state: ScenarioState, catalog: Catalog): CompiledState | null {
  const cached = compiledStates.get(state);
  if (cached !== undefined) return cached;
  // Compile a copy, so that the cached value doesn't reference its key. That would slow down garbage collection.
  const compiled = compileDesign(state.design, catalog, { ...state });
  if (!compiled.ok) return null;
  const prepared = prepareModel(compiled.value.model);
  if (!prepared.ok) return null;
  const variant = { compiled: compiled.value, prepared: prepared.value };
  compiledStates.set(state, variant);
  return variant;
}
