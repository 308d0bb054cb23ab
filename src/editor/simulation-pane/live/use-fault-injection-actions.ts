import { useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { type Action, alwaysEnabled } from "#src/editor/session/actions.ts";
import { hasLiveSimulation } from "#src/editor/session/has-live-simulation.ts";
import type { Session } from "#src/editor/session/session.ts";
import { useRegisteredActions, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { disturbanceOf, findInjectableFailures, type InjectableFailure, selectedTarget } from "./injectable-faults.ts";

const kindOf = (kind: string) => catalog.get(kind);
const failureDurationMs = 10_000;

const menuFailures: readonly Pick<InjectableFailure, "id" | "name">[] = [
  { id: "down", name: "Take down for 10 s" },
  { id: "slow", name: "Slow down 10× for 10 s" },
  { id: "errors", name: "Fail 50% of requests for 10 s" },
  { id: "cold", name: "Flush cache" },
  { id: "cut", name: "Disconnect for 10 s" },
  { id: "traffic", name: "Triple traffic for 10 s" },
];

/** Registers menu and command palette actions that inject failures into the selection during a live run. */
export function useFaultInjectionActions(): void {
  const session = useSessionCommands();
  const isShown = useSession(hasLiveSimulation);
  const actions = useMemo(
    () =>
      isShown ? [...menuFailures.map((each) => createFailureAction(session, each)), createRecoverAction(session)] : [],
    [session, isShown],
  );
  useRegisteredActions(actions);
}

function createRecoverAction(session: Session): Action {
  return {
    id: "break-recover",
    name: "Recover from injected failures",
    group: "tools",
    shortcuts: [],
    keywords: ["simulation", "mend", "repair"],
    disabledReason: alwaysEnabled,
    run: () => {
      const { design, selectedNodes, selectedEdges } = session.store.getState();
      session.recoverSimulation(selectedTarget(selectedNodes, selectedEdges, design));
    },
  };
}

function createFailureAction(session: Session, { id, name }: Pick<InjectableFailure, "id" | "name">): Action {
  return {
    id: `break-${id}`,
    name,
    group: "tools",
    shortcuts: [],
    keywords: ["simulation", "break", "failure", "chaos", "inject"],
    disabledReason: ({ design, selectedNodes, selectedEdges }) => {
      if (id === "traffic") return null;
      const target = selectedTarget(selectedNodes, selectedEdges, design);
      if (target === null) return "Select one component or connection first.";
      return findInjectableFailures(design, kindOf, target).some((each) => each.id === id)
        ? null
        : "This failure doesn't apply to the selection.";
    },
    run: () => {
      const { design, selectedNodes, selectedEdges } = session.store.getState();
      const target = id === "traffic" ? null : selectedTarget(selectedNodes, selectedEdges, design);
      session.injectFailure(disturbanceOf(id, target, failureDurationMs));
    },
  };
}
