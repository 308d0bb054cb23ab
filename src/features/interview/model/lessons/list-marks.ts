import { formatShare } from "#src/analysis/metrics/text/outcome-text.ts";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { isOverloaded, isThrottled } from "#src/core/results/loads-report.ts";
import type { AnswerMark } from "#src/core/results/what-if-answer.ts";
import { findById, joinNonEmpty, keyBy, sumBy } from "#src/core/util/collections.ts";
import { formatCount, formatMultiple } from "#src/core/util/format.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import { required } from "#src/core/util/required.ts";
import type { LessonSolution } from "./solve-lesson.ts";

/** Returns a scenario's marks, and one for each component whose utilization alone would mislead a student. */
export function listMarks(design: Design, { report, answer }: LessonSolution): readonly AnswerMark[] {
  const marks =
    answer === undefined
      ? [...markReplicas(design, report), ...markRateLimits(report), ...markPools(design, report)]
      : [...answer.marks, ...markSlowdowns(design), ...markIdleConsumers(report, answer.marks)];
  return [...keyBy([...marks, ...markStaleStores(report, marks)], ({ node }) => node).values()];
}

/** A slowed component is overloaded only as a result, so its mark shows the slowdown. */
function markSlowdowns({ scenarios }: Design): readonly AnswerMark[] {
  const effects = [...scenarios.values()].flatMap((scenario) => scenario.effects ?? []);
  return effects.flatMap(({ type, target, amount }): AnswerMark[] => {
    if (type !== "slow" || target === undefined || amount === undefined) return [];
    return [{ node: target, role: "cause", label: `${formatMultiple(amount)} slower`, utilization: null }];
  });
}

/** A consumer's utilization counts only the instances that have a partition. */
function markIdleConsumers({ nodes }: AnalysisReport, marks: readonly AnswerMark[]): readonly AnswerMark[] {
  return marks.flatMap((mark): AnswerMark[] => {
    const consumer = findById(nodes, mark.node);
    const idle = consumer?.backlog?.idleInstances ?? 0;
    if (mark.role !== "cause" || idle === 0) return [];
    const working = required(consumer?.units, "instances") - idle;
    return [{ ...mark, label: `${formatCount(working)} overloaded, ${formatCount(idle)} idle`, utilization: null }];
  });
}

/** A replica's rate leaves out the writes that it copies, so that the cards add up to the clients' requests. */
function markReplicas(design: Design, { edges, nodes }: AnalysisReport): readonly AnswerMark[] {
  return nodes.flatMap(({ id, demandUtilization: utilization }): AnswerMark[] => {
    const incoming = edges.filter((edge) => design.edges.get(edge.id)?.target === id);
    const calls = incoming.filter(({ mode }) => mode !== "replication");
    if (calls.length === incoming.length) return [];
    const ratePerSecond = sumBy(calls, ({ demandPerSecond }) => demandPerSecond);
    return [{ node: id, role: null, label: "", utilization, ratePerSecond }];
  });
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

/** Marks the caller of each full pool. The components behind it show the requests that get through. */
function markPools(design: Design, { edges, nodes }: AnalysisReport): readonly AnswerMark[] {
  const targetsOf = (id: string): readonly string[] =>
    [...design.edges.values()].filter(({ source }) => source === id).map(({ target }) => target);
  return edges.flatMap(({ id, connections }): AnswerMark[] => {
    const caller = findById(nodes, design.edges.get(id)?.source);
    if (caller === undefined || connections === null || !isOverloaded(connections)) return [];
    const { demandPerSecond: ratePerSecond, demandUtilization: utilization } = caller;
    const behind = reachableFrom([required(design.edges.get(id), "connection").target], targetsOf);
    return [
      { node: caller.id, role: "cause", label: "Out of connections", utilization, ratePerSecond },
      ...nodes.filter((node) => behind.has(node.id)).map(markFlow),
    ];
  });
}

function markFlow({ id, completedPerSecond, demandPerSecond, demandUtilization }: NodeReport): AnswerMark {
  const utilization = demandUtilization * ratioOrZero(completedPerSecond, demandPerSecond);
  return { node: id, role: null, label: "", utilization, isFlow: true, ratePerSecond: completedPerSecond };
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
