import { useMemo } from "react";
import type { Design } from "#src/core/design/document.ts";
import { journeyName, nodeName } from "#src/core/design/names.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { timeTicks } from "#src/core/util/axis-ticks.ts";
import { formatDurationMs, formatNumber, formatPercent, formatRate } from "#src/core/util/format.ts";
import type { SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { usePlaybackCommands } from "#src/editor/ui-store/playback.ts";
import { LineChart, type Playhead } from "#src/editor/widgets/charts/line-chart.tsx";
import styles from "../results.module.css";
import { formatSimulatedTime } from "../simulation-text.ts";
import { errorSeries, latencySeries, nodeSeries, throughputSeries } from "./chart-series.ts";
import { buildEventMarkers } from "./event-markers.ts";

interface RunChartsProps {
  readonly design: Design;
  readonly run: SimulationRun;
  readonly earlier: SimulationRun | null;
  readonly journey: string;
}

const cursorGroup = "simulation";
const xAxis = { label: "simulated time", min: 0, format: formatSimulatedTime, ticks: timeTicks };
const height = 150;
/** Margins that fit rates in the thousands and most component names. */
const minMargins = { left: 62, right: 92 };

/** Charts a run over time, with a shared cursor, the playhead, and markers for injected failures. */
export function RunCharts({ design, run, earlier, journey }: RunChartsProps) {
  const { points } = run;
  const playback = usePlaybackCommands();
  const playhead = usePlayhead(run.number);
  const runs = { points, earlier: earlier?.points ?? null };
  const nameOf = (id: string) => nodeName(design, id);
  const name = journeyName(design, journey);
  const eventMarkers = buildEventMarkers(design, run.eventLog);
  const warmUpSeconds = run.report?.warmUp.seconds ?? 0;
  const warmUpMarkers = warmUpSeconds > 0 ? [{ x: warmUpSeconds, label: "warm-up ends", tone: "muted" as const }] : [];
  const target = design.journeys.get(journey)?.latencyTargets?.at(-1);
  const analyticRow = run.comparison?.rows.find(({ part, figure }) => part.id === journey && figure === "p99");
  const throughput = throughputSeries(runs, journey);
  const latency = latencySeries(runs, journey, analyticRow?.theory ?? null);
  const errors = errorSeries(runs, journey);
  const queues = nodeSeries(points, "queueLength", nameOf);
  const utilization = nodeSeries(points, "utilization", nameOf);
  const hits = nodeSeries(points, "hitRatio", nameOf);
  const common = {
    height,
    xAxis,
    cursorGroup,
    minMargins,
    playhead,
    markers: eventMarkers.unlabeled,
    onPick: (seconds: number) => {
      if (playback.getState().run === run.number) playback.seek(seconds * 1000);
    },
  };
  return (
    <div className={styles["charts"]}>
      <Chart title="Throughput">
        <LineChart
          {...common}
          {...throughput}
          label={`Offered load and throughput of ${name} over time`}
          markers={[...warmUpMarkers, ...eventMarkers.labeled]}
          yAxis={{ label: "requests per second", format: (rate) => formatRate(rate) }}
        />
      </Chart>
      <Chart title="Latency">
        <LineChart
          {...common}
          {...latency}
          label={`Latency of ${name} over time`}
          yAxis={{ label: "latency", scale: "log", format: (ms) => formatDurationMs(ms, { digits: 2 }) }}
          target={
            target === undefined
              ? undefined
              : { value: target.ms, label: `p${formatNumber(target.percentile)} SLO ${formatDurationMs(target.ms)}` }
          }
        />
      </Chart>
      <Chart title="Errors by cause">
        {errors.series.length === 0 ? (
          <p className={styles["note"]}>No {name} requests failed.</p>
        ) : (
          <LineChart
            {...common}
            {...errors}
            label={`Errors of ${name} by cause over time`}
            yAxis={{ label: "errors per second", format: (rate) => formatRate(rate) }}
          />
        )}
      </Chart>
      <Chart title="Queue length">
        {queues.series.length === 0 ? (
          <p className={styles["note"]}>No significant queueing occurred.</p>
        ) : (
          <LineChart
            {...common}
            {...queues}
            label="Queue length by component over time"
            yAxis={{ label: "queued requests", format: (count) => formatNumber(count, { digits: 2 }) }}
          />
        )}
      </Chart>
      <Chart title="Utilization">
        {utilization.series.length === 0 ? (
          <p className={styles["note"]}>No component handled any requests.</p>
        ) : (
          <LineChart
            {...common}
            {...utilization}
            label="Utilization by component over time"
            yAxis={{
              label: "utilization",
              min: 0,
              max: 1.05,
              format: (fraction) => formatPercent(fraction, { digits: 2 }),
            }}
            target={{ value: utilizationTarget, label: "target" }}
          />
        )}
      </Chart>
      {hits.series.length === 0 ? null : (
        <Chart title="Cache hit ratio">
          <LineChart
            {...common}
            {...hits}
            label="Hit ratio by cache over time"
            yAxis={{
              label: "hit ratio",
              min: 0,
              max: 1.05,
              format: (fraction) => formatPercent(fraction, { digits: 2 }),
            }}
          />
        </Chart>
      )}
    </div>
  );
}

function Chart({ title, children }: { readonly title: string; readonly children: React.ReactNode }) {
  return (
    <div>
      <h4>{title}</h4>
      {children}
    </div>
  );
}

/** Tracks this run's playback position, in seconds. */
function usePlayhead(run: number): Playhead {
  const playback = usePlaybackCommands();
  return useMemo(
    () => ({
      subscribe(listener) {
        const notify = () => {
          const state = playback.getState();
          listener(state.run === run ? state.atMs / 1000 : null);
        };
        notify();
        return playback.subscribe(notify);
      },
    }),
    [playback, run],
  );
}
