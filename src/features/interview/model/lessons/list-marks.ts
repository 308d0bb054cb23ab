import type { AnswerMark } from "#src/core/results/what-if-answer.ts";
import { findById, keyBy } from "#src/core/util/collections.ts";
import type { LessonSolution } from "./solve-lesson.ts";

/** Returns a scenario's marks, and marks each data store that serves staler reads than a journey allows. */
export function listMarks({ report, answer }: LessonSolution): readonly AnswerMark[] {
  const marks = keyBy(answer?.marks ?? [], ({ node }) => node);
  const staleSources = report.data.journeys.flatMap(({ keepsConsistency, sources }) =>
    keepsConsistency ? [] : sources,
  );
  const staleMarks = staleSources.map(({ node }): AnswerMark => {
    const mark = marks.get(node);
    const utilization = findById(report.nodes, node)?.demandUtilization ?? null;
    return { node, utilization, ...mark, role: "cause", label: "Stale reads" };
  });
  return [...keyBy([...marks.values(), ...staleMarks], ({ node }) => node).values()];
}
