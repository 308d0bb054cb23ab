import { type AnswerResult, minImpact, type Question } from "#src/analysis/assumptions/questions/question.ts";
import { formatThroughput, noLoadMeetsSlo } from "#src/analysis/metrics/headline-metrics.ts";
import { edgeName } from "#src/analysis/what-if/format-effect.ts";
import type { Design } from "#src/core/design/document.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { maxBy } from "#src/core/util/collections.ts";
import { formatMoney, formatRateOf } from "#src/core/util/format.ts";

interface Metric {
  readonly title: string;
  readonly read: (result: AnswerResult) => number | null;
  readonly format: (value: number | null) => string;
}

/** Returns the first of max throughput, cost, and traffic that the answers clearly move, or else the closest. */
export function movedMetric(design: Design, report: HeadlineReport, { type, answers }: Question): Metric {
  const throughput: Metric = {
    title: "Max throughput",
    read: (result) => result.maxThroughputPerSecond,
    format: (value) => (value === 0 ? noLoadMeetsSlo : formatThroughput(report, value)),
  };
  const cost: Metric = {
    title: "Monthly cost",
    read: (result) => result.monthlyCost,
    format: (value) => formatMoney(value, report.cost),
  };
  const traffic: Metric = {
    title: `Traffic from ${edgeName(design, answers[0]?.result.traffic[0]?.edge ?? "")}`,
    read: (result) => result.traffic[0]?.demandPerSecond ?? null,
    format: formatRateOf,
  };
  const movement = ({ read }: Metric): number => {
    const values = answers.map(({ result }) => read(result) ?? 0);
    return Math.min(minImpact, 1 - Math.min(...values) / Math.max(...values) || 0);
  };
  // Beside another entry's name, the traffic of the assumed one would read as its own.
  return maxBy(type === "entry" ? [throughput, cost] : [throughput, cost, traffic], movement) ?? throughput;
}
