import { useCallback } from "react";
import type { Scenario } from "#src/core/design/document.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore, useUi } from "./ui-store.ts";
import { useSessionCommands } from "./use-session.ts";

/** Settings for the next measured run and for viewing the last one. They persist until the session ends. */
export interface SimulationSetup {
  readonly scenario: string | null;
  /** The simulated duration. Null picks a duration that takes a few seconds to compute. */
  readonly seconds: number | null;
  readonly seed: number;
  /** The number of runs. Null picks enough for confidence intervals, or fewer if each run is long. */
  readonly replications: number | null;
  /** The journey shown in the details dialog. Null selects the first journey. */
  readonly journey: string | null;
  /** The key of the component whose simulated and analytic metrics are compared. Null compares the journey's. */
  readonly componentKey: string | null;
  readonly trace: string | null;
}

const defaultSetup: SimulationSetup = {
  scenario: null,
  seconds: null,
  seed: 1,
  replications: null,
  journey: null,
  componentKey: null,
  trace: null,
};

/**
 * Returns true if a scenario has effects that start partway through. Only a simulation can show those, so the first
 * such scenario is selected by default.
 */
function hasTimedEffects({ effects = [] }: Scenario): boolean {
  return effects.some(({ atMs = 0 }) => atMs > 0);
}

export const simulationSetupSlice = defineSlice<SimulationSetup>((session) => {
  const { scenarios } = session.store.getState().design;
  return { ...defaultSetup, scenario: [...scenarios.values()].find(hasTimedEffects)?.id ?? null };
});

export function useSimulationSetup(): readonly [SimulationSetup, (changes: Partial<SimulationSetup>) => void] {
  const session = useSessionCommands();
  const update = useCallback(
    (changes: Partial<SimulationSetup>) => {
      const ui = uiStore(session);
      ui.set(simulationSetupSlice, { ...ui.get(simulationSetupSlice), ...changes });
    },
    [session],
  );
  return [useUi(simulationSetupSlice), update];
}

export const isDetailsOpenSlice = defineSlice<boolean>(() => false);

export function showSimulationDetails(session: Session, isOpen: boolean): void {
  uiStore(session).set(isDetailsOpenSlice, isOpen);
}

/** Explains why this view can't simulate, or is null if it can. */
export const simulationBlockerSlice = defineSlice<string | null>(() => null);
