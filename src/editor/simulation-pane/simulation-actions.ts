import { isActiveAt } from "#src/analysis/metrics/simulation/playback-schedule.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { metricsHiddenMessage } from "#src/editor/session/metrics-visibility.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { isInProgress } from "#src/editor/session/simulation-controller.ts";
import type { InjectedFailure } from "#src/editor/session/simulation-ports.ts";
import { showFailure } from "#src/editor/shared/question-actions.ts";
import { injectFailure, recover, shownRun, simulate } from "#src/editor/shared/simulate.ts";
import { simulateQuestion } from "#src/editor/shared/simulate-question.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackCommands, simulationBlockerSlice } from "#src/editor/ui-store/playback.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { appliesTo, buildEffect, type EffectChoice, spreadZonesOf } from "./scenarios/effect-choices.ts";

interface FailureCommand extends Pick<Action, "id" | "name" | "shortcuts"> {
  /** The failure is the first of these that applies to the selection. */
  readonly choices: readonly EffectChoice[];
}

const failureCommands: readonly FailureCommand[] = [
  { id: "suppose-down", name: "Simulate outage", shortcuts: ["X"], choices: ["part-down", "zone-down", "edge-cut"] },
  { id: "suppose-slow", name: "Simulate 10× slowdown", choices: ["slow"] },
  { id: "suppose-errors", name: "Simulate 50% errors", choices: ["errors"] },
];

const injectionCommands: readonly FailureCommand[] = [
  { id: "break-down", name: "Take down for 10 s", choices: ["part-down", "zone-down"] },
  { id: "break-slow", name: "Slow down 10× for 10 s", choices: ["slow"] },
  { id: "break-errors", name: "Fail 50% of requests for 10 s", choices: ["errors"] },
  { id: "break-cold", name: "Flush cache", choices: ["cold"] },
  { id: "break-cut", name: "Disconnect for 10 s", choices: ["edge-cut", "cut-off"] },
  { id: "break-traffic", name: "Triple traffic for 10 s", choices: ["traffic"] },
];
const injectionMs = 10_000;

/** Returns the ID of the selected component or connection, or null unless exactly one is selected. */
function selectedTarget({ selectedNodes, selectedEdges, design }: SessionState): string | null {
  if (selectedNodes.size + selectedEdges.size !== 1) return null;
  const [id = ""] = [...selectedNodes, ...selectedEdges];
  return design.nodes.has(id) || design.edges.has(id) ? id : null;
}

/** Returns the command's failure for the selection, or the reason that it has none. */
function findFailure(state: SessionState, { choices }: FailureCommand, forMs?: number): InjectedFailure | string {
  if (choices.includes("traffic")) return buildEffect("traffic", undefined, forMs);
  const target = selectedTarget(state);
  if (target === null) return "Select one component or connection first.";
  const choice = choices.find((each) => appliesTo(state.design, each, target));
  if (
    choice === undefined &&
    choices.includes("zone-down") &&
    state.design.nodes.get(target)?.kind === "availability-zone"
  )
    return "Nothing runs in this zone. Move components into it, or set Zones on the design or region.";
  return choice === undefined ? "This failure doesn't apply to the selection." : buildEffect(choice, target, forMs);
}

function failureAction(
  session: Session,
  command: FailureCommand,
  apply: (failure: InjectedFailure) => void,
  forMs?: number,
): Action {
  const { id, name, shortcuts = [] } = command;
  return {
    id,
    name,
    shortcuts,
    group: "tools",
    keywords: ["what if", "simulation", "failure", "chaos", "inject failure"],
    // Delay the shortcut, so that typing a name that starts with its letter doesn't start a simulation.
    isIrreversible: true,
    disabledReason(state) {
      const failure = findFailure(state, command);
      return unavailableReason(session, state) ?? (typeof failure === "string" ? failure : null);
    },
    run() {
      const failure = findFailure(session.getState(), command, forMs);
      if (typeof failure !== "string") apply(failure);
    },
  };
}

function unavailableReason(session: Session, { redaction }: SessionState): string | null {
  return redaction === null ? uiStore(session).get(simulationBlockerSlice) : metricsHiddenMessage;
}

/** Opens the failure in What if and plays it. During a simulation, starts or ends it at the playhead. */
function toggleFailure(session: Session, failure: InjectedFailure): void {
  const { atMs } = playbackCommands(session).getState();
  const isActive = shownRun(session)?.effects.some(
    (effect) => effect.type === failure.type && effect.target === failure.target && isActiveAt(effect, atMs),
  );
  if (isActive === true) recover(session, failure.target ?? null);
  else if (isInProgress(shownRun(session))) injectFailure(session, failure);
  else {
    // A presentation hides the pane.
    if (uiStore(session).get(presentationSlice) === null) showFailure(session, [failure]);
    simulate(session, [failure]);
  }
}

export function simulationActions(session: Session): readonly Action[] {
  const common = {
    group: "design",
    disabledReason: (state: SessionState) => unavailableReason(session, state),
  } as const;
  return [
    {
      ...common,
      id: "watch-simulation",
      name: "Simulate",
      keywords: ["simulation", "play", "watch", "animate", "live"],
      run: () => void simulateQuestion(session),
    },
    {
      ...common,
      id: "simulate",
      name: "Simulate at max speed",
      keywords: ["load test", "Run measured simulation"],
      run: () => simulate(session, [], { speed: "max" }),
    },
    ...failureCommands.map((command) => failureAction(session, command, (failure) => toggleFailure(session, failure))),
    {
      ...common,
      id: "suppose-zone-down",
      name: "Simulate zone outage",
      group: "tools",
      keywords: ["what if", "availability zone", "az", "multi-az", "failure"],
      disabledReason: (state) =>
        unavailableReason(session, state) ??
        (spreadZonesOf(state.design).length === 0 ? "Set Zones on the design first." : null),
      run: () => toggleFailure(session, buildEffect("zone-down", spreadZonesOf(session.getDesign())[0])),
    },
    {
      id: "suppose-nothing",
      name: "Stop simulation",
      group: "tools",
      shortcuts: ["Shift+X"],
      keywords: ["clear what-if", "end"],
      disabledReason: ({ whatIfEffects }) =>
        shownRun(session) === null && whatIfEffects.length === 0 ? "No simulation is running." : null,
      run: () => (shownRun(session) === null ? session.setWhatIfEffects([]) : playbackCommands(session).close()),
    },
  ];
}

/** Returns the commands that exist only while the player is open. */
export function injectionActions(session: Session): readonly Action[] {
  return [
    ...injectionCommands.map((command) =>
      failureAction(session, command, (failure) => injectFailure(session, failure), injectionMs),
    ),
    {
      id: "break-recover",
      name: "Recover from failures",
      group: "tools",
      keywords: ["simulation", "repair"],
      run() {
        const target = selectedTarget(session.getState());
        const hasFailed = shownRun(session)?.effects.some((effect) => effect.target === target) === true;
        recover(session, hasFailed ? target : null);
      },
    },
  ];
}
