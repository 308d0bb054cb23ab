import type { PreparedAnalysis } from "#src/analysis/compile/analyze.ts";
import { withExplicitRates } from "#src/analysis/compile/journey-rates.ts";
import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { getOrCreate } from "#src/core/util/collections.ts";
import { restrictToSubgraph } from "./remove-node.ts";
import { journeyGroupsOf } from "./scenario-analysis.ts";

/** A design and its analysis results, with any what-if effects applied. */
export interface SolvedState {
  readonly design: Design;
  readonly catalog: Catalog;
  readonly whatIfEffects: readonly ScenarioEffect[];
  readonly analysis: PreparedAnalysis;
  readonly report: AnalysisReport;
}

const ratesCache = new WeakMap<Design, Design>();

/**
 * Returns only the part of the design that a change to these nodes and edges can affect. If one of them is a container,
 * returns the whole design.
 */
export function affectedSubgraph({ design, analysis }: SolvedState, ids: readonly string[]): Design {
  const nodes = ids.map((id) => analysis.compiled.resolved.nodeById.get(design.edges.get(id)?.source ?? id));
  const nodeIndexes = nodes.flatMap((node) => (node === undefined || node.kind.isContainer ? [] : [node.index]));
  if (nodeIndexes.length === 0 || nodeIndexes.length < nodes.length) return design;
  const subgraph = journeyGroupsOf(analysis).subdesignFor(nodeIndexes);
  // A request rate derived from the requirements depends on all journeys, so compute the rates before dropping any
  // journey.
  const withRates = getOrCreate(ratesCache, design, () => withExplicitRates(design));
  return {
    ...restrictToSubgraph(design, subgraph),
    journeys: new Map([...withRates.journeys].filter(([id]) => subgraph.journeys.has(id))),
  };
}
