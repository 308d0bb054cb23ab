import { count } from "#src/analysis/advice/what-if/estimate-text.ts";
import { formatShare } from "#src/analysis/metrics/text/outcome-text.ts";
import { type JourneyOutcome, sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { designOutcome } from "#src/core/results/design-outcome.ts";
import type { SeriesPoint } from "#src/core/results/simulation-report.ts";
import type { AnswerMark } from "#src/core/results/what-if-answer.ts";
import { findById, maxOf, sumBy } from "#src/core/util/collections.ts";
import { formatDurationMs, formatPercent, formatRate, formatUtilization } from "#src/core/util/format.ts";
import { ratioOrZero } from "#src/core/util/numbers.ts";
import { required } from "#src/core/util/required.ts";
import type { MetricSubject } from "./lesson.ts";
import type { LessonSolution } from "./solve-lesson.ts";

const formats: Readonly<Record<MetricSubject["type"], (value: number) => string>> = {
  failed: formatShare,
  p99: formatDurationMs,
  staleReads: formatShare,
  quorumMiss: formatShare,
  utilization: formatUtilization,
  poolUtilization: formatUtilization,
  hitRatio: (ratio) => formatPercent(ratio, { digits: 2 }),
  rate: formatRate,
  idleInstances: count,
  backlog: count,
  movedKeys: formatShare,
};

export const formatMetric = ({ type }: MetricSubject, value: number): string => formats[type](value);

/**
 * Reads a metric during the lesson's event, or at normal load. Staleness and key placement are always the latter. A
 * marked component's numbers come from its mark, as they do on the canvas.
 */
export function measureMetric(solution: LessonSolution, marks: readonly AnswerMark[], metric: MetricSubject): number {
  const { report, answer, worstMoment } = solution;
  const markOf = (id: string): AnswerMark | undefined => marks.find(({ node }) => node === id);
  switch (metric.type) {
    case "failed":
      if (worstMoment !== undefined) return failedFractionAt(worstMoment.point, metric.journey);
      return sharesOf(required(outcomeOf(solution, metric.journey), "outcome")).failed;
    case "p99":
      return required(findById(worstMoment?.point.journeys ?? [], metric.journey)?.latencyMs.p99, "simulated latency");
    case "staleReads": {
      const { sources } = required(findById(report.data.journeys, metric.journey), "read journey");
      return sumBy(sources, ({ share, staleAfterTenMs }) => share * (staleAfterTenMs ?? 1));
    }
    case "quorumMiss": {
      const quorum = report.data.quorums.find(({ node }) => node === metric.node);
      return required(quorum, "quorum").missProbability;
    }
    case "utilization":
      return maxOf(
        metric.nodes,
        (id) => markOf(id)?.utilization ?? findById(report.nodes, id)?.demandUtilization ?? 0,
        0,
      );
    case "poolUtilization":
      return maxOf(report.edges, ({ connections }) => connections?.demandUtilization ?? 0, 0);
    case "hitRatio":
      return required(findById(report.nodes, metric.node)?.cache?.hitRatio, "hit ratio");
    case "rate": {
      const simulated = worstMoment?.live.nodes.get(metric.node)?.arrivalsPerSecond;
      const demand = findById(report.nodes, metric.node)?.demandPerSecond;
      return required(simulated ?? markOf(metric.node)?.ratePerSecond ?? demand, "rate");
    }
    case "idleInstances":
      return required(findById(report.nodes, metric.node)?.backlog, "consumer").idleInstances;
    case "backlog":
      return required(answer?.impact, "impact").peakBacklog;
    case "movedKeys": {
      const { placement, movedByModulo, movedBySlots } = required(report.data.sharding[0], "sharding");
      return placement === "modulo" ? movedByModulo : movedBySlots;
    }
  }
}

function outcomeOf(solution: LessonSolution, journey: string | undefined): JourneyOutcome | null | undefined {
  const { report, answer } = solution;
  if (answer?.impact) return (journey === undefined ? answer.impact : findById(answer.impact.journeys, journey))?.after;
  return journey === undefined ? designOutcome(report.journeys) : findById(report.journeys, journey)?.outcome;
}

/** Like a card's error rate, it counts the requests that finish. */
function failedFractionAt(point: SeriesPoint, journey: string | undefined): number {
  const journeys = point.journeys.filter(({ id }) => journey === undefined || id === journey);
  const failed = sumBy(journeys, ({ failedPerSecond }) => failedPerSecond);
  const completed = sumBy(journeys, ({ completedPerSecond }) => completedPerSecond);
  return ratioOrZero(failed, failed + completed);
}
