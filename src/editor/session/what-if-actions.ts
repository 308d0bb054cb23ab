import type { ScenarioEffect } from "#src/core/design/document.ts";
import type { Action } from "./actions.ts";
import { hasLiveSimulation } from "./has-live-simulation.ts";
import { metricsHiddenMessage } from "./redact-metrics.ts";
import type { Session, SessionState } from "./session.ts";

type WhatIfEffect = Pick<ScenarioEffect, "type" | "amount">;

const whatIfOptions: readonly (WhatIfEffect & Pick<Action, "id" | "name" | "shortcuts">)[] = [
  { id: "suppose-down", name: "What if this fails", shortcuts: ["X"], type: "down" },
  { id: "suppose-slow", name: "What if this is 10× slower", shortcuts: [], type: "slow", amount: 10 },
  { id: "suppose-errors", name: "What if 50% of its requests fail", shortcuts: [], type: "errors", amount: 0.5 },
];

/** Returns the ID of the selected node or edge, or null unless exactly one is selected. */
function selectedTarget({ selectedNodes, selectedEdges, design }: SessionState): string | null {
  const [first, ...others] = [...selectedNodes, ...selectedEdges];
  return first !== undefined && others.length === 0 && (design.nodes.has(first) || design.edges.has(first))
    ? first
    : null;
}

/**
 * Returns the actions that toggle a what-if outage, slowdown, or error rate on the selection without editing the
 * design.
 */
export function whatIfActions(session: Session): readonly Action[] {
  const keywords = ["what if", "failure", "take down", "chaos", "analysis"];
  return [
    ...whatIfOptions.map(
      ({ id, name, shortcuts, type, amount }): Action => ({
        id,
        name,
        group: "tools",
        shortcuts,
        keywords,
        disabledReason: (state) => {
          if (state.redaction !== null) return metricsHiddenMessage;
          // During a live simulation, the canvas shows the simulation's results, so a what-if wouldn't be visible.
          if (hasLiveSimulation(state)) return "Stop the live simulation first, or inject the failure into it.";
          const target = selectedTarget(state);
          if (target === null) return "Select one component or connection first.";
          if (state.design.edges.get(target)?.drawnOnly === true)
            return "This connection is display-only, so its failure has no effect.";
          return type !== "down" && state.design.edges.has(target) ? "Select one component first." : null;
        },
        run: () => {
          const state = session.store.getState();
          const target = selectedTarget(state);
          if (target === null) return;
          // A connection failure is modeled as a network partition.
          const effect: ScenarioEffect = {
            type: state.design.edges.has(target) ? "partition" : type,
            target,
            ...(amount !== undefined && { amount }),
          };
          const others = state.whatIfEffects.filter((active) => active.target !== target);
          const isAlreadyApplied = state.whatIfEffects.some(
            (active) => active.target === target && active.type === effect.type,
          );
          session.setWhatIfEffects(isAlreadyApplied ? others : [...others, effect]);
        },
      }),
    ),
    {
      id: "suppose-nothing",
      name: "Clear what-if",
      group: "tools",
      shortcuts: ["Shift+X"],
      keywords,
      disabledReason: ({ whatIfEffects }) => (whatIfEffects.length === 0 ? "No what-if is active." : null),
      run: () => session.setWhatIfEffects([]),
    },
  ];
}
