import { Download } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { simulationResultsJson } from "#src/core/metrics/simulation/simulation-results-json.ts";
import type { SimulationReport } from "#src/core/results/simulation-report.ts";
import { formatCount } from "#src/core/util/format.ts";
import type { SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { download } from "#src/editor/shared/download.ts";
import { fileName } from "#src/editor/shared/file-name.ts";
import { useSimulationSetup } from "#src/editor/ui-store/simulation-setup.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { RunCharts } from "./charts/run-charts.tsx";
import { EventLog } from "./event-log.tsx";
import { FaultInjectionPanel } from "./live/fault-injection-panel.tsx";
import { ReplayButton } from "./live/replay-button.tsx";
import { ModelComparisonTable } from "./metrics/model-comparison-table.tsx";
import { RunComparisonTable } from "./metrics/run-comparison-table.tsx";
import { RunJourneysTable } from "./metrics/run-journeys-table.tsx";
import styles from "./pane.module.css";
import { RunControls } from "./run-controls.tsx";
import { RunHeadline } from "./run-headline.tsx";
import { ScenarioEditor } from "./scenarios/scenario-editor.tsx";
import { RequestTraces } from "./traces/request-traces.tsx";
import { useRunLength } from "./use-run-length.ts";

/** The minimum time between chart updates. Faster updates add no information and delay input handling. */
const throttleMs = 800;

/**
 * Throttles run updates to about one per second. A new run, a state change, a report, or the first data point shows
 * immediately.
 */
function useThrottledRun(run: SimulationRun): SimulationRun {
  const [shown, setShown] = useState(run);
  const shownAtMs = useRef(0);
  const isFirst = shown.points.length === 0 && run.points.length > 0;
  const skipsThrottle =
    isFirst || shown.number !== run.number || shown.state !== run.state || shown.report !== run.report;
  useEffect(() => {
    const waitMs = skipsThrottle ? 0 : shownAtMs.current + throttleMs - performance.now();
    const timer = setTimeout(
      () => {
        shownAtMs.current = performance.now();
        setShown(run);
      },
      Math.max(0, waitMs),
    );
    return () => clearTimeout(timer);
  }, [run, skipsThrottle]);
  return skipsThrottle ? run : shown;
}

/** Runs simulations, injects failures, and compares the results with the analytic model. */
export function SimulationPane() {
  const design = useSession((state) => state.design);
  const run = useSession((state) => state.simulation.current);
  const isRunning = useSession(
    ({ simulation: { current } }) => current?.state === "running" || current?.state === "paused",
  );
  const [setup, updateSetup] = useSimulationSetup();
  const { seconds } = useRunLength();
  if (design.journeys.size === 0) {
    return (
      <EmptyState title="Nothing to simulate yet">
        Add a journey with a source and a request rate in the inspector to simulate its requests.
      </EmptyState>
    );
  }
  return (
    <div className={styles["page"]}>
      <RunHeadline />
      <RunControls />
      <FaultInjectionPanel />
      {isRunning ? null : (
        <section className={styles["section"]} aria-label="Failure scenario">
          <h3>Failure scenario</h3>
          <ScenarioEditor
            design={design}
            selectedId={setup.scenario}
            onSelect={(scenario) => updateSetup({ scenario })}
            runMs={seconds * 1000}
          />
        </section>
      )}
      {run === null ? null : <Results design={design} run={run} />}
    </div>
  );
}

/** Describes a run's warm-up, event count, and seed. */
function describeRun({ warmUp, events, eventsPerSecond, seed }: SimulationReport): string {
  const pace = eventsPerSecond === null ? "" : ` (${formatCount(eventsPerSecond)}/s)`;
  const warmUpText = warmUp.how === "none" ? "No warm-up." : `Warm-up: ${warmUp.inWords}`;
  return `${warmUpText} ${formatCount(events)} events${pace}; seed ${seed}.`;
}

/** Charts are throttled during a run, so they can lag behind the controls. */
function Results({ design, run: newest }: { readonly design: Design; readonly run: SimulationRun }) {
  const run = useThrottledRun(newest);
  const [setup, updateSetup] = useSimulationSetup();
  const comparedWith = useSession(({ simulation }) => simulation.comparedWith);
  const earlier = useSession(
    ({ simulation }) => simulation.earlier.find(({ number }) => number === comparedWith) ?? null,
  );
  const first = run.points[0];
  const ids = first?.journeys.map(({ id }) => id) ?? [];
  const journey = ids.find((id) => id === setup.journey) ?? ids[0];
  if (journey === undefined) return null;
  return (
    <>
      <section className={styles["section"]} aria-label="Metrics over time">
        <div className={styles["bar"]}>
          <h3>Metrics over time</h3>
          <span className={styles["buttons"]}>
            <ExportResultsButton run={run} />
            <ReplayButton run={run} />
          </span>
        </div>
        {ids.length === 1 ? null : (
          <RunJourneysTable
            design={design}
            run={run}
            journey={journey}
            onSelect={(id) => updateSetup({ journey: id, componentKey: null, trace: null })}
          />
        )}
        {run.report === null ? null : <p className={styles["note"]}>{describeRun(run.report)}</p>}
        <RunCharts design={design} run={run} earlier={earlier} journey={journey} />
      </section>
      <EventLog design={design} events={run.eventLog} />
      {run.comparison === null ? null : (
        <ModelComparisonTable design={design} run={run} comparison={run.comparison} journey={journey} />
      )}
      {run.report === null ? null : <RunComparisonTable design={design} run={run} />}
      <RequestTraces design={design} traces={run.traces} journey={journey} />
    </>
  );
}

/** Downloads the run's results in the same JSON format as the CLI. */
function ExportResultsButton({ run: { report, comparison, number } }: { readonly run: SimulationRun }) {
  const name = useSession((state) => state.design.name);
  if (report === null || comparison === null) return null;
  return (
    <Button
      size="small"
      icon={<Download size={13} />}
      onClick={() =>
        download(fileName(`${name} simulation ${number}`, "json"), simulationResultsJson(report, comparison))
      }
    >
      Export results
    </Button>
  );
}
