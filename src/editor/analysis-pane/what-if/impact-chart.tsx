import type { ReactNode } from "react";
import type { TimedImpact, WhatIfAnswer } from "#src/core/results/what-if-answer.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatRate } from "#src/core/util/format.ts";
import { dayMs, hourMs, minuteMs } from "#src/core/util/time-units.ts";
import { LineChart } from "#src/editor/widgets/charts/line-chart.tsx";

type Metric = "backlog" | "allFailedPerSecond";

/** Returns the values just before and after a time. They differ at a step, which has two points at the same time. */
function valuesAt({ timeline }: TimedImpact, metric: Metric, atMs: number): readonly number[] {
  const from = timeline.findLast((point) => point.atMs <= atMs);
  const to = timeline.find((point) => point.atMs >= atMs) ?? from;
  if (from === undefined || to === undefined) return [0, 0];
  if (from.atMs === to.atMs) return [to[metric], from[metric]];
  const value = from[metric] + ((to[metric] - from[metric]) * (atMs - from.atMs)) / (to.atMs - from.atMs);
  return [value, value];
}

/** Charts the backlog over time, or the failed requests if nothing queues. */
export function ImpactChart({ answer }: { readonly answer: WhatIfAnswer }): ReactNode {
  const { impact, impactWithFixes, question } = answer;
  if (impact === undefined || Math.max(impact.peakBacklog, impact.failedRequests) < 1) return null;
  return (
    <TimelineChart
      before={impact}
      after={impactWithFixes}
      labels={["What if", "With fixes"]}
      metric={impact.peakBacklog >= 1 ? "backlog" : "allFailedPerSecond"}
      isSpike={question.type === "spike"}
    />
  );
}

interface TimelineChartProps {
  readonly before: TimedImpact;
  readonly after: TimedImpact | undefined;
  readonly labels: readonly [before: string, after: string];
  readonly metric: Metric;
  readonly isSpike: boolean;
}

/** Charts one metric of a spike or a failure, before and after a change. */
export function TimelineChart({ before, after, labels, metric, isSpike }: TimelineChartProps): ReactNode {
  const title = metric === "backlog" ? "Backlog" : "Failed requests";
  const impacts = after === undefined ? [before] : [before, after];
  const times = unique(impacts.flatMap(({ timeline }) => timeline.map(({ atMs }) => atMs))).toSorted((a, b) => a - b);
  const points = times.flatMap((atMs) => {
    const pairs = impacts.map((each) => valuesAt(each, metric, atMs));
    const sides = pairs.some(([left, right]) => left !== right) ? [0, 1] : [0];
    return sides.map((side) => ({ atMs, values: pairs.map((pair) => pair[side] ?? null) }));
  });
  // Plot in a whole unit, so that the axis has round ticks.
  const unitMs = [dayMs, hourMs, minuteMs].find((ms) => (times.at(-1) ?? 0) > 3 * ms) ?? 1;
  return (
    <LineChart
      label={`${title} over time`}
      height={148}
      x={points.map(({ atMs }) => atMs / unitMs)}
      series={impacts.map((_, index) => ({
        label: index === 0 ? labels[0] : labels[1],
        hasFill: index === 0,
        tone: index === 0 ? "over" : "load",
        values: points.map(({ values }) => values[index] ?? null),
      }))}
      markers={[
        {
          x: before.durationMs / unitMs,
          label: isSpike ? "End of spike" : "Repaired",
          tone: "muted",
        },
      ]}
      xAxis={{ label: "time", format: (time) => (time === 0 ? "0" : formatDurationMs(time * unitMs)), min: 0 }}
      yAxis={{
        label: title,
        format: (value) => (metric === "backlog" ? formatCount(Math.round(value)) : formatRate(value)),
        min: 0,
      }}
    />
  );
}
