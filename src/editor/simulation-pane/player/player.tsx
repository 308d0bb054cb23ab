import { Ellipsis, Pause, Play, RotateCcw, X } from "lucide-react";
import { useEffect, useMemo, useRef } from "react";
import { effectScenarios } from "#src/analysis/compile/scenario.ts";
import { peakRateOf } from "#src/analysis/metrics/headline-metrics.ts";
import { statusLabels } from "#src/analysis/metrics/simulation/completion-rate.ts";
import { describeDifferences } from "#src/analysis/metrics/simulation/expected-run.ts";
import { savedQuestionTitle } from "#src/analysis/what-if/saved-questions.ts";
import { isDerivedId } from "#src/core/design/replica-set-id.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { hasEndedEarly, isInProgress, type SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { recover, simulateScenario, useShownRun } from "#src/editor/shared/simulate.ts";
import { useSaveScenario } from "#src/editor/shared/use-save-scenario.ts";
import { availableUntilMs, playbackSlice, usePlaybackCommands } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useActions, useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { listen } from "#src/editor/widgets/listen.ts";
import { Menu, MenuEntries, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import { HiddenStatus } from "#src/editor/widgets/visually-hidden.tsx";
import { formatFailures } from "../format-failures.ts";
import { describeLatestFailures } from "./describe-latest-failures.ts";
import { type FailurePeriod, failurePeriods } from "./failure-periods.ts";
import { LiveCharts } from "./live-charts.tsx";
import styles from "./player.module.css";
import { RunSummary } from "./run-summary.tsx";
import { Timeline } from "./timeline.tsx";
import { usePlaybackClock } from "./use-playback-clock.ts";
import { useRunLifecycle } from "./use-run-lifecycle.ts";

/** Controls the simulation that the canvas shows, and charts it. */
export function Player({ onClose }: { readonly onClose: () => void }) {
  usePlaybackClock();
  useRunLifecycle();
  useEscapeToStop(onClose);
  const effects = useShownRun((run) => run.effects);
  const events = useShownRun((run) => run.eventLog);
  const totalMs = useShownRun(totalMsOf) ?? 0;
  const periods = useMemo(() => failurePeriods(effects ?? [], events ?? []), [effects, events]);
  return (
    <section ref={raiseToasts} className={styles["player"]} aria-label="Simulation" data-player>
      <div className={styles["controls"]}>
        <PlayButton />
        <Title />
        <Timeline periods={periods} totalMs={totalMs} />
        <SpeedControl />
        <div className={styles["actions"]}>
          <RecoverButton periods={periods} />
          <Button icon={<X />} aria-keyshortcuts="Escape" title="Stop (Esc)" onClick={onClose}>
            <span className={styles["optional"]}>Stop</span>
          </Button>
          <PlayerMenu />
        </div>
      </div>
      <LiveCharts periods={periods} totalMs={totalMs} />
      <AnswerNote />
      <RunSummary />
      <PlayerAnnouncer />
    </section>
  );
}

/** Says how the run differs from the question that it plays, until the user changes its effects. */
function AnswerNote() {
  const note = useShownRun(({ config, effects }) => {
    const expected = config.expected?.isOutdated ? undefined : config.expected;
    return effects === config.effects ? describeDifferences(expected, config).join(" ") : "";
  });
  return note ? (
    <div role="note" className={styles["summary"]}>
      {note}
    </div>
  ) : null;
}

const toastGap = 24;

/** Shows toasts above the player, so that they don't cover the charts. */
function raiseToasts(player: HTMLElement): () => void {
  const { style } = document.documentElement;
  const observer = new ResizeObserver(() => style.setProperty("--toast-bottom", `${player.offsetHeight + toastGap}px`));
  observer.observe(player);
  return () => {
    observer.disconnect();
    style.removeProperty("--toast-bottom");
  };
}

function totalMsOf(run: SimulationRun): number {
  return Math.max(1, isInProgress(run) ? run.config.seconds * 1000 : availableUntilMs(run));
}

function PlayButton() {
  const playback = usePlaybackCommands();
  const button = useRef<HTMLButtonElement>(null);
  const isRunning = useShownRun((run) => run.state === "running") === true;
  const isAdvancing = useUi(playbackSlice, ({ isLive, isPlaying }) => (isLive ? isRunning : isPlaying));
  // The player replaces the Simulate button, which loses its focus.
  useEffect(() => {
    if (document.activeElement === document.body) button.current?.focus({ preventScroll: true });
  }, []);
  return (
    <Button
      ref={button}
      variant="contrast"
      className={styles["play"]}
      aria-label={isAdvancing ? "Pause" : "Play"}
      icon={isAdvancing ? <Pause /> : <Play />}
      onClick={() => playback.setPlaying(!isAdvancing)}
    />
  );
}

function Title() {
  const config = useShownRun((run) => run.config);
  const effects = useShownRun((run) => run.effects) ?? [];
  const whatIf = useShownRun((run) => run.whatIf) ?? [];
  const failures = useSession(
    ({ design }) => config?.title ?? formatFailures(config?.fixedDesign ?? design, [...whatIf, ...effects]),
  );
  const load = config?.load ?? 1;
  const rate = useSession(({ headline }) => headline && load * peakRateOf(headline));
  const loadText = load === 1 ? "peak load" : formatRateOf(rate);
  const subject = failures ?? loadText;
  const conditions = [
    ...(config?.fixedDesign === undefined || config.title !== undefined ? [] : ["with fix"]),
    ...(load === 1 || failures === null ? [] : [`at ${loadText}`]),
  ].join(" ");
  return (
    <h2 className={styles["title"]} title={`Simulating ${subject} ${conditions}`.trim()}>
      <span className={styles["verb"]}>Simulating </span>
      <b>{subject}</b>
      {conditions === "" ? null : <span className={styles["conditions"]}> {conditions}</span>}
    </h2>
  );
}

/** Offers the usual speeds, the one that the run started at, and slow motion while it's on. */
function SpeedControl() {
  const playback = usePlaybackCommands();
  const speed = useUi(playbackSlice, (state) => state.selectedSpeed);
  const initialSpeed = useShownRun((run) => run.config.speed);
  const options = unique([1, 10, initialSpeed, speed])
    .filter((each) => typeof each === "number")
    .toSorted((first, second) => first - second)
    .map((each) => ({ value: String(each), label: `${each}×` }));
  return (
    <SegmentedControl
      label="Speed"
      value={String(speed)}
      options={[...options, { value: "max", label: "Max" }]}
      onChange={(next) => playback.setSpeed(next === "max" ? next : Number(next))}
    />
  );
}

function RecoverButton({ periods }: { readonly periods: readonly FailurePeriod[] }) {
  const session = useSessionCommands();
  const hasFailure = useUi(playbackSlice, ({ atMs }) =>
    periods.some(({ startMs, endMs }) => startMs <= atMs && atMs < endMs),
  );
  const overflowMs = useShownRun((run) => (hasEndedEarly(run) ? availableUntilMs(run) : null));
  const isTooLate = useUi(playbackSlice, ({ atMs }) => overflowMs !== null && atMs >= overflowMs);
  const blocker = !hasFailure ? "No failure is active" : isTooLate ? "Move the playhead back to recover earlier" : null;
  return (
    <Button
      icon={<RotateCcw />}
      aria-disabled={blocker !== null}
      title={blocker ?? "Recover from all failures"}
      onClick={() => blocker === null && recover(session, null)}
    >
      <span className={styles["optional"]}>Recover</span>
    </Button>
  );
}

/** Announces each failure and recovery, changes in the requests' status, and the end of the run. */
function PlayerAnnouncer() {
  const events = useShownRun((run) => run.eventLog) ?? [];
  const isDone = useShownRun((run) => run.state === "done") === true;
  const eventCount = useUi(playbackSlice, ({ live }) => live?.eventCount ?? 0);
  const status = useUi(playbackSlice, ({ live }) => live?.total.status ?? "ok");
  const description = useSession(({ design }) => describeLatestFailures(design, events.slice(0, eventCount)));
  const statusText = status === "ok" ? "" : `Requests are ${statusLabels[status].toLowerCase()}.`;
  return (
    <HiddenStatus>{[description, statusText, isDone ? "Simulation finished." : ""].join(" ").trim()}</HiddenStatus>
  );
}

const slowMotionSpeed = 0.1;

function PlayerMenu() {
  const trigger = <Button variant="quiet" icon={<Ellipsis />} aria-label="More simulation options" />;
  return <Menu align="end" trigger={trigger} items={<PlayerMenuEntries />} />;
}

function PlayerMenuEntries() {
  const session = useSessionCommands();
  const playback = usePlaybackCommands();
  const actions = useActions();
  const state = useSession((current) => current);
  const isReadOnly = useIsReadOnly();
  const effects = useShownRun((run) => run.effects) ?? [];
  const saveScenario = useSaveScenario();
  const isSlowMotion = useUi(playbackSlice, ({ selectedSpeed }) => selectedSpeed === slowMotionSpeed);
  const scenarios = effectScenarios(state.design).map(
    (scenario): MenuEntry => ({
      id: `scenario ${scenario.id}`,
      label: savedQuestionTitle(state.design, scenario),
      onSelect: () => simulateScenario(session, scenario.id),
    }),
  );

  function findSaveBlocker(): string | undefined {
    if (isReadOnly) return "This design is read-only.";
    if (effects.length === 0) return "This simulation has no failures.";
    return effects.some(({ target = "" }) => isDerivedId(target)) ? "A scenario can't fail only replicas." : undefined;
  }

  const entries: readonly MenuEntry[] = [
    {
      id: "slow-motion",
      label: "Slow motion",
      checked: isSlowMotion,
      onSelect: () => playback.setSpeed(isSlowMotion ? 1 : slowMotionSpeed),
    },
    { kind: "separator", id: "before-saving" },
    {
      id: "save",
      label: "Save as scenario",
      disabledReason: findSaveBlocker(),
      onSelect() {
        playback.close();
        saveScenario(effects);
      },
    },
    ...actionEntries(["export-film"], actions, state),
    ...(scenarios.length === 0
      ? []
      : [{ kind: "submenu", id: "scenarios", label: "Simulate scenario", items: scenarios } as const]),
  ];
  return <MenuEntries entries={entries} />;
}

const popups = 'dialog[open], [role="menu"], [data-radix-popper-content-wrapper] > [role="dialog"]';
const textFields = 'textarea, [contenteditable], [data-text-editor], input:not([type="radio"], [type="checkbox"])';

/** Calls `stop` on Escape, unless the key closes a popup or leaves a text field. */
function useEscapeToStop(stop: () => void): void {
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      if (event.key !== "Escape" || isComposing(event) || document.querySelector(popups) !== null) return;
      if (event.target instanceof Element && event.target.matches(textFields)) return;
      // Otherwise, the same key press would also deselect the journey.
      event.preventDefault();
      stop();
    }
    // Capture the key, because the canvas consumes it if anything is selected.
    return listen(window, "keydown", onKeyDown, true);
  }, [stop]);
}
