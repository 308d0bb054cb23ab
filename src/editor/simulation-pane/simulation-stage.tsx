import { type ReactNode, useEffect, useRef, useState } from "react";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { PlaybackBar } from "./live/playback-bar.tsx";
import { useFaultInjectionActions } from "./live/use-fault-injection-actions.ts";
import { usePlaybackClock } from "./live/use-playback-clock.ts";
import { buildRunHeadline } from "./metrics/run-headline-text.ts";
import { useSimulationActions } from "./use-simulation-actions.ts";

/** Shows the playback bar below the canvas during playback. Otherwise shows its children (the load slider). */
export function SimulationStage({ children }: { readonly children: ReactNode }) {
  const isShown = useUi(playbackSlice, (state) => state.run !== null);
  usePlaybackClock();
  useFaultInjectionActions();
  useSimulationActions();
  return (
    <>
      {isShown ? <PlaybackBar /> : children}
      <RunAnnouncer />
    </>
  );
}

/** Announces the end of a run and its result to screen readers. */
function RunAnnouncer() {
  const run = useSession((state) => state.simulation.current);
  const design = useSession((state) => state.design);
  const [message, setMessage] = useState("");
  const previousRun = useRef(run);
  useEffect(() => {
    const previous = previousRun.current;
    previousRun.current = run;
    if (run === null || previous?.number !== run.number || previous.state === run.state) return;
    if (run.state === "done") setMessage(`Simulation finished. ${buildRunHeadline(design, run, null).title}.`);
    if (run.state === "failed") setMessage(`Simulation failed: ${run.failure ?? "unknown error"}`);
    if (run.state === "stopped") setMessage("Simulation stopped.");
    if (run.state === "running" && previous.state !== "paused") setMessage("");
  }, [run, design]);
  return (
    <VisuallyHidden>
      <span role="status">{message}</span>
    </VisuallyHidden>
  );
}
