import { useCallback } from "react";
import type { SimulationOptions } from "#src/editor/session/ports.ts";
import { blastRadiusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { usePlaybackCommands } from "#src/editor/ui-store/playback.ts";
import { type SimulationSetup, useSimulationSetup } from "#src/editor/ui-store/simulation-setup.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import type { RunLength } from "./run-length.ts";
import { useRunLength } from "./use-run-length.ts";

/** The minimum length of a live run, which plays in real time and which the user can end early. */
const minLiveSeconds = 60;

/** Returns a function that starts the configured run, either at full speed in workers or live on the canvas. */
export function useStartRun(): (runMode: "measure" | "watch") => void {
  const session = useSessionCommands();
  const playback = usePlaybackCommands();
  const [setup] = useSimulationSetup();
  const length = useRunLength();
  const previewed = useUi(blastRadiusSlice, (blast) => blast?.effects);
  return useCallback(
    (runMode) => {
      const { load, design, whatIfEffects } = session.store.getState();
      // A previewed outage disappears when the user leaves its tab, so add it to the active what-if effects.
      if (previewed !== undefined) session.setWhatIfEffects([...whatIfEffects, ...previewed]);
      const options = buildSimulationOptions(setup, length, load, (id) => design.scenarios.has(id));
      if (runMode === "measure") {
        playback.close();
        session.simulate({ options, mode: { type: "measure" } });
        return;
      }
      const seconds = Math.max(length.seconds, minLiveSeconds);
      session.simulate({
        options: { ...options, seconds, replications: 1, warmUpSeconds: 0 },
        mode: { type: "watch", speed: setup.speed },
      });
      const run = session.store.getState().simulation.current;
      if (run !== null) playback.show(run);
    },
    [session, playback, setup, length, previewed],
  );
}

/** Builds the simulator options. A deleted scenario is ignored. */
function buildSimulationOptions(
  { seed, scenario }: SimulationSetup,
  { seconds, replications }: RunLength,
  load: number,
  hasScenario: (id: string) => boolean,
): SimulationOptions {
  return {
    load,
    seed,
    seconds,
    replications,
    warmUpSeconds: "found",
    scenario: scenario !== null && hasScenario(scenario) ? scenario : null,
  };
}
