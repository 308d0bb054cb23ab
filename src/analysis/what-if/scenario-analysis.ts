import { type PreparedAnalysis, prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { baselineState } from "#src/analysis/compile/baseline-state.ts";
import { type Catalog, resolveNodes } from "#src/analysis/compile/resolve/resolved-design.ts";
import { JourneyGroups } from "#src/analysis/compile/results/journey-groups.ts";
import { applyEffects, isTargetedBy, type ScenarioState } from "#src/analysis/compile/scenario.ts";
import type { Design, Problem, ScenarioEffect } from "#src/core/design/document.ts";
import { fail, type Result } from "#src/core/util/result.ts";

const groupsCache = new WeakMap<PreparedAnalysis, JourneyGroups>();

/** Returns a lookup of the journeys that a change to a node can affect. It's cached per analysis. */
export function journeyGroupsOf(analysis: PreparedAnalysis): JourneyGroups {
  return groupsCache.getOrInsertComputed(analysis, () => new JourneyGroups(analysis));
}

/** Returns the part of the analyzed design that the effects can affect. */
export function affectedByEffects(analysis: PreparedAnalysis, effects: readonly ScenarioEffect[]): Design {
  return journeyGroupsOf(analysis).subdesignFor(targetedNodes(analysis, effects));
}

/**
 * Prepares an analysis of the whole design with effects applied. Returns an error if an effect's target doesn't exist.
 * @param scenario earlier failures, whose effects `design` already includes
 */
export function analysisWithEffects(
  design: Design,
  catalog: Catalog,
  effects: readonly ScenarioEffect[],
  scenario?: ScenarioState,
): Result<PreparedAnalysis, readonly Problem[]> {
  if (scenario === undefined) {
    if (effects.length === 0) return prepareAnalysis(design, catalog);
    const nodes = resolveNodes(design, catalog);
    if (!nodes.ok) return nodes;
  }
  const state = applyEffects({ ...(scenario ?? baselineState(design)), design }, effects, catalog);
  return state.ok ? prepareAnalysis(design, catalog, state.value) : fail([state.problem]);
}

/** Returns the indexes of the nodes that the effects apply to. */
export function targetedNodes(
  analysis: PreparedAnalysis,
  effects: readonly Pick<ScenarioEffect, "target">[],
): readonly number[] {
  const { state, resolved } = analysis.compiled;
  return effects.some(({ target }) => target === undefined)
    ? resolved.nodes.map(({ index }) => index)
    : effects.flatMap(({ target }) => {
        const edge = resolved.edges.find((candidate) => candidate.edge.id === target);
        if (edge !== undefined) return [edge.source.index, edge.target.index];
        return resolved.nodes.flatMap(({ node, index }) =>
          isTargetedBy(state.design, node, target) || resolved.placements?.get(index)?.zones.includes(target ?? "")
            ? [index]
            : [],
        );
      });
}
