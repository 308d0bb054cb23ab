import { type PreparedAnalysis, solutionAt, solvedDesign } from "#src/analysis/compile/analyze.ts";
import { edgeByteRate } from "#src/analysis/compile/results/edge-reports.ts";
import { operationRates } from "#src/analysis/compile/results/operation-rates.ts";
import { quotaReports } from "#src/analysis/compile/results/priority-quota-reports.ts";
import { limitArrivalsOf } from "#src/analysis/compile/results/rate-limit-report.ts";
import { withoutIntendedRejections } from "#src/analysis/risks/rules/load-rules.ts";
import type { Evidence } from "#src/core/results/finding.ts";
import type { Risk } from "#src/core/results/risk.ts";
import type { SolverNode, SolverReport } from "#src/core/results/solver-report.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import { required } from "#src/core/util/required.ts";

type EvidenceSource = (node: SolverNode, evidence: Evidence, analysis: PreparedAnalysis) => Evidence;

const arrivalsOf: EvidenceSource = ({ arrivalsPerSecond }) => ({ arrivalsPerSecond });

/**
 * The evidence that counts arrivals in released JSON, by rule. Only rules that quote today's load need it. The others
 * assume that an overload is fixed, so their demand does arrive.
 */
const releasedEvidence: Readonly<Record<string, EvidenceSource>> = {
  "structure.saturated": arrivalsOf,
  "retries.unstable": arrivalsOf,
  "queue.consumer-lag": arrivalsOf,
  "structure.push-overload": ({ arrivalsPerSecond, offeredUtilization }) => ({ arrivalsPerSecond, offeredUtilization }),
  "node.rejects": (node, _, analysis) => {
    const { arrivalsPerSecond, offeredUtilization } = node;
    const { rejectedPerSecond } = withoutIntendedRejections(analysis, { ...node, demandPerSecond: arrivalsPerSecond });
    const share = ratioOrZero(rejectedPerSecond, arrivalsPerSecond);
    return { arrivalsPerSecond, offeredUtilization, rejectedPerSecond, share };
  },
  "node.near-rate-limit": ({ rateLimit }) => ({ askedPerSecond: required(rateLimit, "rate limit").askedPerSecond }),
  "external.rate-limited": ({ rateLimit }) => {
    const { askedPerSecond, rejectedPerSecond } = required(rateLimit, "quota");
    const shareRefused = ratioOrZero(rejectedPerSecond, askedPerSecond);
    return { callsPerSecond: askedPerSecond, refusedPerSecond: rejectedPerSecond, shareRefused };
  },
  "gateway.rate-limit": ({ rateLimit }) => {
    const { askedPerSecond, rejectedPerSecond } = required(rateLimit, "rate limit");
    return { askedPerSecond, rejectedPerSecond, shareRejected: ratioOrZero(rejectedPerSecond, askedPerSecond) };
  },
  "storage.throttling": ({ offeredUtilization }, { limitPerSecond }) => ({
    askedPerSecond: offeredUtilization * Number(limitPerSecond),
    shareRefused: Math.max(0, 1 - 1 / offeredUtilization),
  }),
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
    // A broker's consumer lag is about its consumer.
    const node = itemById(nodes, risk.at[risk.rule === "queue.consumer-lag" ? 1 : 0]);
    const released = node && releasedEvidence[risk.rule]?.(node, risk.evidence, analysis);
    return released ? { ...risk, evidence: { ...risk.evidence, ...released } } : risk;
  });
  return { ...report, nodes, edges, risks };
}
