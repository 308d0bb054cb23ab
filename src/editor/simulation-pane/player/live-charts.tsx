import { memo, useState } from "react";
import { bottleneckOf } from "#src/analysis/metrics/headline-metrics.ts";
import { liveJourneyId } from "#src/analysis/metrics/live-tiles.ts";
import type { LiveState } from "#src/analysis/metrics/simulation/live-state.ts";
import { secondsPerPoint } from "#src/analysis/metrics/simulation/live-traffic.ts";
import { journeyLabel, nodeName } from "#src/core/design/names.ts";
import { useShownRun } from "#src/editor/shared/simulate.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useReport, useSession } from "#src/editor/ui-store/use-session.ts";
import type { FailurePeriod } from "./failure-periods.ts";
import styles from "./live-chart.module.css";
import { LiveChart } from "./live-chart.tsx";
import {
  backlogChart,
  busiestOf,
  busyChart,
  latencyChart,
  overloadToChart,
  successChart,
  worstJourneyTraffic,
} from "./live-chart-data.ts";

interface LiveChartsProps {
  readonly periods: readonly FailurePeriod[];
  readonly totalMs: number;
}

/** Charts the run up to the playhead. It renders once per time series point. */
export const LiveCharts = memo(function LiveCharts({ periods, totalMs }: LiveChartsProps) {
  const live = useUi(playbackSlice, (state) => state.live);
  const allPoints = useShownRun((run) => run.points) ?? [];
  const fixedDesign = useShownRun((run) => run.config.fixedDesign);
  const expected = useShownRun((run) => run.config.expected);
  const selectedJourney = useUi(selectedJourneySlice) ?? expected?.journey ?? null;
  const design = useSession((state) => fixedDesign ?? state.design);
  const report = useReport();
  const bottleneck =
    useChartedBottleneck(live) ?? (report === null ? null : (bottleneckOf(report) ?? busiestOf(report.nodes)));
  const points = allPoints.slice(0, (live?.pointIndex ?? -1) + 1);
  const [firstId = ""] = design.journeys.keys();
  const journeyId = report === null ? firstId : liveJourneyId(report, selectedJourney, worstJourneyTraffic(points));
  const journey = {
    id: journeyId,
    name: design.journeys.size > 1 ? journeyLabel(design, journeyId) : null,
    sloMs: design.journeys.get(journeyId)?.latencyTargets?.find(({ percentile }) => percentile === 99)?.ms ?? null,
  };
  const backlogNode = allPoints[0]?.nodes.find(({ id }) => id === expected?.backlogNode)?.id;
  const componentChart =
    backlogNode === undefined
      ? busyChart(points, bottleneck ?? "", bottleneck === null ? null : nodeName(design, bottleneck))
      : backlogChart(points, backlogNode, nodeName(design, backlogNode));
  const axis = { periods, totalMs, pointMs: secondsPerPoint(allPoints) * 1000 };
  return (
    <div className={styles["charts"]}>
      <LiveChart {...axis} data={successChart(points)} />
      <LiveChart {...axis} data={latencyChart(points, journey)} />
      <LiveChart {...axis} data={componentChart} />
    </div>
  );
});

/** Returns the bottleneck. After an overload, it stays on the component that was overloaded, to show its recovery. */
function useChartedBottleneck(live: LiveState | null): string | null {
  const run = useUi(playbackSlice, (state) => state.run);
  const [overloaded, setOverloaded] = useState<{ readonly run: number | null; readonly id: string } | null>(null);
  const charted = overloaded?.run === run ? overloaded.id : null;
  const id = live === null ? charted : overloadToChart(live, charted);
  if (id !== null && id !== charted) setOverloaded({ run, id });
  return id ?? live?.bottleneck ?? null;
}
