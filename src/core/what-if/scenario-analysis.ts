import { type PreparedAnalysis, prepareAnalysis } from "#src/core/compile/analyze.ts";
import { baselineState } from "#src/core/compile/baseline-state.ts";
import { type Catalog, resolveNodes } from "#src/core/compile/resolve/resolved-design.ts";
import { JourneyGroups } from "#src/core/compile/results/journey-groups.ts";
import { applyEffects, isTargetedBy, type ScenarioState } from "#src/core/compile/scenario.ts";
import type { Design, Problem, ScenarioEffect } from "#src/core/design/document.ts";
import { fail, type Result } from "#src/core/util/result.ts";

const groupsCache = new WeakMap<PreparedAnalysis, JourneyGroups>();
const analysisCache = new WeakMap<PreparedAnalysis, Map<string, PreparedAnalysis | null>>();

/** Returns a lookup of the journeys that a change to a node can affect. It's cached per analysis. */
export function journeyGroupsOf(analysis: PreparedAnalysis): JourneyGroups {
  const groups = groupsCache.get(analysis) ?? new JourneyGroups(analysis);
  groupsCache.set(analysis, groups);
  return groups;
}

/**
 * Applies effects, such as an outage, to the analyzed design and keeps only the affected journeys. Returns null if an
 * effect's target doesn't exist.
 */
export function prunedStateWithEffects(
  analysis: PreparedAnalysis,
  catalog: Catalog,
  effects: readonly ScenarioEffect[],
): ScenarioState | null {
  const { state } = analysis.compiled;
  const design = journeyGroupsOf(analysis).subdesignFor(targetedNodes(analysis, effects));
  const applied = applyEffects({ ...state, design }, effects, catalog);
  return applied.ok ? applied.value : null;
}

/**
 * Prepares an analysis with effects applied, such as `[{ type: "down", target: "cache" }]`. It contains only the
 * affected journeys and their nodes. As in a scenario, routers shift traffic to healthy targets, and callers bypass a
 * failed cache-aside cache.
 *
 * Pass the result to `reportAt`, or its `prepared` model to `solveModel`. Results are cached per analysis. Returns null
 * if an effect's target doesn't exist or the analysis fails.
 */
export function prunedAnalysisWithEffects(
  analysis: PreparedAnalysis,
  catalog: Catalog,
  effects: readonly ScenarioEffect[],
): PreparedAnalysis | null {
  const cache = analysisCache.get(analysis) ?? new Map<string, PreparedAnalysis | null>();
  analysisCache.set(analysis, cache);
  const key = JSON.stringify(effects);
  const cached = cache.get(key);
  if (cached !== undefined) return cached;
  const state = prunedStateWithEffects(analysis, catalog, effects);
  const prepared = state === null ? null : prepareAnalysis(state.design, catalog, state);
  const result = prepared?.ok === true ? prepared.value : null;
  cache.set(key, result);
  return result;
}

/**
 * Prepares an analysis of the whole design with effects applied. Returns an error if an effect's target doesn't exist.
 */
export function analysisWithEffects(
  design: Design,
  catalog: Catalog,
  effects: readonly ScenarioEffect[],
): Result<PreparedAnalysis, readonly Problem[]> {
  if (effects.length === 0) return prepareAnalysis(design, catalog);
  const nodes = resolveNodes(design, catalog);
  if (!nodes.ok) return nodes;
  const state = applyEffects(baselineState(design), effects, catalog);
  return state.ok ? prepareAnalysis(design, catalog, state.value) : fail([state.problem]);
}

/** Returns the indexes of the nodes that the effects apply to. */
export function targetedNodes(analysis: PreparedAnalysis, effects: readonly ScenarioEffect[]): readonly number[] {
  const { state, resolved } = analysis.compiled;
  return effects.some(({ target }) => target === undefined)
    ? resolved.nodes.map(({ index }) => index)
    : effects.flatMap(({ target }) => {
        const edge = resolved.edges.find((candidate) => candidate.edge.id === target);
        if (edge !== undefined) return [edge.source.index, edge.target.index];
        return resolved.nodes.flatMap(({ node, index }) => (isTargetedBy(state.design, node, target) ? [index] : []));
      });
}
