import { Ellipsis } from "lucide-react";
import { isDerivedId } from "#src/core/design/replica-set-id.ts";
import { actionEntries } from "#src/editor/shared/action-entries.ts";
import { simulateScenario, useSimulatedEffects } from "#src/editor/shared/simulate.ts";
import { useSaveScenario } from "#src/editor/shared/use-save-scenario.ts";
import { playbackSlice, usePlaybackCommands } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useActions, useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Menu, MenuEntries, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import { scenarioName } from "../scenarios/scenario-edits.ts";

const slowMotionSpeed = 0.1;

export function PlayerMenu() {
  const trigger = <Button variant="quiet" icon={<Ellipsis />} aria-label="More simulation options" />;
  return <Menu align="end" trigger={trigger} items={<PlayerMenuEntries />} />;
}

function PlayerMenuEntries() {
  const session = useSessionCommands();
  const playback = usePlaybackCommands();
  const actions = useActions();
  const state = useSession((current) => current);
  const isReadOnly = useIsReadOnly();
  const effects = useSimulatedEffects() ?? [];
  const saveScenario = useSaveScenario();
  const isSlowMotion = useUi(playbackSlice, ({ selectedSpeed }) => selectedSpeed === slowMotionSpeed);
  const scenarios = [...state.design.scenarios.values()].map(
    (scenario): MenuEntry => ({
      id: `scenario ${scenario.id}`,
      label: scenarioName(scenario),
      onSelect: () => simulateScenario(session, scenario.id),
    }),
  );

  function findSaveBlocker(): string | undefined {
    if (isReadOnly) return "This design is read-only.";
    if (effects.length === 0) return "Inject a failure first.";
    return effects.some(({ target = "" }) => isDerivedId(target)) ? "A scenario can't fail only replicas." : undefined;
  }

  const entries: readonly MenuEntry[] = [
    ...actionEntries(["pane-simulation"], actions, state),
    { id: "traces", label: "Show traces", onSelect: () => session.showPage("traces") },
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
