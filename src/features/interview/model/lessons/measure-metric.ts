import { count } from "#src/analysis/advice/what-if/estimate-text.ts";
import { formatShare } from "#src/analysis/metrics/text/outcome-text.ts";
import { type JourneyOutcome, sharesOf } from "#src/core/engine/model/journey-outcome.ts";
import { designOutcome } from "#src/core/results/design-outcome.ts";
import { findById, maxOf, sumBy } from "#src/core/util/collections.ts";
import { formatPercent, formatRate, formatUtilization } from "#src/core/util/format.ts";
import { formatLatency } from "#src/core/util/precision.ts";
import { required } from "#src/core/util/required.ts";
import type { MetricSubject } from "./lesson.ts";
import type { LessonSolution } from "./solve-lesson.ts";

const formats: Readonly<Record<MetricSubject["type"], (value: number) => string>> = {
  failed: formatShare,
  peakP99: formatLatency,
  staleReads: formatShare,
  quorumMiss: formatShare,
  utilization: formatUtilization,
  poolUtilization: formatUtilization,
  hitRatio: (ratio) => formatPercent(ratio, { digits: 2 }),
  peakRate: formatRate,
  backlog: count,
  movedKeys: formatShare,
};

export const formatMetric = ({ type }: MetricSubject, value: number): string => formats[type](value);

/** Reads a metric during the lesson's event, or at normal load. Staleness and key placement are always the latter. */
export function measureMetric(solution: LessonSolution, metric: MetricSubject): number {
  const { report, answer, simulation } = solution;
  switch (metric.type) {
    case "failed":
      return sharesOf(required(outcomeOf(solution, metric.journey), "outcome")).failed;
    case "peakP99": {
      const { series } = required(simulation, "simulation");
      return maxOf(series, ({ journeys }) => findById(journeys, metric.journey)?.latencyMs.p99 ?? 0, 0);
    }
    case "staleReads": {
      const { sources } = required(findById(report.data.journeys, metric.journey), "read journey");
      return sumBy(sources, ({ share, staleAfterTenMs }) => share * (staleAfterTenMs ?? 1));
    }
    case "quorumMiss": {
      const quorum = report.data.quorums.find(({ node }) => node === metric.node);
      return required(quorum, "quorum").missProbability;
    }
    case "utilization":
      return maxOf(metric.nodes, (id) => utilizationOf(solution, id) ?? 0, 0);
    case "poolUtilization":
      return maxOf(report.edges, ({ connections }) => connections?.demandUtilization ?? 0, 0);
    case "hitRatio":
      return required(findById(report.nodes, metric.node)?.cache?.hitRatio, "hit ratio");
    case "peakRate": {
      const { series } = required(simulation, "simulation");
      return maxOf(series, ({ nodes }) => findById(nodes, metric.node)?.arrivalsPerSecond ?? 0, 0);
    }
    case "backlog":
      return required(answer?.impact, "impact").peakBacklog;
    case "movedKeys": {
      const { placement, movedByModulo, movedBySlots } = required(report.data.sharding[0], "sharding");
      return placement === "modulo" ? movedByModulo : movedBySlots;
    }
  }
}

function outcomeOf(solution: LessonSolution, journey: string | undefined): JourneyOutcome | null | undefined {
  const { report, answer, simulation } = solution;
  if (answer?.impact) return (journey === undefined ? answer.impact : findById(answer.impact.journeys, journey))?.after;
  const journeys: readonly { id: string; outcome: JourneyOutcome | null }[] = simulation?.journeys ?? report.journeys;
  return journey === undefined ? designOutcome(journeys) : findById(journeys, journey)?.outcome;
}

function utilizationOf({ report, answer }: LessonSolution, id: string): number | null | undefined {
  if (answer) return answer.marks.find(({ node }) => node === id)?.utilization;
  return findById(report.nodes, id)?.demandUtilization;
}
