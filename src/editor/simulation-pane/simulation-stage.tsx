import { type ReactNode, Suspense, useEffect, useMemo, useRef } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { useIsSimulating, usePlaybackCommands } from "#src/editor/ui-store/playback.ts";
import {
  useIsAnalyzed,
  useRegisteredActions,
  useSession,
  useSessionCommands,
} from "#src/editor/ui-store/use-session.ts";
import { FailedOverlay } from "#src/editor/widgets/lazy-component.tsx";
import { preloadableComponent, useWhenIdle } from "#src/editor/widgets/preloadable-component.tsx";
import { injectionActions, simulationActions } from "./simulation-actions.ts";

const player = preloadableComponent(async () => (await import("./player/player.tsx")).Player, FailedOverlay);

/** Shows the player during a simulation, and otherwise its children. Also provides the simulation commands. */
export function SimulationStage({ children }: { readonly children?: ReactNode }) {
  const session = useSessionCommands();
  const playback = usePlaybackCommands();
  const isPlayerShown = useIsSimulating();
  const canSimulate = useSession(({ design }) => hasTraffic(design));
  useWhenIdle(useIsAnalyzed() && canSimulate, player.preload);
  useRegisteredActions(useMemo(() => simulationActions(session), [session]));
  useRegisteredActions(useMemo(() => (isPlayerShown ? injectionActions(session) : []), [session, isPlayerShown]));
  useFocusReturn(isPlayerShown);
  if (!isPlayerShown) return children;
  return (
    <Suspense fallback={children}>
      <player.Component onClose={playback.close} />
    </Suspense>
  );
}

/** Moves the focus to the Simulate button if it was lost with the player. */
function useFocusReturn(isPlayerShown: boolean): void {
  const wasShown = useRef(false);
  useEffect(() => {
    if (wasShown.current && !isPlayerShown && document.activeElement === document.body)
      document.querySelector<HTMLElement>("[data-simulate-button]")?.focus();
    wasShown.current = isPlayerShown;
  }, [isPlayerShown]);
}
