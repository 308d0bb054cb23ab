import { type PreparedAnalysis, reportAt } from "#src/core/compile/analyze.ts";
import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import type { Solution } from "#src/core/engine/model/solution.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import type { AnalysisReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { indexById, maxBy } from "#src/core/util/collections.ts";
import type { Outage } from "./outage.ts";
import type { Consequence } from "./outage-impact-types.ts";
import { journeyGroupsOf, targetedNodes } from "./scenario-analysis.ts";

/** The state of the design before any outage, used for comparison. */
export interface Baseline {
  readonly analysis: PreparedAnalysis;
  readonly catalog: Catalog;
  readonly load: number;
  readonly report: AnalysisReport;
  readonly nodes: ReadonlyMap<string, NodeReport>;
  readonly solution: Solution;
}

export function computeBaseline(
  analysis: PreparedAnalysis,
  catalog: Catalog,
  load: number,
  report: AnalysisReport = reportAt(analysis, load, { mayBePending: true }),
): Baseline {
  const solution = solveModel(analysis.prepared, load, { details: false });
  return { analysis, catalog, load, report, nodes: indexById(report.nodes), solution };
}

/** Returns the busiest node before an outage, among those that the outage can or can't affect. */
export function busiestAtBaseline(
  { analysis, nodes }: Baseline,
  { effects }: Outage,
  among: "affected" | "unaffected",
): Consequence["fullestNext"] {
  const { resolved, state } = analysis.compiled;
  const affected = journeyGroupsOf(analysis).affectedBy(targetedNodes(analysis, effects));
  const candidates = resolved.nodes
    .filter(({ node, index }) => !state.down.has(node.id) && affected.has(index) === (among === "affected"))
    .flatMap(({ node }) => nodes.get(node.id) ?? [])
    .filter((row) => row.capacityPerSecond !== null && row.blockedBy === undefined && row.demandUtilization > 0);
  const busiest = maxBy(candidates, ({ demandUtilization }) => demandUtilization);
  return busiest === undefined ? null : { node: busiest.id, utilization: busiest.demandUtilization };
}

/** An outage is solved and cached only for the nodes that it can affect, but the busiest node can be anywhere. */
export function withBusiestOfDesign(baseline: Baseline, consequence: Consequence): Consequence {
  const other = busiestAtBaseline(baseline, consequence.loss, "unaffected");
  const isBusier = other !== null && other.utilization > (consequence.fullestNext?.utilization ?? 0);
  return isBusier ? { ...consequence, fullestNext: other } : consequence;
}
