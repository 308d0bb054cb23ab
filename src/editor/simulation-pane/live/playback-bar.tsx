import { Pause, Play, Radio, X } from "lucide-react";
import { formatDurationMs } from "#src/core/util/format.ts";
import type { SimulationRun } from "#src/editor/session/simulation-controller.ts";
import { availableUntilMs, findRun, playbackSlice, usePlaybackCommands } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Slider } from "#src/editor/widgets/slider.tsx";
import { describeEventGroup, groupEvents, isInjectedEvent } from "../event-text.ts";
import { formatSimulatedTime } from "../format-simulated-time.ts";
import styles from "./playback-bar.module.css";
import { SpeedControl } from "./speed-control.tsx";

/** The update step of the slider and time label. It's small enough to look smooth and large enough to be cheap. */
const updateStepMs = 50;

/** Playback controls for a run on the canvas: play, pause, and a scrubber over the recorded time. */
export function PlaybackBar() {
  const shown = useUi(playbackSlice, (state) => state.run);
  const run = useSession((state) => findRun(state, shown));
  return run === null ? null : <Bar run={run} />;
}

function Bar({ run }: { readonly run: SimulationRun }) {
  const session = useSessionCommands();
  const playback = usePlaybackCommands();
  const design = useSession((state) => state.design);
  const atMs = useUi(playbackSlice, (state) => Math.round(state.atMs / updateStepMs) * updateStepMs);
  const isLive = useUi(playbackSlice, (state) => state.isLive);
  const isPlaying = useUi(playbackSlice, (state) => state.isPlaying);
  const untilMs = availableUntilMs(run);
  const isActive = run.state === "running" || run.state === "paused";
  const totalMs = Math.max(1000, isActive ? run.config.options.seconds * 1000 : untilMs, untilMs);
  const isAdvancing = isLive ? run.state === "running" : isPlaying;

  function toggle(): void {
    if (!isLive) playback.setPlaying(!isPlaying);
    else if (run.state === "running") session.pauseSimulation();
    else session.resumeSimulation();
  }

  const at = formatDurationMs(atMs);
  return (
    <section className={styles["bar"]} aria-label="Simulation playback">
      <IconButton
        label={isAdvancing ? "Pause" : "Play"}
        icon={isAdvancing ? <Pause size={16} /> : <Play size={16} />}
        variant="default"
        onClick={toggle}
      />
      <div className={styles["time"]}>
        <b>{formatPlaybackTime(atMs)}</b>
        <span>of {formatSimulatedTime(totalMs / 1000)}</span>
      </div>
      <div className={styles["scrubber"]}>
        <Slider
          label="Playback position"
          value={Math.min(atMs, totalMs)}
          min={0}
          max={totalMs}
          step={totalMs <= 20_000 ? 100 : 1000}
          valueText={`${at} of ${formatSimulatedTime(totalMs / 1000)}${isLive ? ", live" : ""}`}
          onChange={(ms) => playback.seek(ms)}
        >
          <span className={styles["known"]} style={{ width: `${(untilMs / totalMs) * 100}%` }} />
          {groupEvents(run.eventLog.filter(isInjectedEvent)).map((group, index) => (
            <span
              // biome-ignore lint/suspicious/noArrayIndexKey: The list is append-only.
              key={index}
              className={styles["mark"]}
              style={{ left: `${((group.atSeconds * 1000) / totalMs) * 100}%` }}
              title={describeEventGroup(design, group)}
            />
          ))}
        </Slider>
      </div>
      {isActive ? (
        <Button
          size="small"
          icon={<Radio size={13} />}
          pressed={isLive}
          onClick={() => (isLive ? playback.seek(atMs) : playback.setPlaying(true))}
        >
          Live
        </Button>
      ) : null}
      <SpeedControl />
      <IconButton
        label={isActive ? "End simulation" : "Close player"}
        icon={<X size={16} />}
        onClick={playback.close}
      />
    </section>
  );
}

function formatPlaybackTime(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
