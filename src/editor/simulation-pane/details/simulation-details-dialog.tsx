import { Download, Film, OctagonAlert, Play } from "lucide-react";
import type { Design } from "#src/core/design/document.ts";
import { simulationResultsJson } from "#src/core/metrics/simulation/simulation-results-json.ts";
import type { SimulationLogEntry, SimulationReport } from "#src/core/results/simulation-report.ts";
import { formatCount, formatDurationMs } from "#src/core/util/format.ts";
import { isCurrentRun, type SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { isInProgress, playbackSlice, usePlaybackCommands } from "#src/editor/ui-store/playback.ts";
import { useSimulationSetup } from "#src/editor/ui-store/simulation-setup.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useAction, useSession } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { RunCharts } from "../charts/run-charts.tsx";
import { describeEventGroup, groupEvents } from "../event-text.ts";
import { ModelComparisonTable } from "../metrics/model-comparison-table.tsx";
import { RunComparisonTable } from "../metrics/run-comparison-table.tsx";
import { buildRunHeadline } from "../metrics/run-headline-text.ts";
import { RunJourneysTable } from "../metrics/run-journeys-table.tsx";
import styles from "../results.module.css";
import { useThrottledRun } from "../use-throttled-run.ts";
import { RunControls } from "./run-controls.tsx";

/** Shows all results of the latest run, and starts measured runs. */
export function SimulationDetailsDialog({ onClose }: { readonly onClose: () => void }) {
  const design = useSession((state) => state.design);
  const run = useSession((state) => state.simulation.current);
  return (
    <Dialog open title="Simulation details" width="large" onClose={onClose}>
      <div className={styles["page"]}>
        <RunControls />
        <RunHeadline />
        {run === null ? null : <Results design={run.config.fixedDesign ?? design} run={run} onClose={onClose} />}
      </div>
    </Dialog>
  );
}

/** Describes a run's warm-up, event count, and seed. */
function describeRun({ warmUp, events, eventsPerSecond, seed }: SimulationReport): string {
  const pace = eventsPerSecond === null ? "" : ` (${formatCount(eventsPerSecond)}/s)`;
  const warmUpText = warmUp.how === "none" ? "No warm-up." : `Warm-up: ${warmUp.inWords}`;
  return `${warmUpText} ${formatCount(events)} events${pace}; seed ${seed}.`;
}

interface ResultsProps {
  readonly design: Design;
  readonly run: SimulationRun;
  readonly onClose: () => void;
}

function Results({ design, run: newest, onClose }: ResultsProps) {
  const run = useThrottledRun(newest);
  const [setup, updateSetup] = useSimulationSetup();
  const earlier = useSession(
    ({ simulation }) => simulation.earlier.find(({ number }) => number === simulation.comparedWith) ?? null,
  );
  const ids = run.points[0]?.journeys.map(({ id }) => id) ?? [];
  const journey = ids.find((id) => id === setup.journey) ?? ids[0];
  if (journey === undefined) return null;
  return (
    <>
      <section className={styles["section"]} aria-label="Metrics over time">
        <div className={styles["bar"]}>
          <h3>Metrics over time</h3>
          <span className={styles["buttons"]}>
            <ExportResultsButton run={run} />
            <ExportAnimationButton onClose={onClose} />
            <ReplayButton run={run} onReplay={onClose} />
          </span>
        </div>
        {ids.length === 1 ? null : (
          <RunJourneysTable
            design={design}
            run={run}
            journey={journey}
            onSelect={(id) => updateSetup({ journey: id, componentKey: null })}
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

/** Closes the dialog, which would cover the export's progress messages. */
function ExportAnimationButton({ onClose }: { readonly onClose: () => void }) {
  const exportAnimation = useAction("export-film");
  if (exportAnimation === null || exportAnimation.disabledReason !== null) return null;
  return (
    <Button
      size="small"
      icon={<Film size={13} />}
      onClick={() => {
        exportAnimation.action.run();
        onClose();
      }}
    >
      Export GIF
    </Button>
  );
}

const maxEvents = 30;

/** Lists injected failures and the system's reactions in chronological order. */
function EventLog({ design, events }: { readonly design: Design; readonly events: readonly SimulationLogEntry[] }) {
  if (events.length === 0) return null;
  const groups = groupEvents(events);
  const shown = groups.slice(0, maxEvents);
  return (
    <section className={styles["section"]}>
      <h3>Event log</h3>
      <ol className={styles["events"]} aria-label="Event log">
        {shown.map((group, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: The list is append-only.
          <li key={index}>
            <span>{formatDurationMs(group.atSeconds * 1000)}</span>
            <span>{describeEventGroup(design, group)}</span>
          </li>
        ))}
      </ol>
      {groups.length > maxEvents ? <p className={styles["note"]}>and {groups.length - maxEvents} more</p> : null}
    </section>
  );
}

/** Replays a finished run on the canvas. Hidden if the run is already playing or is out of date. */
function ReplayButton({ run, onReplay }: { readonly run: SimulationRun; readonly onReplay: () => void }) {
  const playback = usePlaybackCommands();
  const isShown = useUi(playbackSlice, (state) => state.run === run.number);
  const isPlayable = useSession((state) => isCurrentRun(run, state));
  if (isShown || !isPlayable || isInProgress(run) || run.state === "failed") return null;
  return (
    <Button
      size="small"
      icon={<Play size={13} />}
      onClick={() => {
        playback.show(run);
        onReplay();
      }}
    >
      Replay on canvas
    </Button>
  );
}

/** Summarizes the current run's completed requests, latency, and analytic prediction. */
function RunHeadline() {
  const design = useSession((state) => state.design);
  const run = useSession((state) => state.simulation.current);
  const isOutOfDate = useSession((state) => run !== null && !isCurrentRun(run, state));
  const [{ journey }] = useSimulationSetup();
  const { title, detail, isWarning } = run === null ? noRunHeadline : buildRunHeadline(design, run, journey);
  return (
    <>
      {isOutOfDate ? (
        <Banner tone="near" title="These results are out of date">
          The design, load, or active failures changed after this run started.
        </Banner>
      ) : null}
      <header className={styles["headline"]} data-warning={isWarning}>
        <h3>
          {isWarning ? <OctagonAlert size={18} /> : null}
          {title}
        </h3>
        <p>{detail}</p>
        <VisuallyHidden>
          <span role="status">{run?.state === "done" ? `Simulation finished. ${title}.` : ""}</span>
        </VisuallyHidden>
      </header>
    </>
  );
}

const noRunHeadline = {
  title: "Not simulated yet",
  detail:
    "Run repeats the simulation at full speed, measures each metric with a confidence interval, and compares the results with the analytic model.",
  isWarning: false,
};
