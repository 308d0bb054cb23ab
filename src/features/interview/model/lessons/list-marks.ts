import { formatShare } from "#src/analysis/metrics/text/outcome-text.ts";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { isOverloaded, isThrottled } from "#src/core/results/loads-report.ts";
import type { AnswerMark } from "#src/core/results/what-if-answer.ts";
import { findById, joinNonEmpty, keyBy } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import type { LessonSolution } from "./solve-lesson.ts";

/** Returns a scenario's marks, and one for each component whose utilization alone would mislead a student. */
export function listMarks(design: Design, { report, answer }: LessonSolution): readonly AnswerMark[] {
  const marks = answer?.marks ?? [...markRateLimits(report), ...markPools(design, report)];
  return [...keyBy([...marks, ...markStaleStores(report, marks)], ({ node }) => node).values()];
}

/** A rate limiter that rejects requests is doing its job, so it isn't shown as a failure. */
function markRateLimits({ nodes }: AnalysisReport): readonly AnswerMark[] {
  return nodes.filter(isThrottled).map(({ id, demandPerSecond, demandUtilization }) => ({
    node: id,
    role: "changed",
    label: `Rejects ${formatShare(1 - 1 / demandUtilization)}`,
    utilization: null,
    ratePerSecond: demandPerSecond,
  }));
}

function markPools(design: Design, { edges, nodes }: AnalysisReport): readonly AnswerMark[] {
  return edges.flatMap(({ id, connections }): AnswerMark[] => {
    const caller = findById(nodes, design.edges.get(id)?.source);
    if (caller === undefined || connections === null || !isOverloaded(connections)) return [];
    const { demandPerSecond: ratePerSecond, demandUtilization: utilization } = caller;
    return [{ node: caller.id, role: "cause", label: "Out of connections", utilization, ratePerSecond }];
  });
}

/** Marks each data store that serves staler reads than a journey allows. */
function markStaleStores({ data, nodes }: AnalysisReport, others: readonly AnswerMark[]): readonly AnswerMark[] {
  const sources = data.journeys.flatMap(({ keepsConsistency, sources }) => (keepsConsistency ? [] : sources));
  return sources.map(({ node }): AnswerMark => {
    const other = others.find((mark) => mark.node === node);
    const label = joinNonEmpty(["Stale reads", other?.role && other.label], ", ");
    const load = required(findById(nodes, node), "data store");
    const utilization = load.demandUtilization;
    const ratePerSecond = load.requestsPerSecond ?? load.demandPerSecond;
    return { ...(other ?? { node, utilization, ratePerSecond }), role: "cause", label };
  });
}
