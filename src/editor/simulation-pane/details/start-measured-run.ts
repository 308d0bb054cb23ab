import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import { totalArrivalRate } from "#src/core/metrics/simulation/total-arrival-rate.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { requestTraffic } from "#src/editor/shared/journeys/journey-actions.ts";
import { playbackCommands } from "#src/editor/ui-store/playback.ts";
import {
  type SimulationSetup,
  showSimulationDetails,
  simulationSetupSlice,
} from "#src/editor/ui-store/simulation-setup.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { computeDefaultRunLength, type RunLength } from "./run-length.ts";

/** Returns the next measured run's length from the user's settings, or else a default for the design. */
export function measuredRunLength(
  { design, report }: Pick<SessionState, "design" | "report">,
  { seconds, replications, scenario }: SimulationSetup,
): RunLength {
  return computeDefaultRunLength(totalArrivalRate(design, report), design.scenarios.get(scenario ?? ""), {
    ...(seconds !== null && { seconds }),
    ...(replications !== null && { replications }),
  });
}

/** Runs the configured simulation at full speed in workers, and shows its results in the details dialog. */
export function startMeasuredRun(session: Session): void {
  const state = session.store.getState();
  if (!hasTraffic(state.design)) {
    showSimulationDetails(session, false);
    requestTraffic(session);
    return;
  }
  const setup = uiStore(session).get(simulationSetupSlice);
  const scenario = state.design.scenarios.get(setup.scenario ?? "")?.id ?? null;
  playbackCommands(session).close();
  session.simulate({
    options: {
      ...measuredRunLength(state, setup),
      load: state.load,
      seed: setup.seed,
      warmUpSeconds: "found",
      scenario,
    },
    mode: { type: "measure" },
  });
  showSimulationDetails(session, true);
}
