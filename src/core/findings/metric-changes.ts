import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import type { AnalysisReport, JourneyReport } from "#src/core/results/analysis-report.ts";
import { formatDurationMs, formatMoney, formatPercent } from "#src/core/util/format.ts";
import { formatLimit } from "#src/core/util/format-limit.ts";
import type { FixEffect } from "./fix-effect.ts";

/** A metric that an edit changes, with its formatted values before and after. */
export interface MetricChange {
  readonly name: string;
  readonly before: string;
  readonly after: string;
  readonly isBetter: boolean;
}

/** For each metric, only the journeys with the largest changes are listed. */
const maxJourneys = 3;

interface JourneyMetric {
  readonly name: (journey: string) => string;
  readonly read: (journey: JourneyReport) => number | null;
  readonly format: (value: number | null) => string;
  readonly isHigherBetter: boolean;
  /** A change is shown only if its absolute size reaches this value. */
  readonly minDifference: number;
}

const journeyMetrics: readonly JourneyMetric[] = [
  {
    name: (journey) => `${journey} p99 latency`,
    read: ({ latencyMs }) => latencyMs.p99,
    format: (value) => (value === null ? "overloaded" : formatDurationMs(value)),
    isHigherBetter: false,
    minDifference: 0.1,
  },
  {
    name: (journey) => `${journey} error rate`,
    read: ({ errorRate }) => errorRate,
    format: (value) => formatPercent(value, { digits: 2 }),
    isHigherBetter: false,
    minDifference: 0.0001,
  },
  {
    name: (journey) => `${journey} availability`,
    read: ({ availability }) => availability,
    format: (value) => formatPercent(value),
    isHigherBetter: true,
    minDifference: 0,
  },
];

/** Lists the latency, error rate, availability, load limit, and cost values that a fix changes. */
export function listMetricChanges(design: Design, { before, after }: FixEffect): readonly MetricChange[] {
  const later = new Map(after.journeys.map((journey) => [journey.id, journey]));
  const journeyChanges = journeyMetrics.flatMap(({ name, read, format, isHigherBetter, minDifference }) =>
    before.journeys
      .flatMap((journey) => {
        const next = later.get(journey.id);
        const title = name(journeyName(design, journey.id));
        const [from, to] = [read(journey), next === undefined ? read(journey) : read(next)];
        const isSmall = from !== null && to !== null && Math.abs(to - from) < minDifference;
        return isSmall ? [] : compareMetric(title, from, to, format, isHigherBetter);
      })
      .sort((first, second) => second.by - first.by)
      .slice(0, maxJourneys),
  );
  const designChanges = [
    ...compareMetric("Max throughput", ...readBoth(before, after, ({ maxLoad }) => maxLoad), formatLoadLimit, true),
    ...compareMetric("Monthly cost", ...readBoth(before, after, ({ cost }) => cost.monthlyTotal), formatMoney, false),
  ];
  return [...journeyChanges, ...designChanges].map(({ by: _by, ...change }) => change);
}

const formatLoadLimit = (load: number | null): string => (load === null ? "unlimited" : formatLimit(load));

function readBoth<Value>(
  before: AnalysisReport,
  after: AnalysisReport,
  read: (report: AnalysisReport) => Value,
): [Value, Value] {
  return [read(before), read(after)];
}

/**
 * Returns the metric's change, or an empty array if both values format the same. `by` is |log(after / before)|, with
 * null as infinity.
 */
function compareMetric(
  name: string,
  before: number | null,
  after: number | null,
  format: (value: number | null) => string,
  isHigherBetter: boolean,
): readonly (MetricChange & { readonly by: number })[] {
  const formatted = { before: format(before), after: format(after) };
  if (formatted.before === formatted.after) return [];
  const [from, to] = [before ?? Number.POSITIVE_INFINITY, after ?? Number.POSITIVE_INFINITY];
  return [
    { name, ...formatted, isBetter: to > from === isHigherBetter, by: Math.abs(Math.log((to + 1e-9) / (from + 1e-9))) },
  ];
}
