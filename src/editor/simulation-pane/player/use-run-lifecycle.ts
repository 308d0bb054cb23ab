import { useEffect } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { pruneWhatIfEffects } from "#src/editor/session/prune-what-if-effects.ts";
import type { Session } from "#src/editor/session/session.ts";
import type { SimulationRun } from "#src/editor/session/simulation-controller.ts";
import type { SimulationSpeed } from "#src/editor/session/simulation-ports.ts";
import { shownRun, simulate, simulateScenario, useShownRun } from "#src/editor/shared/simulate.ts";
import { playbackCommands } from "#src/editor/ui-store/playback.ts";
import { useLoad, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { startTimer } from "#src/editor/widgets/schedule.ts";

/** Waits for typing or dragging to pause before the simulation restarts. */
const restartDelayMs = 400;

/** Keeps the player from showing a run that has failed or no longer matches the design, and explains limits. */
export function useRunLifecycle(): void {
  const session = useSessionCommands();
  const revision = useSession((state) => state.modelRevision);
  const load = useLoad();
  const changed = useShownRun((run) =>
    run.revision !== revision ? "design" : run.config.load !== load ? "load" : null,
  );
  const failure = useShownRun((run) => run.failure);
  const isShortened = useShownRun(({ config }) => config.seconds < 60) === true;

  // biome-ignore lint/correctness/useExhaustiveDependencies: Each further edit restarts the timer.
  useEffect(() => {
    if (changed === null) return;
    return startTimer(() => restartOrStop(session, changed), restartDelayMs);
  }, [session, changed, revision, load]);

  useEffect(() => {
    if (failure === null) return;
    playbackCommands(session).close();
    session.notify("problem", failure);
  }, [session, failure]);

  useEffect(() => {
    if (isShortened) session.notify("info", "At this request rate, the simulation is shorter and may play slowly.");
  }, [session, isShortened]);
}

/** Restarts a playing simulation with the same failures. Closes one that's paused, finished, or of a fixed copy. */
function restartOrStop(session: Session, changed: "design" | "load"): void {
  const run = shownRun(session);
  if (run === null) return;
  const playback = playbackCommands(session);
  const { isLive, isPlaying, selectedSpeed } = playback.getState();
  const isAdvancing = isLive ? run.state === "running" : isPlaying;
  if (isAdvancing && run.config.fixedDesign === undefined && hasTraffic(session.getDesign())) {
    restart(session, run, selectedSpeed);
    session.notify("info", `The ${changed} changed, so the simulation restarted.`);
    return;
  }
  playback.close();
  const action = { label: "Simulate again", run: () => restart(session, run, selectedSpeed) };
  session.notify("info", `The ${changed} changed, so the simulation stopped.`, action);
}

function restart(session: Session, { config, effects }: SimulationRun, speed: SimulationSpeed): void {
  const design = session.getDesign();
  const { scenarioId = "", recoveryMs = 0 } = config;
  const expected = config.expected && { ...config.expected, isOutdated: true };
  if (design.scenarios.has(scenarioId)) simulateScenario(session, scenarioId, { expected, speed });
  else simulate(session, pruneWhatIfEffects(design, effects), { expected, recoveryMs, speed });
}
