import { type PreparedAnalysis, solutionAt, solvedDesign } from "#src/core/compile/analyze.ts";
import { edgeByteRate } from "#src/core/compile/results/edge-reports.ts";
import { operationRates } from "#src/core/compile/results/operation-rates.ts";
import { quotaReports } from "#src/core/compile/results/priority-quota-reports.ts";
import { limitArrivalsOf } from "#src/core/compile/results/rate-limit-report.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import type { SolverNode, SolverReport } from "#src/core/results/solver-report.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { required } from "#src/core/util/required.ts";

/** The fields of the affected node that a rule's evidence repeats. */
const evidenceFields: Readonly<Record<string, readonly ("arrivalsPerSecond" | "offeredUtilization")[]>> = {
  "structure.saturated": ["arrivalsPerSecond"],
  "retries.unstable": ["arrivalsPerSecond"],
  "node.rejects": ["arrivalsPerSecond", "offeredUtilization"],
  "structure.push-overload": ["arrivalsPerSecond", "offeredUtilization"],
};

/** Views read these fields as demand. In released JSON, they're the traffic that arrives with today's capacity. */
export function withArrivalRates(analysis: PreparedAnalysis, report: SolverReport): SolverReport {
  const { compiled, demand, solution } = solvedDesign(analysis, solutionAt(analysis, report.load).solution);
  const { reads } = operationRates(compiled, { ...demand, routines: solution.routines });
  const nodes = report.nodes.map((node, index): SolverNode => {
    const { rateLimit, cache } = node;
    const arrivals = limitArrivalsOf(compiled, solution, index);
    const readsPerSecond = reads[index] ?? 0;
    const quotas = quotaReports(compiled, solution, index);
    return {
      ...node,
      rateLimit: rateLimit && {
        ...rateLimit,
        askedPerSecond: arrivals,
        utilization: arrivals / rateLimit.ratePerSecond,
      },
      ...(node.readsPerSecond !== undefined && { readsPerSecond }),
      ...(cache && { cache: { ...cache, readsPerSecond, missPerSecond: readsPerSecond * (1 - cache.hitRatio) } }),
      ...(node.quotas && quotas && { quotas }),
    };
  });
  const edges = report.edges.map((edge, index) => ({
    ...edge,
    bytesPerSecond: edgeByteRate(compiled, solution, required(compiled.resolved.edges[index], "edge")),
  }));
  const risks = report.risks.map((risk): Risk => {
    const node = itemById(nodes, risk.nodes[0]);
    const entries = node && evidenceFields[risk.rule]?.map((field) => [field, node[field]]);
    return entries ? { ...risk, evidence: { ...risk.evidence, ...Object.fromEntries(entries) } } : risk;
  });
  return { ...report, nodes, edges, risks };
}
